package org.tallystick.terminal.flow;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.flow.paper.BacktestAccount;
import org.tallystick.flow.paper.Drift;
import org.tallystick.flow.paper.PaperFlow;
import org.tallystick.flow.paper.PaperStatement;
import org.tallystick.flow.paper.SimulatedMarket;

/** Collects what a strategy learns during a step, and writes it with the state of its account. */
final class BacktestSteps {
    private final SimulatedMarket market;
    private final JsonLine reply;
    private final String name;
    private final BacktestAccount account;
    private final PaperRows rows;
    private final List<ReplicaBook> books;
    private final Set<String> currencies = new LinkedHashSet<>();

    /** Null if the flow has several, and none was chosen. */
    private final String currency;

    /** Fills and rejections stay until Python confirms them, since an interrupt may cost it a reply. */
    private final Deque<String> news = new ArrayDeque<>();

    private final JsonLine mids = new JsonLine();
    private long confirmedNews;

    BacktestSteps(SimulatedMarket market, PaperFlow flow, String name, String statedCurrency, JsonLine reply)
            throws IOException {
        this.market = market;
        this.reply = reply;
        this.name = name;
        account = market.account(name);
        rows = new PaperRows(market.present().names(), flow, true);
        books = new ArrayList<>(market.present().market().books());
        books.sort(Comparator.comparingInt(ReplicaBook::instrumentId));
        books.forEach(book -> currencies.add(account.currencyOf(book.instrumentId())));
        currencies.remove("");
        currency = statedCurrency == null && currencies.size() <= 1 ? String.join("", currencies) : statedCurrency;
        market.recording()
                .onMid((id, timeNs, price) -> mids.begin('[')
                        .number(id)
                        .number(timeNs)
                        .json(String.valueOf(price))
                        .end(']'));
    }

    void writeHello(boolean isOnCluster) {
        reply.begin(BacktestPipe.PART).begin('{').name("tickers").begin('[');
        books.forEach(book -> reply.text(book.symbol()));
        reply.end(']').name("currencies").begin('[');
        currencies.forEach(reply::text);
        reply.end(']');
        rows.flow().queueModel().ifPresent(model -> reply.name("queue_model").text(model.toString()));
        reply.name("cluster").json(Boolean.toString(isOnCluster)).end('}');
    }

    void addNews(String json) {
        news.add(json);
    }

    /** Writes three fields. Python parses the first at each step, and the others when they are needed. */
    void write(long takenNews, boolean isResult) throws IOException {
        if (currency == null) {
            throw new IOException("the flow trades in " + String.join(", ", currencies)
                    + ": choose the currency of the profit with --currency");
        }
        for (; confirmedNews < takenNews; confirmedNews++) {
            news.remove();
        }
        PaperStatement statement = account.statement();
        BacktestAccount.Earnings earnings = account.earnings(currency, statement);
        List<AccountPosition> positions = account.positions();
        reply.begin(BacktestPipe.PART).begin('[').number(market.nowNs()).number(market.rowsPlayed());
        reply.text(earnings.profit().toPlainString())
                .text(earnings.fees().toPlainString())
                .begin('{');
        writeQuantities(positions);
        reply.end('}').begin('[');
        for (String each : news) {
            reply.json(each);
        }
        reply.end(']').json(Boolean.toString(market.isEnded())).end(']');

        reply.begin(BacktestPipe.FIELD).begin('{');
        write("positions", positions, rows::describe);
        write("balances", statement.funds(), PaperRows::describe);
        write("margins", statement.positions(), PaperRows::describe);
        write("close_outs", statement.closeOuts(), each -> rows.describe(each, account.id()));
        write("deleveragings", statement.deleveragings(), each -> rows.describe(each, account.id()));
        reply.name("turnover").text(account.turnover(currency).toPlainString());
        reply.name("funding")
                .text(account.funding(currency, statement).toPlainString())
                .end('}');
        writeStatistics(isResult);
    }

    /** A delisted instrument is flat, as at a gateway. It comes first, because another may have taken its symbol. */
    private void writeQuantities(List<AccountPosition> positions) {
        for (AccountPosition position : positions) {
            if (position.book().isDelisted()) {
                reply.name(position.book().symbol()).text("0");
            }
        }
        for (AccountPosition position : positions) {
            if (!position.book().isDelisted()) {
                reply.name(position.book().symbol()).text(position.quantity().toPlainString());
            }
        }
    }

    private <T> void write(String field, List<T> items, Function<T, String[]> description) {
        reply.name(field).begin('[');
        for (T item : items) {
            String[] row = description.apply(item);
            reply.begin('{').name("account").text(name);
            for (int i = 0; i < row.length; i += 2) {
                if (!"account".equals(row[i])) {
                    reply.name(row[i]).text(row[i + 1]);
                }
            }
            reply.end('}');
        }
        reply.end(']');
    }

    private void writeStatistics(boolean isResult) {
        reply.begin(BacktestPipe.FIELD).begin('[').number(account.orders()).number(account.filledOrders());
        reply.begin('[').json(mids.take()).end(']').begin('{');
        market.recording()
                .forEachDistance((symbol, distance) -> reply.name(symbol).json(distance.toString()));
        reply.end('}').begin('{');
        if (isResult) {
            for (Drift drift : market.recording().drift()) {
                reply.name(drift.symbol()).begin('[').number(drift.steps()).number(drift.differing());
                reply.text(drift.maxDistance().toPlainString())
                        .text(drift.meanDistance().toPlainString())
                        .end(']');
            }
        }
        reply.end('}').end(']');
    }
}

package org.tallystick.terminal.flow;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.flow.paper.BacktestAccount;
import org.tallystick.flow.paper.Drift;
import org.tallystick.flow.paper.PaperFlow;
import org.tallystick.flow.paper.PaperStatement;
import org.tallystick.flow.paper.SimulatedMarket;
import org.tallystick.terminal.console.Json;

/** Collects what a strategy learns during a step, and writes it with the state of its account. */
final class BacktestSteps {
    private final SimulatedMarket market;
    private final StringBuilder reply;
    private final String name;
    private final BacktestAccount account;
    private final PaperRows rows;
    private final List<ReplicaBook> books;
    private final Set<String> currencies = new LinkedHashSet<>();

    /** Null if the flow has several, and none was chosen. */
    private final String currency;

    /** Fills and rejections stay until Python confirms them, since an interrupt may cost it a reply. */
    private final Deque<Json.Raw> news = new ArrayDeque<>();

    private final List<List<Object>> mids = new ArrayList<>();
    private long confirmedNews;

    BacktestSteps(SimulatedMarket market, PaperFlow flow, String name, String statedCurrency, StringBuilder reply)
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
        market.recording().onMid((id, timeNs, price) -> mids.add(Arrays.asList(id, timeNs, price)));
    }

    void writeHello(boolean isOnCluster) {
        Map<String, Object> hello = new LinkedHashMap<>();
        hello.put("tickers", books.stream().map(ReplicaBook::symbol).toList());
        hello.put("currencies", currencies);
        rows.flow().queueModel().ifPresent(model -> hello.put("queue_model", model.toString()));
        hello.put("cluster", isOnCluster);
        reply.append(BacktestPipe.PART).append(Json.of(hello));
    }

    void addNews(String json) {
        news.add(new Json.Raw(json));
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
        String state = Json.array(
                market.nowNs(),
                market.rowsPlayed(),
                earnings.profit().toPlainString(),
                earnings.fees().toPlainString(),
                quantities(positions),
                news,
                market.isEnded());

        Map<String, Object> details = new LinkedHashMap<>();
        details.put("positions", table(positions, rows::describe));
        details.put("balances", table(statement.funds(), PaperRows::describe));
        details.put("margins", table(statement.positions(), PaperRows::describe));
        details.put("close_outs", table(statement.closeOuts(), each -> rows.describe(each, account.id())));
        details.put("deleveragings", table(statement.deleveragings(), each -> rows.describe(each, account.id())));
        details.put("turnover", account.turnover(currency).toPlainString());
        details.put("funding", account.funding(currency, statement).toPlainString());
        reply.append(BacktestPipe.PART).append(state);
        reply.append(BacktestPipe.FIELD).append(Json.of(details));
        reply.append(BacktestPipe.FIELD).append(statistics(isResult));
    }

    /** A delisted instrument is flat, as at a gateway. Another may have taken its symbol. */
    private static Map<String, String> quantities(List<AccountPosition> positions) {
        Map<String, String> quantities = new LinkedHashMap<>();
        for (AccountPosition position : positions) {
            if (position.book().isDelisted()) {
                quantities.putIfAbsent(position.book().symbol(), "0");
            } else {
                quantities.put(position.book().symbol(), position.quantity().toPlainString());
            }
        }
        return quantities;
    }

    private <T> List<Map<String, String>> table(List<T> items, Function<T, String[]> description) {
        List<Map<String, String>> table = new ArrayList<>();
        for (T item : items) {
            String[] cells = description.apply(item);
            Map<String, String> row = new LinkedHashMap<>();
            row.put("account", name);
            for (int i = 0; i < cells.length; i += 2) {
                row.putIfAbsent(cells[i], cells[i + 1]);
            }
            table.add(row);
        }
        return table;
    }

    private String statistics(boolean isResult) {
        Map<String, Object> distances = new LinkedHashMap<>();
        market.recording().forEachDistance(distances::put);
        Map<String, Object> drifts = new LinkedHashMap<>();
        for (Drift drift : isResult ? market.recording().drift() : List.<Drift>of()) {
            drifts.put(
                    drift.symbol(),
                    List.of(
                            drift.steps(),
                            drift.differing(),
                            drift.maxDistance().toPlainString(),
                            drift.meanDistance().toPlainString()));
        }
        String json = Json.array(account.orders(), account.filledOrders(), mids, distances, drifts);
        mids.clear();
        return json;
    }
}

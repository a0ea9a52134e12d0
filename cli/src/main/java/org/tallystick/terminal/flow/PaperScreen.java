package org.tallystick.terminal.flow;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.paper.FlowPlayer;
import org.tallystick.flow.paper.PaperFlow;
import org.tallystick.flow.paper.PaperStatement;
import org.tallystick.flow.paper.PaperStatement.CloseOut;
import org.tallystick.flow.paper.PaperStatement.Deleveraging;
import org.tallystick.flow.paper.PaperStatements;

/** What {@code tally paper} prints: how to join, and the fills and positions of everybody but the flow. */
final class PaperScreen implements DropCopyListener, MarketListener {
    private final MarketFeed feed;
    private final PaperStatements statements;
    private final PaperRows figures;
    private final boolean json;
    private final Consumer<List<String>> out;
    private final Set<AccountPosition> changed = new LinkedHashSet<>();

    /** The feed forgets a position when its instrument is delisted, but its profit still counts. */
    private final Set<AccountPosition> traded = new LinkedHashSet<>();

    PaperScreen(MarketFeed feed, PaperFlow flow, boolean json, Consumer<List<String>> out) {
        figures = new PaperRows(feed.names(), flow, json);
        this.feed = feed;
        this.json = json;
        this.out = out;
        statements = PaperStatements.of(feed, this::onCloseOut).onDeleveraging(this::onDeleveraging);
        feed.subscribe(this).dropCopy().subscribeAll(this);
    }

    /** {@code tokens} has one for each paper account, the first account first. */
    void ready(Path folder, Map<String, String> tokens, URI page, boolean isStepwise) {
        String account = tokens.keySet().iterator().next();
        ObjectNode event = event("ready")
                .put("cluster", folder.toAbsolutePath().toString())
                .put("token", tokens.get(account));
        tokens.forEach(event.putObject("tokens")::put);
        List<String> lines = new ArrayList<>(List.of("The paper market is ready. In another terminal:", ""));
        lines.add("  export TALLY_CLUSTER="
                + Phrases.quoted(folder.toAbsolutePath().toString()) + " TALLY_AS=" + Phrases.quoted(account));
        feed.market().books().stream().limit(1).forEach(book -> {
            lines.add("  tally book " + Phrases.quoted(book.symbol()));
            lines.add("  tally order buy " + DecimalText.toString(book.minQty(), book.qtyDecimals()) + " "
                    + Phrases.quoted(book.symbol()) + " at market");
        });
        lines.add("");
        lines.add("Cluster       " + folder.toAbsolutePath());
        tokens.forEach((name, token) -> lines.add("Token         " + token + "  of " + name));
        if (page != null) {
            event.put("page", page + "/").put("url", page.toString());
            lines.add("Trading page  " + page + "/");
            lines.add("For Python    export TALLY_URL=" + page + " TALLY_TOKEN=" + tokens.get(account));
        }
        lines.add((isStepwise ? "Enter plays a row, a number plays that many rows. " : "")
                + "Ctrl-C ends and shows the profit.");
        show(event, lines);
    }

    void flowEnded() {
        show(event("flow_ended"), List.of("The flow has ended; the exchange runs until Ctrl-C."));
    }

    @Override
    public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
        if (report.execType() == ExecType.TRADE && statements.isPaper(report.accountId())) {
            AccountPosition position = feed.positions().of(report.accountId(), report.instrumentId());
            Name instrument = feed.names().instrument(report.instrumentId());
            String quantity = instrument.quantity(report.lastQty());
            String price = instrument.price(report.lastPx());
            ObjectNode event = event("fill")
                    .put("side", report.side().name())
                    .put("qty", quantity)
                    .put("price", price);
            String fee = "";
            if (report.fee() != ExecutionReportDecoder.feeNullValue()) {
                Name asset = feed.names().asset(report.instrumentId());
                event.put("fee", asset.quantity(report.fee()));
                fee = ", fee " + asset.quantity(report.fee()) + " " + asset.text();
            }
            put(figures.describe(position), event.putObject("position"));
            String deed =
                    feed.names().accountName(report.accountId()) + (report.side() == Side.BUY ? " bought " : " sold ");
            show(
                    event,
                    List.of(EngineTime.text(feed.timeNs()) + "  " + deed + quantity + " " + instrument.text() + " at "
                            + price + fee));
            changed.add(position);
            traded.add(position);
        }
    }

    private void onCloseOut(CloseOut closeOut, int accountId) {
        show(put(figures.describe(closeOut, accountId), event("close_out")), List.of(line(closeOut, accountId)));
    }

    private String line(CloseOut closeOut, int accountId) {
        return EngineTime.text(closeOut.timeNs()) + "  " + feed.names().accountName(accountId) + " was liquidated by "
                + closeOut.quantity().toPlainString() + " " + closeOut.symbol() + " at "
                + closeOut.price().toPlainString() + ", and forfeited "
                + closeOut.forfeited().toPlainString() + " " + closeOut.asset();
    }

    private void onDeleveraging(Deleveraging closed, int accountId) {
        show(put(figures.describe(closed, accountId), event("deleveraging")), List.of(line(closed, accountId)));
    }

    private String line(Deleveraging closed, int accountId) {
        return EngineTime.text(closed.timeNs()) + "  " + feed.names().accountName(accountId) + " was deleveraged by "
                + closed.quantity().toPlainString() + " " + closed.symbol() + " at "
                + closed.price().toPlainString();
    }

    /** One line for a position, however many fills the transaction had. */
    @Override
    public void onCommit(long seq, long timeNs) {
        if (!json) {
            changed.forEach(position -> out.accept(List.of(holding(position))));
        }
        changed.clear();
    }

    private String holding(AccountPosition position) {
        ReplicaBook book = position.book();
        return "  " + feed.names().accountName(position.accountId()) + " holds "
                + position.quantity().toPlainString() + " " + book.symbol()
                + (position.netQty() == 0 ? "" : " at " + figures.amount(position.averagePrice(), book))
                + ", realized " + figures.money(position.realizedProfit(), book) + ", unrealized "
                + figures.money(position.unrealizedProfit().add(figures.flow().gainSinceLastTrade(position)), book);
    }

    void positions(String occasion, FlowPlayer player) {
        long rows = player.rowsPlayed();
        ObjectNode event = event(occasion)
                .put("rows", rows)
                .put("row_time", EngineTime.text(player.rowTimeNs()))
                .put("next_time", player.isEnded() ? null : EngineTime.text(player.nextTimeNs()));
        ArrayNode positions = event.putArray("positions");
        TextTable table =
                new TextTable("account", "symbol", "qty", "average", "last", "realized", "unrealized", "profit");
        Set<AccountPosition> all = new LinkedHashSet<>(feed.positions().all());
        all.addAll(traded);
        for (AccountPosition position : all) {
            if (statements.isPaper(position.accountId())) {
                table.row(cells(put(figures.describe(position), positions.addObject())));
            }
        }
        List<String> lines = new ArrayList<>(table.isEmpty() ? List.of() : table.lines("account", "symbol"));
        lines.add(
                0, EngineTime.text(feed.timeNs()) + "  after row " + rows + (table.isEmpty() ? ", no positions" : ""));
        if (!statements.accounts().isEmpty()) {
            addMoney(event, lines);
        }
        show(event, lines);
    }

    private void addMoney(ObjectNode event, List<String> lines) {
        ArrayNode balances = event.putArray("balances");
        ArrayNode margins = event.putArray("margins");
        ArrayNode closeOuts = event.putArray("close_outs");
        ArrayNode deleveragings = event.putArray("deleveragings");
        TextTable money = new TextTable(
                "account",
                "asset",
                "deposited",
                "balance",
                "change",
                "fees",
                "hold",
                "margin",
                "available",
                "funding",
                "debt");
        TextTable risks =
                new TextTable("account", "symbol", "mark", "unsettled", "initial", "maintenance", "liquidation");
        List<String> closed = new ArrayList<>();
        for (int id : statements.accounts()) {
            PaperStatement statement = statements.statement(id);
            String name = feed.names().accountName(id);
            statement
                    .funds()
                    .forEach(funds -> money.row(cells(
                            put(PaperRows.describe(funds), balances.addObject().put("account", name)))));
            statement
                    .positions()
                    .forEach(position -> risks.row(cells(put(
                            PaperRows.describe(position), margins.addObject().put("account", name)))));
            for (CloseOut closeOut : statement.closeOuts()) {
                put(figures.describe(closeOut, id), closeOuts.addObject());
                closed.add(line(closeOut, id));
            }
            for (Deleveraging deleveraging : statement.deleveragings()) {
                put(figures.describe(deleveraging, id), deleveragings.addObject());
                closed.add(line(deleveraging, id));
            }
        }
        lines.addAll(risks.isEmpty() ? List.of() : risks.lines("account", "symbol"));
        lines.addAll(money.lines("account", "asset"));
        lines.addAll(closed);
    }

    private static Object[] cells(ObjectNode row) {
        List<String> cells = new ArrayList<>();
        row.forEach(cell -> cells.add(cell.isNull() ? "-" : cell.asText()));
        return cells.toArray();
    }

    private ObjectNode event(String kind) {
        return JsonNodeFactory.instance.objectNode().put("event", kind).put("time", EngineTime.text(feed.timeNs()));
    }

    private void show(ObjectNode event, List<String> lines) {
        out.accept(json ? List.of(event.toString()) : lines);
    }

    private static ObjectNode put(String[] row, ObjectNode to) {
        for (int i = 0; i < row.length; i += 2) {
            to.put(row[i], row[i + 1]);
        }
        return to;
    }
}

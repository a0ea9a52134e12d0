package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventText;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.ReportsCountedDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;

/**
 * What happens in a flow, as lines that a trader can read: every row as a comment, below it what it caused, and at the end
 * the book. What defines instruments and accounts, or counts reports, is left out.
 */
final class GoldenStory implements EventHandler {
    private static final List<String> SAID_WITHOUT_NAME =
            List.of("action", "symbol", "cl_ord_id", "side", "type", "tif", "qty", "contingency");

    /** The case of a rejection that a run never gets, since it lowers the display quantity. */
    private static final String SENT_AS_IT_STANDS = "display-above-quantity.flow.csv";

    /** An account that the exchange never hears of. A run defines every account that its flow names. */
    private static final String UNKNOWN_ACCOUNT = "NOBODY";

    private final List<String> lines = new ArrayList<>();
    private final EventText text = new EventText();
    private MarketReplica market;
    private boolean isTold;

    private GoldenStory() {}

    static List<String> of(Path flow, Path instrumentsFile, int rulesVersion) throws IOException {
        GoldenStory story = new GoldenStory();
        story.run(flow, InstrumentsFile.read(instrumentsFile), rulesVersion);
        return story.lines;
    }

    private void run(Path flow, Instruments instruments, int rulesVersion) throws IOException {
        List<String> rows = rowsAsText(flow);
        FlowRow row = new FlowRow();
        try (FlowReader reader = FlowReader.open(flow, instruments)) {
            FlowMarket exchange = new FlowMarket(instruments, reader.accounts(), rulesVersion, this);
            market = exchange.replica();
            isTold = true;
            while (next(reader, row, rows)) {
                if (row.number == 1 && !followCalendar(flow, instruments, row, exchange, rulesVersion)) {
                    break;
                }
                lines.add("# " + rows.get((int) row.number - 1));
                RejectReason reason = RowSender.whyNotSent(row);
                if (reason != RejectReason.NONE) {
                    lines.add("NOT_SENT " + reason);
                    exchange.run(row);
                } else if (flow.endsWith(SENT_AS_IT_STANDS) && row.action == FlowAction.NEW) {
                    exchange.session
                            .order(row.instrument + 1)
                            .id(row.clOrdId)
                            .buy(row.qty)
                            .limit(row.price)
                            .display(row.displayQty)
                            .send();
                } else if (rows.get((int) row.number - 1).contains(UNKNOWN_ACCOUNT)) {
                    exchange.session.command(row.command.set("accountId", 99));
                } else {
                    exchange.run(row);
                }
                assertEquals(exchange.session.engine().marketHash(), market.marketHash(), "after row " + row.number);
            }
        }
        lines.add("# the book at the end");
        for (ReplicaBook book : market.books()) {
            tell(book, book.bidsFromBest());
            tell(book, book.asksFromBest());
            book.waitingOrders().forEach(order -> tell(book, order));
        }
    }

    /** Reads on to the next row that can be read, and tells why those before it cannot. */
    private boolean next(FlowReader reader, FlowRow row, List<String> rows) {
        while (true) {
            try {
                return reader.read(row);
            } catch (FlowFormatException e) {
                lines.add("# " + rows.get((int) reader.rowsRead() - 1));
                lines.add("NOT_READ " + e.getMessage().substring(e.getMessage().indexOf("column ")));
            }
        }
    }

    /** Lets the instruments follow {@code name.calendar}, if the case has one. False if that file is refused. */
    private boolean followCalendar(
            Path flow, Instruments instruments, FlowRow first, FlowMarket exchange, int rulesVersion) {
        Path file = Path.of(flow.toString().replace(".flow.csv", ".calendar"));
        if (!Files.exists(file)) {
            return true;
        }
        lines.add("# --calendar " + file.getFileName());
        try {
            new ImpliedRows(instruments, new FlowProtection(file, false))
                    .under(rulesVersion)
                    .before(first)
                    .forEach(exchange::run);
            return true;
        } catch (IOException e) {
            lines.add("NOT_READ " + e.getMessage().replace(file + ": ", ""));
            return false;
        }
    }

    private void tell(ReplicaBook book, Iterable<ReplicaLevel> levels) {
        for (ReplicaLevel level : levels) {
            for (ReplicaOrder order = level.first(); order != null; order = order.next()) {
                tell(book, order);
            }
        }
    }

    private void tell(ReplicaBook book, ReplicaOrder order) {
        String account = market.accountName(order.accountId());
        lines.add(book.symbol() + (order.side() == Side.BUY ? " B " : " S ")
                + DecimalText.toString(order.leavesQty(), book.qtyDecimals())
                + (order.price() == FlowRow.ABSENT
                        ? ""
                        : " @ " + DecimalText.toString(order.price(), book.priceDecimals()))
                + " cl=" + order.clOrdId() + (account.isEmpty() ? "" : '(' + account + ')')
                + (order.displayedQty() == order.leavesQty()
                        ? ""
                        : " displayed=" + DecimalText.toString(order.displayedQty(), book.qtyDecimals()))
                + (order.standing() == Standing.ACTIVE ? "" : " " + order.standing()));
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        String event = text.event(templateId, buffer, offset);
        if (isTold
                && templateId != ReportsCountedDecoder.TEMPLATE_ID
                && templateId != AccountDefinedDecoder.TEMPLATE_ID) {
            lines.add(event);
        }
    }

    /** The rows as the file has them, with times only if they are dates or orders expire; fields that are seldom there with their names. */
    private static List<String> rowsAsText(Path flow) throws IOException {
        List<String> rows = new ArrayList<>();
        List<String> file = Files.readAllLines(flow, StandardCharsets.US_ASCII);
        String[] columns = file.get(0).split(",", -1);
        for (String line : file.subList(1, file.size())) {
            String[] fields = line.split(",", -1);
            Map<String, String> row = new LinkedHashMap<>();
            for (int i = 0; i < columns.length; i++) {
                row.put(columns[i], fields[i]);
            }
            rows.add(asText(row));
        }
        return rows;
    }

    private static String asText(Map<String, String> row) {
        StringJoiner text = new StringJoiner(" ");
        if (row.get("time_ns").contains("T")) {
            text.add(row.remove("time_ns"));
        } else if (!row.containsKey("expire_ns")) {
            row.remove("time_ns");
        }
        String price = row.remove("price");
        boolean isReplace = row.get("action").equals("REPLACE");
        if (isReplace && row.get("qty").isEmpty()) {
            row.put("qty", "-");
        }
        row.forEach((column, field) -> {
            if (column.equals("qty") && (!price.isEmpty() || isReplace)) {
                text.add(price.isEmpty() ? "-" : price);
            }
            if (!field.isEmpty()) {
                text.add(SAID_WITHOUT_NAME.contains(column) ? field : column + '=' + field);
            }
        });
        return text.toString();
    }
}

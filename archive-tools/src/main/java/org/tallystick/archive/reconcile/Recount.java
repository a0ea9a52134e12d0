package org.tallystick.archive.reconcile;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.EventHandler;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;

/**
 * Counts the stream anew, apart from how rows are made of it: events of each table by instrument and day, with their
 * quantities, and the market that they leave. Hands everything on to what makes the rows.
 */
final class Recount implements EventHandler {
    private static final long DAY_NS = 86_400_000_000_000L;

    /** The market behind the last event. */
    final MarketReplica market = new MarketReplica(false);

    final Map<Part, Sums> sums = new HashMap<>();
    long firstTradeId;
    long lastTradeId;

    /** The last trade id before each restore, by the first one after it. */
    final Map<Long, Long> idJumps = new HashMap<>();

    long trades;

    private final EventHandler rows;
    private final OrderView orders = new OrderView();
    private final Map<Integer, CountedTable> tables = new HashMap<>();
    private long day;

    /** Rows that are added up together, by day since the epoch; the instrument is 0 where rows of the table have none. */
    record Part(ExportTable table, int instrumentId, long day) implements Comparable<Part> {
        private static final Comparator<Part> ORDER = Comparator.comparing(Part::table)
                .thenComparing(Part::instrumentId)
                .thenComparing(Part::day);

        @Override
        public int compareTo(Part other) {
            return ORDER.compare(this, other);
        }
    }

    /** Sums over rows: of their quantities, or of their numbers where they have none; and of prices, for trades. */
    record Sums(long rows, BigInteger quantities, BigInteger prices) {
        static final Sums NONE = new Sums(0, BigInteger.ZERO, BigInteger.ZERO);

        Sums plus(Sums other) {
            return new Sums(rows + other.rows, quantities.add(other.quantities), prices.add(other.prices));
        }

        @Override
        public String toString() {
            return rows + " rows, sum " + quantities + (prices.signum() == 0 ? "" : ", of prices " + prices);
        }
    }

    Recount(EventHandler rows) {
        this.rows = rows;
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        rows.onBegin(frame);
        day = Math.floorDiv(frame.engineTime(), DAY_NS);
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        rows.onEvent(seq, topic, templateId, buffer, offset, length);
        OrderStateDecoder order = orders.of(templateId, buffer, offset);
        if (order == null) {
            onOther(seq, templateId, buffer, offset);
        } else {
            ReplicaOrder before = market.order(order.orderId());
            long open = before == null ? 0 : before.leavesQty();
            CountedTable table = before == null ? CountedTable.ORDERS : CountedTable.ORDER_EVENTS;
            add(table, order.instrumentId(), order.leavesQty() - open, 0);
        }
        market.onEvent(templateId, buffer, offset);
    }

    private void onOther(long seq, int templateId, DirectBuffer buffer, int offset) {
        WireMessage event = WireSchema.events().message(templateId);
        if (templateId == ExchangeRestoredDecoder.TEMPLATE_ID) {
            idJumps.put(
                    event.field("firstId").number(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH), lastTradeId);
        }
        CountedTable table = tables.computeIfAbsent(templateId, id -> CountedTable.of(event));
        if (table == null) {
            throw new ExportException("event " + seq + " is of template " + templateId
                    + ", which this release does not know: check with the release that wrote it");
        }
        int block = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        long instrument = table.isByInstrument() ? event.field("instrumentId").number(buffer, block) : 0;
        long quantity = table.field() == null ? seq : event.field(table.field()).number(buffer, block);
        boolean isTrade = table.inStore() == ExportTable.TRADES;
        add(table, (int) instrument, quantity, isTrade ? event.field("price").number(buffer, block) : 0);
        if (isTrade) {
            lastTradeId = event.field("tradeId").number(buffer, block);
            firstTradeId = trades++ == 0 ? lastTradeId : firstTradeId;
        }
    }

    private void add(CountedTable table, int instrumentId, long quantity, long price) {
        Sums row = new Sums(1, BigInteger.valueOf(quantity), BigInteger.valueOf(price));
        sums.merge(new Part(table.inStore(), instrumentId, day), row, Sums::plus);
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        rows.onCommit(frame);
        market.onCommit();
    }
}

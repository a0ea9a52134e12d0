package org.tallystick.client.market;

import java.io.DataOutput;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.OrderView;

/** The events that describe each live order, and how many events each participant's orders and alerts have had. */
@InternalApi
public final class KeptOrders {
    /** How many of an order's first trades are kept. Of the later trades, only the last is kept. */
    public static final int FIRST_TRADES = 64;

    private static final Live UNCHANGED = new Live();

    private final FeedState state;
    private final KeptSlots slots = new KeptSlots();
    private final Long2ObjectHashMap<Live> detached = new Long2ObjectHashMap<>();
    private final Long2LongCounterMap counts = new Long2LongCounterMap(0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderView view = new OrderView();
    private final TradeDecoder trade = new TradeDecoder();
    private final OrderRejectedDecoder rejected = new OrderRejectedDecoder();

    /**
     * The kept events of a live order.
     *
     * @param entry       the event that accepted the order
     * @param change      the order's last event other than a trade
     * @param last        the order's last event of any kind
     * @param placedSeq   the sequence number of the event that gave the order its queue position
     * @param notional    the sum of price times quantity over the order's trades, both in smallest units
     * @param trades      the number of the order's trades
     * @param firstTrades the order's first trades, at most {@link #FIRST_TRADES}
     * @param bustedIds   the ids of the busted trades among {@code firstTrades}
     */
    public record Order(
            KeptEvent entry,
            KeptEvent change,
            KeptEvent last,
            long placedSeq,
            BigInteger notional,
            long trades,
            List<KeptEvent> firstTrades,
            List<Long> bustedIds) {}

    /** What most orders never have; each part may be null. Without an entry, the order's slot has its acceptance. */
    static final class Live {
        private KeptEvent entry;
        private KeptEvent change;
        private Trades trades;
    }

    private static final class Trades {
        private final WideNumber notional = new WideNumber();
        private final List<KeptEvent> first = new ArrayList<>(1);
        private final List<Long> bustedIds = new ArrayList<>(0);
        private long count;

        /** The id of the newest of the first trades. */
        private long firstUpToId;

        /** Null where another event of the order has come since. */
        private KeptEvent last;
    }

    KeptOrders(FeedState state) {
        this.state = state;
    }

    /** Takes an event that the feed has applied. */
    void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == TradeDecoder.TEMPLATE_ID) {
            trade.wrapAndApplyHeader(buffer, offset, header);
            KeptEvent event = trade.buy().leavesQty() == 0 && trade.sell().leavesQty() == 0
                    ? null
                    : new KeptEvent(state.transaction, seq, topic, buffer, offset, length);
            onFill(trade.buy(), event);
            onFill(trade.sell(), event);
        } else if (templateId == TradeBustedDecoder.TEMPLATE_ID) {
            TradeBustedDecoder bust = new TradeBustedDecoder().wrapAndApplyHeader(buffer, offset, header);
            onBust(state.market.order(bust.buyOrderId()), bust.tradeId());
            onBust(state.market.order(bust.sellOrderId()), bust.tradeId());
        } else if (templateId == OrderRejectedDecoder.TEMPLATE_ID) {
            int sessionId = rejected.wrapAndApplyHeader(buffer, offset, header).sessionId();
            count(state.names.session(sessionId));
        } else if (templateId == ParticipantClosedDecoder.TEMPLATE_ID) {
            counts.remove(EventKey.idOf("participantId", templateId, buffer, offset));
        } else if (OrderView.isIn(templateId)) {
            OrderStateDecoder order = view.of(templateId, buffer, offset);
            count(order.accountId());
            ReplicaOrder live = state.market.order(order.orderId());
            if (templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
                onAccepted(live, seq, topic, buffer, offset, length);
            } else if (live != null) {
                onChange(open(live), new KeptEvent(state.transaction, seq, topic, buffer, offset, length));
            }
        }
    }

    private void onAccepted(ReplicaOrder order, long seq, int topic, DirectBuffer buffer, int offset, int length) {
        if (length > KeptSlots.MAX_EVENT_LENGTH) {
            open(order).entry = new KeptEvent(state.transaction, seq, topic, buffer, offset, length);
            return;
        }
        if (order.keptSlot == KeptSlots.NONE) {
            order.keptSlot = slots.allocate();
        }
        slots.put(order.keptSlot, state.transaction, seq, topic, buffer, offset, length);
    }

    private static Live open(ReplicaOrder order) {
        if (order.kept == null) {
            order.kept = new Live();
        }
        return order.kept;
    }

    private static void onBust(ReplicaOrder order, long tradeId) {
        Live live = order == null ? null : order.kept;
        if (live != null && live.trades != null && tradeId <= live.trades.firstUpToId) {
            live.trades.bustedIds.add(tradeId);
        }
    }

    private static void onChange(Live live, KeptEvent event) {
        live.change = event;
        if (live.trades != null) {
            live.trades.last = null;
        }
    }

    private void onFill(TradeSideDecoder side, KeptEvent event) {
        count(side.accountId());
        if (side.leavesQty() == 0) {
            return;
        }
        Live live = open(state.market.order(side.orderId()));
        if (live.trades == null) {
            live.trades = new Trades();
        }
        live.trades.notional.addProduct(trade.price(), trade.quantity());
        live.trades.count++;
        live.trades.last = event;
        if (live.trades.first.size() < FIRST_TRADES) {
            live.trades.first.add(event);
            live.trades.firstUpToId = trade.tradeId();
        }
    }

    void count(int accountId) {
        count(state.names.account(accountId));
    }

    private void count(Name accountOrSession) {
        long participantId = accountOrSession.participantId();
        counts.incrementAndGet(participantId);
    }

    /**
     * {@return how many events a participant's orders and alerts have had} A rejected order counts, and so does each own side
     * of a trade.
     *
     * @param participantId number of the participant
     */
    public long events(int participantId) {
        return counts.get(participantId);
    }

    /**
     * Visits the live orders in ascending order of id.
     *
     * @param visitor receives each order
     */
    public void forEach(Consumer<Order> visitor) {
        for (long orderId : state.market.orderIds()) {
            ReplicaOrder order = state.market.order(orderId);
            Live live = detached.getOrDefault(orderId, UNCHANGED);
            KeptEvent entry = live.entry == null ? slots.get(order.keptSlot) : live.entry;
            Trades trades = live.trades == null ? new Trades() : live.trades;
            KeptEvent change = live.change == null ? entry : live.change;
            visitor.accept(new Order(
                    entry,
                    change,
                    trades.last == null ? change : trades.last,
                    order.entryId,
                    trades.notional.toBigInteger(),
                    trades.count,
                    List.copyOf(trades.first),
                    List.copyOf(trades.bustedIds)));
        }
    }

    /** Takes the events from the market's orders, so that they are freed with this object. */
    KeptOrders detach() {
        for (long orderId : state.market.orderIds()) {
            ReplicaOrder order = state.market.order(orderId);
            if (order.kept != null) {
                detached.put(orderId, order.kept);
                order.kept = null;
            }
        }
        return this;
    }

    void write(DataOutput out) throws IOException {
        out.writeInt(counts.size());
        Set<Long> participantIds = new TreeSet<>();
        counts.forEach((id, count) -> participantIds.add(id));
        for (long participantId : participantIds) {
            out.writeLong(participantId);
            out.writeLong(counts.get(participantId));
        }
        long[] orderIds = state.market.orderIds();
        out.writeInt(orderIds.length);
        for (long orderId : orderIds) {
            write(out, state.market.order(orderId));
        }
    }

    private void write(DataOutput out, ReplicaOrder order) throws IOException {
        Live live = order.kept == null ? UNCHANGED : order.kept;
        out.writeLong(order.orderId);
        if (live.entry == null) {
            slots.write(order.keptSlot, out);
        } else {
            live.entry.write(out);
        }
        writeOptional(out, live.change);
        out.writeLong(live.trades == null ? 0 : live.trades.count);
        if (live.trades != null) {
            for (long word : live.trades.notional.words) {
                out.writeLong(word);
            }
            out.writeLong(live.trades.firstUpToId);
            out.writeInt(live.trades.bustedIds.size());
            for (long tradeId : live.trades.bustedIds) {
                out.writeLong(tradeId);
            }
            writeOptional(out, live.trades.last);
            for (KeptEvent event : live.trades.first) {
                event.write(out);
            }
        }
    }

    private static void writeOptional(DataOutput out, KeptEvent event) throws IOException {
        out.writeBoolean(event != null);
        if (event != null) {
            event.write(out);
        }
    }

    void read(ByteBuffer in) {
        for (int left = in.getInt(); left > 0; left--) {
            counts.put(in.getLong(), in.getLong());
        }
        for (int left = in.getInt(); left > 0; left--) {
            ReplicaOrder order = state.market.order(in.getLong());
            order.keptSlot = slots.read(in);
            if (order.keptSlot == KeptSlots.NONE) {
                open(order).entry = new KeptEvent(in);
            }
            KeptEvent change = readOptional(in);
            if (change != null) {
                open(order).change = change;
            }
            long trades = in.getLong();
            if (trades > 0) {
                Live live = open(order);
                live.trades = new Trades();
                live.trades.count = trades;
                Arrays.setAll(live.trades.notional.words, i -> in.getLong());
                live.trades.firstUpToId = in.getLong();
                for (int busts = in.getInt(); busts > 0; busts--) {
                    live.trades.bustedIds.add(in.getLong());
                }
                live.trades.last = readOptional(in);
                while (live.trades.first.size() < Math.min(trades, FIRST_TRADES)) {
                    live.trades.first.add(new KeptEvent(in));
                }
            }
        }
    }

    private static KeptEvent readOptional(ByteBuffer in) {
        return in.get() == 0 ? null : new KeptEvent(in);
    }
}

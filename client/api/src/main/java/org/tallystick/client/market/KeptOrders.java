package org.tallystick.client.market;

import java.io.DataOutput;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.events.MessageHeaderDecoder;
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
    /** Of an order with more trades, only these first ones and the last one are kept. */
    public static final int FIRST_TRADES = 64;

    private final FeedState state;
    private final Long2ObjectHashMap<Live> byId = new Long2ObjectHashMap<>();
    private final Long2LongHashMap counts = new Long2LongHashMap(0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderView view = new OrderView();
    private final TradeDecoder trade = new TradeDecoder();
    private final OrderRejectedDecoder rejected = new OrderRejectedDecoder();

    /**
     * A live order.
     *
     * @param entry       its acceptance
     * @param change      its last event that is no trade
     * @param last        its last event
     * @param placedSeq   the event that gave it its place in the queue
     * @param notional    sum of price by quantity over its trades
     * @param trades      the number of its trades
     * @param firstTrades the first {@link #FIRST_TRADES} of them
     * @param bustedIds   the ids of those of the first trades that were busted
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

    /** What most orders never have is null. */
    private static final class Live {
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
            onBust(byId.get(bust.buyOrderId()), bust.tradeId());
            onBust(byId.get(bust.sellOrderId()), bust.tradeId());
        } else if (templateId == OrderRejectedDecoder.TEMPLATE_ID) {
            int sessionId = rejected.wrapAndApplyHeader(buffer, offset, header).sessionId();
            count(state.names.session(sessionId));
        } else if (templateId == ParticipantClosedDecoder.TEMPLATE_ID) {
            counts.remove(EventKey.idOf("participantId", templateId, buffer, offset));
        } else if (OrderView.isIn(templateId)) {
            OrderStateDecoder order = view.of(templateId, buffer, offset);
            count(order.accountId());
            if (state.market.order(order.orderId()) == null) {
                byId.remove(order.orderId());
            } else {
                onChange(order.orderId(), new KeptEvent(state.transaction, seq, topic, buffer, offset, length));
            }
        }
    }

    private static void onBust(Live live, long tradeId) {
        if (live != null && live.trades != null && tradeId <= live.trades.firstUpToId) {
            live.trades.bustedIds.add(tradeId);
        }
    }

    private void onChange(long orderId, KeptEvent event) {
        Live live = byId.computeIfAbsent(orderId, id -> new Live());
        if (live.entry == null) {
            live.entry = event;
        } else {
            live.change = event;
        }
        if (live.trades != null) {
            live.trades.last = null;
        }
    }

    private void onFill(TradeSideDecoder side, KeptEvent event) {
        count(side.accountId());
        if (side.leavesQty() == 0) {
            byId.remove(side.orderId());
            return;
        }
        Live live = byId.get(side.orderId());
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
        counts.put(participantId, counts.get(participantId) + 1);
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
     * Visits the live orders by their ids.
     *
     * @param visitor takes each
     */
    public void forEach(Consumer<Order> visitor) {
        for (long orderId : ids()) {
            Live live = byId.get(orderId);
            Trades trades = live.trades == null ? new Trades() : live.trades;
            KeptEvent change = live.change == null ? live.entry : live.change;
            visitor.accept(new Order(
                    live.entry,
                    change,
                    trades.last == null ? change : trades.last,
                    state.market.order(orderId).entryId,
                    trades.notional.toBigInteger(),
                    trades.count,
                    List.copyOf(trades.first),
                    List.copyOf(trades.bustedIds)));
        }
    }

    private long[] ids() {
        return byId.keySet().stream().mapToLong(Long::longValue).sorted().toArray();
    }

    void write(DataOutput out) throws IOException {
        out.writeInt(counts.size());
        for (long participantId : new TreeSet<>(counts.keySet())) {
            out.writeLong(participantId);
            out.writeLong(counts.get(participantId));
        }
        out.writeInt(byId.size());
        for (long orderId : ids()) {
            Live live = byId.get(orderId);
            out.writeLong(orderId);
            live.entry.write(out);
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
            Live live = new Live();
            byId.put(in.getLong(), live);
            live.entry = new KeptEvent(in);
            live.change = readOptional(in);
            long trades = in.getLong();
            if (trades > 0) {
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

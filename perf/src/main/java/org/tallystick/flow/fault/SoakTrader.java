package org.tallystick.flow.fault;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.flow.run.AttachedReader;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.flow.run.RoundTrips;

/**
 * Trades in turns of four messages: a bid that rests, the cancel of the oldest one, and two orders that trade. So the book
 * keeps its size, and all that must come back is known.
 */
final class SoakTrader extends RoundTrips {
    private static final int RESTING = 10_000;
    private static final int INSTRUMENT = 1;
    private static final long PRICE = 100_000;
    private static final int LEVELS = 500;
    private static final int TURN = 4;
    private static final int ORDERS_A_TURN = 3;

    /** Messages sent between two looks at what has come. */
    private static final int BURST = 32;

    private volatile long step;
    private long acknowledged;
    private long cancelled;
    private long heardNs = System.nanoTime();

    /** Sends messages until so many were sent, as far as the exchange takes them now. Several share a bundle. */
    void sendUpTo(long due, MarketClient client) {
        client.connection().beginBundle();
        for (int i = 0; i < BURST && messages() < due && send(client.session()); i++) {
            // Sending is all there is.
        }
        client.connection().endBundle();
    }

    /** The same on a schedule. Of eight messages, four travel alone and four in a bundle. */
    void sendPaced(long due, MarketClient client) {
        sendUpTo(due % 8 < 4 ? due : due - due % 4, client);
    }

    void askForLastEvent(MarketClient client) throws IOException {
        client.send(client.session()::hash);
        client.await("the exchange states its last event", () -> lastEventSeq() > 0);
    }

    /** Compares what was sent with the reports and with the events, up to the last event. */
    void check(AttachedReader reader, Duration timeout, Collection<String> doubts) {
        if (!reader.await(lastEventSeq(), timeout)) {
            doubts.add("the event stream was read up to event " + reader.lastSeq() + ", its last is " + lastEventSeq());
        }
        doubt().ifPresent(doubts::add);
        reader.doubt().ifPresent(doubts::add);
        compare("new orders", orders(), acknowledged, reader.count(OrderAcceptedDecoder.TEMPLATE_ID), doubts);
        compare("trades", trades(), fills() / 2, reader.count(TradeDecoder.TEMPLATE_ID), doubts);
        compare("cancels", cancels(), cancelled, reader.count(OrderCancelledDecoder.TEMPLATE_ID), doubts);
    }

    private static void compare(String what, long sent, long reported, long recorded, Collection<String> doubts) {
        if (sent != reported || sent != recorded) {
            doubts.add(what + ": " + sent + " sent, " + reported + " reported, " + recorded + " in the event stream");
        }
    }

    private boolean send(ExchangeSession session) {
        long turn = step / TURN;
        long firstId = turn * ORDERS_A_TURN + 1;
        boolean hasMessage = step % TURN != 1 || turn >= RESTING;
        long result = switch ((int) (step % TURN)) {
            case 0 -> order(session, firstId, Side.BUY, PRICE - 1 - turn % LEVELS);
            case 1 -> hasMessage ? cancel(session, firstId - (long) RESTING * ORDERS_A_TURN) : 0;
            case 2 -> order(session, firstId + 1, Side.SELL, PRICE);
            default -> order(session, firstId + 2, Side.BUY, PRICE);
        };
        if (result > 0) {
            sent(result, System.nanoTime());
        }
        step += result < 0 ? 0 : 1;
        return result >= 0;
    }

    private static long order(ExchangeSession session, long id, Side side, long price) {
        return session.newOrder(
                MarketClient.ACCOUNT, id, INSTRUMENT, side, OrdType.LIMIT, TimeInForce.GTC, price, 1, 0);
    }

    private static long cancel(ExchangeSession session, long id) {
        return session.cancel(MarketClient.ACCOUNT, id, ExchangeSession.ABSENT, INSTRUMENT);
    }

    long messages() {
        return orders() + cancels();
    }

    long orders() {
        return step / TURN * ORDERS_A_TURN + (step % TURN + 1) / 2;
    }

    long cancels() {
        return Math.max(0, (step + 2) / TURN - RESTING);
    }

    /** Trades that the orders sent must make. */
    long trades() {
        return step / TURN;
    }

    /** New orders that were acknowledged, each once and in order. */
    long acknowledged() {
        return acknowledged;
    }

    /** Time since the last report, or since {@link #rest}, in nanoseconds. */
    long silenceNs() {
        return System.nanoTime() - heardNs;
    }

    void rest() {
        heardNs = System.nanoTime();
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        super.onExecutionReport(report);
        rest();
        switch (report.execType()) {
            case NEW -> {
                if (report.clOrdId() != acknowledged + 1) {
                    doubt("order " + report.clOrdId() + " was acknowledged after order " + acknowledged);
                }
                acknowledged = report.clOrdId();
            }
            case TRADE -> {
                // Counted as a fill.
            }
            case CANCELED -> cancelled++;
            default -> doubt("order " + report.clOrdId() + " was reported as " + report.execType());
        }
    }

    @Override
    public void onOrderCancelReject(OrderCancelRejectDecoder reject) {
        doubt("a cancel was rejected: " + reject.reason());
    }

    @Override
    public void onBusinessMessageReject(BusinessMessageRejectDecoder reject) {
        doubt("a message was rejected: " + reject.reason());
    }
}

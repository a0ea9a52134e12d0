package org.tallystick.terminal.reference;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.base.Phrases;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.events.AuctionUncrossedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.terminal.desk.AboutInstrument;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.OwnPast;

/**
 * A command that may uncross an auction. The response to an uncross has no result, so this reads it from the events.
 */
abstract class UncrossingCommand extends AboutInstrument {
    private static final Duration VIEW_TIMEOUT = Duration.ofSeconds(3);

    /** Null where the event stream can be read. */
    private MarketFeed view;

    private record Uncrossed(String price, String volume, int trades) {
        JsonFields json() {
            return new JsonFields().put("price", price).put("volume", volume).put("trades", trades);
        }

        String text() {
            return trades == 0 ? "nothing traded" : volume + " at " + price + " in " + Phrases.count(trades, "trade");
        }
    }

    /** Returns the newest event. A view has no past uncrosses, so it must begin now; but a lost feed process must not stop the auction. */
    final long beforeUncross() {
        if (desk().isThroughGateway()) {
            release();
            view = new MarketFeed();
            desk().past().connect(view);
            try {
                view.pollUntil(view::isCaughtUp, VIEW_TIMEOUT);
            } catch (AccessRefusedException e) {
                release();
            }
        }
        return desk().eventSeq();
    }

    @Override
    protected final void release() {
        CloseHelper.close(view);
    }

    private void readView(EventHandler handler, long lastSeq) {
        if (view.isCaughtUp()) {
            desk().read(view.tap(handler), () -> view.seq() >= lastSeq || !view.isCaughtUp());
        }
        if (!view.isCaughtUp() || !OwnPast.has(view, directory().self())) {
            throw new EventStreamException(
                    "No feed process has served the view of " + desk().participant() + " to this key.");
        }
    }

    /** Uncrosses and begins a phase in one transaction; for null, the phase that usually follows. */
    final int endCall(Tradable instrument, TradingPhase wanted) {

        long seqBefore = beforeUncross();
        new OperatorRequest("AuctionEndRequest", instrument)
                .set("phase", wanted == null ? null : wanted.name())
                .send(desk(), symbol + " was not uncrossed.");
        JsonFields json = new JsonFields().put("symbol", symbol);
        tellUncross(instrument, seqBefore, json);
        return tellPhase(instrument, wanted == null ? instrument().phase() : wanted, json);
    }

    final int tellPhase(Tradable before, TradingPhase now, JsonFields json) {
        return isJson()
                ? print(json.put("phase", now).put("previousPhase", before.phase()))
                : print(before.symbol() + ": " + Phrases.word(now)
                        + (now == before.phase() ? "" : ", was " + Phrases.word(before.phase())));
    }

    /** Prints the result as text, or adds it to the JSON. Pairs can make more than one uncross necessary. */
    final void tellUncross(Tradable instrument, long seqBefore, JsonFields json) {
        List<Uncrossed> results;
        try {
            results = read(instrument, seqBefore, desk().eventSeq());
        } catch (CommandFailure | EventStreamException e) {
            warn(instrument.symbol() + " was uncrossed, but the result could not be read. " + e.getMessage());
            return;
        }
        json.put("uncross", results.get(0).json());
        if (results.size() > 1) {
            json.put(
                    "furtherUncrosses",
                    results.stream().skip(1).map(Uncrossed::json).toList());
        }
        if (!isJson()) {
            results.forEach(result -> print(instrument.symbol() + " uncrossed: " + result.text()));
        }
    }

    private List<Uncrossed> read(Tradable instrument, long seqBefore, long lastSeq) {
        List<Uncrossed> results = new ArrayList<>();
        EventHandler handler = new EventHandler() {
            private boolean isOwn;

            @Override
            public void onBegin(FrameHeaderDecoder frame) {
                isOwn = frame.causeSessionId() == desk().session().sessionId();
            }

            @Override
            public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
                if (isOwn && templateId == AuctionUncrossedDecoder.TEMPLATE_ID) {
                    AuctionUncrossedDecoder event = new AuctionUncrossedDecoder()
                            .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
                    // The schedule may uncross another instrument in the same transaction.
                    if (event.instrumentId() == instrument.id()) {
                        results.add(new Uncrossed(
                                Amounts.priceOrNull(instrument, event.price()),
                                instrument.quantityText(event.volume()),
                                Math.toIntExact(event.tradeCount())));
                    }
                }
            }
        };
        if (desk().isThroughGateway()) {
            readView(handler, lastSeq);
        } else {
            try (EventStreamReader events =
                    new EventStreamReader(desk().exchange().eventStreamConfig().startAt(seqBefore + 1), handler)) {
                desk().read(events::poll, events::nextSeq, () -> events.nextSeq() > lastSeq);
            }
        }
        return results.isEmpty() ? List.of(new Uncrossed(null, instrument.quantityText(0), 0)) : results;
    }
}

package org.tallystick.terminal.reference;

import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.events.AuctionUncrossedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally instrument phase}. */
@Command(
        name = "phase",
        description = {
            "Sets the trading phase, or uncrosses an auction.",
            "Orders rest without matching in pre-open and in the auctions. Closing ends the day orders."
        },
        footer = {
            "  tally instrument phase ABC halted",
            "  tally instrument phase ABC opening-auction",
            "  tally instrument phase ABC continuous --uncross"
        })
final class PhaseCommand extends DeskCommand {
    private record Uncrossed(String price, String volume, int trades) {}

    @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument.")
    private String symbol;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PHASE",
            description =
                    "pre-open, opening-auction, continuous, closing-auction, halted or closed; default: it stays.")
    private String phaseText;

    @Option(names = "--uncross", description = "First let the crossed orders trade at one price.")
    private boolean uncrosses;

    @Option(names = "--price", paramLabel = "PRICE", description = "That price; default: the indicative one.")
    private String price;

    static TradingPhase phase(String word) {
        return word.equalsIgnoreCase("open")
                ? TradingPhase.CONTINUOUS
                : Wording.value(TradingPhase.class, "phase", word);
    }

    static void set(TerminalSession desk, Tradable instrument, TradingPhase phase) {
        String symbol = instrument.symbol();
        try {
            new OperatorRequest("TradingPhaseRequest", instrument)
                    .set("phase", phase.name())
                    .send(desk, "The phase of " + symbol + " is unchanged.");
        } catch (CommandFailure e) {
            throw e.is(RejectReason.BOOK_CROSSED)
                    ? new CommandFailure(
                            RejectReason.BOOK_CROSSED,
                            desk.facts().sentence("CommandRejected", RejectReason.BOOK_CROSSED)
                                    + "\n  tally instrument phase " + symbol + " continuous --uncross")
                    : e;
        }
    }

    @Override
    protected int run() {
        check(price == null || uncrosses, "--price needs --uncross");
        TradingPhase wanted = phaseText == null ? null : phase(phaseText);
        Tradable instrument = directory().instrument(symbol);
        long seqBefore = desk().eventSeq();
        if (uncrosses) {
            new OperatorRequest("UncrossRequest", instrument)
                    .set("price", price)
                    .send(desk(), symbol + " was not uncrossed.");
        }
        // The phase follows at once, before new orders cross the book again.
        CommandFailure failure = null;
        try {
            if (wanted != null) {
                set(desk(), instrument, wanted);
            }
        } catch (CommandFailure e) {
            failure = e;
        }
        JsonFields json = new JsonFields().put("symbol", symbol);
        if (uncrosses) {
            tellUncross(instrument, seqBefore, json);
        }
        if (failure != null) {
            return fail(json, failure);
        }
        TradingPhase now = wanted == null ? instrument.phase() : wanted;
        return isJson()
                ? print(json.put("phase", now).put("previousPhase", instrument.phase()))
                : print(symbol + ": " + Wording.word(now)
                        + (now == instrument.phase() ? "" : ", was " + Wording.word(instrument.phase())));
    }

    /** The answer to an uncross has no result; its event has. */
    private void tellUncross(Tradable instrument, long seqBefore, JsonFields json) {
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
                    results.add(new Uncrossed(
                            Amounts.priceOrNull(instrument, event.price()),
                            instrument.quantityText(event.volume()),
                            Math.toIntExact(event.tradeCount())));
                }
            }
        };
        try (EventStreamReader events =
                new EventStreamReader(desk().exchange().eventStreamConfig().startAt(seqBefore + 1), handler)) {
            desk().read(events::poll, events::nextSeq, () -> !results.isEmpty());
        } catch (CommandFailure | EventStreamException e) {
            warn(symbol + " was uncrossed, but the result could not be read. " + e.getMessage());
            return;
        }
        Uncrossed result = results.get(0);
        json.put(
                "uncross",
                new JsonFields()
                        .put("price", result.price)
                        .put("volume", result.volume)
                        .put("trades", result.trades));
        if (!isJson()) {
            print(symbol + " uncrossed: "
                    + (result.trades == 0
                            ? "nothing traded"
                            : result.volume + " at " + result.price + " in " + Wording.count(result.trades, "trade")));
        }
    }
}

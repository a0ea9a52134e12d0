package org.tallystick.terminal.reference;

import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.terminal.desk.CommandFailure;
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
            "Orders rest without matching in pre-open and in the auctions. Closing ends the day orders.",
            "With --uncross and a phase, an auction ends in one command, so no order comes between."
        },
        footer = {
            "  tally instrument phase ABC halted",
            "  tally instrument phase ABC opening-auction",
            "  tally instrument phase ABC continuous --uncross"
        })
final class PhaseCommand extends UncrossingCommand {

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
        Tradable instrument = instrument();
        if (uncrosses && price == null && wanted != null && CallPhases.include(instrument.phase())) {
            return endCall(instrument, wanted);
        }
        long seqBefore = uncrosses ? beforeUncross() : 0;
        if (uncrosses) {
            new OperatorRequest("UncrossRequest", instrument)
                    .set("price", price)
                    .send(desk(), symbol + " was not uncrossed.");
        }
        // Outside a call and at a stated price these are two commands, so the phase follows at once.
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
        return tellPhase(instrument, wanted == null ? instrument.phase() : wanted, json);
    }

    @Command(
            name = "end-auction",
            description = {"Uncrosses an auction, and begins the next phase in the same step."},
            footer = {"  tally instrument end-auction ABC", "  tally instrument end-auction ABC --phase halted"})
    static final class EndAuction extends UncrossingCommand {

        @Option(
                names = "--phase",
                paramLabel = "PHASE",
                description = "Default: closed after a closing auction, else continuous.")
        private String phaseText;

        @Override
        protected int run() {
            TradingPhase wanted = phaseText == null ? null : phase(phaseText);
            return endCall(instrument(), wanted);
        }
    }
}

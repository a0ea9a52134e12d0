package org.tallystick.terminal.reference;

import java.math.BigDecimal;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.TerminalSession;

/**
 * Sets the margin parameters, the budget and the price guard of a derivative. A rejection ends the command, after a
 * given lead.
 */
record SafeguardRequests(TerminalSession desk, Tradable instrument) {
    /** A typed guard as its request takes it; null for off. */
    static String maxJump(String typed) {
        return MarginOptions.OFF.equalsIgnoreCase(typed)
                ? null
                : MarginOptions.percentNumber(MarginOptions.ppm("The price guard", typed, 1, Contract.MILLION));
    }

    static long budgetUnits(Asset quote, String typed) {
        int sign = MarginOptions.OFF.equalsIgnoreCase(typed)
                ? 0
                : new BigDecimal(Amounts.number("amount", typed)).signum();
        if (sign < 0) {
            throw new CommandFailure(
                            RejectReason.BAD_VALUE, "The budget " + typed + " is negative. It must be 0 or more.")
                    .bounded("amount", quote.amount(0).toPlainString());
        }
        return sign == 0 ? 0 : Amounts.money(quote, typed);
    }

    /** Its current state. Ends the command unless it can have safeguards. */
    ClearedInstrument derivative() {
        desk.requireRules(Rules.Feature.SOLVENCY);
        ClearedInstrument cleared = desk.directory().cleared().get(instrument.id());
        if (cleared == null || !cleared.isDerivative()) {
            throw new CommandFailure(
                    RejectReason.UNSUPPORTED, instrument.symbol() + " is not a future or a perpetual.");
        }
        return cleared;
    }

    void terms(MarginOptions options, String lead) {
        ClearedInstrument present = derivative();
        MarginTerms terms = options.appliedTo(present.marginTerms(), present.quote());
        RequestOutcome answer = desk.request(
                () -> desk.session().marginTerms(instrument.id(), terms),
                () -> "instrument show " + instrument.symbol());
        desk.facts().with("field", answer.badField()).check(answer, "CommandRejected", lead);
    }

    void budget(String typed, String lead) {
        Asset quote = derivative().quote();
        new OperatorRequest("LiquidationBudgetRequest", instrument)
                .amount(quote, budgetUnits(quote, typed))
                .send(desk, lead);
    }

    /** Sets the guard to a percentage, or removes it for null. */
    void guard(String maxJump, String lead) {
        new OperatorRequest("PriceGuardRequest", instrument)
                .set("maxJump", maxJump)
                .send(desk, lead);
    }
}

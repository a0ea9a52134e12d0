package org.tallystick.terminal.desk;

import java.util.HashMap;
import java.util.Map;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.types.RejectReason;

/** What the terminal knows of a request, to fill the sentences that {@code tally log explain} has for its reasons. */
public final class ReasonFacts {
    private final Map<String, String> facts = new HashMap<>();

    /** A fact by its name in the table of {@link Reasons}; null says nothing. */
    public ReasonFacts with(String name, Object value) {
        if (value != null) {
            facts.put(name, value.toString());
        }
        return this;
    }

    ReasonFacts with(ReasonFacts others) {
        facts.putAll(others.facts);
        return this;
    }

    public ReasonFacts of(Tradable instrument) {

        return with("instrument.tickSize", instrument.priceText(instrument.tickSize()))
                .with("instrument.lotSize", instrument.quantityText(instrument.lotSize()))
                .with("instrument.minQty", instrument.quantityText(instrument.minQty()))
                .with("instrument.maxQty", instrument.quantityText(instrument.maxQty()));
    }

    /** Why an event of this name happens for this reason. */
    public String sentence(String event, Enum<?> reason) {
        String version = facts.get("genesis.rulesVersion");
        // The terminal sends only values of its own schema, so one that the exchange does not know is of newer rules.
        if (reason == RejectReason.UNSUPPORTED_RULES || reason == RejectReason.BAD_ENUM) {
            return "The exchange follows " + (version == null ? "an old version" : "version " + version)
                    + " of the rules, and this needs a newer one. An operator upgrades them with 'tally cluster upgrade'.";
        }
        Rules rules = version == null ? Rules.NEWEST : new Rules(Integer.parseInt(version));
        return Reasons.of(event, reason.name(), rules).text(facts::get);
    }

    /** Ends the command if the exchange refused its request. */
    public void check(RequestOutcome answer, String event, String lead) {
        if (answer.status() == RequestOutcome.Status.REFUSED) {

            with("event.rejectField", answer.rejectField());
            throw new CommandFailure(answer.reason(), lead + " " + sentence(event, answer.reason()));
        }
    }
}

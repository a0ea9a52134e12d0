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
    private int neededRules = 2;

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

    /** States the version of the rules that brought the request. */
    public ReasonFacts needsRules(int version) {
        neededRules = version;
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
        boolean isNewer = reason == RejectReason.UNSUPPORTED || reason == RejectReason.BAD_ENUM;
        if (reason == RejectReason.UNSUPPORTED_RULES || isNewer && "1".equals(facts.get("genesis.rulesVersion"))) {
            return "The exchange follows version " + facts.getOrDefault("genesis.rulesVersion", "1")
                    + " of the rules, and this needs version " + neededRules + ". See 'tally cluster upgrade --help'.";
        }
        String version = facts.get("genesis.rulesVersion");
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

package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;

/**
 * A market and what is asked of it.
 *
 * @param wholeEngine whether it is meant for the whole engine, with its sessions and roles
 */
public record Flow(MarketTerms terms, boolean wholeEngine, List<Request> requests) {
    Flow with(List<Request> others) {
        return new Flow(terms, wholeEngine, others);
    }

    Flow with(MarketTerms others) {
        return new Flow(others, wholeEngine, requests);
    }

    /** The same under the newest rules, unless it begins under the first. */
    public Flow underNewestRules() {
        return terms.rulesVersion() == 1 ? this : with(terms.withRules(MessageLimits.MAX_RULES_VERSION));
    }

    /** The same with the newest rules in place of one version, also in its upgrades. */
    public Flow skipping(int version) {
        List<Request> others = new ArrayList<>(requests);
        Collections.replaceAll(
                others, new Request.Upgrade(version), new Request.Upgrade(MessageLimits.MAX_RULES_VERSION));
        return (terms.rulesVersion() == version ? underNewestRules() : this).with(others);
    }

    /** As a reader would write it down. */
    String readable() {
        return terms
                + (wholeEngine ? ", through the whole engine\n" : "\n")
                + requests.stream().map(Request::toString).collect(Collectors.joining("\n"));
    }
}

package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.MarketView;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;

/** Asks the reference and another market the same, and holds every event and the states against each other. */
public final class Comparison {
    /** What differs, and who says so. */
    public record Difference(Check check, int request, String what) {
        @Override
        public String toString() {
            return "by " + check + ", request " + request + ": " + what;
        }
    }

    /** Who finds a difference. */
    public enum Check {
        EVENTS,
        STATE,
        SNAPSHOT,
        INVARIANTS,
        EXCEPTION
    }

    /** Makes the market that is held against the reference. */
    @FunctionalInterface
    public interface Maker {
        MarketUnderTest make(Flow flow);
    }

    private static final int VIEW_INTERVAL = 25;

    private final Maker maker;

    public Comparison(Maker maker) {
        this.maker = maker;
    }

    static ReferenceExchange reference(Flow flow) {
        return new ReferenceExchange(flow.terms(), flow.wholeEngine());
    }

    /** The first difference, or null. */
    public Difference run(Flow flow) {
        return run(flow, null);
    }

    /** The first difference, or null; what happens is counted, unless the outcomes are null. */
    Difference run(Flow flow, Outcomes outcomes) {
        ReferenceExchange reference = reference(flow);
        int at = 0;
        try {
            MarketUnderTest tested = maker.make(flow);
            EventAudit audit = new EventAudit(flow.terms());
            for (Request request : flow.requests()) {
                // A flow that was shrunk, or made under other rules, may have lost the command that lets a client in.
                if (!reference.canModel(request)) {
                    return run(flow.with(flow.requests().subList(0, at)));
                }
                reference.runningHash(tested.runningHash());
                List<Event> expected = outcomes == null ? reference.ask(request) : outcomes.ask(reference, request);
                List<Event> actual = tested.ask(request);
                if (!tested.tellsAnswers()) {
                    expected = ofTheStream(expected);
                }
                if (!expected.equals(actual)) {
                    return new Difference(Check.EVENTS, at, difference(request, expected, actual));
                }
                audit.note(actual, reference.rulesVersion(), reference::isUncrossing);
                boolean last = at == flow.requests().size() - 1;
                tested.checkInvariants();
                if (at % VIEW_INTERVAL == 0 || last) {
                    List<MarketView> expectedView = reference.view();
                    List<MarketView> view = tested.view();
                    audit.check(view);
                    if (!expectedView.equals(view)) {
                        return new Difference(Check.STATE, at, difference(request, expectedView, view));
                    }
                }
                at++;
            }
            return null;
        } catch (MarketUnderTest.SnapshotDifference failure) {
            return new Difference(Check.SNAPSHOT, at, failure.getMessage());
        } catch (AssertionError failure) {
            return new Difference(Check.INVARIANTS, at, failure.getMessage());
        } catch (RuntimeException failure) {
            return new Difference(Check.EXCEPTION, at, failure + " at " + failure.getStackTrace()[0]);
        }
    }

    private static List<Event> ofTheStream(List<Event> events) {
        List<Event> stream = new ArrayList<>(events);
        stream.removeIf(event -> event instanceof Event.Status || event instanceof Event.Indicative);
        return stream;
    }

    private static String difference(Request request, List<?> expected, List<?> actual) {
        StringBuilder text = new StringBuilder(request.toString());
        for (int i = 0; i < Math.max(expected.size(), actual.size()); i++) {
            Object one = i < expected.size() ? expected.get(i) : "nothing";
            Object other = i < actual.size() ? actual.get(i) : "nothing";
            if (!one.equals(other)) {
                text.append("\n  expected ").append(one).append("\n  but was  ").append(other);
            }
        }
        return text.toString();
    }
}

package org.tallystick.engine.market;

import java.util.List;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.types.MmpLimit;
import org.tallystick.engine.request.MakerLimits;
import org.tallystick.engine.request.MakerScope;
import org.tallystick.engine.request.MassQuote;
import org.tallystick.engine.request.NextPhase;
import org.tallystick.engine.request.OrderFilter;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.RecentTrade;
import org.tallystick.engine.request.Step;

/** What the rules of {@code docs/reference/protection.md} and mass quotes cause in the market, beside the events of orders. */
public interface ControlEvents {
    /** Number of the last event. A scheduled step costs as much work as it causes events. */
    default long eventSeq() {
        return 0;
    }

    /** Hash over the earlier events, which decides a random end. */
    default long runningHash() {
        return 0;
    }

    /** Until {@link #quoteApplied}, the sender gets no reports. */
    default void quoteBegins(MassQuote quote) {}

    /** All sides were kept, accepted or rejected; their trades follow. */
    default void quoteApplied(MassQuote quote) {}

    default void massCancelEnded(OrderFilter filter) {}

    default void tradeBusted(RecentTrade trade) {}

    /** The protection is null where there is none any more. */
    default void protectionSet(Instrument instrument, PriceProtection protection) {}

    default void referencePriceSet(Instrument instrument, long price) {}

    default void calendarSet(String calendar, long fromTimeNs, List<Step> steps) {}

    default void calendarZoneSet(String calendar, String zone) {}

    /** The name is empty where it follows no calendar. */
    default void scheduleSet(Instrument instrument, String calendar) {}

    /** The time is absent where the step is skipped. */
    default void stepOverridden(Instrument instrument, Step step, long movedToNs) {}

    default void nextPhaseSet(Instrument instrument, NextPhase next) {}

    default void instrumentAmended(Instrument instrument, String previousSymbol) {}

    default void instrumentDelisted(Instrument instrument) {}

    default void freezeChanged(Owner owner, boolean isFrozen) {}

    default void currentPriceSet(Instrument instrument) {}

    default void mmpSet(MakerScope scope, MakerLimits limits) {}

    default void mmpGroupSet(MakerScope scope) {}

    default void mmpReset(MakerScope scope) {}

    /** The session is that of the fill that reached the limit. The cancels follow. */
    default void mmpTriggered(
            MakerScope scope, MmpLimit limit, long bought, long sold, long frozenUntilNs, int sessionId) {}
}

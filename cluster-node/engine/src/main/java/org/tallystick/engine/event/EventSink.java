package org.tallystick.engine.event;

import org.tallystick.codecs.types.AlertStatus;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.FrameJoining;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.alert.Alert;
import org.tallystick.engine.block.BlockEvents;
import org.tallystick.engine.market.MarketEvents;
import org.tallystick.engine.request.LimitSetting;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.session.SessionEvents;

/** Everything that the engine says to the outside, in order, between the begin and the end of its transaction. */
public interface EventSink extends MarketEvents, SessionEvents, BlockEvents {

    default void genesisApplied(Genesis genesis) {}

    default void rulesUpgraded(int rulesVersion) {}

    /** An alert was set, cancelled or triggered; {@code LISTED} is a report and no event. */
    default void alert(Alert alert, AlertStatus status) {}

    default void selfTradeDefaultSet(int participantId, SelfTradePrevention mode) {}

    default void limitChanged(LimitSetting limit) {}

    default void traderStatusChanged(Owner owner, TraderStatus status) {}

    default void sharesSet(long reservePercent, long guaranteedPercent) {}

    default void capacitySet(CapacityKind kind, long capacity, long previous) {}

    default void exchangeRestored(long generation, long previous, long firstId) {}

    default void siteStateChanged(SiteState state, long takeoverId, long restoredSeq) {}

    default void frameJoiningSet(FrameJoining joining) {}

    default void clockReset(long newTimeNs, long previousTimeNs) {}

    /** A command of schema version 2 was refused, and its refusal may name a field. */
    default void commandRejected(int sessionId, int templateId, int entityId, Problem problem) {
        commandRejected(sessionId, templateId, entityId, problem.reason());
    }

    /** The hashes were asked for; they and the number of the last event, 0 for none, are those before this command. */
    default void hashReported(int sessionId, long marketHash, long stateHash, long eventSeq) {}

    /** A block ended, the first being 1: every tenth firing of the timer. */
    default void blockEnded(long block) {}
}

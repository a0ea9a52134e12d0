package org.tallystick.gateway.market;

import java.util.List;
import org.agrona.collections.Int2IntHashMap;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Text;

/**
 * The recent transactions that clients of HTTP gateways have caused. A fast binary client fills the market's other windows
 * within a second, while the history lags. This window is separate, so that an HTTP client still finds the outcome of a
 * command in memory. A saved market lacks this window.
 */
public final class GatewayCommands {
    /** Begins the name of every session of an HTTP gateway. */
    public static final String SESSION_PREFIX = "http";

    private static final int NOBODY = -1;

    private final Int2IntHashMap participantsBySession = new Int2IntHashMap(NOBODY);
    private final Recent<MarketModel.Step> steps;

    GatewayCommands(int window) {
        steps = new Recent<>(new Recent.Room(window), 0, step -> step.event().seq());
    }

    void onSessionCreated(EventRow session) {
        if (session.get(Text.NAME).startsWith(SESSION_PREFIX)) {
            participantsBySession.put(session.get(Id.SESSION_ID), session.get(Id.PARTICIPANT_ID));
        }
    }

    void onSessionRemoved(int sessionId) {
        participantsBySession.remove(sessionId);
    }

    /** Returns whether the step has an order, and the order's owner has caused the step through an HTTP gateway. */
    boolean onStep(MarketModel.Step step) {
        int sender = participantsBySession.get(step.event().get(Id.CAUSE_SESSION_ID));
        if (sender == NOBODY) {
            return false;
        }
        steps.add(step);
        return step.order() != null && step.order().participantId() == sender;
    }

    /** The steps of the transaction that has an event; null unless this window has the whole transaction. */
    List<MarketModel.Step> transaction(long eventSeq) {
        List<MarketModel.Step> found = MarketModel.transaction(steps, eventSeq);
        // The window has gaps, so the next transaction may have been found.
        return found != null && found.get(0).firstSeq() <= eventSeq ? found : null;
    }
}

package org.tallystick.gateway.market;

import java.util.Deque;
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
    private final FairWindow<Kept> steps;
    private long lastFirstSeq;

    /** A transaction is whole as long as its first step is kept. */
    private record Kept(RecentSteps.Step step, boolean isFirst) {}

    GatewayCommands(int window) {
        steps = new FairWindow<>(window);
    }

    void onSessionCreated(EventRow session) {
        if (session.get(Text.NAME).startsWith(SESSION_PREFIX)) {
            participantsBySession.put(session.get(Id.SESSION_ID), session.get(Id.PARTICIPANT_ID));
        }
    }

    void onSessionRemoved(int sessionId) {
        participantsBySession.remove(sessionId);
    }

    boolean has(int sessionId) {
        return participantsBySession.containsKey(sessionId);
    }

    /** Takes a step that a gateway's session has caused. Returns whether the step has an order of that session's participant. */
    boolean onStep(RecentSteps.Step step, int causeSessionId) {
        int sender = participantsBySession.get(causeSessionId);
        steps.add(sender, new Kept(step, step.firstSeq() != lastFirstSeq));
        lastFirstSeq = step.firstSeq();
        return step.order() != null && step.order().participantId() == sender;
    }

    void dropUpTo(long seq) {
        steps.dropWhile(kept -> kept.step.seq() <= seq, kept -> {});
    }

    /** The steps of the transaction that has an event; null unless this window has the whole transaction. */
    List<RecentSteps.Step> transaction(long eventSeq) {
        return steps.shares().stream()
                .map(share -> transactionIn(share, eventSeq))
                .filter(found -> !found.isEmpty() && found.get(0).isFirst)
                .findFirst()
                .map(found -> found.stream().map(Kept::step).toList())
                .orElse(null);
    }

    /** A share has gaps, so its next step may be of a later transaction. */
    private static List<Kept> transactionIn(Deque<Kept> share, long eventSeq) {
        long firstSeq = share.stream()
                .filter(kept -> kept.step.seq() >= eventSeq)
                .mapToLong(kept -> kept.step.firstSeq())
                .findFirst()
                .orElse(Long.MAX_VALUE);
        return firstSeq > eventSeq
                ? List.of()
                : share.stream()
                        .filter(kept -> kept.step.firstSeq() == firstSeq)
                        .toList();
    }
}

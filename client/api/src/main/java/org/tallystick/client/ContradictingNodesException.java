package org.tallystick.client;

/**
 * A node has another history than the one that was read before, from another node or by an earlier reader. The cluster was
 * restored from a backup or replaced, or one node is damaged. What was made of the earlier events may hold orders and trades
 * that the exchange does not have: make it anew from the first event.
 */
public final class ContradictingNodesException extends EventStreamException {
    private static final long serialVersionUID = 1L;

    /**
     * Describes the finding.
     *
     * @param evidence what shows the other history
     */
    public ContradictingNodesException(String evidence) {
        super("the exchange's history has diverged from the one that was read, as after a restore from a backup: "
                + evidence);
    }
}

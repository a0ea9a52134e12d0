package org.tallystick.node.consensus;

import io.aeron.Subscription;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

/**
 * Reads the leader's commit positions for a member that catches up. Aeron reads ten messages in a round, and such a member's
 * rounds are long. It would judge its distance from the leader by a position that is seconds old.
 */
final class CommitBacklog implements ControlledFragmentHandler {
    private static final int MOST_MESSAGES = 4_096;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommitPositionDecoder commit = new CommitPositionDecoder();
    private final Subscription messages;
    private final FragmentHandler guard;
    private long term;

    CommitBacklog(Subscription messages, FragmentHandler guard) {
        this.messages = messages;
        this.guard = guard;
    }

    /** Stops at any other message, which may end the election, and so belongs in the module's own round. */
    void drain(long leaderTerm) {
        term = leaderTerm;
        messages.controlledPoll(this, MOST_MESSAGES);
    }

    @Override
    public Action onFragment(DirectBuffer buffer, int offset, int length, Header frame) {
        if (header.wrap(buffer, offset).schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || header.templateId() != CommitPositionDecoder.TEMPLATE_ID
                || commit.wrapAndApplyHeader(buffer, offset, header).leadershipTermId() != term) {
            return Action.ABORT;
        }
        guard.onFragment(buffer, offset, length, frame);
        return Action.CONTINUE;
    }
}

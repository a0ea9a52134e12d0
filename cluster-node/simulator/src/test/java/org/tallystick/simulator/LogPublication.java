package org.tallystick.simulator;

import io.aeron.ExclusivePublication;
import org.agrona.concurrent.UnsafeBuffer;

/** The live log of one leader in one term. It takes entries only once a follower listens. */
final class LogPublication extends ExclusivePublication {
    final Member leader;
    final Log log;
    private final int sessionId;

    boolean hasListener;

    /** How far it has sent. A follower that comes late joins here. */
    long sent;

    LogPublication(Member leader, int sessionId, long position) {
        this.leader = leader;
        this.sessionId = sessionId;
        log = new Log(position);
        sent = position;
    }

    @Override
    protected long send(UnsafeBuffer frame) {
        if (!hasListener) {
            return NOT_CONNECTED;
        }
        log.append(frame);
        return log.end();
    }

    @Override
    public int sessionId() {
        return sessionId;
    }

    @Override
    public long position() {
        return log.end();
    }

    @Override
    public void close() {
        log.isEnded = true;
    }
}

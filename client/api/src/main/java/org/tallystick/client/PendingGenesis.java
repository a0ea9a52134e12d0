package org.tallystick.client;

import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.transport.ClusterLink;
import org.tallystick.codecs.types.RejectReason;

/**
 * Keeps the genesis of a connection until it is answered. It has no sequence number, so no session finds out that it is
 * lost. It is sent again only after a loss, not after a time: a copy that the exchange refuses is an event in its record.
 */
final class PendingGenesis {
    private GenesisParameters unanswered;
    private boolean isDue;
    private int copies;
    private RejectReason answer;

    long send(GenesisParameters genesis, ClusterLink link, UnsafeBuffer out) {
        long result = link.offer(out, 0, genesis.encode(out, 0));
        if (result > 0) {
            unanswered = genesis;
            answer = null;
            isDue = false;
        }
        return result;
    }

    /** Null until the last genesis is answered. */
    RejectReason answer() {
        return answer;
    }

    /** There is another leader or another connection. */
    void onPossibleLoss() {
        isDue = unanswered != null;
    }

    void resend(ClusterLink link, UnsafeBuffer out) {
        if (isDue && send(unanswered, link, out) > 0) {
            copies++;
        }
    }

    /** Returns whether the listener hears this answer: not if it is a further one, to a copy. */
    boolean onAnswer(RejectReason reason) {
        if (unanswered == null && copies > 0) {
            copies--;
            return false;
        }
        unanswered = null;
        answer = reason;
        isDue = false;
        return true;
    }
}

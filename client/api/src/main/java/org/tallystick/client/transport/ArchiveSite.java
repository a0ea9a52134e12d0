package org.tallystick.client.transport;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.access.Takeovers;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.keys.StatedSite;

/** Asks a node's archive for the node's site, so that a reader accepts no event from a site that was taken over. */
@InternalApi
public final class ArchiveSite {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final SiteCheck check;
    private boolean isStarting;
    private long askedNs;

    public ArchiveSite(Takeovers seen) {
        check = new SiteCheck(seen);
    }

    /**
     * Queries the archive, blocking until answered, and throws if the node's site is refused. {@code clusterId} comes
     * from the node's logon challenge, or is 0 if unknown.
     */
    public void ask(AeronArchive archive, long clusterId, long nowNs) {
        long answer = search(archive, StatedSite.ASK_WORD);
        boolean isStated = answer != Aeron.NULL_VALUE;
        isStarting = isStated && (answer & StatedSite.STARTING) != 0;
        askedNs = nowNs;
        long cluster = isStated && clusterId == 0 ? search(archive, StatedSite.ASK_CLUSTER) : clusterId;
        if (!check.admits(StatedSite.ofWord(cluster, isStated ? answer : 0))) {
            throw isStarting
                    ? new AeronException("it has not joined its cluster, and lacks takeover "
                            + check.refusal().seenId())
                    : check.refusal();
        }
    }

    private static long search(AeronArchive archive, int question) {
        return archive.findLastMatchingRecording(0, "site", StatedSite.STREAM_ID, question);
    }

    /** Returns whether {@link #ask} must be repeated for the node that is being read. */
    public boolean isDue(long nowNs) {
        return check.isOvertaken() || isStarting && nowNs - askedNs >= INTERVAL_NS;
    }

    /** Returns why the last node that answered was refused; null if that node was admitted or is still starting. */
    public OutdatedSiteException refusal() {
        return isStarting ? null : check.refusal();
    }
}

package org.tallystick.client;

import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.transport.ArchiveLogon;
import org.tallystick.client.transport.ArchiveSite;
import org.tallystick.client.transport.RecordedStream;
import org.tallystick.client.transport.RoleQuestion;
import org.tallystick.codecs.keys.StatedRole;

/** A node to which a reader may move. It is examined on a connection of its own, while the reader keeps its replay. */
final class CandidateNode implements AutoCloseable {
    /** The longest pause of a reader for a node that has not recorded the reader's last frame yet. */
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2 * StatedRole.PROMPT_MS);

    enum Verdict {
        OPEN,
        /** The node is fit, but behind the reader, who must pause so that the node can reach it. */
        BEHIND,
        FIT,
        UNFIT
    }

    final int node;
    final ArchiveLogon logon;

    private final ArchiveSite site;
    private final long clusterId;
    private final Predicate<StatedRole> isBetter;
    private final RoleQuestion question = new RoleQuestion();
    private AeronArchive archive;
    private RecordedStream recording;
    private long deadlineNs;

    /** {@code clusterId} is that of the reader's events, or 0 if it is unknown. */
    CandidateNode(int node, ArchiveLogon logon, ArchiveSite site, long clusterId, Predicate<StatedRole> isBetter) {
        this.node = node;
        this.logon = logon;
        this.site = site;
        this.clusterId = clusterId;
        this.isBetter = isBetter;
    }

    /** {@code position} is the reader's. No failure of this node concerns the reader. */
    Verdict poll(long position, long nowNs) {
        try {
            if (archive == null) {
                return connect(nowNs);
            }
            if (recording == null) {
                return judge(position, nowNs);
            }
            return archive.getMaxRecordedPosition(recording.id()) >= position
                    ? Verdict.FIT
                    : until(Verdict.BEHIND, nowNs);
        } catch (AeronException | OutdatedSiteException e) {
            return Verdict.UNFIT;
        }
    }

    private Verdict connect(long nowNs) {
        archive = logon.poll();
        if (archive != null) {
            question.ask(archive);
            deadlineNs = nowNs + archive.context().messageTimeoutNs();
        }
        return Verdict.OPEN;
    }

    private Verdict judge(long position, long nowNs) {
        StatedRole role = question.poll(archive);
        if (role == null) {
            return until(Verdict.OPEN, nowNs);
        }
        if (!isBetter.test(role) || logon.clusterId() != clusterId) {
            return Verdict.UNFIT;
        }
        site.ask(archive, clusterId, nowNs);
        recording = RecordedStream.find(archive, position);
        if (recording == null || recording.startPosition() > position) {
            return Verdict.UNFIT;
        }
        deadlineNs = nowNs + LONGEST_PAUSE_NS;
        return recording.endPosition() >= position ? Verdict.FIT : Verdict.BEHIND;
    }

    private Verdict until(Verdict meanwhile, long nowNs) {
        return nowNs - deadlineNs < 0 ? meanwhile : Verdict.UNFIT;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(logon);
    }
}

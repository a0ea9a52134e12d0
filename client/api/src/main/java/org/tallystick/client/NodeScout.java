package org.tallystick.client;

import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.tallystick.client.CandidateNode.Verdict;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.transport.ArchiveLogon;
import org.tallystick.client.transport.ArchiveSite;
import org.tallystick.client.transport.DriverClient;
import org.tallystick.client.transport.RoleQuestion;
import org.tallystick.codecs.keys.StatedRole;

/** Watches the role of the node that a reader uses, and finds a better node as {@link NodePreference} says. */
final class NodeScout implements AutoCloseable {
    private static final long QUESTION_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final DriverClient client;
    private final NodePreference preference;
    private final RoleQuestion question = new RoleQuestion();
    private EventStreamConfig config;
    private Takeovers seen;
    private AeronArchive archive;
    private int node;
    private long clusterId;
    private long askedNs;
    private CandidateNode candidate;
    private Verdict verdict = Verdict.OPEN;

    NodeScout(DriverClient client, int nodes) {
        this.client = client;
        preference = new NodePreference(nodes, System.nanoTime());
    }

    /** The reader has begun a replay from this node. */
    void watch(int index, ArchiveLogon logon, EventStreamConfig settings, Takeovers takeovers, long nowNs) {
        node = index;
        archive = logon.poll();
        clusterId = logon.clusterId();
        config = settings;
        seen = takeovers;
        askedNs = nowNs;
        preference.onNode();
    }

    /**
     * Reads the responses of the reader's archive, and throws if one is an error. Returns a better node that has the
     * reader's position, or null. The caller owns that node's connection.
     */
    CandidateNode poll(long position, long nowNs) {
        StatedRole role = question.poll(archive);
        if (role != null && preference.onRole(role, nowNs) && candidate == null) {
            examine(preference.candidate(node), nowNs);
        }
        if (config.prefersFollowers() && config.archives().size() > 1 && nowNs - askedNs >= QUESTION_INTERVAL_NS) {
            askedNs = nowNs;
            question.ask(archive);
            client.wakeDriver();
        }
        verdict = candidate == null ? Verdict.OPEN : candidate.poll(position, nowNs);
        if (verdict == Verdict.UNFIT) {
            preference.onRejected(nowNs);
            close();
        } else if (verdict == Verdict.FIT) {
            CandidateNode found = candidate;
            candidate = null;
            preference.onMoved(nowNs);
            return found;
        }
        return null;
    }

    private void examine(int other, long nowNs) {
        try {
            candidate = new CandidateNode(
                    other,
                    new ArchiveLogon(client, config, other),
                    new ArchiveSite(seen),
                    clusterId,
                    preference::isBetter);
        } catch (AeronException e) {
            preference.onRejected(nowNs);
        }
    }

    /** Whether the reader must not read on, because a better node is about to reach its position. */
    boolean isPausing() {
        return verdict == Verdict.BEHIND;
    }

    /** Ends the look at another node. */
    @Override
    public void close() {
        CloseHelper.quietClose(candidate);
        candidate = null;
        verdict = Verdict.OPEN;
    }
}

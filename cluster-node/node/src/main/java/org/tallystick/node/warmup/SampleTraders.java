package org.tallystick.node.warmup;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.access.NodeCredentials;

/** The participants of a warm-up. They send single messages, bundles and rows, alone and at the same time. */
public final class SampleTraders implements AutoCloseable {
    private static final int EGRESS_STREAM_ID = 200;
    private static final int COMMANDS_A_SPELL = 512;

    private final Aeron aeron;
    private final AeronCluster.Context context;
    private final SigningKey key;
    private final List<SampleSession> sessions = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private long sent;

    /** Takes over the context's Aeron client. The key must be a bootstrap key of the cluster. */
    public SampleTraders(AeronCluster.Context context, SigningKey key) {
        this.aeron = context.aeron();
        this.context = context;
        this.key = key;
    }

    /** Connects and reads; returns how much was done. */
    public int poll(long nowNs) {
        int participant = sessions.size() + 1;
        if (sessions.isEmpty()
                || participant <= SampleMarket.PARTICIPANTS && sessions.get(0).hasDefined()) {
            sessions.add(new SampleSession(
                    participant,
                    context.clone()
                            .egressStreamId(EGRESS_STREAM_ID + participant)
                            .credentialsSupplier(NodeCredentials.of(SampleMarket.nameOf(participant), key))));
        }
        int work = aeron.conductorAgentInvoker().invoke();
        for (SampleSession session : sessions) {
            work += session.poll(nowNs);
        }
        return work;
    }

    /** Sends one message, and sometimes a burst, unless windows are full. Returns the number of commands. */
    public int send() {
        long before = sent;
        boolean isAlone = sent / COMMANDS_A_SPELL % 2 == 0;
        for (int left = random.nextInt(8) == 0 ? 1 + random.nextInt(12) : 1; left > 0; left--) {
            SampleSession session = sessions.get(isAlone ? 0 : random.nextInt(sessions.size()));
            if (session.maySend()) {
                sendMessage(session);
            }
        }
        return (int) (sent - before);
    }

    private void sendMessage(SampleSession session) {
        int count = random.nextInt(40) == 0 ? MessageLimits.MAX_ROW_COUNT : Math.max(1, random.nextInt(-1, 5));
        if (random.nextInt(3) == 0) {
            session.sendBundle(count);
        } else {
            session.sendRows(count);
        }
        if (random.nextInt(100) == 0) {
            session.sendHeartbeat();
        }
        sent += count;
    }

    /** Has the operator crash futures, in place of its next orders. */
    public void crashFutures() {
        sessions.get(0).cycles.playAll();
    }

    public boolean haveAllTraded() {
        return sessions.size() == SampleMarket.PARTICIPANTS && sessions.stream().allMatch(each -> each.answered() > 0);
    }

    /** The number of commands that the exchange has responded to. */
    public long answered() {
        long sum = 0;
        for (SampleSession session : sessions) {
            sum += session.answered();
        }
        return sum;
    }

    @Override
    public void close() {
        aeron.close();
    }
}

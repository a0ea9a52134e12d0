package org.tallystick.simulation.venue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.transport.ClusterLink;
import org.tallystick.codecs.types.RejectReason;

/** Carries the messages of real connections, and loses or repeats some while it is disturbed. */
public final class Network {
    private final Counts counts;
    private Dice noise;
    private int noisyMessages;
    private boolean losesNext;
    private int pollsToKill;
    private long lost;

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    Network(Counts counts) {
        this.counts = counts;
    }

    /** Of the next so many messages, in either direction, one in eight is lost and one in eight is repeated. */
    public void disturb(Dice dice, int messages) {
        noise = dice;
        noisyMessages = messages;
    }

    public void loseNext() {
        losesNext = true;
    }

    /** Runs a program, and kills it at its so-manyth poll. False if it ended before. */
    public boolean killAfter(int polls, Runnable program) {
        pollsToKill = polls;
        try {
            program.run();
            return false;
        } catch (Killed e) {
            return true;
        } finally {
            pollsToKill = 0;
        }
    }

    /** Messages that were lost so far. */
    public long lost() {
        return lost;
    }

    public void calm() {
        losesNext = false;
        noisyMessages = 0;
    }

    private void carry(byte[] message, Deque<byte[]> queue) {
        int fate = noisyMessages > 0 ? noise.below(8) : -1;
        noisyMessages = Math.max(0, noisyMessages - 1);
        if (fate == 0 || losesNext) {
            losesNext = false;
            lost++;
            counts.fault("message lost");
            return;
        }
        queue.add(message);
        if (fate == 1) {
            counts.fault("message repeated");
            queue.add(message);
        }
    }

    ClusterLink link(Shard shard, String principal, ClusterLink.Listener listener) {
        return new Link(shard, principal.getBytes(StandardCharsets.US_ASCII), listener);
    }

    private final class Link implements ClusterLink, Shard.Peer {
        private final Shard shard;
        private final byte[] principal;
        private final Listener listener;
        private final Deque<byte[]> ingress = new ArrayDeque<>();
        private final Deque<byte[]> egress = new ArrayDeque<>();
        private long id;
        private boolean isLost;
        private boolean hasNewLeader;

        Link(Shard shard, byte[] principal, Listener listener) {
            this.shard = shard;
            this.principal = principal.clone();
            this.listener = listener;
        }

        @Override
        public int poll(long nowNs) {
            if (pollsToKill == 1) {
                throw new Killed();
            }
            pollsToKill = Math.max(0, pollsToKill - 1);
            if (isLost) {
                isLost = false;
                id = 0;
                ingress.clear();
                listener.onLost("the connection was closed");
            } else if (id == 0) {
                hasNewLeader = false;
                id = shard.connect(principal, this);
                listener.onConnected(id);
            } else if (hasNewLeader) {
                hasNewLeader = false;
                ingress.clear();
                listener.onNewLeader(0);
            } else {
                return move();
            }
            return 1;
        }

        private int move() {
            int work = ingress.size() + egress.size();
            while (!ingress.isEmpty()) {
                shard.send(id, ingress.remove());
            }
            while (!egress.isEmpty()) {
                byte[] message = egress.remove();
                listener.onMessage(new UnsafeBuffer(message), 0, message.length);
            }
            return work;
        }

        @Override
        public long offer(DirectBuffer buffer, int offset, int length) {
            if (!isConnected()) {
                return ExchangeSession.NOT_CONNECTED;
            }
            carry(Shard.copy(buffer, offset, length), ingress);
            return 1;
        }

        @Override
        public void onMessage(byte[] message) {
            carry(message, egress);
        }

        @Override
        public void onLost() {
            isLost = true;
            egress.clear();
        }

        @Override
        public void onNewLeader() {
            hasNewLeader = true;
            egress.clear();
        }

        @Override
        public void onCut(RejectReason reason) {
            close();
            listener.onEnded(reason.name());
        }

        @Override
        public boolean isConnected() {
            return id > 0;
        }

        @Override
        public long connectionId() {
            return id;
        }

        @Override
        public RuntimeException lastFailure() {
            return null;
        }

        @Override
        public void close() {
            shard.disconnect(id);
        }
    }
}

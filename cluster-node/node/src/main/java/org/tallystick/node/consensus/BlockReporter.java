package org.tallystick.node.consensus;

import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.entry.BlockHashEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.engine.block.Blocks;

/** Puts the hashes of blocks into the log, where the engines of all nodes compare them. One thread at a time polls. */
public final class BlockReporter {
    /** About ten seconds: longer than a hash takes to reach the log, unless it is lost. */
    static final int MAX_UNJUDGED_REPORTS = 10;

    private final Connection connection;
    private final UnsafeBuffer message =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + BlockHashEncoder.BLOCK_LENGTH]);
    private final BlockHashEncoder encoder = new BlockHashEncoder();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final int memberId;
    private final int memberCount;
    private long lastEnded;
    private volatile Block latest;
    private Block reported;

    /** First block that this run of the node has reported; the greatest number while it has none. */
    private volatile long firstReported = Long.MAX_VALUE;

    private long lastJudged;
    private final AtomicInteger unjudgedReports = new AtomicInteger();

    private record Block(long number, long hash) {}

    /** The node's connection to the leader. */
    public interface Connection {
        /** Returns whether the message was sent. */
        boolean offer(DirectBuffer buffer, int length);

        /** Replaces the connection by a new one. */
        void reconnect();
    }

    public BlockReporter(Connection connection, int memberId, int memberCount) {
        this.connection = connection;
        this.memberId = memberId;
        this.memberCount = memberCount;
    }

    /**
     * Takes the hash of a block that has ended, on the engine's thread; only the latest is reported. Throws where the
     * majority has other hashes than this node, in a block that this run of it has reported.
     */
    public void onTimer(Blocks blocks) {
        long number = blocks.lastBlock();
        if (number != lastEnded) {
            lastEnded = number;
            latest = new Block(number, blocks.lastHash());
        }
        if (blocks.judgedBlock(memberId) != lastJudged) {
            lastJudged = blocks.judgedBlock(memberId);
            unjudgedReports.set(0);
        }
        long diverged = blocks.divergedBlock(memberId);
        if (diverged != 0 && blocks.judgedBlock(memberId) >= firstReported) {
            throw new NodeDivergedException("the majority of the cluster differs from this node, member " + memberId
                    + ", from block " + diverged + " on: what it says must not be trusted. Reseed it (tally"
                    + " cluster reseed)");
        }
    }

    /** Reports the latest block, once, while the node takes part; answers 1 where it did, else 0. */
    public int poll() {
        Block block = latest;
        if (block == reported || !report(block)) {
            return 0;
        }
        reported = block;
        if (unjudgedReports.incrementAndGet() > MAX_UNJUDGED_REPORTS) {
            // A leader that has restarted takes the messages of a connection that it has closed, and drops them.
            unjudgedReports.set(0);
            connection.reconnect();
        }
        return 1;
    }

    private boolean report(Block block) {
        encoder.wrapAndApplyHeader(message, 0, header)
                .block(block.number)
                .hash(block.hash)
                .memberId(memberId)
                .memberCount(memberCount);
        if (!connection.offer(message, message.capacity())) {
            return false;
        }
        if (block.number < firstReported) {
            firstReported = block.number;
        }
        return true;
    }
}

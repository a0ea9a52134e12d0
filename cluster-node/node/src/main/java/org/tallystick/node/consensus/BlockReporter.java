package org.tallystick.node.consensus;

import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.entry.BlockHashEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.engine.ExchangeEngine;

/** Puts the hashes of blocks into the log, where the engines of all nodes compare them. One thread at a time polls. */
public final class BlockReporter {
    private final OwnConnection connection;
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

    private record Block(long number, long hash) {}

    public BlockReporter(OwnConnection connection, int memberId, int memberCount) {
        this.connection = connection;
        this.memberId = memberId;
        this.memberCount = memberCount;
    }

    /**
     * Takes the hash of a block that has ended, on the engine's thread; only the latest is reported. Throws where the
     * majority has other hashes than this node, in a block that this run of it has reported.
     */
    public void onTimer(ExchangeEngine engine) {
        long number = engine.blocks().lastBlock();
        if (number != lastEnded) {
            lastEnded = number;
            latest = new Block(number, engine.blocks().lastHash());
        }
        long diverged = engine.blocks().divergedBlock(memberId);
        if (diverged != 0 && engine.blocks().judgedBlock(memberId) >= firstReported) {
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

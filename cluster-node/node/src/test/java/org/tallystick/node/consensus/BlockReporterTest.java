package org.tallystick.node.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.entry.BlockHashDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.engine.block.BlockEvents;
import org.tallystick.engine.block.Blocks;

class BlockReporterTest implements BlockReporter.Connection {
    private final Blocks blocks = new Blocks(new BlockEvents() {});
    private final BlockReporter reporter = new BlockReporter(this, 0, 1);
    private boolean isDropping;
    private int reconnections;

    @Override
    public boolean offer(DirectBuffer buffer, int length) {
        BlockHashDecoder report = new BlockHashDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
        if (!isDropping) {
            blocks.report(report.memberId(), report.memberCount(), report.block(), report.hash());
        }
        return true;
    }

    @Override
    public void reconnect() {
        isDropping = false;
        reconnections++;
    }

    private void endBlocks(int count) {
        for (int i = 0; i < count; i++) {
            blocks.onBlockEnd(7);
            reporter.onTimer(blocks);
            reporter.poll();
        }
    }

    @Test
    void shouldReconnectIfTheLeaderKeepsDroppingItsHashes() {
        endBlocks(3);
        isDropping = true;

        endBlocks(3 * BlockReporter.MAX_UNJUDGED_REPORTS);

        assertEquals(1, reconnections);
        assertEquals(blocks.lastBlock(), blocks.judgedBlock(0));
    }

    @Test
    void shouldKeepItsConnectionThroughShortLosses() {
        for (int loss = 0; loss < 5; loss++) {
            isDropping = true;
            endBlocks(BlockReporter.MAX_UNJUDGED_REPORTS - 1);
            isDropping = false;
            endBlocks(1);
        }

        assertEquals(0, reconnections);
    }
}

package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.snapshot.BlockHashesRecordDecoder;
import org.tallystick.codecs.snapshot.BlockHashesRecordEncoder;
import org.tallystick.codecs.snapshot.MemberRecordDecoder;
import org.tallystick.codecs.snapshot.MemberRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.SnapshotFooterEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.block.BlockHashes;
import org.tallystick.engine.block.Blocks;

/** What the nodes stated of the last blocks, by block, and what was found about them, by member id. */
final class BlockRecords implements SnapshotPart {
    private final Blocks blocks;
    private final UnsafeBuffer out = new UnsafeBuffer(new byte[1024]);
    private final MessageHeaderEncoder head = new MessageHeaderEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final BlockHashesRecordDecoder hashesRecord = new BlockHashesRecordDecoder();
    private final MemberRecordDecoder memberRecord = new MemberRecordDecoder();
    private long lastBlock;
    private int lastMemberId = -1;
    private long blockCount;
    private long memberCount;

    BlockRecords(Blocks blocks) {
        this.blocks = blocks;
    }

    @Override
    public void write(SnapshotSink sink) {
        for (int i = 0; i < Blocks.WINDOW; i++) {
            BlockHashes report = blocks.report(blocks.firstInWindow() + i);
            if (report != null) {
                write(report, sink);
            }
        }
        for (int member = 0; member <= MessageLimits.MAX_MEMBER_ID; member++) {
            if (blocks.judgedBlock(member) != Blocks.NONE) {
                MemberRecordEncoder record = new MemberRecordEncoder()
                        .wrapAndApplyHeader(out, 0, head)
                        .judgedBlock(blocks.judgedBlock(member))
                        .divergedBlock(blocks.divergedBlock(member))
                        .memberId(member);
                SnapshotParts.emit(record, sink);
                memberCount++;
            }
        }
    }

    private void write(BlockHashes report, SnapshotSink sink) {
        BlockHashesRecordEncoder record = new BlockHashesRecordEncoder()
                .wrapAndApplyHeader(out, 0, head)
                .block(report.block())
                .memberCount(report.memberCount());
        BlockHashesRecordEncoder.HashesEncoder hashes = record.hashesCount(report.reported());
        for (int member = 0; member <= MessageLimits.MAX_MEMBER_ID; member++) {
            if (report.hasStated(member)) {
                hashes.next().hash(report.hash(member)).memberId(member);
            }
        }
        SnapshotParts.emit(record, sink);
        blockCount++;
    }

    @Override
    public void count(SnapshotFooterEncoder footer) {
        footer.blocks(blockCount).members(memberCount);
    }

    @Override
    public boolean read(int templateId, DirectBuffer buffer, int offset, int length) {
        switch (templateId) {
            case BlockHashesRecordDecoder.TEMPLATE_ID -> read(hashesRecord.wrapAndApplyHeader(buffer, offset, header));
            case MemberRecordDecoder.TEMPLATE_ID -> read(memberRecord.wrapAndApplyHeader(buffer, offset, header));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void read(BlockHashesRecordDecoder record) {
        long block = record.block();
        require(block > lastBlock && memberCount == 0, "rising blocks, not " + block + " after " + lastBlock);
        lastBlock = block;
        int memberCount = record.memberCount();
        int lastInBlock = -1;
        BlockHashesRecordDecoder.HashesDecoder hashes = record.hashes();
        require(hashes.count() > 0, "hashes of block " + block);
        for (BlockHashesRecordDecoder.HashesDecoder each : hashes) {
            int member = each.memberId();
            require(
                    member > lastInBlock && blocks.restoreReport(block, member, memberCount, each.hash()),
                    "a hash of block " + block + " that member " + member + " can have stated");
            lastInBlock = member;
        }
        require(blocks.report(block).memberCount() == memberCount, "a number of members for block " + block);
        blockCount++;
    }

    private void read(MemberRecordDecoder record) {
        int member = record.memberId();
        require(
                member > lastMemberId && blocks.restoreMember(member, record.judgedBlock(), record.divergedBlock()),
                "a finding about member " + member + " that can be");
        lastMemberId = member;
        memberCount++;
    }

    private static void require(boolean condition, String expected) {
        if (!condition) {
            throw new SnapshotException("expected " + expected);
        }
    }
}

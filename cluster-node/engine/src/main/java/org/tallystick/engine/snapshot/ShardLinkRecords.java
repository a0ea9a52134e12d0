package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.MoneyHoldRecordDecoder;
import org.tallystick.codecs.snapshot.MoneyHoldRecordEncoder;
import org.tallystick.codecs.snapshot.ShardDifferenceRecordDecoder;
import org.tallystick.codecs.snapshot.ShardDifferenceRecordEncoder;
import org.tallystick.codecs.snapshot.ShardGenerationRecordDecoder;
import org.tallystick.codecs.snapshot.ShardGenerationRecordEncoder;
import org.tallystick.codecs.snapshot.ShardLinkRecordDecoder;
import org.tallystick.codecs.snapshot.ShardLinkRecordEncoder;
import org.tallystick.codecs.snapshot.ShardSumsRecordDecoder;
import org.tallystick.codecs.snapshot.ShardSumsRecordEncoder;
import org.tallystick.codecs.snapshot.ShardTransferRecordDecoder;
import org.tallystick.codecs.snapshot.ShardTransferRecordEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.LostTransfers;
import org.tallystick.engine.ledger.ShardDifference;
import org.tallystick.engine.ledger.ShardLink;
import org.tallystick.engine.ledger.ShardLinks;
import org.tallystick.engine.ledger.ShardTransfer;
import org.tallystick.engine.request.Owner;

/** The linked shards, each with its sums and its transfers in flight; then what a restore has left to reconcile. */
final class ShardLinkRecords implements SnapshotPart {
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;

    private final TradingVenue venue;
    private final ShardLinks links;
    private final LostTransfers lost;

    ShardLinkRecords(TradingVenue venue) {
        this.venue = venue;
        links = venue.exchange().clearing().shardLinks();
        lost = venue.exchange().clearing().lostTransfers();
    }

    @Override
    public void write(SnapshotSink sink) {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[BODY + ShardSumsRecordEncoder.BLOCK_LENGTH]);
        MessageHeaderEncoder header = new MessageHeaderEncoder();
        for (ShardLink link : links.byShard().values()) {
            SnapshotParts.emit(
                    new ShardLinkRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .otherShard(link.shard())
                            .otherClusterId(link.clusterId())
                            .endedNumber(link.endedNumber())
                            .takenNumber(link.taken().number())
                            .transferHash(link.taken().hash())
                            .transferStatus(link.taken().status()),
                    sink);
            if (link.generation() != 0) {
                SnapshotParts.emit(
                        new ShardGenerationRecordEncoder()
                                .wrapAndApplyHeader(buffer, 0, header)
                                .otherGeneration(link.generation()),
                        sink);
            }
            ShardSumsRecordEncoder sumsRecord = new ShardSumsRecordEncoder().wrapAndApplyHeader(buffer, 0, header);
            link.sums().forEach((assetId, sums) -> {
                sums.sent().write(buffer, BODY + ShardSumsRecordEncoder.sentEncodingOffset());
                sums.returned().write(buffer, BODY + ShardSumsRecordEncoder.returnedEncodingOffset());
                sums.received().write(buffer, BODY + ShardSumsRecordEncoder.receivedEncodingOffset());
                SnapshotParts.emit(sumsRecord.assetId(assetId), sink);
            });
            ShardTransferRecordEncoder record = new ShardTransferRecordEncoder().wrapAndApplyHeader(buffer, 0, header);
            for (ShardTransfer transfer : link.underWay()) {
                record.assetId(transfer.asset().id())
                        .accountId(transfer.accountId())
                        .toAccountId(transfer.toAccountId())
                        .amount(transfer.amount())
                        .reference(transfer.reference())
                        .sentTime(transfer.sentTimeNs())
                        .sessionId(transfer.sessionId());
                SnapshotParts.emit(record, sink);
            }
        }
        writeHold(buffer, header, sink);
    }

    private void writeHold(UnsafeBuffer buffer, MessageHeaderEncoder header, SnapshotSink sink) {
        boolean isHeld = venue.exchange().blocks().isMoneyHeld();
        if (isHeld || lost.lastId() > 0) {
            SnapshotParts.emit(
                    new MoneyHoldRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .differenceId(lost.lastId())
                            .held((short) (isHeld ? 1 : 0)),
                    sink);
        }
        ShardDifferenceRecordEncoder record = new ShardDifferenceRecordEncoder().wrapAndApplyHeader(buffer, 0, header);
        for (ShardDifference each : lost.differences().values()) {
            record.assetId(each.asset().id())
                    .accountId(each.accountId())
                    .differenceId(each.id())
                    .ownerName(each.ownerName())
                    .participantId(lost.debtorOf(each));
            each.excess().write(buffer, BODY + ShardDifferenceRecordEncoder.excessEncodingOffset());
            SnapshotParts.emit(record, sink);
        }
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        switch (templateId) {
            case ShardLinkRecordDecoder.TEMPLATE_ID ->
                readLink(new ShardLinkRecordDecoder().wrapAndApplyHeader(from, offset, header));
            case ShardSumsRecordDecoder.TEMPLATE_ID ->
                readSums(new ShardSumsRecordDecoder().wrapAndApplyHeader(from, offset, header));
            case ShardTransferRecordDecoder.TEMPLATE_ID ->
                readTransfer(new ShardTransferRecordDecoder().wrapAndApplyHeader(from, offset, header));
            case ShardGenerationRecordDecoder.TEMPLATE_ID ->
                lastLink()
                        .generation(new ShardGenerationRecordDecoder()
                                .wrapAndApplyHeader(from, offset, header)
                                .otherGeneration());
            case MoneyHoldRecordDecoder.TEMPLATE_ID ->
                readHold(new MoneyHoldRecordDecoder().wrapAndApplyHeader(from, offset, header));
            case ShardDifferenceRecordDecoder.TEMPLATE_ID ->
                readDifference(new ShardDifferenceRecordDecoder().wrapAndApplyHeader(from, offset, header));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void readLink(ShardLinkRecordDecoder record) {
        int shard = record.otherShard();
        if (shard < 0
                || shard > MessageLimits.MAX_SHARD
                || shard == venue.genesis().shard()
                || (record.endedNumber() | record.takenNumber()) < 0) {
            throw new SnapshotException("bad link to shard " + shard);
        }
        links.restore(
                shard,
                record.otherClusterId(),
                record.endedNumber(),
                new ShardLink.Taken(record.takenNumber(), record.transferHash(), record.transferStatus()));
    }

    private void readSums(ShardSumsRecordDecoder record) {
        ShardLink.Sums sums = links.restoreSums(lastLink(), asset(record.assetId()));
        sums.sent().read(record.buffer(), record.offset() + ShardSumsRecordDecoder.sentEncodingOffset());
        sums.returned().read(record.buffer(), record.offset() + ShardSumsRecordDecoder.returnedEncodingOffset());
        sums.received().read(record.buffer(), record.offset() + ShardSumsRecordDecoder.receivedEncodingOffset());
    }

    private void readTransfer(ShardTransferRecordDecoder record) {
        ShardLink link = lastLink();
        int ownerId = venue.accounts().ownerOf(record.accountId());
        if (ownerId == 0 || ownerId != venue.accounts().ownerOf(record.toAccountId()) || record.sessionId() < 1) {
            throw new SnapshotException("bad transfer to shard " + link.shard());
        }
        links.restore(
                link,
                new ShardTransfer(
                        link.shard(),
                        link.sentNumber() + 1,
                        asset(record.assetId()),
                        record.accountId(),
                        record.toAccountId(),
                        record.amount(),
                        record.reference(),
                        record.sentTime(),
                        record.sessionId()));
    }

    private void readHold(MoneyHoldRecordDecoder record) {
        lost.restoreLastId(record.differenceId());
        venue.exchange().blocks().holdMoney(record.held() != 0);
    }

    private void readDifference(ShardDifferenceRecordDecoder record) {
        int debtorId = record.participantId();
        if (debtorId != Owner.NO_ID && venue.participants().get(debtorId) == null) {
            throw new SnapshotException("a debt of the unknown participant " + debtorId);
        }
        ExactNumber excess = new ExactNumber()
                .read(record.buffer(), record.offset() + ShardDifferenceRecordDecoder.excessEncodingOffset());
        lost.restore(
                new ShardDifference(
                        record.differenceId(), asset(record.assetId()), record.accountId(), record.ownerName(), excess),
                debtorId);
    }

    private ShardLink lastLink() {
        if (links.byShard().isEmpty()) {
            throw new SnapshotException("money of a shard that is not linked");
        }
        return links.byShard().lastEntry().getValue();
    }

    private Asset asset(int id) {
        return venue.exchange().clearing().ledger().assets().get(id);
    }
}

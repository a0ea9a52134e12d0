package org.tallystick.gateway.feed;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.feed.OwnRecordDecoder;
import org.tallystick.codecs.feed.OwnTransactionDecoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderPrefixDecoder;
import org.tallystick.codecs.internal.MessageVersions;
import org.tallystick.codecs.internal.OlderReports;
import org.tallystick.codecs.types.TransferKind;

/**
 * Replaces or removes what an older reader would not know, in the events and reports on their way to it. Such a reader
 * knows no refunds, so a liquidation states its charge less the refund that follows in the same call.
 */
final class OlderFrames {
    private static final int RECORD = OwnRecordDecoder.BLOCK_LENGTH;

    private final int version;
    private final boolean wantsOnlyReports;
    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private final ReaderPrefixDecoder prefix = new ReaderPrefixDecoder();
    private final OwnTransactionDecoder transaction = new OwnTransactionDecoder();
    private final OwnRecordDecoder record = new OwnRecordDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ClosedOutDecoder closedOut = new ClosedOutDecoder();
    private final LiquidationReportDecoder liquidation = new LiquidationReportDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();

    // By account, where its latest liquidation states the charge; 0 for nowhere.
    private final Int2IntHashMap eventCharges = new Int2IntHashMap(0);
    private final Int2IntHashMap reportCharges = new Int2IntHashMap(0);

    // The next byte to read, and where it belongs.
    private int from;
    private int to;

    /** If the reader wants only reports, a refund in a {@code PAST} frame serves only to correct the report before. */
    OlderFrames(int version, boolean wantsOnlyReports) {
        this.version = version;
        this.wantsOnlyReports = wantsOnlyReports;
    }

    /** Changes whole frames in place, and lowers the limit by what it has removed. */
    void downgrade(ByteBuffer frames) {
        bytes.wrap(frames);
        from = frames.position();
        to = from;
        eventCharges.clear();
        reportCharges.clear();
        while (from < frames.limit()) {
            downgradeFrame();
        }
        frames.limit(to);
    }

    private void downgradeFrame() {
        prefix.wrap(bytes, keep(ReaderPrefixDecoder.BLOCK_LENGTH), ReaderPrefixDecoder.BLOCK_LENGTH, 0);
        int end = from + prefix.length();
        if (prefix.kind() == ReaderFrame.PAST) {
            downgradeRecords(end);
        } else if (prefix.kind() == ReaderFrame.TRANSACTION) {
            transaction.wrap(bytes, keep(OwnTransactionDecoder.BLOCK_LENGTH), OwnTransactionDecoder.BLOCK_LENGTH, 0);
            downgradeRecords(from + transaction.recordsLength());
            putLength(transaction.offset() + OwnTransactionDecoder.recordsLengthEncodingOffset(), transaction.limit());
        }
        keep(end - from);
        putLength(prefix.offset() + ReaderPrefixDecoder.lengthEncodingOffset(), prefix.limit());
    }

    private void downgradeRecords(int end) {
        while (from < end) {
            int begin = keep(record.wrap(bytes, from, RECORD, 0).length());
            int message = begin + RECORD;
            boolean isEvent = header.wrap(bytes, message).schemaId() == MessageHeaderDecoder.SCHEMA_ID;
            MessageVersions versions = isEvent ? MessageVersions.events() : MessageVersions.orderEntry();
            boolean isRefund = followCharges(isEvent, message + MessageHeaderDecoder.ENCODED_LENGTH);
            if (isRefund && wantsOnlyReports && prefix.kind() == ReaderFrame.PAST) {
                to = begin;
            } else if (versions.ofTemplate(bytes, message, to - message)
                    > Math.max(version, MessageVersions.LAST_UNFILTERED)) {
                // No such report takes a drop copy number.
                to = begin;
            } else {
                to = isEvent ? to : message + OlderReports.removeUnknownIds(bytes, message, to - message, version);
                versions.downgrade(bytes, message, to - message, version);
                putLength(begin + OwnRecordDecoder.lengthEncodingOffset(), begin);
            }
        }
    }

    /** Notes where a liquidation states its charge, or deducts a refund there. Returns whether the message is a refund. */
    private boolean followCharges(boolean isEvent, int body) {
        int templateId = header.templateId();
        if (!isEvent && templateId == LiquidationReportDecoder.TEMPLATE_ID) {
            if (liquidation
                            .wrap(bytes, body, header.blockLength(), header.version())
                            .charge()
                    > 0) {
                reportCharges.put(liquidation.accountId(), body + LiquidationReportDecoder.chargeEncodingOffset());
            }
        } else if (isEvent && templateId == ClosedOutDecoder.TEMPLATE_ID) {
            if (closedOut
                            .wrap(bytes, body, header.blockLength(), header.version())
                            .charge()
                    > 0) {
                eventCharges.put(closedOut.accountId(), body + ClosedOutDecoder.chargeEncodingOffset());
            }
        } else if (isEvent
                && templateId == TransferBookedDecoder.TEMPLATE_ID
                && transfer.wrap(bytes, body, header.blockLength(), header.version())
                                .transferKindRaw()
                        == TransferKind.REFUND.value()) {
            deductRefund(reportCharges.remove(transfer.toAccountId()));
            deductRefund(eventCharges.remove(transfer.toAccountId()));
            return true;
        }
        return false;
    }

    private void deductRefund(int charge) {
        if (charge > 0) {
            long net = bytes.getLong(charge, ByteOrder.LITTLE_ENDIAN) - transfer.amount();
            bytes.putLong(charge, net, ByteOrder.LITTLE_ENDIAN);
        }
    }

    /** Moves the next bytes behind those already kept, and returns where they begin now. */
    private int keep(int length) {
        if (to != from) {
            bytes.putBytes(to, bytes, from, length);
        }
        from += length;
        to += length;
        return to - length;
    }

    private void putLength(int field, int begin) {
        bytes.putInt(field, to - begin, ByteOrder.LITTLE_ENDIAN);
    }
}

package org.tallystick.gateway.feed;

import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.feed.OwnRecordDecoder;
import org.tallystick.codecs.feed.OwnTransactionDecoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderPrefixDecoder;
import org.tallystick.codecs.internal.MessageVersions;

/** Replaces the values that an older reader would not know, in the events and reports on their way to it. */
final class OlderFrames {
    private static final int RECORD = OwnRecordDecoder.BLOCK_LENGTH;

    private final int version;
    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private final ReaderPrefixDecoder prefix = new ReaderPrefixDecoder();
    private final OwnTransactionDecoder transaction = new OwnTransactionDecoder();
    private final OwnRecordDecoder record = new OwnRecordDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    OlderFrames(int version) {
        this.version = version;
    }

    /** Changes whole frames in place. */
    void downgrade(ByteBuffer frames) {
        bytes.wrap(frames);
        int at = frames.position();
        while (at < frames.limit()) {
            int body =
                    prefix.wrap(bytes, at, ReaderPrefixDecoder.BLOCK_LENGTH, 0).limit();
            at = body + prefix.length();
            if (prefix.kind() == ReaderFrame.PAST) {
                downgradeRecords(body, at);
            } else if (prefix.kind() == ReaderFrame.TRANSACTION) {
                transaction.wrap(bytes, body, OwnTransactionDecoder.BLOCK_LENGTH, 0);
                downgradeRecords(transaction.limit(), transaction.limit() + transaction.recordsLength());
            }
        }
    }

    private void downgradeRecords(int begin, int end) {
        for (int at = begin; at < end; at += record.length()) {
            record.wrap(bytes, at, RECORD, 0);
            boolean isEvent = header.wrap(bytes, at + RECORD).schemaId() == MessageHeaderDecoder.SCHEMA_ID;
            (isEvent ? MessageVersions.events() : MessageVersions.orderEntry())
                    .downgrade(bytes, at + RECORD, record.length() - RECORD, version);
        }
    }
}

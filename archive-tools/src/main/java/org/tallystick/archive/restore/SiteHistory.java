package org.tallystick.archive.restore;

import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.events.SiteStateChangedDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.SiteRecordDecoder;
import org.tallystick.codecs.snapshot.SnapshotFooterDecoder;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.RecordedMessages;
import org.tallystick.node.storage.Recording;

/** What a record says about takeovers. It reads the events since the last snapshot before the retirement. */
final class SiteHistory {
    /** Of the latest takeover that this site has made, 0 for none. */
    long ownId;

    /** Null unless the record has its event. */
    Retirement retirement;

    record Retirement(long seq, long takeoverId, long restoredSeq) {}

    SiteHistory(NodeSource node) {
        try (EventReader reader = new EventReader(node, (seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == SiteStateChangedDecoder.TEMPLATE_ID) {
                onChange(
                        seq,
                        new SiteStateChangedDecoder()
                                .wrap(
                                        buffer,
                                        offset + MessageHeaderDecoder.ENCODED_LENGTH,
                                        SiteStateChangedDecoder.BLOCK_LENGTH,
                                        SiteStateChangedDecoder.SCHEMA_VERSION));
            }
        })) {
            node.snapshots().stream()
                    .filter(each -> readUnlessRetired(node, each))
                    .findFirst()
                    .ifPresent(each -> reader.seekLogPosition(each.logPosition()));
            reader.readThrough(Long.MAX_VALUE);
        }
    }

    private void onChange(long seq, SiteStateChangedDecoder event) {
        if (event.siteState() == SiteState.RETIRED) {
            retirement = new Retirement(seq, event.takeoverId(), event.restoredSeq());
        } else {
            retirement = null;
            ownId = Math.max(ownId, event.takeoverId());
        }
    }

    /** False also for a snapshot that is not whole. */
    private boolean readUnlessRetired(NodeSource node, LogEntries.Snapshot snapshot) {
        Recording recording = node.recording(snapshot.serviceRecordingId());
        if (recording == null) {
            return false;
        }
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        try (RecordedMessages records = new RecordedMessages(node.frames(recording))) {
            while (records.next()) {
                boolean isOurs = records.length() >= MessageHeaderDecoder.ENCODED_LENGTH
                        && header.wrap(records.buffer(), records.offset()).schemaId() == MessageHeaderDecoder.SCHEMA_ID;
                if (isOurs && header.templateId() == SiteRecordDecoder.TEMPLATE_ID) {
                    SiteRecordDecoder site =
                            new SiteRecordDecoder().wrapAndApplyHeader(records.buffer(), records.offset(), header);
                    ownId = Math.max(ownId, site.takeoverId());
                    return site.siteState() != SiteState.RETIRED;
                }
                if (isOurs && header.templateId() == SnapshotFooterDecoder.TEMPLATE_ID) {
                    return true;
                }
            }
        }
        return false;
    }
}

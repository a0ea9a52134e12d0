package org.tallystick.simulation.readers;

import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.simulation.record.Promise;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.ShardListener;

/** A program with a {@link MarketFeed} of the whole market. Its drop copy must have the reports that the sessions got. */
final class Replica implements Reader, ShardListener {
    /** The number in a report's header is the session's or the drop copy's own. */
    private static final int COMPARED = MessageHeaderDecoder.ENCODED_LENGTH + ReportHeaderDecoder.ENCODED_LENGTH;

    private final Source source;

    /** The execution reports of the sessions that it has not met in its drop copy yet, by their hashes. */
    private final Map<Long, ExecutionReportDecoder> awaited = new HashMap<>();

    private MarketFeed feed;
    private byte[] saved;
    private int restores;
    private long readPosition;

    Replica(Source source) {
        this.source = source;
        source.record.shard.listen(this);
    }

    @Override
    public void onReport(int sessionId, byte[] bytes) {
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(bytes), 0);
        if (header.templateId() == ExecutionReportDecoder.TEMPLATE_ID) {
            ExecutionReportDecoder report = new ExecutionReportDecoder().wrapAndApplyHeader(header.buffer(), 0, header);
            if (report.execType() != ExecType.ORDER_STATUS && report.header().logPosition() > readPosition) {
                awaited.put(hashOf(report), report);
            }
        }
    }

    private static long hashOf(ExecutionReportDecoder report) {
        int offset = report.offset() - MessageHeaderDecoder.ENCODED_LENGTH;
        int length = WireSchema.orderEntry().message(report.sbeTemplateId()).length(report.buffer(), offset);
        return Xxh64.hash(
                report.buffer(),
                offset + COMPARED,
                length - COMPARED,
                report.header().logPosition());
    }

    @Override
    public void onRestore(SavedShard backup) {
        awaited.clear();
        readPosition = backup.position();
    }

    @Override
    public void read(Dice dice) {
        try {
            follow();
        } catch (ContradictingNodesException e) {
            source.onContradiction("replica", restores, e);
            kill();
            loseFolder();
            follow();
        }
        restores = source.record.restores();
        readPosition = source.record.shard.position();
        Promise.READER_EQUALS_ENGINE.require(
                awaited.isEmpty(),
                () -> "the drop copy lacks " + awaited.values().iterator().next());
        saved = dice.oneIn(3) ? saved : feed.save();
    }

    private void follow() {
        if (feed == null) {
            feed = saved == null ? new MarketFeed() : MarketFeed.restore(saved);
            feed.dropCopy().subscribeAll((participantId, report) -> awaited.remove(hashOf(report)));
        }
        source.record.read(feed.checkpoint(), feed.input(), true);
    }

    @Override
    public void kill() {
        feed = null;
    }

    @Override
    public void loseFolder() {
        saved = null;
    }

    @Override
    public void check(Dice dice) {
        source.witness().checkWhole("the replica", feed, source.engine());
    }
}

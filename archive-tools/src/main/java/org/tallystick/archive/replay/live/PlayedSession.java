package org.tallystick.archive.replay.live;

import org.tallystick.client.BlockingClient;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.node.storage.StorageException;

/** A session that sends the commands of an original session, under its own numbers. */
final class PlayedSession implements SessionListener {
    final BlockingClient<StorageException> client;
    final ExchangeSession session;
    private final PlayedIds ids;

    /** By number of a message without an answer, the original's id of its order; 0 for none. */
    private final long[] originalIds;

    PlayedSession(BlockingClient<StorageException> client, SessionConfig config, PlayedIds ids) {
        this.client = client;
        this.ids = ids;
        this.originalIds = new long[config.maxUnacknowledged() * 2];
        this.session = client.attach(config, this);
    }

    /** A message was sent, for which the original accepted an order; 0 for none. */
    void sent(long clientSeq, long originalId) {
        originalIds[(int) (clientSeq & originalIds.length - 1)] = originalId;
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        long clientSeq = report.header().clientSeq();
        if (report.execType() == ExecType.NEW && clientSeq != ReportHeaderDecoder.clientSeqNullValue()) {
            accepted(clientSeq, report.orderId());
        }
        if (report.leavesQty() == 0 && report.orderId() != ExecutionReportDecoder.orderIdNullValue()) {
            ids.ended(report.orderId());
        }
    }

    @Override
    public void onMassQuoteReport(MassQuoteReportDecoder report) {
        long clientSeq = report.header().clientSeq();
        int accountId = report.accountId();
        for (MassQuoteReportDecoder.SidesDecoder side : report.sides()) {
            if (side.reason() == RejectReason.NONE
                    && ids.quoted(accountId, side.instrumentId(), side.side() == Side.BUY, side.orderId())) {
                accepted(clientSeq, side.orderId());
            }
        }
    }

    private void accepted(long clientSeq, long orderId) {
        int slot = (int) (clientSeq & originalIds.length - 1);
        if (originalIds[slot] != 0) {
            // The orders of one message have ids in a row.
            ids.accepted(originalIds[slot]++, orderId);
        }
    }
}

package org.tallystick.node.service;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.entry.EstablishmentRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportEncoder;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiationRejectDecoder;
import org.tallystick.codecs.entry.ReportHeaderEncoder;
import org.tallystick.codecs.entry.SkippedReportEncoder;
import org.tallystick.codecs.internal.MessageVersions;
import org.tallystick.codecs.internal.OlderReports;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.engine.session.RingBudget;

/**
 * Translates reports and replies for an {@link OlderClient}. It changes only copies, since the rings are replicated state.
 * Each message fills its buffer, and each result is valid until the next call. Translating allocates nothing.
 */
final class OlderMessages {
    /** At least so many of the latest refunds are kept, and at most twice as many. */
    private static final int KEPT_REFUNDS = 1 << 16;

    /** Every report fits into the smallest ring. */
    private final byte[] bytes = new byte[RingBudget.MIN_CAPACITY];

    private final UnsafeBuffer copy = new UnsafeBuffer(0, 0);
    private final MessageVersions versions = MessageVersions.orderEntry();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MessageHeaderEncoder copyHeader = new MessageHeaderEncoder();
    private final SkippedReportEncoder skipped = new SkippedReportEncoder();
    private final BundleWriter bundle = new BundleWriter();
    private final LiquidationReportDecoder liquidation = new LiquidationReportDecoder();
    private final LiquidationReportEncoder netLiquidation = new LiquidationReportEncoder();

    /** The event of each account's latest liquidation. */
    private final Long2LongHashMap liquidationSeqs = new Long2LongHashMap(0);

    // By the event of their liquidation. Followers keep refunds too, because a new leader resends reports.
    private Long2LongHashMap refunds = new Long2LongHashMap(0);
    private Long2LongHashMap earlierRefunds = new Long2LongHashMap(0);

    void onLiquidation(int accountId, long eventSeq) {
        liquidationSeqs.put(accountId, eventSeq);
    }

    /** An older client knows no refunds, so its {@code LiquidationReport} will state the charge less this amount. */
    void onRefund(int accountId, long amount) {
        if (refunds.size() == KEPT_REFUNDS) {
            Long2LongHashMap oldest = earlierRefunds;
            earlierRefunds = refunds;
            refunds = oldest;
            refunds.clear();
        }
        if (amount > 0) {
            refunds.put(liquidationSeqs.remove(accountId), amount);
        }
    }

    /** The message as every version that the client may have can read it. */
    DirectBuffer translate(OlderClient client, DirectBuffer message) {
        int length = message.capacity();
        int templateId = header.wrap(message, 0).templateId();
        int ofValues = versions.ofValues(message, 0, length);
        // With a substitute, a listed limit would claim to be another limit.
        if (isReport(templateId) && versions.ofTemplate(message, 0, length) > client.greatest()
                || templateId == ListedLimitDecoder.TEMPLATE_ID && ofValues > client.greatest()) {
            return skip(message);
        }
        if (templateId == LiquidationReportDecoder.TEMPLATE_ID) {
            return withNetCharge(message, client.least());
        }
        return ofValues <= client.least() && !OlderReports.hasUnknownIds(message, 0, client.least())
                ? message
                : downgrade(message, client.least());
    }

    /**
     * What to send before the {@linkplain #translate translation} while the client's version is uncertain; mostly null. It is
     * a bundle with the values of version 2. Older clients ignore bundles, and that version ignores the repetition.
     */
    DirectBuffer bundleAhead(OlderClient client, DirectBuffer message) {
        if (client.least() == client.greatest()
                || !isRepeatable(header.wrap(message, 0).templateId())
                || versions.ofValues(message, 0, message.capacity()) <= client.least()) {
            return null;
        }
        DirectBuffer richer = downgrade(message, client.greatest());
        bundle.clear();
        boolean differs = versions.ofValues(richer, 0, richer.capacity()) > client.least();
        return differs && bundle.add(richer, 0, richer.capacity()) ? bundle.asBundle() : null;
    }

    private DirectBuffer withNetCharge(DirectBuffer report, int version) {
        long seq = liquidation.wrapAndApplyHeader(report, 0, header).eventSeq();
        downgrade(report, version);
        netLiquidation
                .wrap(copy, MessageHeaderEncoder.ENCODED_LENGTH)
                .charge(liquidation.charge() - refunds.get(seq) - earlierRefunds.get(seq));
        return copy;
    }

    private static boolean isReport(int templateId) {
        return templateId >= ExecutionReportDecoder.TEMPLATE_ID;
    }

    private static boolean isRepeatable(int templateId) {
        return isReport(templateId)
                || templateId == NegotiationRejectDecoder.TEMPLATE_ID
                || templateId == EstablishmentRejectDecoder.TEMPLATE_ID;
    }

    private DirectBuffer downgrade(DirectBuffer message, int version) {
        copyOf(message, message.capacity());
        copy.wrap(bytes, 0, OlderReports.removeUnknownIds(copy, 0, copy.capacity(), version));
        versions.downgrade(copy, 0, copy.capacity(), version);
        return copy;
    }

    /**
     * It names no cause: released clients would mistake an unknown report for the response to that request. It keeps the
     * trailers, so that a gateway can fill the gap in its own numbers.
     */
    private DirectBuffer skip(DirectBuffer report) {
        int end = MessageHeaderEncoder.ENCODED_LENGTH + SkippedReportEncoder.BLOCK_LENGTH;
        int length = report.capacity();
        int trailers = versions.ofTemplate(report, 0, length) == MessageVersions.UNKNOWN
                ? length
                : WireSchema.orderEntry().message(header.templateId()).length(report, 0);
        copyOf(report, end + length - trailers);
        copy.putBytes(end, report, trailers, length - trailers);
        skipped.wrapAndApplyHeader(copy, 0, copyHeader).header().clientSeq(ReportHeaderEncoder.clientSeqNullValue());
        return copy;
    }

    private void copyOf(DirectBuffer message, int length) {
        message.getBytes(0, bytes, 0, length);
        copy.wrap(bytes, 0, length);
    }
}

package org.tallystick.archive.verify;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.snapshot.AssetRecordDecoder;
import org.tallystick.codecs.snapshot.ClearingRecordDecoder;
import org.tallystick.codecs.snapshot.DebtRecordDecoder;
import org.tallystick.codecs.snapshot.GivenMarkRecordDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.ReferenceChunkDecoder;
import org.tallystick.codecs.snapshot.SafeguardsRecordDecoder;
import org.tallystick.codecs.snapshot.SettlementTermsRecordDecoder;
import org.tallystick.codecs.types.ClearingKind;

/** Gives a {@link Solvency} that knows the definitions and live orders of a snapshot the rest of its state. */
final class SavedSolvency {
    private final Solvency solvency;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** The one that the following records are about. */
    private DerivativeRules derivative;

    private int assetId;

    SavedSolvency(Solvency solvency) {
        this.solvency = solvency;
    }

    void onRecord(EventFields fields) {
        DirectBuffer buffer = fields.buffer();
        int offset = fields.offset();
        switch (header.wrap(buffer, offset).templateId()) {
            case ClearingRecordDecoder.TEMPLATE_ID ->
                onClearing(new ClearingRecordDecoder().wrapAndApplyHeader(buffer, offset, header), fields);
            case AssetRecordDecoder.TEMPLATE_ID -> {
                assetId = (int) fields.number("assetId");
            }
            case DebtRecordDecoder.TEMPLATE_ID -> solvency.cover(assetId).debts.restore(fields);
            case SettlementTermsRecordDecoder.TEMPLATE_ID -> {
                derivative.valuation.terms = fields.settlementTerms();
                derivative.funding.restoreSchedule(fields);
            }
            case SafeguardsRecordDecoder.TEMPLATE_ID -> {
                SafeguardsRecordDecoder saved =
                        new SafeguardsRecordDecoder().wrapAndApplyHeader(buffer, offset, header);
                derivative.prices.restore(saved);
                derivative.runs.budget.restore(saved);
                derivative.funding.bookPremium = fields.exact("bookPremium");
            }
            case GivenMarkRecordDecoder.TEMPLATE_ID -> {
                derivative.prices.isMarkGiven = true;
            }
            case ReferenceChunkDecoder.TEMPLATE_ID -> {
                ReferenceChunkDecoder chunk = new ReferenceChunkDecoder().wrapAndApplyHeader(buffer, offset, header);
                int participantId = chunk.participantId();
                chunk.ranges()
                        .forEach(range ->
                                solvency.references.add(participantId, range.firstReference(), range.lastReference()));
            }
            default -> {
                // The ledger and the orders are restored already.
            }
        }
    }

    private void onClearing(ClearingRecordDecoder saved, EventFields fields) {
        if (saved.clearing().clearingKind() != ClearingKind.SPOT) {
            derivative = solvency.derivative(saved.instrumentId());
            derivative.valuation.mark = derivative.valuation.ticks(saved.markPrice());
            derivative.funding.restorePremium(fields);
            derivative.isExpired = saved.expired() != 0;
            derivative.prices.hasIndex =
                    saved.expired() == 0 && saved.indexPrice() != ClearingRecordDecoder.indexPriceNullValue();
        }
    }
}

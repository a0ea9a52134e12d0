package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.ExecutionReportEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.RefusalEncoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;

/** Reports with the values of a later release. */
final class UnknownValuesTest {
    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[1024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ExecutionReportEncoder report = new ExecutionReportEncoder().wrapAndApplyHeader(bytes, 0, header);

    private RequestOutcome withUnknown(ExecType type, int fieldOffset) {
        header.version(TaggedTerms.VERSION);
        report.execType(type);
        bytes.putByte(report.offset() + fieldOffset, (byte) 250);
        RequestOutcome outcome = new RequestOutcome();
        outcome.add(bytes, ExecutionReportEncoder.TEMPLATE_ID);
        return outcome;
    }

    @Test
    void shouldTakeAnUnknownRejectReasonForAReject() {
        RequestOutcome outcome = withUnknown(ExecType.REJECTED, ExecutionReportEncoder.rejectReasonEncodingOffset());

        assertEquals(RequestOutcome.Status.REFUSED, outcome.status());
        assertEquals(RejectReason.NULL_VAL, outcome.reason());
    }

    @Test
    void shouldNotTakeAChangeWithAnUnknownReasonForTheAnswerToARequest() {
        assertFalse(withUnknown(ExecType.RESTATED, ExecutionReportEncoder.restateReasonEncodingOffset())
                .isAnswered());
        assertFalse(withUnknown(ExecType.CANCELED, ExecutionReportEncoder.cancelReasonEncodingOffset())
                .isAnswered());
    }

    @Test
    void shouldNotTakeAnUnknownLimitForABlock() {
        report.rejectReason(RejectReason.LIMIT_EXCEEDED);
        report.refusal().limitScope(Scope.ACCOUNT).shortfall(RefusalEncoder.shortfallNullValue());
        int kind = ExecutionReportEncoder.refusalEncodingOffset() + RefusalEncoder.limitKindEncodingOffset();

        assertEquals(
                RejectReason.LIMIT_EXCEEDED,
                withUnknown(ExecType.REJECTED, kind).refusal().reason());
    }
}

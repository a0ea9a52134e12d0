package org.tallystick.gateway.fix.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportEncoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.ExecType;
import quickfix.Message;

final class RecentOrdersTest {
    @Test
    void shouldForgetTheRequestOfAnAcceptedOrder() {
        RecentOrders recent = new RecentOrders();
        for (long clientSeq = 1; clientSeq <= 3; clientSeq++) {
            recent.onSent(new Message(), clientSeq);
        }

        recent.add(report(ExecType.NEW, 1));
        assertEquals(2, recent.unansweredCount());

        recent.add(report(ExecType.TRADE, ReportHeaderDecoder.clientSeqNullValue()));
        assertEquals(2, recent.unansweredCount(), "another session's order answers no request");

        recent.add(report(ExecType.NEW, 3));
        assertEquals(0, recent.unansweredCount());
    }

    private static ExchangeReport report(ExecType type, long clientSeq) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[1024]);
        new ExecutionReportEncoder()
                .wrapAndApplyHeader(bytes, 0, new MessageHeaderEncoder())
                .execType(type)
                .header()
                .clientSeq(clientSeq);
        return ExchangeReport.ofDropCopy(
                new ExecutionReportDecoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderDecoder()), 1);
    }
}

package org.tallystick.engine.session;

import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.ReportNumberEncoder;
import org.tallystick.codecs.entry.RequestEchoEncoder;
import org.tallystick.codecs.entry.RequestNumberDecoder;
import org.tallystick.codecs.types.OrdStatus;

/**
 * The sequence numbers that a session keeps for a gateway's own protocol, from its first {@code SessionNote} on. They are
 * replicated state, so any gateway can continue that protocol's session.
 */
public final class GatewayNumbers {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int NUMBER_LENGTH = HEADER + ReportNumberEncoder.BLOCK_LENGTH;
    private static final int ECHO_LENGTH = HEADER + RequestEchoEncoder.BLOCK_LENGTH;

    /** Bytes that follow a report at most. */
    public static final int MAX_TRAILER_LENGTH = NUMBER_LENGTH + ECHO_LENGTH;

    public long nextNumber = 1;
    public long requestNumber;
    public long restartEventSeq;
    public long mark;

    /** Whether the session has had a memo. Its orders then keep their traded value, and its reports state it. */
    public boolean hasMemos;

    /** Whether the reports take no numbers now, as those of a list. False between two commands. */
    public boolean isPaused;

    private final UnsafeBuffer trailer = new UnsafeBuffer(new byte[MAX_TRAILER_LENGTH]);
    private final ReportNumberEncoder number =
            new ReportNumberEncoder().wrapAndApplyHeader(trailer, 0, new MessageHeaderEncoder());
    private final RequestEchoEncoder echo =
            new RequestEchoEncoder().wrapAndApplyHeader(trailer, NUMBER_LENGTH, new MessageHeaderEncoder());

    // Of the last command with a RequestNumber. They matter only in its own transaction, so they are no state.
    private long echoedClientSeq;
    private boolean isNewOrder;

    /** A command has come with a {@code RequestNumber}. */
    public void onRequest(long clientSeq, boolean isOneNewOrder, RequestNumberDecoder request) {
        requestNumber = request.requestNumber();
        echoedClientSeq = clientSeq;
        isNewOrder = isOneNewOrder;
        echo.requestNumber(requestNumber).requestKind(request.requestKind());
        request.getRequestText(trailer.byteArray(), echo.offset() + RequestEchoEncoder.requestTextEncodingOffset());
        nameOrder(RequestEchoEncoder.orderIdNullValue(), OrdStatus.NULL_VAL);
    }

    /** States the order whose change is rejected. */
    public void nameOrder(long orderId, OrdStatus status) {
        echo.orderId(orderId).ordStatus(status);
    }

    /** Bytes that follow a report with this cause. A new order's own text id saves its reports the echo. */
    public int trailerLength(long clientSeq, boolean isExecutionReport) {
        boolean isEchoed = clientSeq == echoedClientSeq && !(isExecutionReport && isNewOrder);
        return isPaused ? 0 : isEchoed ? MAX_TRAILER_LENGTH : NUMBER_LENGTH;
    }

    /** Gives a report the next number, in a trailer of the {@link #trailerLength}. */
    public void writeTrailer(byte[] into, int offset, int length, long eventSeq) {
        if (length > 0) {
            number.number(nextNumber++).eventSeq(eventSeq);
            trailer.getBytes(0, into, offset, length);
        }
    }
}

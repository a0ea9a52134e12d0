package org.tallystick.gateway.fix.session;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFrames;
import org.tallystick.gateway.fix.session.RequestStep.Answers;
import org.tallystick.gateway.fix.session.RequestStep.Reply;
import org.tallystick.gateway.fix.socket.FixSocket;
import org.tallystick.gateway.fix.socket.MessageLog;
import quickfix.FieldException;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.field.MsgType;

/** Reads a session's messages, and passes on what the session protocol decides about them. */
final class FixInbox implements FixProtocol.Listener {
    /** Messages that are read in a round of the gateway. */
    private static final int TURN = 128;

    /** Long messages make the turn no longer. */
    private static final int TURN_BYTES = 32 << 10;

    private static final int MOST_GARBLED = 100;

    private final FixServices services;
    private final FixSocket socket;
    private final String compId;
    private final RequestLine line;
    private final OutgoingSequence sequence;
    private final Consumer<String> end;

    private boolean hasLogout;
    private boolean hasReadAll;
    private int garbled;

    /** {@code end} hears why the session is to end. */
    FixInbox(
            FixServices services,
            FixSocket socket,
            String compId,
            RequestLine line,
            OutgoingSequence sequence,
            Consumer<String> end) {
        this.services = services;
        this.socket = socket;
        this.compId = compId;
        this.line = line;
        this.sequence = sequence;
        this.end = end;
    }

    /** Takes one turn, for as long as the session has room for the answers. */
    int read(FixProtocol protocol, BooleanSupplier hasRoom) {
        int count = 0;
        int bytes = 0;
        hasReadAll = false;
        for (; count < TURN && bytes < TURN_BYTES && hasRoom.getAsBoolean(); count++) {
            try {
                String text = socket.read();
                if (text == null) {
                    hasReadAll = true;
                    break;
                }
                bytes += text.length();
                services.metrics().count(FixMetrics.Counted.MESSAGES_RECEIVED);
                services.log().add(compId, MessageLog.IN, text);
                protocol.onMessage(text);
                line.onProcessed(protocol.nextIn() - 1L);
                garbled = 0;
            } catch (FixFrames.GarbledException e) {
                onGarbled(e.getMessage(), e.isTooLong());
            } catch (InvalidMessage | FieldException e) {
                onGarbled(FixProtocol.FORM, false);
            }
        }
        return count;
    }

    /** FIX passes over a garbled message. The next one shows the gap. */
    private void onGarbled(String why, boolean isTooLong) {
        services.metrics().count(FixMetrics.Counted.MESSAGES_GARBLED);
        onEvent("skips a garbled message: " + why);
        garbled++;
        if (isTooLong) {
            onEnd(why);
        } else if (garbled >= MOST_GARBLED) {
            onEnd(MOST_GARBLED + " garbled messages in a row; the last: " + why);
        }
    }

    /** Whether the last turn has left no message unread. Only then is the client's silence its own. */
    boolean hasReadAll() {
        return hasReadAll;
    }

    /** Whether the protocol has made a Logout. */
    boolean hasLogout() {
        return hasLogout;
    }

    @Override
    public void onRequest(Message request) {
        line.add(request);
    }

    @Override
    public void onAnswer(FixBody answer, boolean isReset, long processed) {
        boolean isKept = MsgType.REJECT.equals(answer.type()) || MsgType.BUSINESS_MESSAGE_REJECT.equals(answer.type());
        hasLogout |= MsgType.LOGOUT.equals(answer.type());
        line.add(isKept ? new Reply(answer) : new Answers(1, () -> List.of(answer), isReset));
        line.onProcessed(processed);
    }

    @Override
    public void onResendRequest(long begin, long last) {
        sequence.resend(begin, last);
    }

    @Override
    public void onEnd(String why) {
        end.accept(why);
    }

    @Override
    public void onEvent(String text) {
        services.log().add(compId, MessageLog.EVENT, text);
    }
}

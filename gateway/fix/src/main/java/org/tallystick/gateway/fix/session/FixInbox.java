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
    private final SessionPeriod period;
    private final Consumer<String> end;
    private final BooleanSupplier isOrderly;

    private boolean hasLogout;
    private boolean hasReadAll;
    private int garbled;
    private long confirmations;

    /**
     * {@code end} receives the reason for ending the session. {@code isOrderly} states whether the client has asked for
     * that.
     */
    FixInbox(
            FixServices services,
            FixSocket socket,
            String compId,
            RequestLine line,
            OutgoingSequence sequence,
            SessionPeriod period,
            BooleanSupplier isOrderly,
            Consumer<String> end) {
        this.isOrderly = isOrderly;
        this.services = services;
        this.socket = socket;
        this.compId = compId;
        this.line = line;
        this.sequence = sequence;
        this.period = period;
        this.end = end;
    }

    /** Takes one turn, for as long as the session has space for the responses. */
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
                period.onMessage(text);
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

    /** Reads a message after a Logout, when only that confirmation counts. Returns false if none has come. */
    boolean readConfirmation(FixProtocol protocol) {
        try {
            String text = socket.read();
            if (text == null) {
                return false;
            }
            services.log().add(compId, MessageLog.IN, text);
            long number = protocol.nextIn() + confirmations;
            if (period.onMessage(text)
                    && protocol.isLoggedOut()
                    && text.contains(FixBody.SOH + "34=" + number + FixBody.SOH)) {
                // Or the next logon would begin with a ResendRequest.
                confirmations++;
                line.add(Answers.of(List.of()));
                line.onProcessed(number);
            }
        } catch (FixFrames.GarbledException e) {
            onEvent("skips a garbled message: " + e.getMessage());
        }
        return true;
    }

    /** FIX ignores a garbled message. The next one shows the gap. */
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
        if (hasLogout && isOrderly.getAsBoolean()) {
            line.add(Answers.of(period.askBefore(List.of(answer), line.isIdle())));
        } else {
            line.add(isKept ? new Reply(answer) : new Answers(1, () -> List.of(answer), isReset));
        }
        line.onProcessed(processed);
    }

    @Override
    public void onResendRequest(long begin, long last) {
        sequence.resend(begin, last);
        period.forgetQuestions();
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

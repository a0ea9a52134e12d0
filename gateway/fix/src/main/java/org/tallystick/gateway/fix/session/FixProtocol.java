package org.tallystick.gateway.fix.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.FixRoute;
import quickfix.ApplicationAdapter;
import quickfix.DataDictionary;
import quickfix.Field;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Log;
import quickfix.MemoryStore;
import quickfix.Message;
import quickfix.RejectLogon;
import quickfix.Responder;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionStateListener;
import quickfix.UnsupportedMessageType;
import quickfix.field.BeginSeqNo;
import quickfix.field.EndSeqNo;
import quickfix.field.GapFillFlag;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.TestReqID;
import quickfix.field.Text;

/**
 * The session protocol of QuickFIX/J for one connection. QuickFIX/J checks what arrives, and decides how to respond. It
 * does not number or send those responses: their numbers come from the exchange's log.
 */
final class FixProtocol {
    /** QuickFIX/J counts in 31 bits. */
    static final int MOST_NUMBER = 2_000_000_000;

    /** Why a message with the right length and checksum is garbled. */
    static final String FORM = "a message begins with tags 8, 9 and 35";

    /** Of messages that come before their turn. Further ones are dropped, and the client sends them again. */
    private static final int MOST_EARLY_BYTES = 256 << 10;

    private static final Logger LOG = LoggerFactory.getLogger("quickfixj.errorEvent");
    private static final String DISCONNECTING = "Disconnecting: ";
    private static final int MOST_TEXT_LENGTH = 200;

    private final DataDictionary dictionary;
    private final Listener listener;
    private final MemoryStore numbers;
    private final Session session;
    private final NavigableMap<Long, String> early = new TreeMap<>();
    private int earlyBytes;

    /** Of the early messages that QuickFIX/J has got. It never releases those that a gap fill skips. */
    private int queuedBytes;

    /** The message for which the last ResendRequest was made. */
    private long gapEnd;

    private long present;
    private int heartbeatSeconds;
    private boolean isReset;
    private boolean isLoggedOut;
    private boolean hasEnded;

    /** While a Logon with NextExpectedMsgSeqNum(789) is answered: the number that the answer expects; else 0. */
    private long statedNumber;

    private String lastError;
    private Message firstLogon;

    /** Receives the protocol's decisions. */
    interface Listener {
        /** An application message has passed, in its turn. */
        void onRequest(Message request);

        /** The client is to get a message of the session layer. Its own are handled up to {@code processed}. */
        void onAnswer(FixBody answer, boolean isReset, long processed);

        /** The client asks for messages again; the end is 0 for all. It may throw a {@link FieldException}. */
        void onResendRequest(long begin, long end);

        /** The connection is to end, with this text unless a Logout has been made. */
        void onEnd(String why);

        void onEvent(String text);
    }

    FixProtocol(DataDictionary dictionary, String compId, int nextIn, Listener listener) {
        this.dictionary = dictionary;
        this.listener = listener;
        Callbacks callbacks = new Callbacks();
        numbers = QuickFixSessions.numbers(nextIn);
        session = QuickFixSessions.create(compId, dictionary, numbers, callbacks, new Events());
        session.setResponder(callbacks);
    }

    /** The MsgSeqNum(34) that is expected. */
    int nextIn() {
        return session.getExpectedTargetNum();
    }

    private void skipTo(int number) {
        try {
            numbers.setNextTargetMsgSeqNum(Math.max(nextIn(), number));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int heartbeatSeconds() {
        return heartbeatSeconds;
    }

    /** Whether the client has sent a Logout of its own accord. */
    boolean isLoggedOut() {
        return isLoggedOut;
    }

    /** Takes a message whose length and checksum are right, and then the early ones whose turn has come. */
    void onMessage(String text) throws InvalidMessage {
        take(text);
        while (!early.isEmpty() && !hasEnded && (early.firstKey() <= nextIn() || gapEnd < nextIn())) {
            Map.Entry<Long, String> next = early.pollFirstEntry();
            earlyBytes -= next.getValue().length();
            if (next.getKey() >= nextIn()) {
                take(next.getValue());
            }
        }
    }

    private void take(String text) throws InvalidMessage {
        Message message = IncomingMessage.of(text, dictionary);
        long number = FixFields.number(message.getHeader(), MsgSeqNum.FIELD);
        if (number > nextIn() && number <= MOST_NUMBER && !isTakenOutOfTurn(message) && gapEnd >= nextIn()) {
            if (earlyBytes + text.length() <= MOST_EARLY_BYTES && early.putIfAbsent(number, text) == null) {
                earlyBytes += text.length();
            }
            return;
        }
        queuedBytes += number > nextIn() ? text.length() : 0;
        if (queuedBytes > MOST_EARLY_BYTES) {
            end("too many gaps in MsgSeqNum(34) on one connection; expecting " + nextIn());
        } else if (MsgType.LOGON.equals(FixFields.typeOf(message))) {
            onFurtherLogon(message);
        } else {
            next(message);
            consume(message, number);
        }
    }

    /** QuickFIX/J leaves the number of a rejected gap fill open, and nobody would ask for the rest of its gap again. */
    private void consume(Message message, long number) {
        if (number == nextIn() && !hasEnded && FixFields.isYes(message, GapFillFlag.FIELD)) {
            skipTo(nextIn() + 1);
            gapEnd = 0;
        }
    }

    private static boolean isTakenOutOfTurn(Message message) {
        return switch (FixFields.typeOf(message)) {
            case MsgType.LOGON, MsgType.LOGOUT, MsgType.RESEND_REQUEST -> true;
            case MsgType.SEQUENCE_RESET -> !FixFields.isYes(message, GapFillFlag.FIELD);
            default -> false;
        };
    }

    private void onFurtherLogon(Message message) {
        try {
            FixLogon.require(
                    FixFields.isYes(message, ResetSeqNumFlag.FIELD),
                    "the session is logged on; a further Logon needs ResetSeqNumFlag(141)");
            FixLogon.checkTerms(message);
            FixLogon.checkRestated(firstLogon, message);
            next(message);
        } catch (IllegalArgumentException e) {
            end(e.getMessage());
        }
    }

    /** Takes the Logon that opens the connection, with which a schedule may restart the numbers. */
    void logOn(Message logon, boolean restarts) {
        firstLogon = logon;
        isReset = restarts;
        long number = FixFields.number(logon.getHeader(), MsgSeqNum.FIELD);
        if (logon.isSetField(NextExpectedMsgSeqNum.FIELD)) {
            statedNumber = number == nextIn() || FixFields.isYes(logon, ResetSeqNumFlag.FIELD) ? number + 1 : nextIn();
        }
        next(logon);
        statedNumber = 0;
        // QuickFIX/J silently ignores one with PossDupFlag(43).
        if (!session.isLoggedOn()) {
            end("MsgSeqNum too low, expecting " + nextIn() + " but received " + number);
        }
    }

    private void end(String why) {
        hasEnded = true;
        listener.onEnd(withoutTrace(why));
    }

    /** Hands a message to QuickFIX/J. */
    private void next(Message message) {
        present = FixFields.number(message.getHeader(), MsgSeqNum.FIELD);
        if (present < 0 && message.getHeader().isSetField(MsgSeqNum.FIELD)) {
            end("MsgSeqNum(34) must be a whole number; expecting " + nextIn());
            return;
        }
        if (Math.max(present, FixFields.number(message, NewSeqNo.FIELD)) > MOST_NUMBER) {
            end("sequence numbers end at " + MOST_NUMBER + "; log on with ResetSeqNumFlag(141)");
            return;
        }
        if (MsgType.LOGON.equals(FixFields.typeOf(message))) {
            heartbeatSeconds = (int) FixFields.number(message, HeartBtInt.FIELD);
            session.setHeartBeatInterval(heartbeatSeconds);
        }
        try {
            session.next(message);
        } catch (FieldNotFound
                | RejectLogon
                | IncorrectDataFormat
                | IncorrectTagValue
                | UnsupportedMessageType
                | IOException
                | InvalidMessage
                | FieldException
                | NumberFormatException e) {
            end("the message cannot be answered: " + e.getMessage());
        }
    }

    /** Lets QuickFIX/J watch the client's heartbeats. */
    void onTimer() {
        try {
            session.next();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void close() {
        CloseHelper.quietClose(session);
    }

    /** QuickFIX/J appends the exception of a conversion to its own words. */
    private static String withoutTrace(String text) {
        return text.split(":? ?java\\.[a-z]", 2)[0];
    }

    private static String shortened(String value) {
        return value == null || value.length() <= MOST_TEXT_LENGTH ? value : value.substring(0, MOST_TEXT_LENGTH);
    }

    private final class Callbacks extends ApplicationAdapter implements Responder {
        @Override
        public void fromApp(Message message, SessionID id) {
            listener.onRequest(message);
        }

        @Override
        public void fromAdmin(Message message, SessionID id) throws FieldNotFound {
            switch (FixFields.typeOf(message)) {
                case MsgType.RESEND_REQUEST ->
                    listener.onResendRequest(message.getInt(BeginSeqNo.FIELD), message.getInt(EndSeqNo.FIELD));
                // Left to itself, QuickFIX/J would count from 1 up to the new number.
                case MsgType.SEQUENCE_RESET -> skipTo(message.getInt(NewSeqNo.FIELD));
                case MsgType.LOGOUT -> {
                    isLoggedOut = !hasEnded;
                }
                default -> {
                    // QuickFIX/J does all that the others need.
                }
            }
        }

        @Override
        public void toAdmin(Message message, SessionID id) {
            String type = FixFields.typeOf(message);
            // The gateway sends messages that QuickFIX/J does not see, so it fills gaps and times heartbeats itself.
            if (MsgType.SEQUENCE_RESET.equals(type)
                    || MsgType.HEARTBEAT.equals(type) && !message.isSetField(TestReqID.FIELD)) {
                return;
            }
            if (MsgType.RESEND_REQUEST.equals(type)) {
                // The response to the Logon has asked already. If the client does not follow it, its next message shows
                // the gap.
                if (statedNumber > 0) {
                    return;
                }
                gapEnd = present;
            }
            if (MsgType.LOGON.equals(type) && statedNumber > 0) {
                message.setInt(NextExpectedMsgSeqNum.FIELD, (int) statedNumber);
            }
            toApp(message, id);
            // QuickFIX/J would keep accepting orders until the client responds, and their reports could not be sent.
            if (MsgType.LOGOUT.equals(type)) {
                end(shortened(FixFields.get(message, Text.FIELD, "the client has logged out")));
            }
        }

        @Override
        public void toApp(Message message, SessionID id) {
            FixBody answer = new FixBody(FixFields.typeOf(message));

            for (Iterator<Field<?>> fields = message.iterator(); fields.hasNext(); ) {
                Field<?> field = fields.next();
                String value = field.getObject().toString();
                answer.add(field.getTag(), shortened(field.getTag() == Text.FIELD ? withoutTrace(value) : value));
            }
            listener.onAnswer(FixRoute.apply(FixRoute.ofAnswer(message.getHeader()), answer), isReset, nextIn() - 1L);
            isReset = false;
        }

        @Override
        public boolean send(String data) {
            return true;
        }

        @Override
        public void disconnect() {
            end(shortened(Objects.requireNonNullElse(lastError, "the session has ended")));
        }

        @Override
        public String getRemoteAddress() {
            return "";
        }
    }

    private final class Events implements Log, SessionStateListener {
        @Override
        public void onReset() {
            isReset = true;
            gapEnd = 0;
            early.clear();
            earlyBytes = 0;
        }

        @Override
        public void onErrorEvent(String text) {
            lastError = text.startsWith(DISCONNECTING) ? text.substring(DISCONNECTING.length()) : text;
            listener.onEvent(text);
            // The client's message, which may follow, belongs only in the message log.
            LOG.warn("{}: {}", session.getSessionID().getTargetCompID(), text.split("8=FIX", 2)[0]);
        }

        @Override
        public void onEvent(String text) {
            // These refer to numbers and messages that QuickFIX/J only believes it sends.
        }

        @Override
        public void clear() {}

        @Override
        public void onIncoming(String message) {}

        @Override
        public void onOutgoing(String message) {}
    }
}

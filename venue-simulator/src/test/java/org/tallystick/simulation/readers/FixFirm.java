package org.tallystick.simulation.readers;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.socket.FixSocket;
import org.tallystick.gateway.fix.socket.MemorySocket;
import org.tallystick.simulation.record.Promise;
import org.tallystick.simulation.venue.Counts;
import quickfix.field.BeginSeqNo;
import quickfix.field.EncryptMethod;
import quickfix.field.EndSeqNo;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.GapFillFlag;
import quickfix.field.Headline;
import quickfix.field.HeartBtInt;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.OrderID;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;
import quickfix.field.TestReqID;
import quickfix.field.Text;
import quickfix.field.TransactTime;

/** A firm's FIX engine, which keeps its numbers, resends what it is asked for, and remembers what each id meant. */
final class FixFirm {
    private static final Promise ONE_THING = Promise.FIX_IDS_MEAN_ONE_THING;
    private static final String RESTORED = "EXCHANGE_RESTORED: generation ";

    /** The ExecIDs of fills that the exchange has made, and that must still arrive. */
    final Set<String> owed = new TreeSet<>();

    /** The last restore that it was notified of. */
    long generation;

    String logoutText = "no Logout";

    private final String compId;
    private final Counts counts;
    private final Map<String, String> meanings = new HashMap<>();
    private final Map<Long, String> received = new HashMap<>();
    private final Map<Long, FixBody> sent = new HashMap<>();
    private MemorySocket socket;
    private long nextOut = 1;

    /** The first number that it lacks, and the highest that it has. */
    private long nextIn = 1;

    private long lastIn;
    private boolean isLoggedOn;
    private boolean resets;

    FixFirm(String compId, Counts counts) {
        this.compId = compId;
        this.counts = counts;
    }

    boolean isLoggedOn() {
        return isLoggedOn && !socket.server.isClosed();
    }

    boolean hasNumbers() {
        return lastIn > 0 && !resets;
    }

    boolean hasOrder(long orderId) {
        return meanings.containsKey("OrderID " + orderId);
    }

    void resetAtNextLogon() {
        resets = true;
    }

    /** What it has not read is lost. */
    void disconnect() {
        isLoggedOn = false;
        if (socket != null) {
            socket.server.close();
            socket = null;
        }
    }

    FixSocket connect(boolean statesNextExpected) {
        socket = new MemorySocket();
        FixBody logon = new FixBody(MsgType.LOGON).add(EncryptMethod.FIELD, 0).add(HeartBtInt.FIELD, 0);
        if (resets) {
            logon.add(ResetSeqNumFlag.FIELD, true);
            nextOut = 1;
            nextIn = 1;
            lastIn = 0;
            received.clear();
            sent.clear();
        } else if (statesNextExpected) {
            logon.add(NextExpectedMsgSeqNum.FIELD, nextIn);
        }
        send(logon);
        return socket.server;
    }

    void request(FixBody body) {
        sent.put(nextOut, body);
        send(body);
    }

    /** Asks again for so many of the last messages. */
    void askAgain(int messages) {
        askFrom(Math.max(1, nextIn - messages));
    }

    private void askFrom(long number) {
        send(new FixBody(MsgType.RESEND_REQUEST).add(BeginSeqNo.FIELD, number).add(EndSeqNo.FIELD, 0));
    }

    /** The response comes after all earlier reports. */
    void ping() {
        send(new FixBody(MsgType.TEST_REQUEST).add(TestReqID.FIELD, nextOut));
    }

    private void send(FixBody body) {
        write(body, nextOut, false);
        nextOut++;
    }

    private void write(FixBody body, long number, boolean isAgain) {
        // The gateway compares it with the system's clock. It reaches no log.
        long nowMs = System.currentTimeMillis();
        FixBody header = new FixBody("")
                .add(SenderCompID.FIELD, compId)
                .add(TargetCompID.FIELD, FixFields.COMP_ID)
                .add(MsgSeqNum.FIELD, number)
                .time(SendingTime.FIELD, nowMs);
        socket.send(
                body.frame(isAgain ? header.add(PossDupFlag.FIELD, true).time(OrigSendingTime.FIELD, nowMs) : header));
    }

    /** Returns the number of messages. */
    int read() {
        int count = 0;
        for (String text = socket == null ? null : socket.receive(); text != null; text = socket.receive()) {
            Map<Integer, String> fields = new LinkedHashMap<>();
            for (String field : text.split(String.valueOf(FixBody.SOH))) {
                String[] halves = field.split("=", 2);
                fields.put(Integer.parseInt(halves[0]), halves[1]);
            }
            take(fields);
            count++;
        }
        return count;
    }

    private void take(Map<Integer, String> fields) {
        String type = fields.get(MsgType.FIELD);
        String text = fields.getOrDefault(Text.FIELD, "");
        if (text.startsWith(RESTORED)) {
            generation = Long.parseLong(text.substring(RESTORED.length()).split(" ")[0]);
            resets |= MsgType.LOGOUT.equals(type);
            counts.outcome("FIX client told of a restore");
        }
        if (MsgType.LOGOUT.equals(type)) {
            // Its number may be outside the session's.
            ONE_THING.require(!text.contains("MsgSeqNum"), fields::toString);
            logoutText = text;
            isLoggedOn = false;
            return;
        }
        count(type, fields);
        switch (type) {
            case MsgType.LOGON -> onLogon();
            case MsgType.RESEND_REQUEST -> resend(Long.parseLong(fields.get(BeginSeqNo.FIELD)));
            case MsgType.EXECUTION_REPORT -> onExecution(fields);
            case MsgType.NEWS -> {
                if ("Reports may be missing".equals(fields.get(Headline.FIELD))) {
                    owed.clear();
                    counts.outcome("FIX gateway said that it is incomplete");
                }
            }
            default -> ONE_THING.require(!MsgType.REJECT.equals(type), fields::toString);
        }
    }

    private void onLogon() {
        resets = false;
        isLoggedOn = true;
        if (nextIn <= lastIn) {
            askFrom(nextIn);
        }
    }

    private void count(String type, Map<Integer, String> fields) {
        long number = Long.parseLong(fields.get(MsgSeqNum.FIELD));
        ONE_THING.require(
                fields.containsKey(PossDupFlag.FIELD) || (isLoggedOn ? number == lastIn + 1 : number > lastIn),
                () -> "after number " + lastIn + " comes " + fields);
        long next = MsgType.SEQUENCE_RESET.equals(type) ? Long.parseLong(fields.get(NewSeqNo.FIELD)) : number + 1;
        nextIn = number <= nextIn ? Math.max(nextIn, next) : nextIn;
        lastIn = Math.max(lastIn, next - 1);
        // A gap fill or a notice may stand in for a message.
        if (!MsgType.SEQUENCE_RESET.equals(type) && !MsgType.NEWS.equals(type)) {
            String meaning = meaning(fields, MsgType.FIELD, ExecID.FIELD);
            ONE_THING.same("MsgSeqNum " + number, received.computeIfAbsent(number, any -> meaning), meaning);
        }
    }

    private void resend(long begin) {
        counts.outcome("FIX client asked to resend");
        for (long number = begin; number < nextOut; number++) {
            write(
                    sent.getOrDefault(
                            number,
                            new FixBody(MsgType.SEQUENCE_RESET)
                                    .add(GapFillFlag.FIELD, true)
                                    .add(NewSeqNo.FIELD, number + 1)),
                    number,
                    true);
        }
    }

    private void onExecution(Map<Integer, String> fields) {
        counts.outcome(
                fields.containsKey(PossDupFlag.FIELD)
                        ? "FIX report resent"
                        : fields.containsKey(LastQty.FIELD) ? "FIX fill" : "FIX report");
        owed.remove(fields.get(ExecID.FIELD));
        remember(
                "ExecID " + fields.get(ExecID.FIELD),
                meaning(fields, OrderID.FIELD, ExecType.FIELD, LastQty.FIELD, LastPx.FIELD, TransactTime.FIELD));
        if ("0".equals(fields.get(ExecType.FIELD))) {
            remember("OrderID " + fields.get(OrderID.FIELD), fields.get(FixFields.CL_ORD_ID));
            remember("ClOrdID " + fields.get(FixFields.CL_ORD_ID), fields.get(OrderID.FIELD));
        }
    }

    private void remember(String id, String meaning) {
        ONE_THING.same(id, meanings.computeIfAbsent(id, any -> meaning), meaning);
    }

    private static String meaning(Map<Integer, String> fields, int... tags) {
        return IntStream.of(tags).mapToObj(tag -> tag + "=" + fields.get(tag)).collect(Collectors.joining(" "));
    }
}

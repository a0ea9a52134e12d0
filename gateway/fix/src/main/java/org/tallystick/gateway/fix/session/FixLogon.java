package org.tallystick.gateway.fix.session;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.gateway.common.Credential;
import org.tallystick.gateway.fix.message.FixFields;
import quickfix.Message;
import quickfix.field.EncryptMethod;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgSeqNum;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TestMessageIndicator;

/**
 * A Logon whose credential is proved, and what it asks for.
 *
 * @param name behind the participant and a point in SenderCompID(49); empty for the participant alone
 */
record FixLogon(
        Message message,
        Credential credential,
        String compId,
        String name,
        CancelOnDisconnect cancelMode,
        Duration cancelWindow) {
    private static final String DROP_COPY = "drop";
    private static final String TRADING = "fix";

    /** A credential that may not trade has sessions of its own, so that it cannot take over one that trades. */
    private static final String READING = "fixr";

    private static final int MOST_NAME_LENGTH = MessageLimits.MAX_NAME_LENGTH - READING.length() - 1;
    private static final int MOST_HEARTBEAT_SECONDS = 3600;

    /** The tags of the options, and what each means if it is absent. */
    private static final Map<Integer, String> OPTIONS = Map.of(
            FixFields.CANCEL_ON_DISCONNECT, "0",
            FixFields.CANCEL_WINDOW, "0",
            FixFields.EXTRA_TAGS, "N",
            FixFields.MARKET_MAKER_TAGS, "N",
            FixFields.BUST_LOWERS_CUM_QTY, "N");

    /** Checks what needs no session. */
    static FixLogon of(Message message, Credential credential) {
        String compId = FixFields.get(message.getHeader(), SenderCompID.FIELD, "");
        String participant = credential.participant();
        require(
                compId.equals(participant) || compId.startsWith(participant + "."),
                "the credential is for " + participant + ", so SenderCompID(49) must be " + participant + " or "
                        + participant + ".name");
        String name = compId.equals(participant) ? "" : compId.substring(participant.length() + 1);
        require(
                compId.equals(participant) || name.matches("[!-~]{1," + MOST_NAME_LENGTH + "}"),
                "a session's name has 1 to " + MOST_NAME_LENGTH + " printable characters without spaces");
        checkTerms(message);
        long mode = message.isSetField(FixFields.CANCEL_ON_DISCONNECT)
                ? FixFields.number(message, FixFields.CANCEL_ON_DISCONNECT)
                : 0;
        require(
                mode >= 0 && mode <= CancelOnDisconnect.PARTICIPANT.value(),
                "CancelOnDisconnectType(35002) must be 0 to 4");
        long windowMs =
                message.isSetField(FixFields.CANCEL_WINDOW) ? FixFields.number(message, FixFields.CANCEL_WINDOW) : 0;
        long mostMs = TimeUnit.NANOSECONDS.toMillis(MessageLimits.MAX_CANCEL_WINDOW_NS);
        require(windowMs >= 0 && windowMs <= mostMs, "CancelOnDisconnectWindow(35003) must be 0 to " + mostMs + " ms");
        FixLogon logon = new FixLogon(
                message, credential, compId, name, CancelOnDisconnect.get((short) mode), Duration.ofMillis(windowMs));
        require(
                mode == 0 || logon.mayTrade(),
                "cancel-on-disconnect needs the role trade, and a session that is not a drop copy");
        require(!logon.isDropCopy() || credential.mayRead(), "a drop copy needs the role view, read, trade or risk");
        return logon;
    }

    /** What holds for a Logon within a session too. */
    static void checkTerms(Message message) {
        long heartbeat = FixFields.number(message, HeartBtInt.FIELD);
        require(
                heartbeat >= 0 && heartbeat <= MOST_HEARTBEAT_SECONDS,
                "HeartBtInt(108) must be 0 to " + MOST_HEARTBEAT_SECONDS);
        require(
                !FixFields.isYes(message, TestMessageIndicator.FIELD),
                "TestMessageIndicator(464) must be N: the exchange has no test mode, and every order can trade");
        require(FixFields.number(message, EncryptMethod.FIELD) == 0, "EncryptMethod(98) must be 0");
        long number = FixFields.number(message.getHeader(), MsgSeqNum.FIELD);
        require(number > 0, "MsgSeqNum(34) must be 1 or more");
        // The gateway would ask for the messages before it, and so enter old orders again.
        require(
                number == 1 || !FixFields.isYes(message, ResetSeqNumFlag.FIELD),
                "a Logon with ResetSeqNumFlag(141) has MsgSeqNum(34) 1");
    }

    /** A Logon within a session may restate the options of the first, but cannot change them. */
    static void checkRestated(Message first, Message further) {
        OPTIONS.forEach((tag, absent) -> require(
                !further.isSetField(tag) || FixFields.get(further, tag).equals(FixFields.get(first, tag, absent)),
                "a further Logon cannot change tag " + tag + "; log on again"));
    }

    static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException(rule);
        }
    }

    boolean isDropCopy() {
        return name.startsWith(DROP_COPY);
    }

    boolean mayTrade() {
        return !isDropCopy() && credential.roles().contains(KeyRole.TRADE);
    }

    /** Its name at the exchange. */
    String sessionName() {
        return (mayTrade() || isDropCopy() ? TRADING : READING) + (name.isEmpty() ? "" : "." + name);
    }

    /** Names the session among those of all participants. */
    String key() {
        return credential.participant() + "/" + sessionName();
    }

    long number() {
        return FixFields.number(message.getHeader(), MsgSeqNum.FIELD);
    }

    /** NextExpectedMsgSeqNum(789); not positive where it is missing, or the sequence numbers are reset. */
    long nextExpected() {
        return resets() ? 0 : FixFields.number(message, NextExpectedMsgSeqNum.FIELD);
    }

    boolean resets() {
        return FixFields.isYes(message, ResetSeqNumFlag.FIELD);
    }

    boolean hasHeartbeats() {
        return FixFields.number(message, HeartBtInt.FIELD) > 0;
    }

    boolean sendsMakerTags() {
        return FixFields.isYes(message, FixFields.MARKET_MAKER_TAGS);
    }

    boolean subtractsBusts() {
        return FixFields.isYes(message, FixFields.BUST_LOWERS_CUM_QTY);
    }

    boolean sendsExtraTags() {
        return FixFields.isYes(message, FixFields.EXTRA_TAGS);
    }

    /** Whether the session's orders are cancelled when it ends with a Logout of the client, or without. */
    boolean cancels(boolean isLoggedOut) {
        return cancelMode != CancelOnDisconnect.NEVER
                && cancelMode != (isLoggedOut ? CancelOnDisconnect.DISCONNECT : CancelOnDisconnect.TERMINATE);
    }

    /** By the client's clock. */
    long sentMs() {
        return FixFields.timeMs(message.getHeader(), SendingTime.FIELD);
    }
}

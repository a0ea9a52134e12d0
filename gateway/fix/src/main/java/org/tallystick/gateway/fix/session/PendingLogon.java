package org.tallystick.gateway.fix.session;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.common.Credential;
import org.tallystick.gateway.common.LoginLimits;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.FixFrames;
import org.tallystick.gateway.fix.reader.ExchangeLists;
import org.tallystick.gateway.fix.reader.SharedReading;
import org.tallystick.gateway.fix.socket.FixSocket;
import org.tallystick.gateway.fix.socket.MessageLog;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.field.BeginString;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.Password;
import quickfix.field.RawData;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;
import quickfix.field.Text;
import quickfix.field.Username;

/** A connection until it has a session: it reads the Logon, and proves its credential. */
final class PendingLogon {
    static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    /** A stranger gets little of the gateway's time, and of its message log. */
    private static final int MOST_BYTES = 2048;

    private static final long SIGNATURE_WINDOW_MS = 30_000;
    private static final int MOST_CLOCK_ERROR_SECONDS = 120;

    final FixSocket socket;
    final String origin;

    private final FixServices services;
    private final LoginLimits limits;
    private CompletableFuture<Boolean> verdict = CompletableFuture.completedFuture(false);
    private IncomingMessage message;
    private FixLogon logon;
    private boolean isRefused;

    /** The owner revision that was known before the credential was checked. */
    private long revision;

    private int participantId;

    /** What it waits for, and does then; null once the logon is proved. */
    private Runnable step = this::read;

    PendingLogon(FixSocket socket, FixServices services, LoginLimits limits) {
        this.socket = socket;
        this.origin = socket.origin();
        this.services = services;
        this.limits = limits;
    }

    /** Returns the logon once it is authenticated; otherwise null. */
    FixLogon work(long nowNs) {
        if (isRefused) {
            socket.closeWhenQuiet(nowNs);
            return null;
        }
        try {
            if (step != null) {
                step.run();
            }
            if (nowNs - socket.openedNs() >= TIMEOUT_NS) {
                FixLogon.require(
                        message != null, "no Logon has come in " + TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NS) + " s");
                drop("the exchange did not answer in time, or the session's last connection did not end");
            }
        } catch (IllegalArgumentException e) {
            refuse(e.getMessage());
        }
        return step == null && !isRefused ? logon : null;
    }

    private void await(BooleanSupplier condition, Runnable next) {
        step = () -> {
            if (condition.getAsBoolean()) {
                next.run();
            }
        };
    }

    private void read() {
        String text;
        try {
            text = socket.read();
            if (text == null) {
                return;
            }
            FixLogon.require(text.length() <= MOST_BYTES, "a Logon has " + MOST_BYTES + " bytes at most");
            services.log().add(socket.toString(), MessageLog.IN, text);
            message = IncomingMessage.of(text, services.dictionary());
        } catch (FixFrames.GarbledException e) {
            throw new IllegalArgumentException("the first message is garbled: " + e.getMessage(), e);
        } catch (InvalidMessage | FieldException e) {
            throw new IllegalArgumentException("the first message is garbled: " + FixProtocol.FORM, e);
        }
        check();
        revision = services.lists().ownerRevision();
        String password = FixFields.get(message, Password.FIELD);
        if (password == null && message.isSetField(RawData.FIELD)) {
            afterReading(services.lists().keyReading, this::verify);
            return;
        }
        FixLogon.require(password != null, "a Logon needs a token in Password(554), or a signature in RawData(96)");
        SharedReading tokens = services.lists().tokenReading;
        proveToken(
                password,
                credential -> admit(
                        credential,
                        tokens,
                        () -> proveToken(password, again -> {
                            step = null;
                        })));
    }

    private void afterReading(SharedReading list, Runnable next) {
        long reading = list.next();
        await(() -> list.has(reading), next);
    }

    private void proveToken(String token, Consumer<Credential> next) {
        ExchangeLists lists = services.lists();
        afterReading(lists.tokenReading, () -> {
            TokenTable.Entry doubted = services.tokens().doubted(token);
            if (doubted == null) {
                checkToken(token, next);
                return;
            }
            CompletableFuture<RejectReason> answer = lists.tokens.submit(doubted, lists::send);
            await(() -> answer.isDone() && !answer.isCompletedExceptionally(), () -> {
                if (answer.join() == RejectReason.NONE) {
                    afterReading(lists.tokenReading, () -> checkToken(token, next));
                } else {
                    checkToken(token, next);
                }
            });
        });
    }

    private void checkToken(String token, Consumer<Credential> next) {
        Credential credential = services.tokens().credential(token);
        if (credential == null) {
            fail("the token in Password(554) is unknown or revoked");
        } else {
            next.accept(credential);
        }
    }

    /** Rejects a wrong credential. */
    private void fail(String why) {
        long dueNs = System.nanoTime() + (limits.onFailure(origin) ? LoginLimits.PENALTY_NS : 0);
        await(() -> System.nanoTime() - dueNs >= 0, () -> refuse(why));
    }

    private void check() {
        Message.Header header = message.getHeader();
        FixLogon.require("FIX.4.4".equals(FixFields.get(header, BeginString.FIELD)), "BeginString(8) must be FIX.4.4");
        FixLogon.require(MsgType.LOGON.equals(FixFields.typeOf(message)), "the first message must be a Logon");
        FixLogon.require(
                FixFields.COMP_ID.equals(FixFields.get(header, TargetCompID.FIELD)),
                "TargetCompID(56) must be " + FixFields.COMP_ID);
        try {
            services.dictionary().validate(message);
        } catch (IncorrectTagValue | FieldNotFound | IncorrectDataFormat | FieldException e) {
            throw new IllegalArgumentException("the Logon is invalid: " + e.getMessage(), e);
        }
        FixLogon.require(
                clockErrorMs() <= TimeUnit.SECONDS.toMillis(MOST_CLOCK_ERROR_SECONDS),
                "SendingTime(52) must be within " + MOST_CLOCK_ERROR_SECONDS + " s of " + Instant.now());
    }

    private long clockErrorMs() {
        return Math.abs(System.currentTimeMillis() - FixFields.timeMs(message.getHeader(), SendingTime.FIELD));
    }

    private void verify() {
        KeyTable.Entry key = services.keys().live(FixFields.get(message, Username.FIELD, ""));
        if (key == null) {
            fail("Username(553) is not the fingerprint of a live key");
            return;
        }
        FixLogon.require(
                clockErrorMs() <= SIGNATURE_WINDOW_MS,
                "SendingTime(52) of a signed Logon must be within " + SIGNATURE_WINDOW_MS / 1000 + " s of "
                        + Instant.now());
        byte[] signature = signature();
        Message.Header header = message.getHeader();
        String text = String.join(
                "\n",
                "tallystick-fix-1",
                message.statedTime(),
                FixFields.get(header, MsgSeqNum.FIELD),
                FixFields.get(header, SenderCompID.FIELD),
                FixFields.get(message, ResetSeqNumFlag.FIELD, "N"));
        byte[] signed = text.getBytes(StandardCharsets.ISO_8859_1);
        verdict = limits.verifyInTurn(
                origin, key.participantId(), () -> key.publicKey().verify(signed, signature));
        await(verdict::isDone, () -> {
            if (!verdict.join()) {
                fail("RawData(96) is not this key's signature of: " + text.replace("\n", "\\n"));
                return;
            }
            CompletableFuture<RequestOutcome.Status> use = services.lists().use(signature);
            await(use::isDone, () -> {
                FixLogon.require(
                        use.join() != RequestOutcome.Status.REPEATED,
                        "this signature was used before; sign a new SendingTime(52)");
                if (use.join() == RequestOutcome.Status.APPLIED) {
                    admit(services.keys().credential(key), services.lists().keyReading, () -> confirm(key));
                }
            });
        });
    }

    private void confirm(KeyTable.Entry key) {
        afterReading(services.lists().keyReading, () -> {
            FixLogon.require(key.equals(services.keys().live(key.publicKey().hex())), "the key is revoked");
            step = null;
        });
    }

    private byte[] signature() {
        String text = FixFields.get(message, RawData.FIELD);
        FixLogon.require(
                text.matches("[A-Za-z0-9+/]{86}==|[0-9a-fA-F]{128}"), "RawData(96) must be 64 bytes in Base64 or hex");
        return text.endsWith("=")
                ? Base64.getDecoder().decode(text)
                : HexFormat.of().parseHex(text);
    }

    /** Each later check of the credential has its list read again, so that a revocation arrives. */
    private void admit(Credential credential, SharedReading list, Runnable proveAgain) {
        BooleanSupplier holds = () -> {
            list.has(list.next());
            return credential.holds().getAsBoolean();
        };
        logon = FixLogon.of(
                message, new Credential(credential.participant(), credential.roles(), credential.name(), holds));
        // The reports in the session's ring may be of instruments that are new to this gateway.
        afterReading(services.lists().referenceReading, () -> {
            participantId = services.lists().reference.participantId(credential.participant());
            FixLogon.require(
                    participantId > 0,
                    "the exchange has no participant " + credential.participant() + " that this gateway represents");
            // The name may have passed to another participant since the credential was checked.
            step = revision == services.lists().ownerRevision() ? null : proveAgain;
        });
    }

    /** The owner of the proved credential. */
    int participantId() {
        return participantId;
    }

    void refuse(String why) {
        services.metrics().count(FixMetrics.Counted.LOGONS_REFUSED);
        tell(message == null ? "" : FixFields.get(message.getHeader(), SenderCompID.FIELD, ""), why, socket, services);
        isRefused = true;
    }

    /**
     * Sends the client the reason. The Logout is no part of any session, and has the number 1, which only a Logon can
     * have there.
     */
    static void tell(String compId, String why, FixSocket socket, FixServices services) {
        byte[] logout = new FixBody(MsgType.LOGOUT)
                .add(Text.FIELD, why)
                .frame(new FixBody("")
                        .add(SenderCompID.FIELD, FixFields.COMP_ID)
                        .add(TargetCompID.FIELD, compId.isEmpty() ? "UNKNOWN" : FixFields.echo(compId))
                        .add(MsgSeqNum.FIELD, 1)
                        .time(SendingTime.FIELD, System.currentTimeMillis()));

        services.log().add(socket.toString(), MessageLog.OUT, new String(logout, StandardCharsets.ISO_8859_1));
        socket.write(logout);
        socket.flush();
        socket.discardInput();
    }

    /** Closes without a Logout, which some engines would count as a message of the session, and then miss a report. */
    void drop(String why) {
        services.metrics().count(FixMetrics.Counted.LOGONS_REFUSED);
        services.log().add(socket.toString(), MessageLog.EVENT, "closed before its logon: " + why);
        isRefused = true;
        verdict.cancel(false);
        socket.close();
    }

    void onClosed() {
        if (!isRefused) {
            drop(socket.endReason());
        }
    }

    boolean hasLogon() {
        return message != null && !isRefused;
    }

    /** Whether it waits for the gateway, and not for the client. */
    boolean isBusy() {
        return message != null || isRefused;
    }
}

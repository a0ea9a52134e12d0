package org.tallystick.gateway.feed;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.base.Daemons;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderPrefixDecoder;
import org.tallystick.codecs.feed.ReaderRequestDecoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.common.LoginLimits;

/** One connection until its key is admitted or rejected. It never waits, and holds a few hundred bytes. */
final class Login {
    private static final int PREFIX = ReaderPrefixDecoder.BLOCK_LENGTH;
    private static final int MAX_FRAME_LENGTH = 1024;
    private static final int OPERATOR_ID = 1;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    /** Time in which the feed process learns of a key that was just registered, or reads its first event. */
    private static final long MOMENT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final SecureRandom RANDOM = new SecureRandom();

    // Claims that are no participant's number.
    private static final int NO_CLAIM = -1;
    private static final int UNKNOWN_CLAIM = -2;

    /** What it waits for. */
    private enum Step {
        REQUEST,
        MARKET,
        RESPONSE,
        CHECK,
        KEY,
        PENALTY,
        NOTHING
    }

    private final SocketChannel socket;
    private final SelectionKey selection;
    private final Readers readers;
    private final String host;
    private final Consumer<Login> onChecked;
    private final long beganNs = System.nanoTime();
    private final ReaderRequestDecoder request = new ReaderRequestDecoder();
    private final ByteBuffer prefix = ByteBuffer.allocate(PREFIX).order(ByteOrder.LITTLE_ENDIAN);
    private ByteBuffer content;
    private Step step = Step.REQUEST;
    private long stepNs = beganNs;
    private long toldNs = beganNs;
    private int claim = NO_CLAIM;
    private ServedMarket market;
    private VerifyingKey key;
    private Handshake.Challenge challenge;
    private CompletableFuture<Boolean> proof = CompletableFuture.completedFuture(true);
    private RejectReason rejection;

    /** A gateway brings readers from beyond loopback. */
    private boolean isRelayed;

    /** {@code onChecked} is called on any thread, once the signature was checked. */
    Login(SocketChannel socket, Selector selector, Readers readers, Consumer<Login> onChecked) throws IOException {
        this.socket = socket;
        this.readers = readers;
        this.onChecked = onChecked;
        host = LoginLimits.origin(socket.getRemoteAddress());
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        selection = socket.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
    }

    /** Its host, and whose key it shows; none once it is over. */
    List<?> groups() {
        return step == Step.NOTHING ? List.of() : List.of(host, claim);
    }

    /** Whether it has something to do although no byte has come. */
    boolean isDue(long nowNs) {
        return step == Step.MARKET
                || step == Step.KEY
                || step == Step.PENALTY
                || step == Step.CHECK && nowNs - toldNs >= ReaderSession.SIGN_OF_LIFE_NS
                || nowNs - beganNs > TIMEOUT_NS;
    }

    /** Goes as far as it can. */
    void advance() {
        try {
            Step before;
            do {
                before = step;
                takeStep();
            } while (step != before);
            if (step != Step.NOTHING) {
                keepWaiting();
            }
        } catch (IOException e) {
            close();
        }
    }

    private void takeStep() throws IOException {
        if (step == Step.REQUEST && receive(ReaderFrame.REQUEST)) {
            onRequest();
        } else if (step == Step.MARKET) {
            awaitMarket();
        } else if (step == Step.RESPONSE && receive(ReaderFrame.RESPONSE)) {
            enter(Step.CHECK);
            proof = readers.limits.verifyInTurn(
                    host, claim, () -> challenge.verify(key, content.array()).isPresent());
            proof.thenRun(() -> onChecked.accept(this));
        } else if (step == Step.CHECK && proof.isDone()) {
            enter(Step.KEY);
        } else if (step == Step.KEY) {
            awaitKey();
        } else if (step == Step.PENALTY && System.nanoTime() - stepNs >= LoginLimits.PENALTY_NS) {
            refuse(rejection);
        }
    }

    private void enter(Step next) {
        step = next;
        stepNs = System.nanoTime();
    }

    private void keepWaiting() throws IOException {
        long nowNs = System.nanoTime();
        if (nowNs - beganNs > TIMEOUT_NS) {
            end(
                    switch (step) {
                        case MARKET -> "it has read no event of the exchange yet";
                        case CHECK -> "too many readers of this address wait to log in";
                        case KEY -> "it is behind the exchange, at event " + market.checkedSeq();
                        default -> "the login has taken too long";
                    });
        } else if (step != Step.REQUEST && step != Step.RESPONSE) {
            // A reader has nothing to say now, so what can be read is the end of its connection.
            if (socket.read(ByteBuffer.allocate(1)) != 0) {
                throw new EOFException();
            }
            if (nowNs - toldNs >= ReaderSession.SIGN_OF_LIFE_NS) {
                send(ReaderFrame.WAIT, new byte[0]);
            }
        }
    }

    private void onRequest() throws IOException {
        int kind = content.capacity() < ReaderRequestDecoder.BLOCK_LENGTH
                ? 0
                : content.get(ReaderRequestDecoder.kindEncodingOffset());
        if (kind < ReaderRequestKind.MARKET_STATE.value() || kind > ReaderRequestKind.DROP_COPY.value()) {
            end("it does not know this request");
            return;
        }
        request.wrap(new UnsafeBuffer(content.array()), 0, ReaderRequestDecoder.BLOCK_LENGTH, 0);
        // A request for a view states the schema version in greatestSeq. The oldest readers leave that at its maximum.
        long version = request.greatestSeq();
        if (!wantsAll() && (version < StatedSchema.OLDEST_SERVED || version > Character.MAX_VALUE)) {
            end(StatedSchema.TOO_OLD);
            return;
        }
        key = VerifyingKey.isKey(request.publicKey()) ? new VerifyingKey(request.publicKey()) : null;
        claim = UNKNOWN_CLAIM;
        prefix.clear();
        enter(Step.MARKET);
    }

    private boolean isOpen() {
        return readers.config.isOpen() && !isRelayed;
    }

    private boolean wantsAll() {
        return ReaderSession.isForWholeState(request);
    }

    /**
     * Whether the request waits for a feed that is starting. Only a feed has a participant's view. A purge and a
     * gateway ask just once, so they wait for a snapshot. A program that wants the market reads the events instead, or
     * asks again.
     */
    private boolean isWorthWaiting() {
        return !wantsAll() || readers.isRestarted && request.kind() != ReaderRequestKind.MARKET_STATE;
    }

    private boolean hasWaitedAMoment() {
        return System.nanoTime() - stepNs >= MOMENT_NS;
    }

    private void awaitMarket() throws IOException {
        market = readers.market();
        if (market == null || market.checkedSeq() == 0) {
            if (!isWorthWaiting() && hasWaitedAMoment()) {
                end("it has read no event of the exchange yet");
            }
        } else if (key == null || isOpen()) {
            enter(Step.KEY);
        } else {
            KeyTable.Entry entry = entry();
            claim = entry == null ? UNKNOWN_CLAIM : entry.participantId();
            byte[] nonce = new byte[Handshake.NONCE_LENGTH];
            RANDOM.nextBytes(nonce);
            StatedSite site = market.site();
            challenge = new Handshake.Challenge(RejectReason.NONE, true, site.clusterId(), site.stamp(nonce), "");
            send(ReaderFrame.CHALLENGE, challenge.encode());
            enter(Step.RESPONSE);
        }
    }

    private KeyTable.Entry entry() {
        return key == null ? null : market.keys.find(key.hex());
    }

    /** Nothing is said of a key before its holder has proved it. */
    private void awaitKey() throws IOException {
        KeyTable.Entry entry = entry();
        boolean isSettled = entry != null || key == null || isOpen() && wantsAll();
        if (!proof.join()) {
            fail(RejectReason.BAD_SIGNATURE);
        } else if (!isSettled && !market.isCaughtUp() && isWorthWaiting()) {
            stepNs = System.nanoTime();
        } else if (isSettled || hasWaitedAMoment()) {
            decide(entry);
        }
    }

    private void decide(KeyTable.Entry entry) throws IOException {
        int holderId = entry == null ? 0 : entry.participantId();
        // A bootstrap key has no participant, and behind a gateway it cannot read the event stream instead.
        int ownId = holderId == 0 && isRelayed && !wantsAll() ? OPERATOR_ID : holderId;
        int participantId = request.participantId() > 0 ? request.participantId() : impliedId(ownId);
        RejectReason refusal = refusal(entry, participantId);
        if (refusal == RejectReason.UNKNOWN_KEY || refusal == RejectReason.KEY_REVOKED) {
            fail(refusal);
            return;
        }
        if (refusal != RejectReason.NONE) {
            refuse(refusal);
            return;
        }
        ReaderSession.Reader reader = new ReaderSession.Reader(isOpen() ? null : key, holderId, participantId);
        ReaderSession session = new ReaderSession(socket, readers, market, request, reader);
        if (readers.admit(session)) {
            step = Step.NOTHING;
            selection.cancel();
            Daemons.named("feed-reader").newThread(session).start();
        } else {
            end("it has too many connections; a participant may have " + Readers.MOST_OF_PARTICIPANT);
        }
    }

    /** A request for a session's reports is for the participant of that session, or is rejected later if there is none. */
    private int impliedId(int ownId) {
        if (request.kind() != ReaderRequestKind.REPORTS) {
            return ownId;
        }
        int ownerId = market.owners.of(ReaderSession.asReports(request).sessionId());
        return ownerId > 0 ? ownerId : Math.max(ownId, OPERATOR_ID);
    }

    private RejectReason refusal(KeyTable.Entry entry, int participantId) {
        if (isOpen() || entry != null && entry.allows(KeyRole.VIEW)) {
            return wantsAll() || participantId > 0 && participantId <= MessageLimits.MAX_PARTICIPANT_ID
                    ? RejectReason.NONE
                    : RejectReason.NOT_AUTHORIZED;
        }
        if (entry == null) {
            return key == null ? RejectReason.KEY_REQUIRED : RejectReason.UNKNOWN_KEY;
        }
        if (entry.isRevoked()) {
            return RejectReason.KEY_REVOKED;
        }
        if (wantsAll() || !entry.allows(KeyRole.TRADE) && !entry.allows(KeyRole.READ)) {
            return RejectReason.MISSING_ROLE;
        }
        return participantId == entry.participantId() ? RejectReason.NONE : RejectReason.NOT_AUTHORIZED;
    }

    /** Returns whether the whole frame is there. */
    private boolean receive(ReaderFrame kind) throws IOException {
        if (prefix.hasRemaining()) {
            if (!fill(prefix)) {
                return false;
            }
            int length = prefix.getInt(0);
            boolean isFromGateway =
                    kind == ReaderFrame.REQUEST && prefix.get(Integer.BYTES) == ReaderFrame.RELAYED_REQUEST.value();
            isRelayed |= isFromGateway;
            if (length < 0
                    || length > MAX_FRAME_LENGTH
                    || !isFromGateway && prefix.get(Integer.BYTES) != kind.value()) {
                end("this is a Tallystick feed process, which expected a " + kind);
                return false;
            }
            content = ByteBuffer.allocate(length);
        }
        return fill(content);
    }

    private boolean fill(ByteBuffer bytes) throws IOException {
        if (socket.read(bytes) < 0) {
            throw new EOFException();
        }
        return !bytes.hasRemaining();
    }

    /** Rejects a wrong credential. */
    private void fail(RejectReason reason) throws IOException {
        if (readers.limits.onFailure(host)) {
            rejection = reason;
            enter(Step.PENALTY);
        } else {
            refuse(reason);
        }
    }

    private void refuse(RejectReason reason) throws IOException {
        send(
                ReaderFrame.CHALLENGE,
                new Handshake.Challenge(reason, true, 0, new byte[Handshake.NONCE_LENGTH], "").encode());
        close();
    }

    private void end(String why) throws IOException {
        send(ReaderFrame.UNAVAILABLE, why.getBytes(StandardCharsets.US_ASCII));
        close();
    }

    /** All frames of a login together fit into the smallest buffer of a socket. */
    private void send(ReaderFrame kind, byte[] bytes) throws IOException {
        ByteBuffer frame = ReaderLink.frame(kind, bytes);
        socket.write(frame);
        if (frame.hasRemaining()) {
            throw new IOException("the reader is not reading");
        }
        toldNs = System.nanoTime();
    }

    void close() {
        step = Step.NOTHING;
        proof.cancel(false);
        CloseHelper.quietClose(socket);
    }
}

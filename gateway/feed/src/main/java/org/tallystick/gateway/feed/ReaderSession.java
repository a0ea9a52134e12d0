package org.tallystick.gateway.feed;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Deque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderPrefixDecoder;
import org.tallystick.codecs.feed.ReaderRequestDecoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;

/** One connection of a reader, on a thread of its own: it checks the key, and answers the one request. */
final class ReaderSession implements Runnable {
    /** A reader that is so far behind is closed. It resumes from a state. */
    static final int MOST_QUEUED_BYTES = 8 << 20;

    private static final int PREFIX = ReaderPrefixDecoder.BLOCK_LENGTH;
    private static final int MAX_REQUEST_LENGTH = 1024;
    private static final long HANDSHAKE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long WRITE_NS = TimeUnit.SECONDS.toNanos(30);

    /** How long a request waits for the feed to catch up, or for its turn. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);

    /** Time in which the feed hears of a key that was just registered. */
    private static final long NEW_KEY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long SIGN_OF_LIFE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final byte[] NOTHING = {};
    private static final SecureRandom RANDOM = new SecureRandom();

    private final SocketChannel socket;
    private final Readers readers;
    private final BlockingQueue<byte[]> queued = new LinkedBlockingQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final ReaderRequestDecoder request = new ReaderRequestDecoder();
    private ServedMarket market;
    private volatile VerifyingKey key;
    private volatile int holderId;
    private volatile int participantId;
    private volatile long stateBytes;

    /** When its handshake or its present write must be over; 0 at other times. */
    private volatile long deadlineNs = System.nanoTime() + HANDSHAKE_NS;

    /** This feed cannot answer now. The reader hears why, and tries another. */
    private static final class UnavailableException extends IOException {
        private static final long serialVersionUID = 1;

        UnavailableException(String why) {
            super(why);
        }
    }

    ReaderSession(SocketChannel socket, Readers readers) {
        this.socket = socket;
        this.readers = readers;
    }

    @Override
    public void run() {
        try {
            try {
                socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
                serve();
            } catch (HistorySearch.DamageException e) {
                readers.config.log().accept("participant " + participantId + ": " + e.getMessage());
                sendText(e.getMessage());
            } catch (UnavailableException e) {
                sendText(e.getMessage());
            }
        } catch (IOException e) {
            // The reader has gone, or was too slow.
        } finally {
            close();
            readers.remove(this);
        }
    }

    private void serve() throws IOException {
        byte[] bytes = receive(ReaderFrame.REQUEST);
        int kind =
                bytes.length < ReaderRequestDecoder.BLOCK_LENGTH ? 0 : bytes[ReaderRequestDecoder.kindEncodingOffset()];
        if (kind < ReaderRequestKind.MARKET_STATE.value() || kind > ReaderRequestKind.OLDEST_STATE.value()) {
            throw new UnavailableException("it does not know this request");
        }
        request.wrap(new UnsafeBuffer(bytes), 0, ReaderRequestDecoder.BLOCK_LENGTH, 0);
        boolean wantsAll = request.kind() != ReaderRequestKind.FOLLOW && request.kind() != ReaderRequestKind.ORDER;
        await(wantsAll ? NEW_KEY_NS : PATIENCE_NS, () -> {
            market = readers.market();
            return market != null && market.checkedSeq() > 0;
        });
        if (market == null || market.checkedSeq() == 0) {
            throw new UnavailableException("it has read no event of the exchange yet");
        }
        RejectReason refusal = authenticate(wantsAll);
        if (refusal != RejectReason.NONE) {
            send(
                    ReaderFrame.CHALLENGE,
                    new Handshake.Challenge(refusal, true, 0, new byte[Handshake.NONCE_LENGTH], "").encode());
        } else if (!readers.admit(this)) {
            throw new UnavailableException(
                    "it has too many connections; a participant may have " + Readers.MOST_OF_PARTICIPANT);
        } else if (isRevoked(market.keys)) {
            throw new UnavailableException("the key was just revoked");
        } else {
            deadlineNs = 0;
            // A reader takes a long frame only after a first short one.
            send(ReaderFrame.WAIT, NOTHING);
            answer(wantsAll);
        }
    }

    /** Nothing is said of a key's roles before its holder has proved it. */
    private RejectReason authenticate(boolean wantsAll) throws IOException {
        boolean seesAll = readers.config.isOpen();
        KeyTable.Entry entry = null;
        if (VerifyingKey.isKey(request.publicKey())) {
            key = new VerifyingKey(request.publicKey());
            if (!seesAll && !isProved()) {
                return RejectReason.BAD_SIGNATURE;
            }
            if (!readers.isTrusted(key) && !(seesAll && wantsAll)) {
                await(PATIENCE_NS, () -> market.isCaughtUp() || wantsAll || market.keys.find(key.hex()) != null);
                await(NEW_KEY_NS, () -> market.keys.find(key.hex()) != null);
            }
            entry = market.keys.find(key.hex());
            seesAll |= entry == null ? readers.isTrusted(key) : entry.allows(KeyRole.VIEW);
        }
        holderId = entry == null ? 0 : entry.participantId();
        participantId = request.participantId() > 0 ? request.participantId() : holderId;
        if (seesAll) {
            return wantsAll || participantId > 0 && participantId <= MessageLimits.MAX_PARTICIPANTS
                    ? RejectReason.NONE
                    : RejectReason.NOT_AUTHORIZED;
        }
        if (entry == null || entry.isRevoked()) {
            return key == null
                    ? RejectReason.KEY_REQUIRED
                    : entry == null ? RejectReason.UNKNOWN_KEY : RejectReason.KEY_REVOKED;
        }
        if (wantsAll || !entry.allows(KeyRole.TRADE) && !entry.allows(KeyRole.READ)) {
            return RejectReason.MISSING_ROLE;
        }
        return participantId == holderId ? RejectReason.NONE : RejectReason.NOT_AUTHORIZED;
    }

    private boolean isProved() throws IOException {
        byte[] nonce = new byte[Handshake.NONCE_LENGTH];
        RANDOM.nextBytes(nonce);
        Handshake.Challenge challenge = new Handshake.Challenge(RejectReason.NONE, true, 0, nonce, "");
        send(ReaderFrame.CHALLENGE, challenge.encode());
        byte[] response = receive(ReaderFrame.RESPONSE);
        return readers.verify(this, () -> challenge.verify(key, response).isPresent());
    }

    private void answer(boolean wantsAll) throws IOException {
        if (request.kind() == ReaderRequestKind.OLDEST_STATE) {
            send(ReaderFrame.STATE, bytesOf(market.oldestStateSeq()));
            return;
        }
        if (wantsAll) {
            sendWholeState();
            return;
        }
        if (!await(PATIENCE_NS, () -> market.isCaughtUp() && market.checkedSeq() >= request.leastSeq())) {
            throw new UnavailableException("it is behind the exchange, at event " + market.checkedSeq());
        }
        if (request.kind() == ReaderRequestKind.ORDER) {
            sendOrder();
        } else {
            follow();
        }
    }

    private ServedMarket.Cut cut() throws IOException {
        CompletableFuture<ServedMarket.Cut> state = market.cut(this, request.kind());
        if (!await(PATIENCE_NS, state::isDone)) {
            throw new UnavailableException("too many readers wait for a state");
        }
        return state.join();
    }

    private void sendWholeState() throws IOException {
        ServedMarket.Cut present = market.checkedSeq() <= request.greatestSeq() ? cut() : null;
        byte[] state = present != null && present.seq() <= request.greatestSeq() ? present.state() : null;
        if (state == null && request.kind() == ReaderRequestKind.MARKET_STATE && request.greatestSeq() > 0) {
            state = market.folder.savedFeed(request.greatestSeq());
        }
        if (state == null) {
            throw new UnavailableException("it has no state as old as event " + request.greatestSeq());
        }
        send(ReaderFrame.STATE, state);
    }

    private void sendOrder() throws IOException {
        HistorySearch search = market.history.search(participantId);
        Deque<byte[]> records = search.order(request);
        if (records == null) {
            sendGone(search);
            return;
        }
        ByteBuffer all = ByteBuffer.allocate(
                records.stream().mapToInt(record -> record.length).sum());
        records.forEach(all::put);
        send(ReaderFrame.PAST, all.array());
    }

    private void sendGone(HistorySearch search) throws IOException {
        send(ReaderFrame.GONE, bytesOf(search.firstSeq()));
    }

    private static byte[] bytesOf(long seq) {
        return ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(seq)
                .array();
    }

    private void follow() throws IOException {
        if (!sendStateAndPast()) {
            return;
        }
        try {
            while (!isClosed()) {
                byte[] frames = queued.poll(SIGN_OF_LIFE_NS, TimeUnit.NANOSECONDS);
                if (frames != null) {
                    write(ByteBuffer.wrap(frames));
                    queuedBytes.addAndGet(-frames.length);
                } else if (market.isCaughtUp()) {
                    send(ReaderFrame.WAIT, NOTHING);
                } else {
                    throw new UnavailableException("it has lost its node");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean sendStateAndPast() throws IOException {
        ServedMarket.Cut state = cut();
        HistorySearch search = request.fromSeq() > state.seq() ? null : market.history.search(participantId);
        if (search != null && !search.covers(request, state)) {
            sendGone(search);
            return false;
        }
        send(ReaderFrame.STATE, state.state());
        if (search != null) {
            search.readPast(
                    request,
                    state,
                    records -> send(records.length == 0 ? ReaderFrame.WAIT : ReaderFrame.PAST, records));
        }
        stateBytes = 0;
        send(ReaderFrame.END, NOTHING);
        return true;
    }

    /** Returns whether the condition came true in time. The reader hears meanwhile that the feed lives. */
    private boolean await(long timeoutNs, BooleanSupplier condition) throws IOException {
        long beganNs = System.nanoTime();
        long toldNs = beganNs;
        while (!condition.getAsBoolean()) {
            long nowNs = System.nanoTime();
            if (nowNs - beganNs >= timeoutNs || isClosed()) {
                return false;
            }
            if (nowNs - toldNs >= SIGN_OF_LIFE_NS) {
                toldNs = nowNs;
                send(ReaderFrame.WAIT, NOTHING);
            }
            LockSupport.parkNanos(STEP_NS);
        }
        return true;
    }

    private byte[] receive(ReaderFrame kind) throws IOException {
        ByteBuffer prefix = fill(ByteBuffer.allocate(PREFIX).order(ByteOrder.LITTLE_ENDIAN));
        int length = prefix.getInt(0);
        if (length < 0 || length > MAX_REQUEST_LENGTH || prefix.get(Integer.BYTES) != kind.value()) {
            throw new UnavailableException("this is a feed of Tallystick, which expected a " + kind);
        }
        return fill(ByteBuffer.allocate(length)).array();
    }

    private ByteBuffer fill(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (socket.read(bytes) < 0) {
                throw new EOFException();
            }
        }
        return bytes;
    }

    private void sendText(String why) throws IOException {
        send(ReaderFrame.UNAVAILABLE, why.getBytes(StandardCharsets.US_ASCII));
    }

    private void send(ReaderFrame kind, byte[] content) throws IOException {
        write(ReaderLink.frame(kind, content));
    }

    private void write(ByteBuffer bytes) throws IOException {
        long handshakeNs = deadlineNs;
        deadlineNs = handshakeNs == 0 ? System.nanoTime() + WRITE_NS : handshakeNs;
        // Java copies through a direct buffer as large as what it is given.
        for (int end = bytes.limit(); bytes.position() < end; ) {
            socket.write(bytes.limit(Math.min(end, bytes.position() + History.CHUNK_LENGTH)));
        }
        deadlineNs = handshakeNs;
    }

    /** Takes frames of transactions from the feed's thread. */
    void queue(byte[] frames) {
        if (queuedBytes.addAndGet(frames.length) > MOST_QUEUED_BYTES) {
            close();
        } else {
            queued.add(frames);
        }
    }

    /** Notes that a state of this length was made for it. */
    void holdState(int length) {
        stateBytes = length;
    }

    long stateBytes() {
        return stateBytes;
    }

    long queuedBytes() {
        return isClosed() ? 0 : queuedBytes.get();
    }

    /** The participant of its key; 0 for none. */
    int holderId() {
        return holderId;
    }

    /** The participant whose things it asks for. */
    int participantId() {
        return participantId;
    }

    boolean isRevoked(KeyTable keys) {
        KeyTable.Entry entry = key == null || readers.config.isOpen() ? null : keys.find(key.hex());
        return entry != null && entry.isRevoked();
    }

    boolean isOverdue(long nowNs) {
        long deadline = deadlineNs;
        return deadline != 0 && nowNs - deadline > 0;
    }

    boolean isClosed() {
        return !socket.isOpen();
    }

    void close() {
        CloseHelper.quietClose(socket);
        queued.clear();
    }
}

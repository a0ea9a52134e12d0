package org.tallystick.gateway.feed;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestDecoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.feed.ReportsRequestDecoder;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.common.KeyLookup;

/** One admitted connection, on a thread of its own. It serves a single request. */
final class ReaderSession implements Runnable, Recipient {

    static final long SIGN_OF_LIFE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long WRITE_NS = TimeUnit.SECONDS.toNanos(30);

    /** How long a request waits for the feed to catch up, or for its turn. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);

    /** A reader that takes no byte for so long is not reading. */
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final byte[] NOTHING = {};

    private final SocketChannel socket;
    private final Readers readers;
    private final BlockingQueue<byte[]> queued = new LinkedBlockingQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final ServedMarket market;
    private final ReaderRequestDecoder request;
    private final Reader reader;

    private volatile long stateBytes;

    /** The snapshot for another server, which is too large for the heap; else null. */
    private volatile FileChannel stateFile;

    /** When the socket last took bytes. An idle reader gets signs of life. */
    private volatile long wroteNs = System.nanoTime();

    /** When its present write must be over; 0 at other times. */
    private volatile long deadlineNs;

    /**
     * Who has logged in.
     *
     * @param key the one that it proved, or null
     * @param holderId the participant of the key; 0 for none
     * @param participantId the participant whose things it asks for
     */
    record Reader(VerifyingKey key, int holderId, int participantId) {}

    @FunctionalInterface
    private interface Search {
        void run(HistorySearch.Sink sink) throws IOException;
    }

    /** This feed process cannot respond now. The reader receives the reason, and tries another. */
    private static final class UnavailableException extends IOException {
        private static final long serialVersionUID = 1;

        UnavailableException(String why) {
            super(why);
        }
    }

    ReaderSession(
            SocketChannel socket, Readers readers, ServedMarket market, ReaderRequestDecoder request, Reader reader) {
        this.socket = socket;
        this.readers = readers;
        this.market = market;
        this.request = request;
        this.reader = reader;
    }

    static boolean isForWholeState(ReaderRequestDecoder request) {
        return request.kind() != ReaderRequestKind.FOLLOW
                && request.kind() != ReaderRequestKind.ORDER
                && request.kind() != ReaderRequestKind.DROP_COPY
                && request.kind() != ReaderRequestKind.REPORTS;
    }

    static ReportsRequestDecoder asReports(ReaderRequestDecoder request) {
        return new ReportsRequestDecoder()
                .wrap(request.buffer(), request.offset(), ReportsRequestDecoder.BLOCK_LENGTH, 0);
    }

    @Override
    public void run() {
        try {
            try {
                socket.configureBlocking(true);
                answer();
            } catch (DamageException e) {
                market.history.report(participantId(), e);
                if (request.kind() == ReaderRequestKind.REPORTS) {
                    reject(RejectReason.HISTORY_LOST);
                } else {
                    sendText("its history is damaged, and is being rebuilt");
                }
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

    private void answer() throws IOException {
        // Either may have happened just before it was admitted, when nobody would have closed it.
        if (!market.equals(readers.market()) || isRevoked(market.keys)) {
            throw new UnavailableException("the feed starts over, or the key was just revoked");
        }
        // A reader takes a long frame only after a first short one.
        send(ReaderFrame.WAIT, NOTHING);
        if (request.kind() == ReaderRequestKind.OLDEST_STATE) {
            send(ReaderFrame.STATE, bytesOf(market.oldestStateSeq()));
            return;
        }
        if (isForWholeState(request)) {
            sendWholeState();
            return;
        }
        if (request.kind() == ReaderRequestKind.REPORTS) {
            answerReports(asReports(request));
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
        try {
            if (!await(PATIENCE_NS, state::isDone)) {
                throw new UnavailableException("too many readers wait for a snapshot");
            }
            return state.join();
        } finally {
            // This takes the request back if it still waits.
            state.cancel(false);
        }
    }

    private void sendWholeState() throws IOException {
        ServedMarket.Cut present = market.checkedSeq() <= request.greatestSeq() ? cut() : null;
        if (present != null && present.state() == null && present.seq() <= request.greatestSeq()) {
            sendStateFile();
            return;
        }
        byte[] state = present != null && present.seq() <= request.greatestSeq() ? present.state() : null;
        if (state == null && request.kind() == ReaderRequestKind.MARKET_STATE && request.greatestSeq() > 0) {
            ReentrantLock turn = takeTurn();
            try {
                state = market.folder.savedFeed(request.greatestSeq());
            } finally {
                turn.unlock();
            }
        }
        if (state == null) {
            throw new UnavailableException("it has no snapshot as old as event " + request.greatestSeq());
        }
        send(ReaderFrame.STATE, state);
    }

    private void sendStateFile() throws IOException {
        if (stateFile == null) {
            throw new UnavailableException("it cannot write a snapshot to its disk");
        }
        long length = stateFile.size();
        if (length > ReaderLink.MAX_FRAME_LENGTH) {
            throw new UnavailableException("its snapshot is too large to send");
        }
        write(ReaderLink.prefix(ReaderFrame.STATE, (int) length));
        ByteBuffer chunk = ByteBuffer.allocate(History.CHUNK_LENGTH);
        for (long at = 0; stateFile.read(chunk.clear(), at) > 0; at += chunk.limit()) {
            write(chunk.flip());
        }
    }

    private void sendOrder() throws IOException {
        HistorySearch search;
        Deque<byte[]> records;
        ReentrantLock turn = takeTurn();
        try {
            search = market.history.search(participantId());
            records = search.order(request);
        } finally {
            turn.unlock();
        }
        if (records == null) {
            sendGone(search);
            return;
        }
        ByteBuffer all = ByteBuffer.allocate(
                records.stream().mapToInt(record -> record.length).sum());
        records.forEach(all::put);
        send(ReaderFrame.PAST, all.array());
    }

    /** It does not wait for events that it lacks, because another feed process may have them. */
    private void answerReports(ReportsRequestDecoder wanted) throws IOException {
        if (wanted.fromReportSeq() < 1 || wanted.toReportSeq() <= wanted.fromReportSeq()) {
            reject(RejectReason.BAD_VALUE);
        } else if (market.owners.of(wanted.sessionId()) != participantId()) {
            reject(RejectReason.UNKNOWN_SESSION);
        } else {
            searchInTurns(sink -> sendReports(wanted, sink));
        }
    }

    private void sendReports(ReportsRequestDecoder wanted, HistorySearch.Sink sink) throws IOException {
        SessionSearch search = new SessionSearch(market.history.search(participantId()), wanted);
        if (!search.isCounted()) {
            reject(RejectReason.BAD_SEQUENCE);
            return;
        }
        long afterGap = search.answer(sink);
        if (afterGap > 0) {
            send(ReaderFrame.GONE, bytesOf(afterGap));
        } else {
            send(ReaderFrame.END, NOTHING);
        }
    }

    private void reject(RejectReason reason) throws IOException {
        send(ReaderFrame.REJECTED, new byte[] {(byte) reason.value()});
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
        HistorySearch search = request.fromSeq() > state.seq() ? null : market.history.search(participantId());
        if (search != null && !search.covers(request, state)) {
            sendGone(search);
            return false;
        }
        send(ReaderFrame.STATE, state.state());
        if (search != null) {
            sendPast(search, state);
        }
        stateBytes = 0;
        send(ReaderFrame.END, NOTHING);
        return true;
    }

    private void sendPast(HistorySearch search, ServedMarket.Cut state) throws IOException {
        searchInTurns(sink -> search.readPast(
                request, state, records -> sink.accept(market.history.ended.prependTo(records, participantId()))));
    }

    /** The turn is given up for each write, so a slow reader does not hold up the other searches of its participant. */
    private void searchInTurns(Search search) throws IOException {
        ReentrantLock turn = takeTurn();
        try {
            search.run(records -> {
                turn.unlock();
                send(records.length == 0 ? ReaderFrame.WAIT : ReaderFrame.PAST, records);
                takeTurn();
            });
        } finally {
            if (turn.isHeldByCurrentThread()) {
                turn.unlock();
            }
        }
    }

    /** Waits until no other connection of the key's participant reads files. The caller unlocks the result. */
    private ReentrantLock takeTurn() throws IOException {
        ReentrantLock turn = readers.searchOf(holderId());
        try {
            while (!turn.tryLock(SIGN_OF_LIFE_NS, TimeUnit.NANOSECONDS)) {
                send(ReaderFrame.WAIT, NOTHING);
            }
            return turn;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /** Returns whether the condition came true in time. Meanwhile the reader receives heartbeats. */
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

    private void sendText(String why) throws IOException {
        send(ReaderFrame.UNAVAILABLE, why.getBytes(StandardCharsets.US_ASCII));
    }

    private void send(ReaderFrame kind, byte[] content) throws IOException {
        if (content.length > History.CHUNK_LENGTH) {
            // A frame would copy a snapshot.
            write(ReaderLink.prefix(kind, content.length));
            write(ByteBuffer.wrap(content));
        } else {
            write(ReaderLink.frame(kind, content));
        }
    }

    private void write(ByteBuffer bytes) throws IOException {
        deadlineNs = System.nanoTime() + WRITE_NS;
        // Java copies through a direct buffer as large as what it is given.
        for (int end = bytes.limit(); bytes.position() < end; ) {
            socket.write(bytes.limit(Math.min(end, bytes.position() + History.CHUNK_LENGTH)));
            wroteNs = System.nanoTime();
        }
        deadlineNs = 0;
    }

    @Override
    public void queue(byte[] frames) {
        queuedBytes.addAndGet(frames.length);
        queued.add(frames);
    }

    /** Notes that a snapshot of this length was made for it. */
    void holdState(int length) {
        stateBytes = length;
    }

    /** Takes the file with its snapshot, or null, and closes the file when it ends. */
    void holdState(FileChannel file) {
        stateFile = file;
        // A file counts as the most that one participant may hold, so that requests cannot fill the disk.
        stateBytes = file == null ? 0 : Readers.MOST_OWN_STATE_BYTES;
        if (isClosed()) {
            CloseHelper.quietClose(file);
        }
    }

    long stateBytes() {
        return stateBytes;
    }

    long queuedBytes() {
        return isClosed() ? 0 : queuedBytes.get();
    }

    int holderId() {
        return reader.holderId;
    }

    @Override
    public int participantId() {
        return reader.participantId;
    }

    boolean isRevoked(KeyLookup keys) {
        if (reader.key == null) {
            return false;
        }
        // A key that the exchange has forgotten may be registered for somebody else.
        KeyTable.Entry key = keys.live(reader.key.hex());
        return key == null || reader.holderId != 0 && key.participantId() != reader.holderId;
    }

    boolean isOverdue(long nowNs) {
        long deadline = deadlineNs;
        return deadline != 0 && nowNs - deadline > 0 || queuedBytes() > MOST_QUEUED_BYTES && nowNs - wroteNs > STALL_NS;
    }

    @Override
    public boolean isClosed() {
        return !socket.isOpen();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(socket);
        CloseHelper.quietClose(stateFile);
        queued.clear();
    }
}

package org.tallystick.client.transport;

import io.aeron.exceptions.AeronException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.base.Sleeper;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderPrefixDecoder;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;

/**
 * One request to a feed process, directly or through a gateway. Authenticates with the client's key, and returns the
 * frames of the response. Never blocks.
 */
@InternalApi
public final class ReaderLink implements AutoCloseable {
    /** The length in bytes of the longest frame payload that a reader accepts. */
    public static final int MAX_FRAME_LENGTH = 1 << 30;

    private static final int PREFIX = ReaderPrefixDecoder.BLOCK_LENGTH;
    private static final int USUAL_LENGTH = 1 << 17;

    // Either is null.
    private final ClientSocket socket;
    private final RelayedView relayed;

    private final ClientCredentials credentials;
    private final long timeoutNs;
    private final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
    private ByteBuffer in = newBuffer(USUAL_LENGTH).limit(0);
    private ByteBuffer out;
    private long heardNs = System.nanoTime();
    private boolean isAdmitted;

    /** Begins to connect to {@code host:port}. */
    public ReaderLink(String address, EventStreamConfig config, ReaderRequestEncoder request) throws IOException {
        this(new ClientSocket(address, 0), null, config);

        request.publicKey(config.key() == null ? "" : config.key().publicKey().hex());
        out = frame(ReaderFrame.REQUEST, request.buffer().byteArray());
    }

    ReaderLink(ClientSocket socket, RelayedView relayed, EventStreamConfig config) {
        this.socket = socket;
        this.relayed = relayed;
        // A gateway keeps the short frames of the logon to itself.
        isAdmitted = relayed != null;
        credentials = ClientCredentials.ofReader(config.key());
        timeoutNs = config.timeout().toNanos();
    }

    ReaderLink checkedBy(SiteCheck site) {
        (relayed == null ? credentials : relayed.connection.credentials).checkedBy(site);
        return this;
    }

    /** Returns a new request of the given kind, preset to ask for the newest snapshot and no past events. */
    public static ReaderRequestEncoder request(ReaderRequestKind kind) {
        // A request for a view states the schema version in greatestSeq.
        boolean isOfView = kind == ReaderRequestKind.FOLLOW
                || kind == ReaderRequestKind.ORDER
                || kind == ReaderRequestKind.DROP_COPY;
        return new ReaderRequestEncoder()
                .wrap(new UnsafeBuffer(new byte[ReaderRequestEncoder.BLOCK_LENGTH]), 0)
                .kind(kind)
                .greatestSeq(isOfView ? Rules.NEWEST.schemaVersion() : Long.MAX_VALUE)
                .fromSeq(Long.MAX_VALUE)
                .orderId(ReaderRequestEncoder.orderIdNullValue())
                .clOrdId(ReaderRequestEncoder.clOrdIdNullValue());
    }

    /** Returns an encoded frame, prefix included, for a reader or a feed process to send. */
    public static ByteBuffer frame(ReaderFrame kind, byte[] content) {
        return newBuffer(PREFIX + content.length)
                .put(prefix(kind, content.length))
                .put(content)
                .flip();
    }

    /** Returns the encoded prefix of a frame whose payload has {@code length} bytes. */
    public static ByteBuffer prefix(ReaderFrame kind, int length) {
        return newBuffer(PREFIX).putInt(length).put((byte) kind.value()).flip();
    }

    private static ByteBuffer newBuffer(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Returns the kind of the next frame, whose bytes are in {@link #payload}; null while there is none.
     *
     * @throws IOException if the feed process cannot answer, times out or has disconnected
     * @throws AccessRefusedException if the feed process rejects the key
     */
    public ReaderFrame poll() throws IOException {
        ReaderFrame kind = next();
        if (relayed != null) {
            long nowNs = System.nanoTime();
            relayed.connection.keepAlive(nowNs);
            // A logon at a gateway has its own time limits.
            heardNs = relayed.isLoggedOn() ? heardNs : nowNs;
        }
        if (kind == null && (relayed != null || socket.connect() && socket.write(out))) {
            receive();
            kind = next();
        }
        if (kind == null && System.nanoTime() - heardNs > timeoutNs) {
            throw relayed == null ? socket.silence() : new IOException("it or its feed process is silent");
        }
        return kind == null ? null : take(kind);
    }

    private ReaderFrame take(ReaderFrame kind) throws IOException {
        if (kind == ReaderFrame.UNAVAILABLE) {
            throw new IOException(payload.getStringWithoutLengthAscii(0, payload.capacity()));
        }
        if (kind == ReaderFrame.CHALLENGE) {
            try {
                out = frame(ReaderFrame.RESPONSE, credentials.onChallenge(copy()));
            } catch (AccessRefusedException e) {
                throw e;
            } catch (AeronException | OutdatedSiteException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        if (kind == ReaderFrame.CHALLENGE || kind == ReaderFrame.WAIT) {
            // The caller sees no work, but the next frame may be in the buffer already.
            Sleeper.current().wake();
            return null;
        }
        return kind;
    }

    private void receive() throws IOException {
        int needed = in.remaining() < PREFIX ? 0 : PREFIX + in.getInt(in.position());
        int capacity = Math.max(USUAL_LENGTH, needed);
        if (capacity != in.capacity() && in.remaining() <= capacity) {
            in = newBuffer(capacity).put(in);
        } else if (in.position() > 0) {
            in.compact();
        } else {
            in.position(in.limit());
        }
        // Java copies through a direct buffer as large as the free space that it is offered.
        in.limit(Math.min(in.capacity(), in.position() + USUAL_LENGTH));
        int count = relayed == null ? socket.read(in) : relayed.read(in);
        if (!in.hasRemaining()) {
            // More may have left the socket already.
            Sleeper.current().wake();
        }
        in.flip();
        heardNs = count > 0 ? System.nanoTime() : heardNs;
    }

    private ReaderFrame next() throws IOException {
        if (in.remaining() < PREFIX) {
            return null;
        }
        int length = in.getInt(in.position());
        int kind = in.get(in.position() + Integer.BYTES);
        // Another kind of server must not be taken for one with a huge state.
        boolean isTooLong = length > (isAdmitted ? MAX_FRAME_LENGTH : USUAL_LENGTH);
        boolean isAnswer = kind >= ReaderFrame.CHALLENGE.value() && kind <= ReaderFrame.TRANSACTION.value()
                || kind == ReaderFrame.REJECTED.value();
        if (length < 0 || isTooLong || !isAnswer) {
            throw new IOException("it is not a Tallystick feed process");
        }
        if (in.remaining() < PREFIX + length) {
            return null;
        }
        isAdmitted = true;
        payload.wrap(in.array(), in.position() + PREFIX, length);
        in.position(in.position() + PREFIX + length);
        return ReaderFrame.get((short) kind);
    }

    /** Returns the payload of the last frame, valid until the next {@link #poll}. */
    public DirectBuffer payload() {
        return payload;
    }

    public byte[] copy() {
        byte[] bytes = new byte[payload.capacity()];
        payload.getBytes(0, bytes);
        return bytes;
    }

    /** Returns whether part of a frame has arrived, so that the caller should not idle. */
    public boolean isReceiving() {
        return in.hasRemaining();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(socket, relayed);
    }
}

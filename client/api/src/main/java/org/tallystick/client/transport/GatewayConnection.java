package org.tallystick.client.transport;

import io.aeron.exceptions.AeronException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.TrustManager;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.gateway.ChallengeDecoder;
import org.tallystick.codecs.gateway.ConnectedDecoder;
import org.tallystick.codecs.gateway.GatewayService;
import org.tallystick.codecs.gateway.GoodbyeDecoder;
import org.tallystick.codecs.gateway.GoodbyeEncoder;
import org.tallystick.codecs.gateway.GoodbyeReason;
import org.tallystick.codecs.gateway.HeartbeatEncoder;
import org.tallystick.codecs.gateway.HelloEncoder;
import org.tallystick.codecs.gateway.MessageHeaderEncoder;
import org.tallystick.codecs.gateway.NewLeaderDecoder;
import org.tallystick.codecs.gateway.ResponseEncoder;
import org.tallystick.codecs.gateway.SnapshotBeginDecoder;
import org.tallystick.codecs.gateway.ViewDataDecoder;
import org.tallystick.codecs.internal.GatewayFrames;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;

/**
 * One connection to one binary gateway: logon, heartbeats and frames, for any service. Any loss of the connection is
 * reported as an {@link IOException}.
 */
@InternalApi
public final class GatewayConnection implements AutoCloseable {
    /** The kinds of event that {@link GatewayConnection#poll} reports. */
    public enum Event {
        CONNECTED,
        MESSAGE,
        NEW_LEADER,
        SNAPSHOT_BEGIN,
        VIEW_DATA
    }

    /** What a client asks for, and how long the gateway may be silent until the logon is complete. */
    record Logon(
            GatewayService service, ClientKey key, String name, int feedIndex, byte[] request, Duration patience) {}

    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(5);

    /** A gateway lets a logon, or a message, queue for 10 s. */
    private static final long QUEUE_NS = TimeUnit.SECONDS.toNanos(12);

    private static final long CLOSING_SILENCE_NS = 2 * GatewayFrames.HEARTBEAT_NS;

    /** Fits a TLS record. */
    private static final int BATCH_LENGTH = 15 << 10;

    final GatewayFrameReader in = new GatewayFrameReader();
    final ClientCredentials credentials;

    private final GatewayAddress address;
    private final Logon logon;
    private final ClientSocket socket;
    /** Null for plain TCP. */
    private final TlsClient tls;
    /** Beyond a batch, it has space for control messages and for the last bundle. */
    private final ByteBuffer out = ByteBuffer.allocate(BATCH_LENGTH + 2 * GatewayFrames.MAX_CLIENT_LENGTH);

    private final UnsafeBuffer outView = new UnsafeBuffer(out);
    private final UnsafeBuffer control = new UnsafeBuffer(new byte[GatewayFrames.MAX_CLIENT_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final HeartbeatEncoder heartbeat = new HeartbeatEncoder();
    private final long beganNs;
    private long polledNs;
    private long sentNs;
    private long silentNs;
    private boolean isLoggedOn;
    private IOException writeFailure;

    GatewayConnection(GatewayAddress address, String host, int turn, Logon logon, TrustManager... trust)
            throws IOException {
        this.address = address;
        this.logon = logon;
        credentials = new ClientCredentials(
                logon.key(), logon.name(), logon.service() == GatewayService.OWN_VIEW, address.shard());
        addHello();
        socket = new ClientSocket(host, turn);
        tls = address.isTls() ? new TlsClient(socket, host, trust) : null;
        beganNs = System.nanoTime();
        polledNs = beganNs;
    }

    private void addHello() throws GatewayFailure {
        if (logon.key() == null && logon.service() != GatewayService.PUBLIC_FEED) {
            throw GatewayFailure.of(new AccessRefusedException(RejectReason.KEY_REQUIRED, null, logon.name()));
        }
        if (!ClientCredentials.isName(logon.name())) {
            throw GatewayFailure.of(new AccessRefusedException(RejectReason.BAD_TEXT, logon.key(), logon.name()));
        }
        byte[] key = logon.key() == null
                ? new byte[VerifyingKey.LENGTH]
                : logon.key().publicKey().raw();
        add(
                control,
                0,
                new HelloEncoder()
                        .wrapAndApplyHeader(control, 0, header)
                        .shard(address.shard())
                        .clientVersion(Rules.NEWEST.schemaVersion())
                        .service(logon.service())
                        .feedIndex((short) logon.feedIndex())
                        .putPublicKey(key, 0, key.length)
                        .participant(logon.name())
                        .putRequest(logon.request(), 0, logon.request().length)
                        .limit());
    }

    /** Returns the next event, or null if there is none. Reads the socket at most once, without blocking. */
    public Event poll(long nowNs) throws IOException {
        // A pause of the client counts as one second.
        silentNs += Math.min(nowNs - polledNs, GatewayFrames.HEARTBEAT_NS);
        polledNs = nowNs;
        keepAlive(nowNs);
        Event event = next();
        if (event == null && (isLoggedOn || socket.connect())) {
            if ((tls == null ? socket.read(in.room()) : tls.read(in.room())) > 0) {
                silentNs = 0;
                event = next();
            } else if (writeFailure != null) {
                throw writeFailure;
            }
            flush();
        }
        if (event == null) {
            checkTime(nowNs);
        }
        return event;
    }

    private void checkTime(long nowNs) throws IOException {
        long limitNs = isLoggedOn ? SILENCE_NS : logon.patience().toNanos();
        if (silentNs > limitNs) {
            throw socket.silence();
        }
        if (!isLoggedOn && nowNs - beganNs > QUEUE_NS) {
            throw new IOException("it has not completed the logon");
        }
    }

    void keepAlive(long nowNs) {
        if (isLoggedOn && nowNs - sentNs >= GatewayFrames.HEARTBEAT_NS && !hasUnsent()) {
            add(control, 0, heartbeat.wrapAndApplyHeader(control, 0, header).limit());
            sentNs = nowNs;
            flush();
        }
    }

    /** Returns the next event among the bytes already read, or null. */
    public Event next() throws IOException {
        Event event = null;
        while (event == null && in.next()) {
            event = take();
        }
        return event;
    }

    private Event take() throws IOException {
        boolean needsProof = logon.key() != null && credentials.challenge() == null;
        return switch (in.template()) {
            case GatewayFrameReader.RELAYED -> expected(isLoggedOn, Event.MESSAGE);
            case ViewDataDecoder.TEMPLATE_ID -> expected(isLoggedOn, Event.VIEW_DATA);
            case NewLeaderDecoder.TEMPLATE_ID -> expected(isLoggedOn, Event.NEW_LEADER);
            case SnapshotBeginDecoder.TEMPLATE_ID -> expected(isLoggedOn, Event.SNAPSHOT_BEGIN);
            case GoodbyeDecoder.TEMPLATE_ID -> throw goodbye();
            case ChallengeDecoder.TEMPLATE_ID -> {
                respond(expected(needsProof, in.data()));
                yield null;
            }
            case ConnectedDecoder.TEMPLATE_ID -> {
                isLoggedOn = expected(!isLoggedOn && !needsProof, true);
                sentNs = polledNs;
                yield Event.CONNECTED;
            }
            default -> null;
        };
    }

    private <T> T expected(boolean isExpected, T result) throws GatewayFailure {
        if (!isExpected) {
            throw GatewayFailure.misconfigured("it has sent template " + in.header.templateId() + " out of turn", null);
        }
        return result;
    }

    private void respond(byte[] challenge) throws IOException {
        byte[] response;
        try {
            response = tls == null
                    ? credentials.onChallenge(challenge)
                    : credentials.respond(challenge, GatewayFrames.token(tls.serverCertificate(), challenge));
        } catch (OutdatedSiteException e) {
            throw new GatewayFailure(GatewayFailure.Kind.PASSING, e.getMessage(), e);
        } catch (AeronException e) {
            throw GatewayFailure.misconfigured("its challenge is not for what this client asked", e);
        }
        if (logon.service() == GatewayService.ORDERS) {
            address.checkCluster(credentials.clusterId());
        }
        ResponseEncoder message = new ResponseEncoder().wrapAndApplyHeader(control, 0, header);
        control.putBytes(message.offset(), response);
        add(control, 0, message.limit());
    }

    private GatewayFailure goodbye() {
        GoodbyeDecoder goodbye = new GoodbyeDecoder().wrapAndApplyHeader(in.message, 0, in.header);
        GoodbyeReason reason = goodbye.reason();
        String text = new String(in.data(), StandardCharsets.US_ASCII).replaceAll("[^ -~]", "?");
        if (reason == GoodbyeReason.UNAVAILABLE && goodbye.rejectReason() == RejectReason.HISTORY_LOST) {
            return new GatewayFailure(GatewayFailure.Kind.NO_HISTORY, text, null);
        }
        if (goodbye.retry() != 0) {
            return new GatewayFailure(
                    reason == GoodbyeReason.NO_ROOM ? GatewayFailure.Kind.FULL : GatewayFailure.Kind.PASSING,
                    text,
                    null);
        }
        if (reason != GoodbyeReason.LOGON_REJECTED) {
            return new GatewayFailure(
                    GatewayFailure.Kind.REJECTED,
                    text + (reason == GoodbyeReason.NOT_TLS ? "; use tls://" : " (" + reason + ")"),
                    null);
        }
        return GatewayFailure.of(
                switch (goodbye.rejectReason()) {
                    case UNKNOWN_KEY, KEY_REVOKED, NOT_AUTHORIZED, MISSING_ROLE, RESERVED_NAME ->
                        new AccessRefusedException(goodbye.rejectReason(), logon.key(), logon.name());
                    default -> AccessRefusedException.ofGateway(goodbye.rejectReason(), text);
                });
    }

    /** Returns the message of the last event, valid until the next {@link #poll} or {@link #next}. */
    public DirectBuffer message() {
        return in.message;
    }

    /** The message of {@link Event#CONNECTED}. */
    ConnectedDecoder connected() {
        return new ConnectedDecoder().wrapAndApplyHeader(in.message, 0, in.header);
    }

    /** Whether a message fits the batch, which is sent first if need be. */
    boolean makeRoom(int length) {
        int lastPosition = BATCH_LENGTH - GatewayFrames.HEADER_LENGTH - length;
        if (out.position() > lastPosition) {
            flush();
        }
        return out.position() <= lastPosition;
    }

    /** Puts a message into the batch. */
    void add(DirectBuffer buffer, int offset, int length) {
        int at = out.position();
        out.position(at + GatewayFrames.HEADER_LENGTH + length);
        GatewayFrames.putHeader(outView, at, length);
        outView.putBytes(at + GatewayFrames.HEADER_LENGTH, buffer, offset, length);
        sentNs = polledNs;
    }

    boolean hasUnsent() {
        return out.position() > 0 || tls != null && tls.hasUnwritten();
    }

    /** Writes what the socket takes. A poll reports a failure only after it has read the gateway's last messages. */
    void flush() {
        if (!hasUnsent() || writeFailure != null) {
            return;
        }
        out.flip();
        try {
            if (tls == null) {
                socket.write(out);
            } else {
                tls.write(out);
            }
        } catch (IOException e) {
            writeFailure = e;
        }
        out.compact();
    }

    /**
     * Says Goodbye, and waits until the gateway has taken all before it, and ends the stream. A socket that is closed while
     * bytes still come in is reset, and that destroys what is on its way out.
     */
    void logOut() {
        add(
                control,
                0,
                new GoodbyeEncoder()
                        .wrapAndApplyHeader(control, 0, header)
                        .reason(GoodbyeReason.FINISHED)
                        .rejectReason(RejectReason.NONE)
                        .retry((short) 0)
                        .putText(new byte[0], 0, 0)
                        .limit());
        ByteBuffer ignored = ByteBuffer.allocate(TlsClient.READ_LENGTH);
        IdleStrategy idle = new SocketIdle();
        long firstNs = System.nanoTime();
        long heardNs = firstNs;
        try {
            for (long nowNs = firstNs;
                    nowNs - heardNs < CLOSING_SILENCE_NS && nowNs - firstNs < QUEUE_NS;
                    nowNs = System.nanoTime()) {
                flush();
                int count = socket.read(ignored.clear());
                heardNs = count > 0 ? nowNs : heardNs;
                idle.idle(count);
            }
        } catch (IOException e) {
            close();
        }
    }

    @Override
    public void close() {
        if (tls != null) {
            tls.closeOutbound();
        }
        socket.close();
    }
}

package org.tallystick.testing;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Arrays;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.EstablishEncoder;
import org.tallystick.codecs.entry.EstablishmentAckDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.entry.NegotiationResponseDecoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.gateway.ChallengeDecoder;
import org.tallystick.codecs.gateway.ConnectedDecoder;
import org.tallystick.codecs.gateway.GatewayService;
import org.tallystick.codecs.gateway.GoodbyeDecoder;
import org.tallystick.codecs.gateway.HeartbeatEncoder;
import org.tallystick.codecs.gateway.HelloEncoder;
import org.tallystick.codecs.gateway.ResponseEncoder;
import org.tallystick.codecs.internal.GatewayFrames;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/** A blocking client of a binary gateway that sends exactly what a test says, and reads only when told. */
public final class BinaryClient implements AutoCloseable {
    private static final int BLOCK = GatewayFrames.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int SMALL_WINDOW = 8192;

    private final Socket tcp = new Socket();
    private final Socket socket;
    private final DataInputStream in;
    private long token;
    private int sessionId;
    private long clientSeq;

    /** A Goodbye, which is thrown where something else was expected. */
    public static final class Farewell extends RuntimeException {
        private static final long serialVersionUID = 1;

        /** Reason, reject reason and retry flag. */
        private final String code;

        Farewell(GoodbyeDecoder goodbye) {
            super(goodbye.buffer()
                    .getStringWithoutLengthAscii(
                            goodbye.limit() + GoodbyeDecoder.textHeaderLength(), goodbye.textLength()));
            code = goodbye.reason()
                    + (goodbye.rejectReason() == RejectReason.NONE ? "" : " " + goodbye.rejectReason())
                    + (goodbye.retry() == 1 ? ", retry" : "");
        }
    }

    /** Without a context it speaks plain TCP. */
    public BinaryClient(int port, SSLContext tls) throws IOException {
        tcp.setReceiveBufferSize(SMALL_WINDOW);
        tcp.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        tcp.setTcpNoDelay(true);
        tcp.setSoTimeout((int) Polling.TIMEOUT.toMillis());
        socket = tls == null ? tcp : tls.getSocketFactory().createSocket(tcp, "localhost", port, true);
        in = new DataInputStream(socket.getInputStream());
    }

    public static SSLContext trusting(Certificate certificate) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("gateway", certificate);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    public static <E extends MessageEncoderFlyweight> byte[] frame(E encoder, Consumer<E> fields) {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[GatewayFrames.MAX_CLIENT_LENGTH]);
        new MessageHeaderEncoder()
                .wrap(buffer, GatewayFrames.HEADER_LENGTH)
                .blockLength(encoder.sbeBlockLength())
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId());
        encoder.wrap(buffer, BLOCK);
        fields.accept(encoder);
        GatewayFrames.putHeader(buffer, 0, encoder.limit() - GatewayFrames.HEADER_LENGTH);
        return Arrays.copyOf(buffer.byteArray(), encoder.limit());
    }

    /** The key may be null. An own view is followed from now on. */
    public static byte[] hello(GatewayService service, SigningKey key, Consumer<HelloEncoder> change) {
        byte[] request = new byte[ReaderRequestEncoder.BLOCK_LENGTH];
        new ReaderRequestEncoder()
                .wrap(new UnsafeBuffer(request), 0)
                .kind(ReaderRequestKind.FOLLOW)
                .greatestSeq(Rules.NEWEST.schemaVersion())
                .fromSeq(Long.MAX_VALUE);
        byte[] raw = key == null ? new byte[0] : key.publicKey().raw();
        return frame(
                new HelloEncoder(),
                hello -> change.accept(hello.shard(-1)
                        .clientVersion(Rules.NEWEST.schemaVersion())
                        .service(service)
                        .putPublicKey(raw, 0, raw.length)
                        .putRequest(request, 0, service == GatewayService.OWN_VIEW ? request.length : 0)));
    }

    public Socket socket() {
        return socket;
    }

    public BinaryClient send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    public void heartbeat() throws IOException {
        send(frame(new HeartbeatEncoder(), none -> {}));
    }

    /** Signs the next challenge for a certificate; null for the one that the gateway has shown. */
    public BinaryClient respond(SigningKey key, Certificate certificate) throws IOException {
        ChallengeDecoder message = await(new ChallengeDecoder());
        byte[] challenge = new byte[message.contentLength()];
        message.getContent(challenge, 0, challenge.length);
        token = socket instanceof SSLSocket tls
                ? GatewayFrames.token(
                        certificate == null ? tls.getSession().getPeerCertificates()[0] : certificate, challenge)
                : Long.MAX_VALUE;
        byte[] proof = Handshake.Challenge.decode(challenge).respond(key, token);
        return send(frame(new ResponseEncoder(), response -> response.buffer().putBytes(BLOCK, proof)));
    }

    public BinaryClient logOn(GatewayService service, SigningKey key) throws IOException {
        send(hello(service, key, usual -> {}));
        if (key != null) {
            respond(key, null);
        }
        await(new ConnectedDecoder());
        return this;
    }

    /** Attaches a new session, whose orders are cancelled when the connection ends. */
    public BinaryClient attach(String participant, String session) throws IOException {
        token ^= 1;
        send(frame(
                new NegotiateEncoder(),
                to -> to.attachId(1).token(token).participant(participant).session(session)));
        sessionId = await(new NegotiationResponseDecoder()).sessionId();
        send(frame(
                new EstablishEncoder(),
                to -> to.attachId(1)
                        .token(token)
                        .sessionId(sessionId)
                        .nextReportSeq(1)
                        .cancelOnDisconnect(CancelOnDisconnect.BOTH)));
        await(new EstablishmentAckDecoder());
        return this;
    }

    /** The frame of the session's next order: a bid for one unit of instrument 1. */
    public byte[] bid(int accountId, long price, TimeInForce timeInForce) {
        clientSeq++;
        return frame(
                new NewOrderSingleEncoder(),
                order -> order.accountId(accountId)
                        .clOrdId((long) sessionId << 32 | clientSeq)
                        .price(price)
                        .orderQty(1)
                        .stopPx(Long.MIN_VALUE)
                        .displayQty(Long.MIN_VALUE)
                        .expireTime(Long.MIN_VALUE)
                        .instrumentId(1)
                        .side(Side.BUY)
                        .ordType(OrdType.LIMIT)
                        .timeInForce(timeInForce)
                        .header()
                        .token(token)
                        .sessionId(sessionId)
                        .clientSeq(clientSeq)
                        .transactTime(Long.MIN_VALUE));
    }

    /** The next message, with its SBE header. */
    public UnsafeBuffer next() throws IOException {
        byte[] message = new byte[in.readInt() - GatewayFrames.HEADER_LENGTH];
        if (in.readShort() != GatewayFrames.ENCODING) {
            throw new IOException("the gateway sent a garbled frame");
        }
        in.readFully(message);
        UnsafeBuffer buffer = new UnsafeBuffer(message);
        GoodbyeDecoder goodbye = new GoodbyeDecoder();
        if (decodes(goodbye, buffer)) {
            throw new Farewell(goodbye);
        }
        return buffer;
    }

    /** Wraps the decoder around the message, if that is of its kind. */
    public static boolean decodes(MessageDecoderFlyweight decoder, UnsafeBuffer message) {
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
        decoder.wrap(message, header.encodedLength(), header.blockLength(), header.version());
        return header.schemaId() == decoder.sbeSchemaId() && header.templateId() == decoder.sbeTemplateId();
    }

    /** Skips all messages of other kinds. */
    public <D extends MessageDecoderFlyweight> D await(D decoder) throws IOException {
        long beganNs = System.nanoTime();
        while (!decodes(decoder, next())) {
            if (System.nanoTime() - beganNs > Polling.TIMEOUT.toNanos()) {
                throw new IOException("timed out waiting for template " + decoder.sbeTemplateId());
            }
        }
        return decoder;
    }

    /** Reads to the end of the stream, closes it, and returns its Goodbye, such as {@code CONNECTION_CUT KEY_REVOKED, retry}. */
    public String goodbye() throws IOException {
        try (tcp) {
            try {
                return await(new GoodbyeDecoder()).toString();
            } catch (Farewell last) {
                return last.code + (in.read() < 0 ? "" : ", and more bytes");
            }
        }
    }

    /** Without ending TLS, as when a process dies. */
    @Override
    public void close() throws IOException {
        tcp.close();
    }
}

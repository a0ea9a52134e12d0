package org.tallystick.client.transport;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.tallystick.codecs.InternalApi;

/** A non-blocking TLS 1.3 client over a connected socket. Verifies the server's certificate chain and host name. */
@InternalApi
public final class TlsClient {
    /** The buffer space that {@link #read} needs. So no whole record stays behind, where it would wake nobody. */
    static final int READ_LENGTH = 32 << 10;

    private static final String PROTOCOL = "TLSv1.3";
    private static final int MAX_TRUST_LENGTH = 4 << 20;
    private static final Pattern PEM = Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END CERTIFICATE-----");

    private final ClientSocket socket;
    private final SSLEngine engine;
    private final ByteBuffer in = ByteBuffer.allocate(READ_LENGTH);
    private final ByteBuffer nothing = ByteBuffer.allocate(0);
    private final ByteBuffer out;
    private boolean isEstablished;
    private boolean isClosedByPeer;

    TlsClient(ClientSocket socket, String hostAndPort, TrustManager... trust) throws IOException {
        this.socket = socket;
        try {
            // A new context resumes no session, so each connection checks the certificate of today.
            SSLContext context = SSLContext.getInstance(PROTOCOL);
            context.init(null, trust, null);
            engine = context.createSSLEngine(
                    FeedAddress.hostOf(hostAndPort).replaceAll("[\\[\\]]|%.*|\\.$", ""),
                    FeedAddress.portOf(hostAndPort));
        } catch (GeneralSecurityException e) {
            throw GatewayFailure.misconfigured("this Java has no TLS 1.3", e);
        }
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {PROTOCOL});
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize()).limit(0);
        engine.beginHandshake();
    }

    /**
     * Returns trust managers for the certificates in a PEM file, or for the system's trust store if {@code file} is
     * null. Throws an {@link IllegalArgumentException} if the certificates cannot be read.
     */
    public static TrustManager[] trust(Path file) {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(file == null ? null : storeOf(file));
            return factory.getTrustManagers();
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException(file + ": no such file", e);
        } catch (AccessDeniedException e) {
            throw new IllegalArgumentException(file + ": permission denied", e);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    Objects.toString(file, "the system's trust store") + ": cannot read certificates: "
                            + e.getMessage(),
                    e);
        }
    }

    private static KeyStore storeOf(Path file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream bytes = Files.newInputStream(file)) {
            // Without its zero bytes, the UTF-16 of Windows tools is ASCII.
            Matcher blocks = PEM.matcher(
                    new String(bytes.readNBytes(MAX_TRUST_LENGTH), StandardCharsets.ISO_8859_1).replace("\0", ""));
            while (blocks.find()) {
                byte[] encoded = Base64.getMimeDecoder().decode(blocks.group(1));
                store.setCertificateEntry(
                        Integer.toString(store.size()),
                        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded)));
            }
        }
        if (store.size() == 0) {
            throw new IOException("expected PEM, from BEGIN CERTIFICATE to END CERTIFICATE");
        }
        return store;
    }

    Certificate serverCertificate() throws IOException {
        return engine.getSession().getPeerCertificates()[0];
    }

    /** Reads the socket once, and returns how many bytes it had. */
    int read(ByteBuffer into) throws IOException {
        if (isClosedByPeer) {
            throw ClientSocket.closedByPeer();
        }
        int count = socket.read(in);
        if (count > 0 || !isEstablished) {
            in.flip();
            try {
                decrypt(into);
            } catch (SSLException | CertificateException e) {
                throw isEstablished
                        ? new IOException("TLS has failed: " + e.getMessage(), e)
                        : GatewayFailure.misconfigured(explain(e), e);
            }
            in.compact();
        }
        return count;
    }

    private void decrypt(ByteBuffer into) throws IOException, CertificateException {
        boolean goesOn = true;
        while (goesOn) {
            HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (status == HandshakeStatus.NEED_WRAP && socket.write(out)) {
                encrypt(nothing);
            } else if (status == HandshakeStatus.NOT_HANDSHAKING && !isEstablished) {
                // Java ignores the dates of a certificate that is trusted by itself.
                ((X509Certificate) serverCertificate()).checkValidity();
                isEstablished = true;
            } else if (in.hasRemaining()) {
                SSLEngineResult result = engine.unwrap(in, into);
                isClosedByPeer = result.getStatus() == SSLEngineResult.Status.CLOSED;
                goesOn = result.bytesConsumed() > 0 && !isClosedByPeer;
            } else {
                goesOn = false;
            }
        }
    }

    private String explain(Exception failure) {
        Throwable root = failure;
        boolean isOfCertificate = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            isOfCertificate |= cause instanceof GeneralSecurityException;
            root = cause;
        }
        String detail = " (" + root.getMessage() + ")";
        if (root instanceof CertificateExpiredException || root instanceof CertificateNotYetValidException) {
            return "its certificate is not valid today" + detail;
        }
        if (detail.startsWith(" (No subject alternative") || detail.startsWith(" (No name matching")) {
            return "its certificate is not for the host name " + engine.getPeerHost() + "; use a name that it lists";
        }
        return isOfCertificate
                ? "its certificate is not trusted" + detail
                        + "; give its issuer's PEM file with --tls-ca, or in Java with trust(file)"
                : "it does not speak TLS 1.3" + detail + "; a gateway with --allow-plain takes tcp://";
    }

    /** Takes what the socket has space for, and one record more. */
    void write(ByteBuffer bytes) throws IOException {
        while (socket.write(out) && isEstablished && bytes.hasRemaining()) {
            encrypt(bytes);
        }
    }

    private void encrypt(ByteBuffer bytes) throws IOException {
        if (engine.wrap(bytes, out.clear()).bytesProduced() == 0) {
            out.limit(0);
            throw ClientSocket.closedByPeer();
        }
        out.flip();
    }

    /** Sends close_notify, unless the socket is full or has failed. */
    void closeOutbound() {
        try {
            if (isEstablished && !engine.isOutboundDone() && socket.write(out)) {
                engine.closeOutbound();
                encrypt(nothing);
                socket.write(out);
            }
        } catch (IOException e) {
            out.limit(0);
        }
    }

    /** Whether a record waits for {@link #write}. */
    boolean hasUnwritten() {
        return out.hasRemaining();
    }
}

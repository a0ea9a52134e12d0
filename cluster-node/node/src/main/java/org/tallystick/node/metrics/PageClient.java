package org.tallystick.node.metrics;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Reads the pages of a {@link PageServer} at {@code HOST:PORT}. */
public record PageClient(String address) {
    private static final int CONNECT_TIMEOUT_MS = 3000;
    private static final int READ_TIMEOUT_MS = 5000;
    private static final int MAX_BYTES = 16 << 20;

    /** Throws the first line of any response but 200, and otherwise what the network throws. */
    public String read(String path) throws IOException {
        HttpURLConnection request = (HttpURLConnection)
                URI.create("http://" + address + path).toURL().openConnection(Proxy.NO_PROXY);
        request.setConnectTimeout(CONNECT_TIMEOUT_MS);
        request.setReadTimeout(READ_TIMEOUT_MS);
        request.setInstanceFollowRedirects(false);
        boolean isOk = request.getResponseCode() == HttpURLConnection.HTTP_OK;
        try (InputStream in = isOk ? request.getInputStream() : request.getErrorStream()) {
            String text = in == null ? "" : new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
            if (!isOk) {
                throw new IOException(text.lines().findFirst().orElse("it is not ready"));
            }
            return text;
        } finally {
            request.disconnect();
        }
    }
}

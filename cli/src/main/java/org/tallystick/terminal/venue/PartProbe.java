package org.tallystick.terminal.venue;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.gateway.common.Probes;
import org.tallystick.terminal.console.Failures;
import org.tallystick.terminal.console.MetricsPages;

/** Reads the probes and metrics that a part serves. */
record PartProbe(String host, int port) {
    private static final int TIMEOUT_MS = 5000;

    /** Why it is not ready, or null if it is. */
    String obstacle() {
        try {
            read(Probes.READY);
            return null;
        } catch (SocketException | SocketTimeoutException e) {
            return "it does not answer";
        } catch (IOException e) {
            return Failures.messageOf(e);
        }
    }

    /** None from an older build, which lacks the page. */
    List<String> warnings() {
        try {
            return read(MetricsPages.WARNINGS).lines().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** By name and labels, without the common prefix. Empty if it does not respond. */
    Map<String, Double> metrics() {
        try {
            return Pattern.compile("(?m)^tallystick_(.+) (-?\\d[\\d.Ee+-]*)$")
                    .matcher(read("/metrics"))
                    .results()
                    .collect(Collectors.toMap(line -> line.group(1), line -> Double.valueOf(line.group(2)), Math::max));
        } catch (IOException e) {
            return Map.of();
        }
    }

    private String read(String path) throws IOException {
        HttpURLConnection request = (HttpURLConnection)
                URI.create("http://" + host + ":" + port + path).toURL().openConnection(Proxy.NO_PROXY);
        request.setConnectTimeout(TIMEOUT_MS);
        request.setReadTimeout(TIMEOUT_MS);
        request.setInstanceFollowRedirects(false);
        boolean isOk = request.getResponseCode() == HttpURLConnection.HTTP_OK;
        try (InputStream in = isOk ? request.getInputStream() : request.getErrorStream()) {
            String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            if (!isOk) {
                throw new IOException(text.lines().findFirst().orElse("it is not ready"));
            }
            return text;
        } finally {
            request.disconnect();
        }
    }
}

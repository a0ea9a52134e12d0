package org.tallystick.venue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.base.Failures;
import org.tallystick.gateway.common.Probes;
import org.tallystick.node.metrics.PageClient;
import org.tallystick.node.metrics.PageServer;

/** Reads the probes and metrics that a part serves. */
public record PartProbe(String host, int port) {
    /** Why it is not ready, or null if it is. */
    public String obstacle() {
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
            return read(Probes.WARNINGS).lines().toList();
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

    /** The first line of a sealer's checkpoint; empty if it has none, or does not answer. */
    Optional<String> origin() {
        try {
            return read(Probes.CHECKPOINT).lines().findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    HostNote hostNote() throws IOException {
        try {
            return HostNote.parse(read(PageServer.HOST_PAGE));
        } catch (IllegalArgumentException e) {
            throw new IOException("its note cannot be read", e);
        }
    }

    /** {@link PartStatus#DOWN} if the host answers and nothing listens, {@link PartStatus#UNKNOWN} if the host is silent, else null. */
    String absence() {
        try {
            read(Probes.LIVE);
            return null;
        } catch (ConnectException e) {
            return isUnreachable(e) ? PartStatus.UNKNOWN : PartStatus.DOWN;
        } catch (IOException e) {
            return isUnreachable(e) ? PartStatus.UNKNOWN : null;
        }
    }

    /** Whether a failure shows that the host itself did not answer. */
    static boolean isUnreachable(IOException failure) {
        return failure instanceof UnknownHostException
                || failure instanceof NoRouteToHostException
                || String.valueOf(failure.getMessage()).matches("(?i).*(connect timed out|unreachable|host is down).*");
    }

    private String read(String path) throws IOException {
        return new PageClient(host + ":" + port).read(path);
    }
}

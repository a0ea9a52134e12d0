package org.tallystick.gateway.door;

import java.io.File;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.tallystick.gateway.common.Secrets;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Routes;

/** The addresses of this gateway and its peers: the only ones that a browser may come from, and that the page may call. */
public final class Sites {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[?::1]?");
    private static final int MAX_FOUND = 16;

    private final URI own;
    private final List<URI> named;
    private final Path folder;
    private volatile List<URI> peers;

    public Sites(URI own, List<URI> named, Path gatewayFolder) {
        this.own = own;
        this.named = named;
        folder = gatewayFolder.resolve("peers");
        announce();
    }

    public static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    /** {@return scheme, host and port, as a browser writes them} */
    public static URI origin(String url) {
        String text = url.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
        if (!text.matches("https?://([a-z0-9.-]+|\\[[0-9a-f:]+])(:\\d{1,5})?")
                || URI.create(text).getHost() == null) {
            throw new IllegalArgumentException("'" + url + "' is not an address like https://gw1.example.com:8443");
        }
        return URI.create(text.replaceFirst(text.startsWith("https") ? ":443$" : ":80$", ""));
    }

    /** Tells the peers that this gateway lives. Its entry outlasts it, as do the pages that it has served. */
    public void announce() {
        Path entry = folder.resolve(URLEncoder.encode(own.toString(), StandardCharsets.UTF_8));
        if (!entry.toFile().setLastModified(System.currentTimeMillis())) {
            Secrets.create(entry, "");
        }
        findPeers();
    }

    private void findPeers() {
        Map<URI, Long> ages = new HashMap<>();
        for (File file : Secrets.files(folder)) {
            long ageMs = System.currentTimeMillis() - file.lastModified();
            try {
                if (ageMs < LogIns.LIFE.toMillis()) {
                    ages.put(origin(URLDecoder.decode(file.getName(), StandardCharsets.UTF_8)), ageMs);
                } else {
                    file.delete();
                }
            } catch (IllegalArgumentException e) {
                // No gateway wrote this file.
            }
        }
        peers = Stream.concat(
                        named.stream(),
                        ages.keySet().stream()
                                .sorted(Comparator.comparing(ages::get))
                                .limit(MAX_FOUND))
                .filter(peer -> !peer.equals(own))
                .distinct()
                .toList();
    }

    /** {@return the other gateways, as the sender of a request should call them} */
    List<String> peers(Request request) {
        findPeers();
        return peers.stream().map(peer -> spell(peer, request)).distinct().toList();
    }

    /** A cookie of localhost does not go to 127.0.0.1, so the machine keeps the name that the request gives it. */
    private static String spell(URI site, Request request) {
        boolean isAlias = site.getHost().equals("127.0.0.1") && host(request).equals("localhost");
        return isAlias ? site.toString().replace(site.getHost(), "localhost") : site.toString();
    }

    private static String host(Request request) {
        return Objects.requireNonNullElse(request.getHttpURI().getHost(), "").toLowerCase(Locale.ROOT);
    }

    boolean isSecure() {
        return own.getScheme().equals("https");
    }

    /** Checks where a request comes from, and sets the headers that every answer has. */
    public void check(Request request, Response response) {
        HttpFields.Mutable headers =
                response.getHeaders().put("X-Content-Type-Options", "nosniff").put(HttpHeader.VARY, "Origin");
        String host = host(request);
        if (!isLoopback(host)
                && !host.equals(own.getHost())
                && named.stream().noneMatch(peer -> host.equals(peer.getHost()))) {
            throw new ApiException(
                    403,
                    "BAD_HOST",
                    "this gateway does not answer to the name " + ApiException.quote(host) + "; --url gives it a name",
                    "Host");
        }
        String origin = request.getHeaders().get(HttpHeader.ORIGIN);
        if (origin != null
                && !origin.equals(own.toString())
                && !origin.equalsIgnoreCase(
                        own.getScheme() + "://" + request.getHeaders().get(HttpHeader.HOST))) {
            allowPeer(origin, request, headers);
        }
        if (String.valueOf(request.getHttpURI().getPath()).startsWith(Routes.PREFIX)) {
            headers.put("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
            return;
        }
        // A policy has no way to write an IPv6 address.
        String others = peers(request).stream()
                .filter(peer -> !peer.contains("["))
                .map(peer -> " " + peer + " ws" + peer.substring("http".length()))
                .collect(Collectors.joining());
        headers.put(
                        "Content-Security-Policy",
                        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'"
                                + others + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
                .put("Referrer-Policy", "strict-origin")
                .put("Cross-Origin-Resource-Policy", "same-origin");
    }

    private void allowPeer(String origin, Request request, HttpFields.Mutable headers) {
        if (peers.stream().noneMatch(peer -> origin.equals(spell(peer, request)))
                && !peers(request).contains(origin)) {
            throw new ApiException(
                    403,
                    "BAD_ORIGIN",
                    "pages of " + ApiException.quote(origin) + " may not call this gateway; --peer allows a site",
                    "Origin");
        }
        headers.put("Access-Control-Allow-Origin", origin)
                .put("Access-Control-Allow-Credentials", "true")
                .put(
                        "Access-Control-Expose-Headers",
                        "Retry-After, RateLimit-Limit, RateLimit-Remaining, Tally-Seq, Tally-Next,"
                                + " Tally-Kept-From, Tally-Repeated, Tally-History, Tally-Takeover");
        if (request.getMethod().equals("OPTIONS")) {
            headers.put("Access-Control-Allow-Methods", "GET, POST, DELETE")
                    .put(
                            "Access-Control-Allow-Headers",
                            "Content-Type, Authorization, Tally-Key, Tally-Timestamp, Tally-Signature, Tally-History, Tally-Queue, Idempotency-Key, Tally-Takeover")
                    .put("Access-Control-Max-Age", "600");
        }
    }
}

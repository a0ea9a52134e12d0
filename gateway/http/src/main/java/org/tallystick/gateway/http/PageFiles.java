package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Serves the trading page from the resources below {@code web/}, and the manual. */
final class PageFiles {
    private static final Pattern NAME = Pattern.compile("(?:/\\w[\\w.-]*){1,6}\\.(\\w+)");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html;charset=utf-8",
            "js", "text/javascript;charset=utf-8",
            "mjs", "text/javascript;charset=utf-8",
            "css", "text/css;charset=utf-8",
            "txt", "text/plain;charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png");

    private static final String TAGGED_TERMS = "/base/tagged-terms.js";
    private static final String CITED_RULES = "/base/cited-rules.js";

    record Resource(byte[] bytes, String type, String tag) {
        void send(Request request, Response response, Callback callback) {
            response.getHeaders()
                    .put(HttpHeader.CONTENT_TYPE, type)
                    .put(HttpHeader.CACHE_CONTROL, "no-cache")
                    .put(HttpHeader.ETAG, tag);
            if (isKnownTo(request)) {
                response.setStatus(304);
                callback.succeeded();
            } else {
                response.write(true, ByteBuffer.wrap(bytes), callback);
            }
        }

        /** A proxy that compresses makes the tag weak, and a cache may name several. */
        private boolean isKnownTo(Request request) {
            return request.getHeaders().getValuesList(HttpHeader.IF_NONE_MATCH).stream()
                    .flatMap(tags -> Stream.of(tags.split(",")))
                    .map(String::strip)
                    .anyMatch(List.of(tag, "W/" + tag, "*")::contains);
        }
    }

    private final Map<String, Resource> loaded = new ConcurrentHashMap<>();

    /** {@return null where there is no such file} */
    Resource find(String path) {
        return loaded.computeIfAbsent(path.equals("/") ? "/index.html" : path, PageFiles::load);
    }

    private static byte[] filled(byte[] script, String blank, JsonNode value) {
        return new String(script, StandardCharsets.UTF_8)
                .replace(blank, value.toString())
                .getBytes(StandardCharsets.UTF_8);
    }

    private static Resource load(String path) {
        Matcher name = NAME.matcher(path);
        if (!name.matches() || !TYPES.containsKey(name.group(1))) {
            return null;
        }
        try (InputStream in = path.startsWith(ManualPages.FOLDER)
                ? ManualPages.open(path)
                : PageFiles.class.getResourceAsStream("/web" + path)) {
            if (in == null) {
                return null;
            }
            byte[] bytes = in.readAllBytes();
            if (TAGGED_TERMS.equals(path)) {
                bytes = filled(bytes, "[]", OrderFieldJson.forPage());
            } else if (CITED_RULES.equals(path)) {
                bytes = filled(bytes, "{}", ManualPages.rulesWithoutSteps());
            }
            CRC32 sum = new CRC32();
            sum.update(bytes);
            return new Resource(bytes, TYPES.get(name.group(1)), "\"" + Long.toHexString(sum.getValue()) + "\"");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package org.tallystick.gateway.http;

import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;

/** Collects a body of bounded length in bounded time, and holds no thread while it waits. */
final class BodyReader implements Runnable {
    static final int MAX_BYTES = 16 << 10;
    private static final int MAX_SECONDS = 10;

    private final Request request;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final CompletableFuture<byte[]> body = new CompletableFuture<>();

    private BodyReader(Request request) {
        this.request = request;
    }

    static CompletableFuture<byte[]> read(Request request) {
        BodyReader reader = new BodyReader(request);
        reader.run();
        return reader.body;
    }

    @Override
    public void run() {
        while (!body.isDone()) {
            Content.Chunk chunk = request.read();
            if (chunk == null) {
                request.demand(this);
                return;
            }
            byte[] part = new byte[chunk.remaining()];
            chunk.get(part, 0, part.length);
            chunk.release();
            bytes.writeBytes(part);
            if (Math.max(bytes.size(), request.getLength()) > MAX_BYTES) {
                refuse(413, "BODY_TOO_LARGE", "a body may have " + MAX_BYTES + " bytes at most");
            } else if (System.nanoTime() - request.getHeadersNanoTime() > TimeUnit.SECONDS.toNanos(MAX_SECONDS)) {
                refuse(408, "BODY_TOO_SLOW", "the body must arrive within " + MAX_SECONDS + " s");
            } else if (Content.Chunk.isFailure(chunk)) {
                refuse(400, "INVALID_BODY", "the body is not complete");
            } else if (chunk.isLast()) {
                body.complete(bytes.toByteArray());
            }
        }
    }

    private void refuse(int status, String code, String message) {
        body.completeExceptionally(new ApiException(status, code, message));
    }
}

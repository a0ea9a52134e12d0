package org.tallystick.gateway.http;

import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.thread.Scheduler;

/** Collects a body of bounded length in bounded time, and holds no thread while it waits. */
final class BodyReader implements Runnable {
    static final int MAX_BYTES = 16 << 10;
    private static final int MAX_SECONDS = 10;

    /** So much is read and dropped, since a client that is still writing would see a reset in place of the refusal. */
    private static final int MAX_DROPPED_BYTES = 16 << 20;

    private final Request request;
    private long length;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final CompletableFuture<byte[]> body = new CompletableFuture<>();

    private BodyReader(Request request) {
        this.request = request;
    }

    static CompletableFuture<byte[]> read(Request request) {
        BodyReader reader = new BodyReader(request);
        if (request.getLength() > MAX_DROPPED_BYTES) {
            reader.refuseLength();
        }
        reader.run();
        if (!reader.body.isDone()) {
            Scheduler.Task timer = request.getComponents()
                    .getScheduler()
                    .schedule(() -> request.fail(new TimeoutException()), MAX_SECONDS, TimeUnit.SECONDS);
            reader.body.whenComplete((bytes, failure) -> timer.cancel());
        }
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
            length += part.length;
            if (length <= MAX_BYTES) {
                bytes.writeBytes(part);
            }
            if (length > (chunk.isLast() ? MAX_BYTES : MAX_DROPPED_BYTES)) {
                refuseLength();
            } else if (chunk.getFailure() instanceof TimeoutException) {
                refuse(408, "BODY_TOO_SLOW", "the body must arrive within " + MAX_SECONDS + " s");
            } else if (Content.Chunk.isFailure(chunk)) {
                refuse(400, "INVALID_BODY", "the body is not complete");
            } else if (chunk.isLast()) {
                body.complete(bytes.toByteArray());
            }
        }
    }

    private void refuseLength() {
        refuse(413, "BODY_TOO_LARGE", "a body may have " + MAX_BYTES + " bytes at most");
    }

    private void refuse(int status, String code, String message) {
        body.completeExceptionally(new ApiException(status, code, message));
    }
}

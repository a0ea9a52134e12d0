package org.tallystick.terminal.web;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.IoUtil;
import org.tallystick.archive.seal.SealSource;
import org.tallystick.archive.seal.SealTerms;
import org.tallystick.archive.seal.SealWriter;
import org.tallystick.archive.seal.Sealer;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.client.access.ExchangeEndpoint;

/** Seals the demo's exchange on a thread of its own, as {@code tally seal run --follow} would. */
final class DemoSeal implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final SealWriter writer;
    private final Sealer sealer;
    private final Thread thread;

    DemoSeal(ExchangeEndpoint exchange, Path folder, Consumer<String> log) throws IOException {
        writer = SealWriter.open(new SealTerms(folder, null, "demo", 0));
        sealer = new Sealer(writer, PATIENCE, JobProgress.NONE);
        thread = new Thread(
                () -> sealer.run(SealSource.ofNodes(exchange::eventStreamConfig), List.of(), true), "demo-seal");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler(
                (ended, failure) -> log.accept("the seal has stopped: " + failure.getMessage()));
        thread.start();
    }

    Path folder() {
        return writer.folder();
    }

    /** Deletes the folder: the demo's next exchange is another one. */
    @Override
    public void close() {
        sealer.stop();
        try {
            thread.join(PATIENCE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        writer.close();
        IoUtil.delete(folder().toFile(), true);
    }
}

package org.tallystick.archive.export;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.RowSink;
import org.tallystick.testing.TestJvm;

/** An export in a process of its own, which can be killed. */
final class ExportProcess implements AutoCloseable {
    private static final String BEGUN = "begun";

    private static final String WRITTEN = "written";

    /** After these batches the process waits to be killed, so it cannot finish before a slow test acts. */
    private static final int MOST_BATCHES = 20;

    private final Process process;
    private final BufferedReader out;

    private ExportProcess(Process process, BufferedReader out) {
        this.process = process;
        this.out = out;
    }

    /** Feeds a store in batches of so many events, and returns when the process is about to begin. */
    static ExportProcess start(Path folder, String address, ExportOptions options, int batchEvents) throws IOException {
        Process process = TestJvm.of(
                        List.of(
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                // A process that is killed while DuckDB's driver unpacks its library leaves 57 MB
                                // there.
                                "-Djava.io.tmpdir=" + folder.getParent()),
                        ExportProcess.class,
                        folder.toString(),
                        address,
                        options.asText(),
                        Integer.toString(batchEvents))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        BufferedReader out =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        if (!BEGUN.equals(out.readLine())) {
            throw new IOException("the process did not begin, and ended with " + process.exitValue());
        }
        return new ExportProcess(process, out);
    }

    /** Waits until it has written so many batches; false where it ended before. */
    boolean awaitBatches(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            if (!WRITTEN.equals(out.readLine())) {
                return false;
            }
        }
        return true;
    }

    Process process() {
        return process;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    private static void waitForTheEndOfInput() {
        try {
            System.in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The process.
     *
     * @param arguments folder, store, options, events a batch
     */
    public static void main(String[] arguments) {
        System.out.println(BEGUN);
        ExportOptions options = ExportOptions.parse(arguments[2]);
        try (RowStore store = RowStore.at(arguments[1])) {
            ExportCheckpoint from = store.open(options);
            AtomicInteger batches = new AtomicInteger();
            RowSink telling = batch -> {
                store.write(batch);
                System.out.println(WRITTEN);
                if (batches.incrementAndGet() == MOST_BATCHES) {
                    waitForTheEndOfInput();
                }
            };
            try (ExportFeed feed = new ExportFeed(
                            options, store.owners(), from, telling, Integer.parseInt(arguments[3]))
                    .resume(store.books(), System.err::println)) {
                new RecordedEvents(NodeFolder.open(Path.of(arguments[0]))).read(feed, JobProgress.NONE, () -> false);
                feed.finish();
                store.finish();
            }
        }
    }
}

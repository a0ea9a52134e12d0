package org.tallystick.gateway;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;

/** An embedded exchange that is stopped and started again at the same address, from its own folder or from a copy. */
public final class StoppableExchange implements ExchangeEndpoint, AutoCloseable {
    private final Path folder;
    private final AtomicInteger streamIds = new AtomicInteger(200_000);
    private volatile EmbeddedExchange exchange;
    private volatile ClientKey key;

    public StoppableExchange(Path folder) {
        this.folder = folder;
    }

    /** Starts from the subfolder of this name. Clients find its media driver through a link, which keeps its name. */
    public void start(String name) throws IOException {
        startWithoutEvents(name);
        serveEvents();
    }

    /** Readers of the event stream have their own link, and find nothing there before {@link #serveEvents}. */
    public void startWithoutEvents(String name) throws IOException {
        Files.deleteIfExists(eventDriver());
        exchange = EmbeddedExchange.launch(
                EmbeddedConfig.defaults().folder(folder.resolve(name)).durability(Durability.MEMORY));
        key = exchange.developmentKey();
        Files.deleteIfExists(driver());
        Files.createSymbolicLink(driver(), Path.of(exchange.eventStreamConfig().aeronFolder()));
    }

    public void serveEvents() throws IOException {
        Files.createSymbolicLink(eventDriver(), driver());
    }

    private Path eventDriver() {
        return folder.resolve("event-driver");
    }

    private Path driver() {
        return folder.resolve("driver");
    }

    @Override
    public ConnectionConfig connectionConfig(String principal) {
        return ConnectionConfig.of(driver().toString(), null, principal)
                .ingressChannel("aeron:ipc")
                .responsesTo("aeron:ipc?term-length=8m")
                .egressStreamId(streamIds.incrementAndGet())
                .timeout(Duration.ofSeconds(30))
                .idle(idleStrategy())
                .key(key);
    }

    @Override
    public EventStreamConfig eventStreamConfig() {
        EventStreamConfig own = exchange.eventStreamConfig();
        return EventStreamConfig.of(
                        eventDriver().toString(), List.of(own.archives().get(0)))
                .responsesTo(own.responseChannel())
                .streamIds(own.requestStreamId(), streamIds.incrementAndGet(), streamIds.incrementAndGet())
                .timeout(Duration.ofSeconds(3))
                .idle(idleStrategy())
                .key(key);
    }

    @Override
    public IdleStrategy idleStrategy() {
        return new SleepingMillisIdleStrategy(1);
    }

    /** Leaves out the zeros, of which a node's files mostly consist. */
    public void copy(String name, String copyName) throws IOException {
        Path from = folder.resolve(name);
        Path to = folder.resolve(copyName);
        byte[] zeros = new byte[1 << 16];
        byte[] block = new byte[zeros.length];
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file));
                Files.createDirectories(copy.getParent());
                try (InputStream in = Files.newInputStream(file);
                        RandomAccessFile out = new RandomAccessFile(copy.toFile(), "rw")) {
                    out.setLength(Files.size(file));
                    for (long at = 0; at < out.length(); at += block.length) {
                        int length = in.readNBytes(block, 0, block.length);
                        if (!Arrays.equals(block, zeros)) {
                            out.seek(at);
                            out.write(block, 0, length);
                        }
                    }
                }
                Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(file));
            }
        }
    }

    @Override
    public void close() {
        CloseHelper.close(exchange);
    }
}

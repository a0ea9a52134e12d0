package org.tallystick.perf.web;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.node.local.ProcessUse;
import org.tallystick.perf.rig.ChildProcess;
import org.tallystick.perf.rig.ThisMachine;

/** {@code tally gateway} or a FIX acceptor as a process with a fixed heap, which ends if that is not enough. */
public final class GatewayProcess implements AutoCloseable {
    public static final List<String> FLAGS = List.of(
            "-Xms512m", "-Xmx512m", "-XX:+UseParallelGC", "-XX:FreqInlineSize=80", "-XX:+ExitOnOutOfMemoryError");

    /** The default heap of {@code tally fix}, of which the messages that it keeps for resends may take a quarter. */
    public static final List<String> FIX_FLAGS =
            List.of("-Xms1g", "-Xmx1g", "-XX:+UseParallelGC", "-XX:+ExitOnOutOfMemoryError");

    private static final Pattern ADDRESS = Pattern.compile("(?:http://|tls://|tcp://|FIX 4\\.4 +)([\\d.]+:\\d+)[/\\n]");
    private static final long TIMEOUT_S = 60;

    private final ChildProcess child;

    private final String scheme;

    /** Starts it for the cluster in a folder; the main class is that of {@code tally}. */
    public GatewayProcess(String mainClass, Path cluster, Path data) throws IOException {
        this(
                "http",
                FLAGS,
                mainClass,
                List.of(
                        "gateway",
                        "--cluster=" + cluster,
                        "--data=" + data,
                        "--port=0",
                        "--rate-limit=1000000",
                        "--answer-timeout=30s"),
                data.resolve("gateway.log"));
    }

    private GatewayProcess(String scheme, List<String> flags, String mainClass, List<String> arguments, Path log)
            throws IOException {
        this.scheme = scheme;
        child = ChildProcess.start(mainClass, flags, arguments, log).endWithParent();
    }

    /** Starts a program that tells its address as {@code tally fix} or {@code tally binary} does. */
    public static GatewayProcess ofFix(String mainClass, List<String> arguments, Path log) throws IOException {
        return new GatewayProcess("tcp", FIX_FLAGS, mainClass, arguments, log);
    }

    public long pid() {
        return child.process().pid();
    }

    /** Waits until it takes requests. */
    public URI address() throws IOException {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        while (child.process().isAlive() && System.nanoTime() - deadlineNs < 0) {
            Matcher said = ADDRESS.matcher(child.output());
            if (said.find()) {
                return URI.create(scheme + "://" + said.group(1) + "/");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        throw new IOException("the gateway does not run: " + child.output());
    }

    /** The same as the address of a socket. */
    public InetSocketAddress socketAddress() throws IOException {
        URI address = address();
        return new InetSocketAddress(address.getHost(), address.getPort());
    }

    /** The newest event of the exchange. */
    public long seq() throws IOException {
        try (var answer = address()
                .resolve("/api/v1/health")
                .toURL()
                .openConnection(Proxy.NO_PROXY)
                .getInputStream()) {
            return ApiJson.MAPPER.readTree(answer).get("seq").asLong();
        }
    }

    /** Its heap, DuckDB, buffers, code and stacks. */
    public long ownBytes() throws IOException {
        address();
        return ProcessUse.of(pid()).ownBytes();
    }

    public long processorNs() {
        return ThisMachine.processorNs(pid());
    }

    /** Whether it has told its address. Throws where it has ended. */
    public boolean isServing() throws IOException {
        if (!child.process().isAlive()) {
            throw new IOException("the gateway does not run: " + child.output());
        }
        return ADDRESS.matcher(child.output()).find();
    }

    @Override
    public void close() {
        child.close();
    }
}

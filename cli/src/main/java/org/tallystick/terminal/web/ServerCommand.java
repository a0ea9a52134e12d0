package org.tallystick.terminal.web;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.MetricsPages;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Mixin;

/** A command that runs one HTTP, FIX or binary gateway until Ctrl-C. */
public abstract class ServerCommand extends TallyCommand {
    static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    @Mixin
    final ConnectionOptions connection = ConnectionOptions.direct();

    final CompletableFuture<Void> stop = new CompletableFuture<>();

    ServerCommand() {
        // Only the gateways' commands extend this class.
    }

    /** Rejects wrong options without starting anything. The certificate is null without a key store. */
    public abstract void checkOptions(ServerCertificate certificate);

    /** Runs the gateway while the metrics pages are open. Their address is printed after {@code label}. */
    final int run(MetricsPages pages, String label, Duration stopTimeout, Callable<Integer> gateway) throws Exception {
        try (MetricsPages open = pages.open()) {
            if (open.isGiven()) {
                say("%s", label + open.url());
            }
            return untilCtrlC(() -> stop.complete(null), stopTimeout, gateway);
        }
    }

    /** Waits for Ctrl-C or the gateway's end, and throws what has made the gateway fail. */
    final void awaitEnd(CompletableFuture<Void> ended, Runnable everySecond) throws InterruptedException {
        CompletableFuture<?> end = CompletableFuture.anyOf(stop, ended);
        while (true) {
            try {
                end.get(1, TimeUnit.SECONDS);
                return;
            } catch (TimeoutException e) {
                everySecond.run();
            } catch (ExecutionException e) {
                throw new IllegalStateException(e.getCause().getMessage(), e);
            }
        }
    }

    /** Reloads the key store for new connections, and logs its expiry. Does nothing without TLS. */
    final void watch(ServerCertificate certificate) {
        if (certificate != null) {
            certificate.watch(this::log);
        }
    }

    final void log(String notice) {
        warn(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + notice);
    }
}

package org.tallystick.terminal.desk;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.tallystick.base.Daemons;
import org.tallystick.client.access.SessionLease;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.embedded.ShardFile;
import org.tallystick.terminal.console.ConnectionOptions;

/**
 * A desk at each shard, over one media driver and under one session's name. Each shard has a thread that connects and
 * sends requests, so an unavailable shard delays no other. While that thread has no work, the desk belongs to the
 * command's thread.
 */
final class ShardDesks implements AutoCloseable {
    private static final long CLOSE_TIMEOUT_S = 2;

    private final RemoteShards shards;
    private final SessionLease lease;
    private final Map<Integer, Worker> workers = new TreeMap<>();

    ShardDesks(Desks all, ConnectionOptions options) {
        shards = options.openShards();
        try {
            lease = shards.get(shards.file().numbers().get(0)).leaseSession("tally");
        } catch (RuntimeException e) {
            shards.close();
            throw e;
        }
        shards.file().entries().forEach(entry -> workers.put(entry.number(), new Worker(all, entry)));
    }

    ShardFile file() {
        return shards.file();
    }

    /** Whether the shard has yet to respond to the last request. */
    boolean isSilent(int shard) {
        return workers.get(shard).isBusy() || workers.get(shard).wasAway;
    }

    /** Lets the shard's thread ask, unless the response is no longer wanted when its turn comes. */
    <T> CompletableFuture<T> ask(
            int shard,
            ConnectionOptions options,
            boolean givesGenesis,
            BooleanSupplier isWanted,
            Function<TerminalSession, T> question) {
        Worker worker = workers.get(shard);
        long askedNs = System.nanoTime();
        worker.jobs.incrementAndGet();
        // Whoever receives the response may use the desk at once, so the job ends before that.
        return CompletableFuture.supplyAsync(
                        () -> isWanted.getAsBoolean()
                                ? question.apply(worker.desk(options, givesGenesis, askedNs))
                                : null,
                        worker.thread)
                .whenComplete((answer, failure) -> worker.jobs.decrementAndGet());
    }

    int poll() {
        int work = 0;
        for (Worker worker : workers.values()) {
            work += worker.isBusy() ? 0 : worker.desks.pollOwn();
        }
        return work;
    }

    List<String> news() {
        return workers.values().stream()
                .filter(worker -> !worker.isBusy())
                .flatMap(worker -> worker.desks.news().stream())
                .toList();
    }

    @Override
    public void close() {
        for (Worker worker : workers.values()) {
            worker.desks.interrupt();
            worker.thread.execute(worker.desks::close);
            worker.thread.shutdown();
        }
        try {
            for (Worker worker : workers.values()) {
                worker.thread.awaitTermination(CLOSE_TIMEOUT_S, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            CloseHelper.quietCloseAll(shards, lease);
        }
    }

    /** The desk and the thread of one shard. */
    private final class Worker {
        final AtomicInteger jobs = new AtomicInteger();
        final ShardFile.Entry entry;
        final Desks desks;
        final ExecutorService thread;
        volatile boolean wasAway;
        private CommandFailure lastFailure;
        private long failedNs;

        Worker(Desks all, ShardFile.Entry entry) {
            this.entry = entry;
            desks = new Desks(all, this::isBusy);
            thread = Executors.newSingleThreadExecutor(Daemons.named("tally-shard-" + entry.number()));
        }

        boolean isBusy() {
            return jobs.get() > 0;
        }

        TerminalSession desk(ConnectionOptions options, boolean givesGenesis, long askedNs) {
            if (wasAway && failedNs - askedNs > 0) {
                // An earlier request has just timed out, so this one need not wait again.
                throw lastFailure;
            }
            try {
                checkRunning();
                TerminalSession desk = desks.of(
                        List.of(),
                        () -> new TerminalSession(desks, shards.get(entry.number()), lease.name()),
                        options,
                        givesGenesis);
                wasAway = false;
                return desk;
            } catch (CommandFailure e) {
                lastFailure = e;
                failedNs = System.nanoTime();
                wasAway = e.isUnavailable();
                throw e;
            }
        }

        /** A cluster's folder shows at once what a connection learns only by timing out. */
        private void checkRunning() {
            try {
                if (entry.cluster() != null) {
                    RemoteExchange.at(entry.cluster());
                }
            } catch (IllegalStateException e) {
                throw CommandFailure.unavailable(e);
            }
        }
    }
}

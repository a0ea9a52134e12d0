package org.tallystick.terminal.desk;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.tallystick.base.Daemons;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.terminal.console.ConnectionOptions;

/** The connections of one command, or of a whole shell: one for each cluster, key and participant. One thread at a time. */
public final class Desks implements AutoCloseable {
    private static final int MOST = 8;

    /** The one that was used last comes last. */
    private final Map<List<Object>, TerminalSession> open = new LinkedHashMap<>();

    private final Map<List<Object>, ShardDesks> sharded = new LinkedHashMap<>();

    /** Null unless these are the desks of one shard. */
    private final Desks parent;

    private final BooleanSupplier hasOwnThread;
    private volatile boolean isInterrupted;

    public Desks() {
        this(null, () -> true);
    }

    /** For one shard. While the parent's thread uses it, its waiting keeps all the parent's connections alive. */
    Desks(Desks parent, BooleanSupplier hasOwnThread) {
        this.parent = parent;
        this.hasOwnThread = hasOwnThread;
    }

    /** A desk that has just heard from its exchange. Only who asks for it gives an empty exchange its genesis. */
    public TerminalSession of(ConnectionOptions options, boolean givesGenesis) {
        return of(options.identity(), () -> new TerminalSession(this, options), options, givesGenesis);
    }

    /** The way to all shards that the options name, for one command. */
    public ShardSearch shards(ConnectionOptions options, boolean givesGenesis) {
        ShardDesks shards = sharded.remove(options.identity());
        if (shards == null || !shards.file().equals(options.shardFile())) {
            CloseHelper.quietClose(shards);
            shards = new ShardDesks(this, options);
        }
        if (sharded.size() == MOST) {
            sharded.remove(sharded.keySet().iterator().next()).close();
        }
        sharded.put(options.identity(), shards);
        return new ShardSearch(this, shards, options, givesGenesis);
    }

    TerminalSession of(
            List<Object> identity, Supplier<TerminalSession> another, ConnectionOptions options, boolean givesGenesis) {
        TerminalSession desk = open.remove(identity);
        if (desk == null || !desk.isUsable()) {
            CloseHelper.quietClose(desk);
            desk = another.get();
        }
        if (open.size() == MOST) {
            open.remove(open.keySet().iterator().next()).close();
        }
        open.put(identity, desk);
        try {
            desk.begin(options, givesGenesis);
        } catch (RuntimeException e) {
            desk.close();
            throw e;
        }
        return desk;
    }

    /** Keeps all connections alive; returns how much there was to do. */
    public int poll() {
        return hasOwnThread.getAsBoolean() ? pollOwn() : parent.poll();
    }

    int pollOwn() {
        int work = 0;
        for (ShardDesks shards : sharded.values()) {
            work += shards.poll();
        }
        for (TerminalSession desk : open.values()) {
            work += desk.poll();
        }
        return work;
    }

    /** What others did to the orders, alerts and positions of these sessions since the last call. */
    public List<String> news() {
        return Stream.concat(
                        open.values().stream().flatMap(desk -> news(desk).stream()),
                        sharded.values().stream().flatMap(shards -> shards.news().stream()))
                .toList();
    }

    private static List<String> news(TerminalSession desk) {
        List<String> lines = new ArrayList<>();
        for (Object report = desk.nextNews(); report != null; report = desk.nextNews()) {
            if (report instanceof ExecutionReportDecoder order) {
                lines.add(new ReportFormatter(desk, order).line());
            } else if (report instanceof AlertReportDecoder alert) {
                lines.add(new AlertNews(desk, alert).line());
            } else if (report instanceof TradeBustReportDecoder bust) {
                lines.add(new BustNotice(desk, bust).line());
            } else if (report instanceof MmpReportDecoder trigger) {
                lines.add(new MmpNotice(desk, trigger).line());
            } else if (report instanceof LiquidationNotice news) {
                lines.add(news.line(desk.directory()));
            }
        }
        return lines;
    }

    /** Ctrl-C: the command ends where it next waits. Any thread may call it. */
    public void interrupt() {
        isInterrupted = true;
    }

    /** The next command begins. */
    public void resume() {
        isInterrupted = false;
    }

    public void checkInterrupt() {
        if (isInterrupted || parent != null && parent.isInterrupted) {
            throw new CommandFailure("INTERRUPTED", CommandFailure.INTERRUPTED, "Interrupted.");
        }
    }

    /** Makes a call that waits without looking at Ctrl-C. What it opens too late is closed. */
    <T> T interruptibly(Supplier<T> call) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(
                call, task -> Daemons.named("tally-connect").newThread(task).start());
        try {
            while (!result.isDone()) {
                checkInterrupt();
                poll();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
            }
            return result.join();
        } catch (CommandFailure e) {
            result.thenAccept(late -> CloseHelper.quietClose(late instanceof AutoCloseable opened ? opened : null));
            throw e;
        } catch (CompletionException e) {
            throw e.getCause() instanceof AccessRefusedException refused
                    ? CommandFailure.of(refused)
                    : CommandFailure.unavailable(String.valueOf(e.getCause().getMessage()));
        }
    }

    @Override
    public void close() {
        open.values().forEach(TerminalSession::close);
        open.clear();
        sharded.values().forEach(ShardDesks::close);
        sharded.clear();
    }
}

package org.tallystick.terminal.shard;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.tallystick.base.Pulse;
import org.tallystick.client.relay.ShardRelay;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.terminal.console.ClusterWait;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.MetricsPages;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally shards relay}. */
@Command(
        name = "relay",
        description = {
            "Delivers the money that shards send each other, exactly once, until Ctrl-C.",
            "It has no folder. It may be killed at any moment, and two may run at once. A shard that is down holds up only",
            "its own transfers. The key must be an operator's, with the role money."
        },
        exitCodeList = {
            "0:done",
            "1:the key is rejected; with --once, also if a shard is unavailable or a transfer cannot move"
        },
        footer = {
            "  tally shards relay --cluster target/s2 --once",
            "  tally shards relay --shard-file shards.properties --key relay.key --metrics localhost:9100"
        })
final class RelayCommand extends TallyCommand {
    private static final long STATUS_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A running shard responds sooner, so the wait is not reported. */
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long STALL_NS = TimeUnit.MINUTES.toNanos(2);

    @Mixin
    private final ConnectionOptions connection = ConnectionOptions.direct();

    @Mixin
    private MetricsPages pages;

    @Option(names = "--once", description = "Deliver what is in flight now, and exit.")
    private boolean isOnce;

    private volatile boolean isStopped;
    private volatile RelayStatus status;

    @Override
    public Integer call() throws Exception {
        check(connection.shard() == null, "The relay works on all shards: leave out --shard and TALLY_SHARD");
        check(connection.named() == null, "The relay acts for the owner of its key: leave out --as and TALLY_AS");
        return untilCtrlC(this::stop, Duration.ofSeconds(5), () -> {
            try (MetricsPages open = pages.open();
                    RemoteShards shards = isOnce
                            ? connection.openShards()
                            : new ClusterWait(() -> isStopped, open::notReady, this::warn)
                                    .untilRouted(connection::openShards);
                    ShardRelay relay = new ShardRelay(shards.all())) {
                List<Integer> numbers = shards.file().numbers();
                status = RelayStatus.of(relay, numbers);
                open.metrics(() -> newest().metrics());
                open.readiness(() -> newest().obstacle());
                open.liveness(
                        () -> System.nanoTime() - status.timeNs() > STALL_NS ? "the relay's thread is stuck" : null);
                return isOnce ? once(relay) : follow(relay);
            }
        });
    }

    private void stop() {
        isStopped = true;
    }

    private RelayStatus newest() {
        return status;
    }

    /** Works until it is time for a new status. */
    private void work(ShardRelay relay) {
        while (System.nanoTime() - status.timeNs() < STATUS_NS) {
            relay.idle(relay.poll());
        }
        // A pause of the whole process must not count as a round of work.
        relay.poll();
        status = RelayStatus.of(relay, status.shards());
    }

    private int follow(ShardRelay relay) {
        say("relaying between the shards %s%s", status.shards(), pages.isGiven() ? "; metrics at " + pages.url() : "");
        long beganNs = System.nanoTime();
        Set<String> told = Set.of();
        try (Pulse pulse = Pulse.open()) {
            while (!isStopped && !relay.isRefused()) {
                pulse.beat();
                work(relay);
                Set<String> troubles = status.troubles();
                if (System.nanoTime() - beganNs >= SILENT_NS && !troubles.equals(told)) {
                    troubles.stream().filter(Predicate.not(told::contains)).forEach(this::warn);
                    if (troubles.isEmpty()) {
                        say("all shards answer, and all transfers can move");
                    }
                    told = troubles;
                }
            }
        }
        if (isStopped) {
            return ExitCodes.DONE;
        }
        status.troubles().forEach(this::warn);
        return ExitCodes.FAILED;
    }

    /** Transfers that are sent meanwhile do not keep it running. */
    private int once(ShardRelay relay) {
        Map<List<Integer>, Long> lastNumbers = new HashMap<>();
        Predicate<ShardRelay.Route> isDone = route -> route.sent() - route.underWay()
                        >= lastNumbers.computeIfAbsent(List.of(route.fromShard(), route.toShard()), any -> route.sent())
                && (route.isOpen()
                        || route.problem() == null && !status.shards().contains(route.toShard()));
        long movedNs = System.nanoTime();
        long ended = 0;
        boolean isWaiting = true;
        while (isWaiting
                && !isStopped
                && System.nanoTime() - movedNs < connection.timeout().toNanos()) {
            work(relay);
            long endedNow = status.routes().stream()
                    .mapToLong(route -> route.sent() - route.underWay())
                    .sum();
            movedNs = endedNow == ended
                            || status.routes().stream()
                                    .noneMatch(isDone.negate().and(ShardRelay.Route::isOpen))
                    ? movedNs
                    : System.nanoTime();
            ended = endedNow;
            Set<Integer> away = status.away().keySet();
            isWaiting = !away.stream().allMatch(relay::isRefusedBy)
                    || status.routes().stream()
                            .filter(isDone.negate())
                            .anyMatch(route -> route.problem() == null
                                    && !away.contains(route.fromShard())
                                    && !away.contains(route.toShard()));
        }
        say(
                "transfers relayed: %,d; in flight: %,d",
                status.routes().stream().mapToLong(ShardRelay.Route::relayed).sum(),
                status.routes().stream().mapToLong(ShardRelay.Route::underWay).sum());
        status.troubles().forEach(this::warn);
        return status.troubles().isEmpty() && status.routes().stream().allMatch(isDone)
                ? ExitCodes.DONE
                : ExitCodes.FAILED;
    }
}

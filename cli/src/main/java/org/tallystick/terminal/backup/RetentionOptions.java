package org.tallystick.terminal.backup;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.purge.KeptPart;
import org.tallystick.archive.purge.PurgeConsent;
import org.tallystick.archive.purge.PurgeJob;
import org.tallystick.archive.purge.PurgePlan;
import org.tallystick.base.Failures;
import org.tallystick.client.access.ClientKey;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.embedded.ShardFile;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.Figures;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.ServerOptions;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Option;

/** Lets a backup purge the nodes of what it holds. */
final class RetentionOptions extends SharedOptions implements AutoCloseable {
    /** Snapshots and readers' states move on also while the record hardly grows. */
    private static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(10);

    @Option(
            names = "--retention",
            paramLabel = "SIZE|AGE",
            description =
                    "Purge the nodes as 'tally cluster purge --keep' does, so that they keep about this much, such as"
                            + " 200G or 30d. Needs a key with admin, too. Default: purge nothing.")
    private KeptPart retention;

    @Option(
            names = "--feed",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "With --retention: the feed processes; default: each node's first port plus nine.")
    private List<String> feeds;

    @Option(
            names = "--seal",
            paramLabel = "DIR",
            description =
                    "The seal to back up; default: a local cluster's. With --retention, events that it has not signed stay.")
    Path seal;

    @Option(
            names = "--other-backup",
            paramLabel = "HOST:PORT",
            split = ",",
            description =
                    "With --retention: the --metrics address of another backup of this cluster. Nothing is purged that one of them lacks.")
    private List<String> otherBackups = List.of();

    /** Null until this backup allows the others a purge. */
    private volatile PurgeConsent consent;

    /** Opened for the first purge: when the backup starts, the members' hosts may not be known yet. */
    private RemoteExchange.Builder purgeWay;

    private RemoteExchange exchange;
    private Path cluster;
    private long triedBytes = -1;
    private long triedNs;
    private String told = "";
    private volatile boolean isStopping;

    /** Prepares to purge a local cluster, or the one with these members. Both are null where single nodes were named. */
    void open(ShardFile.Entry named, Path keyFile) {
        check(retention != null || feeds == null, "--feed needs --retention");
        check(retention != null || otherBackups.isEmpty(), "--other-backup needs --retention");
        otherBackups.forEach(address -> checked("--other-backup ", () -> ServerOptions.address(address)));
        if (retention == null) {
            return;
        }
        check(named != null, "--retention needs all members: name them with --cluster or --members");
        cluster = named.cluster();
        RemoteExchange.Builder way = named.way();
        ClientKey key = ConnectionOptions.keyOf(keyFile);
        if (feeds != null) {
            checked("--feed: ", () -> way.feeds(feeds));
        }
        purgeWay = key == null ? way : way.key(key);
    }

    /** Purges now, if that was asked for. */
    void purge(Backup backup, Progress progress, Consumer<String> say) {
        if (purgeWay == null) {
            return;
        }
        if (exchange == null) {
            exchange = purgeWay.open();
        }
        PurgePlan plan = new PurgeJob(exchange, PurgeJob.sealOf(seal, cluster), retention)
                .run(backup, otherBackups, this::publish, false, progress);
        progress.clear();
        if (plan.bytes() > 0) {
            say.accept("purged " + Figures.bytes(plan.bytes()) + "; the log stays for "
                    + plan.log().reason() + ", the events for " + plan.events().reason());
        }
        tell(
                plan.events().events() <= 0 && plan.log().log() > 0
                        ? "all events stay, for " + plan.events().reason()
                        : "",
                progress);
    }

    /** Purges if a whole file could have become free. A failure is reported once, and the backup continues. */
    void purgeIfDue(Backup backup, Progress progress, Consumer<String> say) {
        if (retention == null) {
            consent = PurgeConsent.of(backup);
            return;
        }
        long bytes = backup.log().stopPosition() + backup.events().stopPosition();
        if (isStopping
                || triedBytes >= 0
                        && bytes - triedBytes < backup.log().segmentLength()
                        && System.nanoTime() - triedNs < INTERVAL_NS) {
            return;
        }
        triedBytes = bytes;
        triedNs = System.nanoTime();
        try {
            purge(backup, progress, say);
        } catch (RuntimeException e) {
            tell(isStopping ? "" : Failures.messageOf(e), progress);
        }
    }

    private void publish(PurgeConsent given) {
        consent = given;
    }

    /** The content of {@link PurgeConsent#PAGE}. For any thread. */
    String consentText() {
        PurgeConsent given = consent;
        return given == null ? "" : given.text();
    }

    /** The process is exiting, so a purge that fails now is not reported. For any thread. */
    void stop() {
        isStopping = true;
    }

    private void tell(String problem, Progress progress) {
        if (!problem.isEmpty() && !problem.equals(told)) {
            progress.onNotice(problem);
        }
        told = problem;
    }

    @Override
    public void close() {
        CloseHelper.close(exchange);
    }
}

package org.tallystick.node;

import io.aeron.AeronCounters;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.base.Pulse;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.access.Gate;
import org.tallystick.node.consensus.NodeDivergedException;
import org.tallystick.node.consensus.SitePreference;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.driver.HostNames;
import org.tallystick.node.log.NodeLog;
import org.tallystick.node.status.OwnStatus;
import org.tallystick.node.status.PeerView;
import org.tallystick.node.status.RestoreCheck;
import org.tallystick.node.status.SiteNote;
import org.tallystick.node.status.StatusReader;
import org.tallystick.node.status.StatusServer;
import org.tallystick.node.storage.CopyNote;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.DiskRoom;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.node.storage.StorageException;

/** A process that is one node, until it is told to stop (SIGTERM, SIGINT) or fails; ends with an {@link ExitCode}. */
public final class NodeMain {
    private static final long WATCH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(4);

    private static final long LONGEST_HANDOVER_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long REFUSAL_LINGER_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long CONSENT_POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final NodeSettings settings;
    private final NodeConfig config;
    private final ServiceFactory service;

    /** Null unless the node reseeds itself. */
    private final RecordCopier copier;

    private final SettingsNote note;
    private final NodeLog log;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean isStopping;
    private volatile ExitCode exitCode;
    private boolean hasFailedToCatchUp;
    private boolean hasCopied;

    /** Zero once the process is warm. */
    private Duration warmUp;

    private final EarlierRun earlier;
    private boolean isRunNoted;

    private NodeMain(Path file, ServiceFactory service, RecordCopier copier, boolean admitsNames, PrintStream out) {
        settings = NodeSettings.from(file, System.getenv(), System.getProperties());
        config = settings.config(admitsNames);
        if (file != null) {
            PropertyFile.warnings(file, key -> true, List.of())
                    .forEach(text -> out.println("tallystick node: " + text));
        }
        earlier = new EarlierRun(file, config.folder());
        note = new SettingsNote(settings, config);
        warmUp = service == null ? settings.warmUp() : Duration.ZERO;
        this.copier = copier;
        this.service = service;
        this.log = NodeLog.toStream(config.memberId(), out);
    }

    /** Runs a node with a configuration file, or with none where all is in the environment and in system properties. */
    public static void main(String[] arguments) {
        System.exit(run(arguments, System.err).number());
    }

    public static ExitCode run(String[] arguments, PrintStream out) {
        return run(arguments, null, null, false, out);
    }

    /** Runs a node that can reseed itself by a copy. Without a copier, it can only get the log from its leader. */
    public static ExitCode runWithCopier(String[] arguments, RecordCopier copier, PrintStream out) {
        return run(arguments, null, copier, false, out);
    }

    /** Runs a node with another service than the exchange on the calling thread until it stops. It requires no keys. */
    public static ExitCode run(String[] arguments, ServiceFactory service, PrintStream out) {
        return run(arguments, service, null, true, out);
    }

    static ExitCode run(
            String[] arguments, ServiceFactory service, RecordCopier copier, boolean admitsNames, PrintStream out) {
        HostNames.shortenJvmCache();
        NodeMain main;
        try {
            if (arguments.length > 1) {
                throw new IllegalArgumentException("one configuration file was expected, not " + arguments.length);
            }
            main = new NodeMain(
                    arguments.length == 0 ? null : Path.of(arguments[0]), service, copier, admitsNames, out);
        } catch (IllegalArgumentException e) {
            out.println("tallystick node: " + e.getMessage());
            return ExitCode.CONFIGURATION;
        }

        return main.run();
    }

    private ExitCode run() {
        Thread hook = new Thread(this::onSignal, "node-stop");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            ExitCode code = waitAndRun();
            while (code == null && !isStopping) {
                code = waitAndRun();
            }
            exitCode = code == null ? ExitCode.STOPPED : code;
        } finally {
            log.close();
            ended.countDown();
        }
        if (!isStopping) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                // Told to stop at the same moment.
            }
        }
        return exitCode;
    }

    /** The hook of a JVM that was told to stop: waits for the node, then ends with the node's own exit code. */
    private void onSignal() {
        isStopping = true;
        try {
            ended.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(exitCode == null ? ExitCode.FAILED.number() : exitCode.number());
    }

    /** Waits for what the node needs, and runs it; null where it is to start anew. */
    private ExitCode waitAndRun() {
        String loss = earlier.loss();
        if (loss != null && config.members().size() <= 1) {
            log.error("refuses to start: " + loss, null);
            return ExitCode.REFUSED;
        }
        ExchangeNode node;
        try (StartWait wait = new StartWait(config, log, () -> isStopping)) {
            OwnName name = new OwnName(config, settings.isPrivateNetwork());
            if (!name.await(wait)
                    || !awaitRestoredMembers(wait, name.address())
                    || !awaitMembers(wait, name.address())
                    || !awaitCopy(wait, name.address())) {
                log.info("shut down gracefully");
                return ExitCode.STOPPED;
            }
            node = ExchangeNode.startedAnew(
                    config, service, log, wait.takeMetrics(), name.address(), copier != null, settings);
            node.forbidNewCluster(loss);
        } catch (IllegalStateException e) {
            log.error("refuses to start: " + e.getMessage(), null);
            return ExitCode.REFUSED;
        }
        return run(node);
    }

    /** Holds a node that was restored by itself until its peers have the same restore point. False if it is told to stop. */
    private boolean awaitRestoredMembers(StartWait wait, InetAddress address) {
        Path folder = config.folder();
        if (RestorePoint.unusedIn(folder).isEmpty()) {
            return true;
        }
        long beganNs = System.nanoTime();
        DataFolder held = DataFolder.take(folder);
        try (held) {
            RestoreCheck check = new RestoreCheck();
            return awaitWithStatus(wait, address, RestoreCheck.ASKING, say -> {
                try {
                    return RestorePoint.Note.read(folder)
                            .map(restored -> check.obstacle(
                                    restored, PeerView.around(config), Duration.ofNanos(System.nanoTime() - beganNs)))
                            .orElse(null);
                } catch (StorageException e) {
                    // The other members must see this one's point before it exits.
                    LockSupport.parkNanos(REFUSAL_LINGER_NS);
                    throw e;
                }
            });
        }
    }

    /** Holds a node whose member list has grown until its peers agree. False where it is told to stop before. */
    private boolean awaitMembers(StartWait wait, InetAddress address) {
        Membership membership = new Membership(config);
        if (!membership.needsAgreement()) {
            membership.checkUnnoted();
            return true;
        }
        // The market is closed until this node joins.
        warmUp = Duration.ZERO;
        DataFolder held = DataFolder.take(config.folder());
        try (held) {
            membership.propose();
            return awaitWithStatus(
                    wait, address, "asks the other members for their member lists", say -> membership.agree());
        }
    }

    /** Reseeds a node that has started empty, unless it has a copy to go on with. False where it is told to stop before. */
    private boolean awaitCopy(StartWait wait, InetAddress address) {
        Path folder = config.folder();
        if (!isReseeding() || !hasFailedToCatchUp && !CopyNote.exists(folder) && Reseed.hasLog(folder)) {
            return true;
        }
        hasFailedToCatchUp = false;
        hasCopied = true;
        return awaitWithStatus(
                wait, address, "waits for a reseed: asks the other members", say -> copier.copy(config, say));
    }

    /** Repeats an attempt until it returns no obstacle, and meanwhile answers requests for the status. */
    private boolean awaitWithStatus(
            StartWait wait, InetAddress address, String first, Function<Consumer<String>, String> attempt) {
        AtomicReference<String> reason = new AtomicReference<>(first);
        Consumer<String> say = text -> {
            reason.set(text);
            wait.say(text);
        };
        Gate gate = new Gate(config.access(), config.self(), log::warn);
        StatusServer server = config.isSharedMemoryAlone()
                ? null
                : StatusServer.launch(new OwnStatus(config, gate, null, reason::get), address, log::warn);
        try {
            return wait.await(reason.get(), () -> {
                wait.say(reason.get());
                String obstacle = attempt.apply(say);
                if (obstacle != null) {
                    say.accept(obstacle);
                }
                return obstacle;
            });
        } finally {
            CloseHelper.close(server);
        }
    }

    private boolean isReseeding() {
        return copier != null && Reseed.hasStartedEmpty(config.folder());
    }

    /** Runs a node to its end; null where it is to start anew. */
    private ExitCode run(ExchangeNode node) {
        log.info("starting on " + config.folder().toAbsolutePath() + ", durability "
                + config.durability().name().toLowerCase(Locale.ROOT) + ", threading "
                + config.threading().name().toLowerCase(Locale.ROOT)
                + (config.isSharedMemoryAlone() ? ", alone" : ", members " + config.members())
                + "; " + AccessConfig.describe(config.access().areKeysRequired(config.self())));
        try {
            if (!node.startAfter(() -> {
                note.write(node.gate());
                SiteNote.write(config.folder(), settings.placement());
                return awaitConsent(node) && warmUp(node) && awaitConsent(node);
            })) {
                log.info("shut down gracefully");
                return ExitCode.STOPPED;
            }
        } catch (IllegalStateException e) {
            // A power cut may have damaged what an earlier process had got from the others.
            hasFailedToCatchUp = e instanceof StorageException && isReseeding() && !hasCopied;
            if (hasFailedToCatchUp) {
                log.warn(e.getMessage() + "; it starts over");
                return null;
            }
            log.error("refuses to start: " + e.getMessage(), null);
            return ExitCode.REFUSED;
        } catch (NodeFailedException e) {
            log.error("does not start: " + e.getMessage(), e);
            return codeOf(e);
        }
        // Closing waits for the node's other threads, so it is watched too.
        try (Pulse pulse = Pulse.open(node::rounds)) {
            return driveAndClose(node, pulse);
        }
    }

    private ExitCode driveAndClose(ExchangeNode node, Pulse pulse) {
        try {
            drive(node, pulse);
        } catch (NodeFailedException e) {
            close(node::onClose);
            // The others may have purged what follows its copy.
            hasFailedToCatchUp = e.getCause() instanceof StorageException && isReseeding();
            if (e.getCause() instanceof StartAnewException || hasFailedToCatchUp) {
                log.warn((isReseeding() ? e.getCause() : e).getMessage() + "; it starts over");
                return null;
            }
            log.error(e.getMessage(), e);
            return codeOf(e);
        } catch (StorageException e) {
            close(node::onClose);
            log.error("the node stopped: " + e.getMessage(), null);
            return ExitCode.REFUSED;
        } catch (RuntimeException | Error e) {
            String advice = node.memory().adviceOn(e);
            close(node::onClose);
            log.error("the node stopped: " + e + advice, e);
            return ExitCode.FAILED;
        }
        close(node::handOver);
        log.info("shut down gracefully");
        return ExitCode.STOPPED;
    }

    /**
     * Holds a node that is alone, which would lead at once. A member waits in its election instead, where it learns whether the others
     * have a newer log. False if the process was told to stop meanwhile.
     */
    private boolean awaitConsent(ExchangeNode node) {
        if (!node.clock().needsConsent()) {
            return true;
        }
        if (config.members().size() > 1) {
            // The operator is to learn at once why nothing happens.
            warmUp = Duration.ZERO;
            return true;
        }
        node.whileNotReady(null, () -> {
            while (!isStopping && node.clock().needsConsent()) {
                LockSupport.parkNanos(CONSENT_POLL_NS);
            }
        });
        return !isStopping;
    }

    /** False if the process was told to stop meanwhile. */
    private boolean warmUp(ExchangeNode node) {
        if (warmUp.isZero()) {
            return true;
        }
        try (OutageWatch others = new OutageWatch()) {
            if (node.hadLogAtStart() && config.members().size() > 1) {
                others.start(config);
            }
            WarmUp once = new WarmUp(config, WarmUp.COMMANDS, warmUp, log, () -> isStopping || others.isOutage());
            warmUp = Duration.ZERO;
            node.whileNotReady(StatusReader.WARMING_UP, () -> once.run(Path.of(node.aeronFolder())));
        }
        return !isStopping;
    }

    private static ExitCode codeOf(NodeFailedException failure) {
        if (failure.getCause() instanceof NodeDivergedException) {
            return ExitCode.DIVERGED;
        }
        return failure.getCause() instanceof StorageException ? ExitCode.REFUSED : ExitCode.FAILED;
    }

    /** Throws a {@link StorageException} where the disk is next to full. */
    private void drive(ExchangeNode node, Pulse pulse) {
        NodeIdle idle = new NodeIdle(node);
        ElectionWatch elections = new ElectionWatch(node, node.counters(), log);
        DiskRoom room = config.diskRoom();
        Consumer<String> warn = log::warn;
        long watchNs = System.nanoTime();
        while (!isStopping) {
            int work = node.doWork();
            long nowNs = System.nanoTime();
            if (nowNs - watchNs >= 0) {
                watchNs = nowNs + WATCH_INTERVAL_NS;
                elections.poll(nowNs);
                pulse.beat(elections.wasReady);
                room.poll(nowNs, warn);
                note.poll(node.gate(), warn);
                if (elections.wasReady && !isRunNoted) {
                    noteRun();
                }
            }
            idle.idle(work, nowNs);
        }
        if (config.snapshots().onStop()) {
            takeSnapshot(node, idle);
        }
        awaitHandover(node, idle);
    }

    private void noteRun() {
        isRunNoted = true;
        try {
            earlier.note();
        } catch (IOException e) {
            // Members refill each other, and their settings are often mounted read-only.
            if (config.members().size() <= 1) {
                log.warn(
                        "cannot write " + e.getMessage() + ", so a later start cannot tell that the folder is missing");
            }
        }
    }

    private void awaitHandover(ExchangeNode node, NodeIdle idle) {
        long endNs = System.nanoTime()
                + Math.min(
                        LONGEST_HANDOVER_NS,
                        SitePreference.STOP_TIMEOUTS * config.heartbeatTimeout().toNanos());
        while (!node.requestStop()) {
            if (System.nanoTime() - endNs >= 0) {
                log.warn("stops without waiting longer for a handover");
                return;
            }
            idle.idle(node.doWork(), System.nanoTime());
        }
    }

    private void takeSnapshot(ExchangeNode node, NodeIdle idle) {
        long before = node.snapshots();
        long beganNs = System.nanoTime();
        boolean isAsked = false;
        while (!node.hasSnapshotSince(before) && System.nanoTime() - beganNs < TimeUnit.SECONDS.toNanos(60)) {
            isAsked = isAsked || node.requestSnapshot();
            idle.idle(node.doWork(), System.nanoTime());
        }
        if (node.hasSnapshotSince(before)) {
            log.info("took a snapshot");
        } else {
            log.warn("took no snapshot within 60 s: is there a leader?");
        }
    }

    private void close(Runnable closing) {
        try {
            closing.run();
        } catch (RuntimeException | OutOfMemoryError e) {
            log.warn("while closing: " + e);
        }
    }

    /** Says when an election begins, and who leads in which term when it is over. Asked every round, it mostly does nothing. */
    static final class ElectionWatch {
        private static final long RETRY_NS = 10_000_000;

        private final ExchangeNode node;
        private final CountersReader counters;
        private final NodeLog log;
        private boolean isSettled;
        private boolean wasReady;
        private boolean wasLeader;
        private long lookedNs;
        private String said = "";

        ElectionWatch(ExchangeNode node, CountersReader counters, NodeLog log) {
            this.node = node;
            this.counters = counters;
            this.log = log;
            this.lookedNs = System.nanoTime() - RETRY_NS;
        }

        void poll(long nowNs) {
            boolean isReady = node.isReady();
            boolean isLeader = isReady && node.isLeader();
            if (isReady != wasReady || isLeader != wasLeader) {
                wasReady = isReady;
                wasLeader = isLeader;
                isSettled = false;
                if (!isReady) {
                    say("in election");
                }
            }
            if (isReady && !isSettled && nowNs - lookedNs >= RETRY_NS) {
                lookedNs = nowNs;
                look(isLeader);
            }
        }

        /** The service learns from the log who leads, a little after the consensus module does. */
        private void look(boolean isLeader) {
            CounterValues values = CounterValues.read(counters, node.config().memberId());
            long term = values.ofAeron(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID);
            if (term != NodeCounter.UNKNOWN && term == values.get(NodeCounter.LEADERSHIP_TERM)) {
                isSettled = true;
                say((isLeader ? "leads" : "follows member " + values.get(NodeCounter.LEADER)) + ", term " + term);
            }
        }

        private void say(String text) {
            if (!Objects.equals(text, said)) {
                said = text;
                log.info(text);
            }
        }
    }
}

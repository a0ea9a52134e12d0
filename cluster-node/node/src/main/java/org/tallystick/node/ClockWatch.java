package org.tallystick.node;

import static org.tallystick.node.status.ClockText.offset;
import static org.tallystick.node.status.ClockText.time;

import io.aeron.Aeron;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemEpochClock;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.consensus.ClockRule;
import org.tallystick.node.consensus.ClockRule.Finding;
import org.tallystick.node.consensus.MemberClocks;
import org.tallystick.node.consensus.MemberClocks.View;
import org.tallystick.node.consensus.SteadyClock;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.counters.NodeCounters;
import org.tallystick.node.log.NodeLog;
import org.tallystick.node.service.TimeListener;
import org.tallystick.node.storage.ClockNotes;
import org.tallystick.node.storage.LogTime;

/**
 * Reports what is wrong with a node's clock and how to fix that, and accepts the operator's consent to a long gap. Runs
 * on the thread that owns the node, except for {@link #onTimer}, which the service may call on another thread.
 */
final class ClockWatch implements TimeListener {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long REMINDER_NS = TimeUnit.MINUTES.toNanos(10);

    /** For this long after the launch, a peer that has not replied yet may still change the finding. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(3);

    private static final String WAY_BACK = "'tally clock reset' sets engine time back";

    final MemberClocks clocks;

    /**
     * The clock for heartbeats between the media driver and Aeron's clients, which a step of the system clock would
     * time out. An embedded node shares the driver with the program's clients, and so must use the system clock too.
     */
    final EpochClock ofDriver;

    private final ClockRule rule;
    private final int members;
    private final ClockNotes notes;
    private final NodeLog log;
    private final BiConsumer<String, Boolean> listener;

    private Trouble said = Trouble.NONE;
    private long saidNs;
    private long lookedNs;
    private long launchedNs;
    private boolean isLaunched;
    private boolean hasConsent;
    private boolean isGuardNoted;

    /** The term in which the node takes part. Entries of earlier terms say nothing about the present. */
    private volatile long liveTermId = Long.MAX_VALUE;

    private volatile long engineAheadNs;
    private volatile long offsetMs;
    private volatile boolean isPlausible = true;

    /** What is wrong with the clocks. {@code isSet} means that the system clock has diverged from the node's. */
    private record Trouble(Finding finding, boolean isSet, boolean isEngineAhead, boolean isWaiting) {
        static final Trouble NONE = new Trouble(Finding.PLAUSIBLE, false, false, false);
    }

    /** The listener receives the warning, or null once there is none, and whether the node waits for consent. */
    ClockWatch(
            NodeConfig config,
            ClockRule rule,
            SteadyClock clock,
            LogTime atStart,
            NodeLog log,
            BiConsumer<String, Boolean> listener) {
        this.members = Math.max(1, config.members().size());
        this.clocks = new MemberClocks(rule, clock, members, atStart);
        this.ofDriver = config.isSharedMemoryAlone()
                ? SystemEpochClock.INSTANCE
                : () -> TimeUnit.NANOSECONDS.toMillis(clock.exactNs());
        this.rule = rule;
        this.notes = new ClockNotes(config.folder());
        this.log = log;
        this.listener = listener;
        this.hasConsent = notes.acceptedNs() != ClockRule.NO_TIME;
        write(() -> notes.warn(null));
        View view = clocks.view();
        if (rule.isBehind(view.own().timeNs(), atStart.timeNs())) {
            log.warn(againstLog(view) + ". If the clock is right, " + WAY_BACK);
        } else if (!atStart.isGuarded() && isGap(view)) {
            log.warn(againstLog(view) + ". This log needs no consent; see docs/operating/clocks.md");
        }
    }

    /** Before the launch: adopts the system time, and returns whether the gap to this node's log needs consent. */
    boolean needsConsent() {
        clocks.clock.reset();
        View view = viewWithConsent();
        if (members == 1) {
            report(view, false, 0);
        }
        return view.own().needsConsent();
    }

    @Override
    public void onTimer(long termId, long logPosition, long logTimeNs, ExchangeEngine engine, NodeCounters counters) {
        boolean followsLog = engine.hasGenesis() && engine.venue().genesis().clockMode() == ClockMode.LOG;
        boolean isLive = clocks.logTime().termId() >= liveTermId;
        clocks.onApplied(termId, logPosition, logTimeNs, followsLog && isLive);
        if (followsLog) {
            long aheadNs = Math.max(0, engine.engineTimeNs() - logTimeNs);
            engineAheadNs = isLive ? aheadNs : 0;
            counters.set(NodeCounter.ENGINE_TIME, TimeUnit.NANOSECONDS.toMillis(engine.engineTimeNs()));
            counters.set(NodeCounter.ENGINE_TIME_AHEAD, TimeUnit.NANOSECONDS.toMillis(aheadNs));
        }
        // Whole milliseconds, expressed in microseconds, are never -1, which stands for unknown.
        counters.set(NodeCounter.CLOCK_OFFSET, TimeUnit.MILLISECONDS.toMicros(offsetMs));
        counters.set(NodeCounter.CLOCK_PLAUSIBLE, isPlausible ? 1 : 0);
    }

    boolean isDue(long nowNs) {
        return !isLaunched || nowNs - lookedNs >= INTERVAL_NS;
    }

    /**
     * Checks the clocks of a launched node, in the node's duty cycle.
     *
     * @param termId the leadership term in which the node takes part; -1 during an election
     * @return whether the node's clock is implausible, and the node should restart to adopt the system time
     */
    boolean look(long nowNs, long termId) {
        launchedNs = isLaunched ? launchedNs : nowNs;
        isLaunched = true;
        lookedNs = nowNs;
        boolean takesPart = termId != Aeron.NULL_VALUE;
        liveTermId = takesPart ? termId : Long.MAX_VALUE;
        if (!isGuardNoted && rule.maxGapNs() > 0 && clocks.logTime().isGuarded()) {
            isGuardNoted = true;
            write(notes::noteGuarded);
        }
        View view = viewWithConsent();
        long stepNs = clocks.clock.wallNs() - clocks.clock.exactNs();
        boolean isSet = !rule.agree(stepNs, 0);
        offsetMs = TimeUnit.NANOSECONDS.toMillis(
                view.own().timeNs() - view.verdict().referenceNs());
        isPlausible = view.verdict().mayLead() && !isSet;
        if (view.peers() == members - 1 || nowNs - launchedNs > PATIENCE_NS) {
            report(view, takesPart, stepNs);
        }
        return isSet
                && !view.verdict().mayLead()
                && (!takesPart || clocks.viewIfSetBy(stepNs).verdict().mayLead());
    }

    /** Returns the view after applying the operator's consent, and removes a consent that is used up or unsuitable. */
    private View viewWithConsent() {
        View view = clocks.view();
        if (!hasConsent && !view.own().needsConsent()) {
            return view;
        }
        long acceptedNs = notes.acceptedNs();
        hasConsent = isGap(view)
                && ClockRule.covers(
                        acceptedNs, view.own().timeNs(), view.logTime().timeNs());
        clocks.onConsent(hasConsent ? acceptedNs : ClockRule.NO_TIME);
        if (hasConsent && view.own().needsConsent()) {
            log.info("the operator has accepted the time " + time(acceptedNs));
        } else if (!hasConsent && acceptedNs != ClockRule.NO_TIME) {
            write(notes::removeConsent);
        }
        return clocks.view();
    }

    private boolean isGap(View view) {
        return rule.needsConsent(view.own().timeNs(), view.logTime().timeNs(), ClockRule.NO_TIME);
    }

    private void report(View view, boolean takesPart, long stepNs) {
        Finding finding = view.verdict().finding();
        boolean needsConsent = finding == Finding.NEEDS_CONSENT;
        long aheadNs = engineAheadNs;
        Trouble trouble = new Trouble(
                finding,
                !rule.agree(stepNs, 0),
                aheadNs > Math.max(rule.maxOffsetNs(), ClockRule.DEFAULT.maxOffsetNs()),
                needsConsent && !takesPart);
        boolean isFine = trouble.equals(Trouble.NONE);
        if (trouble.equals(said) && (isFine || Math.abs(view.own().timeNs() - saidNs) < REMINDER_NS)) {
            return;
        }
        said = trouble;
        saidNs = view.own().timeNs();
        String text = isFine ? null : describe(trouble, view, stepNs, aheadNs);
        if (isFine) {
            log.info("the warning about its clock no longer applies");
        } else {
            log.warn(text);
        }
        listener.accept(text, trouble.isWaiting);
        write(() -> notes.warn(
                isFine
                        ? null
                        : new ClockNotes.Warning(
                                ProcessHandle.current().pid(),
                                needsConsent,
                                view.own().timeNs(),
                                view.logTime().timeNs(),
                                text)));
    }

    private String describe(Trouble trouble, View view, long stepNs, long aheadNs) {
        long clockNs = view.own().timeNs();
        StringJoiner text = new StringJoiner("; ");
        if (trouble.isEngineAhead) {
            text.add("engine time is " + offset(aheadNs)
                    + " the leader's clock, so auctions, schedules and rate limits stall. If that clock is right, "
                    + WAY_BACK);
        }
        if (trouble.isSet) {
            text.add(against(clockNs, "the system clock", clockNs + stepNs)
                    + ", which was set while it ran. If the system clock is right, restart this node");
        }
        if (trouble.finding == Finding.NEEDS_CONSENT) {
            text.add(againstLog(view)
                    + ", so it does not lead without consent. If the clock is wrong, correct it. If it is right, run: tally clock accept "
                    + time(clockNs) + " --dir " + folderToName());
        } else if (trouble.finding != Finding.PLAUSIBLE) {
            text.add(against(
                            clockNs,
                            trouble.finding == Finding.OUTVOTED
                                    ? "the majority's"
                                    : "another member's that fits the log better",
                            view.verdict().referenceNs())
                    + ", so it is not elected. Correct the clock that is wrong");
        }
        return text.toString();
    }

    private static String againstLog(View view) {
        return against(
                view.own().timeNs(), "the log's last time", view.logTime().timeNs());
    }

    private static String against(long clockNs, String other, long otherNs) {
        return "its clock (" + time(clockNs) + ") is " + offset(clockNs - otherNs) + " " + other + " (" + time(otherNs)
                + ")";
    }

    /** The folder of the local cluster, or of all local shards, so that one command suffices. Quoted for a shell. */
    private String folderToName() {
        Path folder = notes.folder().toAbsolutePath().normalize();
        for (String file : List.of("cluster.properties", "shards.properties")) {
            if (folder.getParent() == null || !Files.exists(folder.resolveSibling(file))) {
                break;
            }
            folder = folder.getParent();
        }
        String path = folder.toString();
        return path.matches("[\\w/.-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
    }

    @FunctionalInterface
    private interface FileChange {
        void run() throws IOException;
    }

    /** Logs a failed write as a warning: a note about the clock is not worth stopping the node. */
    private void write(FileChange change) {
        try {
            change.run();
        } catch (IOException e) {
            log.warn("cannot write a note about its clock: " + e);
        }
    }
}

package org.tallystick.simulator;

import io.aeron.Aeron;
import io.aeron.cluster.AppVersionValidator;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.RealConsensusModule;
import io.aeron.cluster.service.Cluster.Role;
import io.aeron.cluster.service.ClusterMarkFile;
import io.aeron.exceptions.AeronException;
import io.aeron.security.AuthorisationService;
import io.aeron.security.DefaultAuthenticatorSupplier;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CountedErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.node.consensus.ClockRule;
import org.tallystick.node.consensus.EmptyMember;
import org.tallystick.node.consensus.GuardRule;
import org.tallystick.node.consensus.MemberClocks;
import org.tallystick.node.consensus.PartialGuard;
import org.tallystick.node.consensus.SitePreference;
import org.tallystick.node.consensus.SteadyClock;
import org.tallystick.node.consensus.TermGuard;
import org.tallystick.node.storage.LogTime;
import org.tallystick.node.storage.TermBases;

/** A member of the simulated cluster: its disk, which lasts, and its process, which can be paused and killed. */
final class Member implements EmptyMember.Listener {
    static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    static final int HEARTBEAT_TICKS = 20;
    static final int FIRST_PORT = 1;
    static final String CATCH_UP_HOST = "catch-up";

    /** A tick has a few rounds, and more while messages wait. */
    private static final int MOST_ROUNDS = 100;

    /** What the consensus module awaits within a round needs one round of the archive. */
    private static final int MOST_WAITS = 1000;

    final int id;
    final SplittableRandom random;
    final MemberFiles files;
    final List<Log> recordings = new ArrayList<>();

    /** The recording that was written last. */
    Log log = new Log(0);

    PlayedDriver driver;
    PlayedArchive archive;

    long downUntil;
    long pausedUntil;
    long diskHeldUntil;

    /** For how many of its own ticks it has held its intake for a handover. */
    int heldTicks;

    /** Where the service of this process is. */
    long applied;

    /** The furthest that any of its processes has applied. */
    long everApplied;

    /** Until it has caught up. */
    boolean hasLostDisk;

    boolean hasEverLostDisk;

    /** As the note in a node's folder. */
    private boolean hasStartedEmpty;

    private final Cluster cluster;
    private final Set<GuardRule> rules;
    private ConsensusModule.Context context;
    private RealConsensusModule module;
    private ElectionState state;
    private int waits;
    private boolean wasLeading;
    private SitePreference preference;

    /** For how long the member stays down after the stop that it prepares; 0 unless it was told to stop. */
    private int ticksAfterStop;

    Member(int id, Cluster cluster, MemberFiles files, Set<GuardRule> rules, SplittableRandom random) {
        this.id = id;
        this.cluster = cluster;
        this.files = files;
        this.rules = rules;
        this.random = random;
        files.empty();
    }

    /** Its five addresses, in Aeron's order. Their port tells the member. */
    static String endpoints(int id) {
        String port = ":" + (FIRST_PORT + id);
        return String.join(port + ",", id + ",ingress", "consensus", "log", CATCH_UP_HOST, "archive" + port);
    }

    boolean isUp() {
        return module != null;
    }

    boolean isRunning() {
        return isUp() && pausedUntil <= cluster.network.now;
    }

    /** Whether log can flow between the two. */
    boolean reaches(Member other) {
        return isRunning() && other.isRunning() && cluster.network.passesLog(id, other.id);
    }

    boolean isLeader() {
        return isUp() && context.clusterNodeRoleCounter().get() == Role.LEADER.code();
    }

    /** Whether it leads, and its election is over. */
    boolean leads() {
        return isLeader() && state == ElectionState.CLOSED;
    }

    boolean isHolding() {
        return isUp() && context.moduleStateCounter().get() == ConsensusModule.State.SUSPENDED.code();
    }

    /** Null while it is down. */
    ElectionState state() {
        return state;
    }

    long knownTerm() {
        return files.votes.candidateTerm().candidateTermId();
    }

    long commitPosition() {
        return context.commitPositionCounter().get();
    }

    /** The term in which it leads. */
    long leaderTerm() {
        return module.leaderTerm();
    }

    /** As SIGTERM. */
    void stop(int ticks) {
        ticksAfterStop = isUp() ? ticks : 0;
    }

    boolean isStopping() {
        return ticksAfterStop > 0;
    }

    void kill(int ticks) {
        ticksAfterStop = 0;
        module = null;
        state = null;
        downUntil = cluster.network.now + ticks;
        recordings.forEach(recording -> recording.isEnded = true);
    }

    void loseDisk() {
        recordings.clear();
        log = new Log(0);
        files.empty();
        everApplied = 0;
        hasStartedEmpty = false;
        hasLostDisk = true;
        hasEverLostDisk = true;
    }

    @Override
    public boolean onClusterHasLog() {
        hasStartedEmpty = true;
        return true;
    }

    @Override
    public boolean onAllEmpty() {
        return true;
    }

    @Override
    public void onWaiting(String reason) {
        cluster.trace(this, () -> String.valueOf(reason));
    }

    @Override
    public void onComplete() {
        hasStartedEmpty = false;
        hasLostDisk = false;
    }

    void tick() {
        if (isStopping() && isRunning() && preference.requestStop()) {
            kill(ticksAfterStop);
        }
        if (!isUp() && downUntil <= cluster.network.now) {
            start();
        }
        if (isRunning()) {
            heldTicks = isHolding() ? heldTicks + 1 : 0;
        }
        int rounds = 1 + random.nextInt(4);
        for (int round = 0; round < MOST_ROUNDS && isRunning(); round++) {
            if (round >= rounds && !cluster.network.hasMessage(id)) {
                return;
            }
            driver.receiveLive(random.nextInt(4));
            archive.doWork(random.nextInt(3), diskHeldUntil > cluster.network.now);
            round();
        }
    }

    /** Appends an entry if it leads a cluster that has no election. */
    void offerEntry() {
        if (isRunning() && leads() && !isHolding()) {
            module.append(cluster.nextId());
        }
    }

    private void round() {
        waits = 0;
        wasLeading = leads();
        try {
            module.agent().doWork();
        } catch (Exception e) {
            onError(e);
        }
        ElectionState before = state;
        state = ElectionState.get(context.electionStateCounter());
        cluster.afterRound(this, state != before);
    }

    /** A node lives through Aeron's warnings and errors, and stops for everything else. */
    private void onError(Throwable error) {
        if (!(error instanceof AeronException) || AeronException.isFatal(error)) {
            throw new Violation(Violation.Kind.MEMBER_STOPS, "member " + id + " stops: " + error, error);
        }
        cluster.trace(this, error::getMessage);
        if (wasLeading && error.getMessage().contains("hands over")) {
            cluster.sites.onStepDown(this);
        }
    }

    private void onHandover(String outcome) {
        cluster.trace(this, () -> outcome);
        cluster.coverage.failedHandovers += outcome.contains("has failed") ? 1 : 0;
    }

    private void start() {
        applied = 0;
        context = new ConsensusModule.Context();
        driver = new PlayedDriver(this, cluster, context, files.newCounters(this::nowMs));
        archive = new PlayedArchive(this, cluster, driver, files.archiveSettings);
        configure();
        TermGuard guard = PartialGuard.of(context, files.archiveSettings, this::correctTerms, rules);
        if (cluster.disks == Scenario.Disks.LOST && (hasStartedEmpty || files.listedTerm() == Aeron.NULL_VALUE)) {
            guard.add(new EmptyMember(context, cluster.members.size(), hasStartedEmpty, this));
        }
        if (cluster.scenario.hasWrongClocks()) {
            new MemberClocks(
                            ClockRule.DEFAULT,
                            (SteadyClock) context.clusterClock(),
                            cluster.members.size(),
                            new LogTime(0, 0, nowNs(), true))
                    .attachTo(guard);
        }
        preference = new SitePreference(cluster.scenario.placement(id), () -> applied, this::onHandover);
        if (!cluster.scenario.isSilent(id)) {
            preference.attachTo(guard);
        }
        module = new RealConsensusModule(context, files.votes);
        module.agent().onStart();
        guard.install(module.agent());
        cluster.trace(this, () -> "starts");
    }

    /** The timeouts have the proportions of a node's. */
    private void configure() {
        long heartbeatNs = HEARTBEAT_TICKS * TICK_NS;
        context.aeron(driver)
                .archiveContext(archive.context())
                .clusterMemberId(id)
                .clusterMembers(cluster.endpoints)
                .ingressChannel("aeron:udp")
                .logChannel("aeron:udp")
                .replicationChannel("aeron:udp")
                .fileSyncLevel(0)
                .recordingLog(files.openRecordingLog())
                .clusterMarkFile(new ClusterMarkFile())
                .clusterClock(new SteadyClock(() -> nowNs() + cluster.scenario.clockErrorNs(id), this::nowNs))
                .epochClock(this::nowMs)
                .random(new Random(random.nextLong()))
                .idleStrategySupplier(Waiting::new)
                .leaderHeartbeatTimeoutNs(heartbeatNs)
                .leaderHeartbeatIntervalNs(heartbeatNs / 10)
                .electionTimeoutNs(heartbeatNs / 2)
                .electionStatusIntervalNs(TICK_NS)
                .startupCanvassTimeoutNs(2 * heartbeatNs)
                .timerServiceSupplier(new PriorityHeapTimerServiceSupplier())
                .clusterTimeConsumerSupplier(settings -> time -> {})
                .appVersionValidator(AppVersionValidator.SEMANTIC_VERSIONING_VALIDATOR)
                .authenticatorSupplier(new DefaultAuthenticatorSupplier())
                .authorisationServiceSupplier(() -> AuthorisationService.DENY_ALL)
                .countedErrorHandler(new CountedErrorHandler(this::onError, driver.addCounter()))
                .moduleStateCounter(driver.addCounter())
                .electionStateCounter(driver.addCounter())
                .electionCounter(driver.addCounter())
                .leadershipTermIdCounter(driver.addCounter())
                .clusterNodeRoleCounter(driver.addCounter())
                .commitPositionCounter(driver.addCounter())
                .controlToggleCounter(driver.addCounter())
                .nodeControlToggleCounter(driver.addCounter());
    }

    private boolean correctTerms() {
        return log.isEnded && TermBases.correct(files.terms, log.start, log.end(), log::framesFrom);
    }

    /** Far from 0, which Aeron takes for a time long ago. */
    private long nowNs() {
        return TimeUnit.DAYS.toNanos(10) + cluster.network.now * TICK_NS;
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(nowNs());
    }

    @Override
    public String toString() {
        return "member " + id + " " + (isUp() ? state : "down") + ", knows term " + knownTerm() + ", log " + log
                + ", applied " + applied / Log.ENTRY_LENGTH;
    }

    /** While the consensus module waits within a round, its archive goes on. */
    private final class Waiting implements IdleStrategy {
        @Override
        public void idle(int work) {
            idle();
        }

        @Override
        public void idle() {
            if (++waits > MOST_WAITS) {
                throw new Violation(Violation.Kind.MEMBER_STOPS, "member " + id + " waits for ever within a round");
            }
            archive.doWork(0, false);
        }

        @Override
        public void reset() {}
    }
}

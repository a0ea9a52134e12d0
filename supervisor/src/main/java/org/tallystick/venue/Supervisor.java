package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.OwnerOnly;
import org.tallystick.base.Phrases;
import org.tallystick.client.relay.TransferAudit;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.local.DetachedJvm;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.Waiting;
import org.tallystick.node.storage.RestorePoint;

/** Starts, stops and restarts the processes of one host until they are as the venue file says. Used once. */
public final class Supervisor {
    private static final int LOG_LINES = 10;
    private static final int SETUP_ATTEMPTS = 3;

    /** At a venue's first start, each host leaves the setup to the one before it in the list for this long. */
    private static final Duration SETUP_TURN = Duration.ofSeconds(20);

    private static final long PROBE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final VenueDirectory directory;
    private final TallyCommands tally;
    private final Consumer<String> report;
    private final Consumer<String> warn;
    private final List<String> restarts;
    private final Duration timeout;
    private final boolean isForced;
    private final List<String> failures = new ArrayList<>();
    private Venue venue;
    private boolean hasNewShards;

    /**
     * @param restarts names or kinds of parts to restart even if they have not changed
     * @param timeout  for each step
     * @param isForced whether to continue although trading pauses or other hosts disagree
     */
    public record Options(List<String> restarts, Duration timeout, boolean isForced) {}

    public Supervisor(
            VenueDirectory directory,
            Options options,
            TallyCommands tally,
            Consumer<String> report,
            Consumer<String> warn) {
        this.directory = directory;
        this.tally = tally;
        this.report = report;
        this.warn = warn;
        restarts = options.restarts();
        timeout = options.timeout();
        isForced = options.isForced();
    }

    /**
     * Returns whether every part is ready, or this host waits for the others.
     *
     * @param awaitsHosts whether this is the background process that continues a start once the other hosts are up
     * @throws IllegalArgumentException for a mistake in the venue file; nothing has changed then
     */
    public boolean start(boolean awaitsHosts) throws IOException {
        if (awaitsHosts) {
            awaitHosts();
        } else {
            checkBeforeFirstLock();
        }
        return directory.locked(warn, () -> {
            boolean isUp = awaitsHosts ? startParts() : apply();
            if (venue.exportFile() != null && Files.exists(venue.exportFile())) {
                new KnownStores(venue.folder).add(venue.exportFile(), warn);
            }
            VenueKeys keys = new VenueKeys(venue);
            if (isUp && !Waiting.until(timeout, keys::hasSealKeys)) {
                warn.accept(keys.folder() + " lacks the key of a seal that has not signed yet: repeat "
                        + directory.command("up"));
            }
            if (hasOperatorKey() && keys.collect()) {
                report.accept("Copy " + keys.folder()
                        + " to a safe place: with it and the backup, the venue can be restored.");
            }
            return isUp;
        });
    }

    /** A wrong file must not even leave a lock file. Once that exists, another run may be taking the ports. */
    private void checkBeforeFirstLock() throws IOException {
        Path lock = directory.folder().resolve(VenueDirectory.LOCK);
        try {
            if (!Files.exists(lock)) {
                readAndCheck();
            }
        } catch (IllegalArgumentException e) {
            if (!Files.exists(lock)) {
                throw e;
            }
        }
    }

    /** Returns the warnings. */
    private List<String> readAndCheck() throws IOException {
        venue = directory.read();
        venue.requireHost();
        venue.partsNamed(restarts);
        tally.checkFile(venue);
        VenueChecks checks = new VenueChecks(venue);
        checks.checkPortsFree(running());
        List<String> warnings = new ArrayList<>(checks.warnings());
        if (venue.isSpread()) {
            OtherHosts others = new OtherHosts(venue);
            Map<String, HostNote> notes = others.notes();
            warnings.addAll(isForced ? List.of() : others.checkFiles(HostNote.of(venue), notes));
            others.checkRecordExists(notes);
        } else {
            checks.checkRecordExists();
        }
        new KnownStores(venue.folder).check(venue, directory.readApplied());
        OwnerOnly.claimDirectory(venue.folder);
        return warnings;
    }

    private List<PartProcess> running() throws IOException {
        return PartProcess.all(venue.folder);
    }

    private boolean apply() throws IOException {
        readAndCheck().forEach(warn);
        hasNewShards = ShardFile.in(venue.folder)
                .filter(known -> known.entries().size() < venue.file.shards)
                .isPresent();
        new VenueKeys(venue).createFolder();
        VenueNodes nodes = nodes();
        List<Part> dueNodes = nodes.due(venue.partsNamed(restarts), running());
        if (venue.isSpread() && !isForced) {
            new OtherHosts(venue).takeTurn(dueNodes, timeout, report);
        }
        VenueFile before = directory.readApplied().file;
        new KnownStores(venue.folder).create();
        nodes.prepare();
        venue.file.changesSince(before).forEach(report);
        AtomicFile.ownerOnly(venue.folder.resolve(Venue.APPLIED)).forced().write(venue.file.conf.text());
        boolean hasUnits = running().stream().anyMatch(PartProcess::isUnit);
        if (venue.isSpread()) {
            HostStart.cancel(venue.folder);
            HostNote.of(venue).restarting(!dueNodes.isEmpty() && !hasUnits).write(venue);
        }
        if (hasUnits) {
            return leaveToSystemd(nodes);
        }
        if (venue.isSpread()) {
            return startHost(dueNodes);
        }
        List<Part> started = nodes.startMissing();
        nodes.restart(dueNodes.stream().filter(node -> !started.contains(node)).toList());
        failures.addAll(nodes.await());
        return startParts();
    }

    private VenueNodes nodes() {
        return new VenueNodes(venue, timeout, report);
    }

    private boolean startHost(List<Part> dueNodes) throws IOException {
        if (isForced) {
            venue.parts(PartKind.NODE)
                    .forEach(node -> RestorePoint.advance(venue.nodeFolder(node), RestorePoint.Stage.UNCHECKED));
        }
        HostStart start = new HostStart(venue);
        Optional<String> obstacle;
        try {
            nodes().restartOwn(dueNodes);
            nodes().startMissing();
            obstacle = start.awaitClusters(timeout);
        } finally {
            HostNote.of(venue).write(venue);
        }
        if (obstacle.isEmpty() && !hasOperatorKey() && !Waiting.until(SETUP_TURN, start::areKeysRegistered)) {
            obstacle = Optional.of("no host with the operator's key has registered the keys of these parts");
        }
        if (obstacle.isEmpty()) {
            return startParts();
        }
        List<String> options = new ArrayList<>(List.of("--timeout=" + timeout.toSeconds()));
        restarts.forEach(name -> options.add("--restart=" + name));
        if (hasOperatorKey()) {
            options.add("--key=" + tally.operatorKey().toAbsolutePath());
        }
        Path log = start.continueInBackground(tally.mainClass(), options);
        report.accept(venue.host + " waits for the other hosts: " + obstacle.get() + ".");
        report.accept("Run " + directory.command("up")
                + " there. This host's other parts then start by themselves; see " + log + ".");
        return true;
    }

    private boolean hasOperatorKey() {
        return !venue.isSpread() || Files.exists(tally.operatorKey());
    }

    /** In the background, and without the lock. The file may be edited meanwhile, so this takes the applied one. */
    private void awaitHosts() throws IOException {
        venue = directory.readApplied();
        HostStart start = new HostStart(venue);
        while (!start.look() || !hasOperatorKey() && !start.areKeysRegistered()) {
            LockSupport.parkNanos(5 * PROBE_PAUSE_NS);
        }
    }

    /** Starts all but the nodes, which are ready. */
    private boolean startParts() throws IOException {
        boolean isFirstStart = !venue.hasBegun(0);
        List<Part> due = new ArrayList<>(venue.partsNamed(restarts));
        for (int shard = 0; shard < venue.file.shards; shard++) {
            Files.writeString(venue.folder(shard).resolve(Venue.BEGUN), "");
        }
        if (nodes().isRetired(warn)) {
            warn.accept(directory.adviceOn(SiteState.RETIRED));
            return false;
        }
        PartProcess.stop(running().stream().filter(this::isRemoved).toList(), report);
        if (venue.isSpread()) {
            HostNote.of(venue).write(venue);
        }
        if (venue.isSpread() && isFirstStart) {
            Waiting.until(
                    SETUP_TURN.multipliedBy(venue.file.hosts.all().indexOf(venue.host)),
                    new HostStart(venue)::areKeysRegistered);
        }
        due.addAll(setUp());
        continueBackups();
        startServers(due);
        setPriorities();
        if (hasNewShards) {
            warn.accept(
                    "new shards lack the customers and assets. 'tally shards check' prints the commands that add them");
        }
        if (!failures.isEmpty()) {
            failures.forEach(warn);
            warn.accept("the other parts keep running. Fix the cause, and repeat " + directory.command("up"));
            return false;
        }
        report.accept((venue.isSpread() ? venue.host : "The venue") + " is up: "
                + Phrases.count(venue.parts.size(), "part") + " ready. Keys are required.");
        venue.parts.stream()
                .filter(Part::isGateway)
                .forEach(part -> report.accept("  %-8s %s".formatted(part.name(), Venue.url(part))));
        venue.ownCertificate()
                .ifPresent(file -> report.accept((VenueSecrets.usesSelfSigned(venue) ? "Clients" : "Binary clients")
                        + " must trust " + file + ", as with --tls-ca."));
        for (int shard = 0; shard < venue.file.shards; shard++) {
            if (venue.cluster(shard).filter(LocalCluster::holdsMoney).isPresent()) {
                warn.accept(TransferAudit.holdOf(shard));
            }
        }
        Stream.ofNullable(directory.adviceOn(venue.siteState())).forEach(report);
        return true;
    }

    /** Only once the parts are ready, because a start at a low priority would be slow on a busy machine. */
    private void setPriorities() throws IOException {
        if (!"off".equals(System.getenv(Priorities.VARIABLE))) {
            running().forEach(each -> Priorities.set(each.kind(), each.handle()));
        }
    }

    /** Other parts read purged events from the backup, so it must have left a lost history before they start. */
    private void continueBackups() throws IOException {
        for (Part backup : venue.parts(PartKind.BACKUP)) {
            if (Files.deleteIfExists(venue.folder(backup.shard()).resolve(Venue.RESTORED_EARLIER))
                    && inPlaceOf(backup, running()).isEmpty()) {
                await(Map.of(backup, start(backup)));
            }
        }
    }

    private boolean isRemoved(PartProcess process) {
        return process.kind() != PartKind.NODE
                && venue.parts.stream().noneMatch(part -> part.name().equals(process.name()));
    }

    /** Returns the parts that have a new key. */
    private List<Part> setUp() throws IOException {
        try (tally) {
            Set<PartKey> renewed = hasOperatorKey() ? setUp(venue.isSpread() ? SETUP_ATTEMPTS : 1) : Set.of();
            return venue.parts.stream()
                    .filter(part -> part.key() != null && renewed.contains(part.key()))
                    .toList();
        } catch (IllegalArgumentException | IllegalStateException e) {
            String failure = "cannot set up the venue's keys and instruments: " + e.getMessage();
            if (!venue.parts.stream()
                    .allMatch(part ->
                            part.key() == null || Files.exists(part.key().file(venue.folder)))) {
                throw new IllegalStateException(failure, e);
            }
            // After a crash, the parts must come back even if the operator's key is not at hand.
            failures.add(failure);
            return List.of();
        }
    }

    /** An attempt can fail because another host takes the same step. */
    private Set<PartKey> setUp(int attempts) throws IOException {
        try {
            VenueSetup setup = new VenueSetup(venue, tally, report);
            Set<PartKey> renewed = setup.registerKeys();
            setup.addInstruments();
            return renewed;
        } catch (IllegalStateException e) {
            if (attempts == 1) {
                throw e;
            }
            return setUp(attempts - 1);
        }
    }

    /** A process that is started here would take the port of a unit, and nobody would supervise it. */
    private boolean leaveToSystemd(VenueNodes nodes) throws IOException {
        List<Part> due = new ArrayList<>(venue.partsNamed(restarts));
        due.addAll(setUp());
        for (Part part : venue.parts) {
            // A unit can write only in directories that exist when it starts.
            for (Path folder : new PartFiles(venue, part).written()) {
                OwnerOnly.createDirectory(folder);
            }
        }
        List<PartProcess> running = running();
        List<String> differing = Stream.concat(
                        venue.parts.stream()
                                .filter(part -> due.contains(part)
                                        || !(part.isNode()
                                                ? nodes.isCurrent(part, running)
                                                : running.stream()
                                                        .anyMatch(each ->
                                                                each.name().equals(part.name())
                                                                        && each.isCurrent(venue, part))))
                                .map(Part::name),
                        running.stream().filter(this::isRemoved).map(PartProcess::name))
                .toList();
        failures.forEach(warn);
        report.accept("systemd runs this venue, so this command only updates settings and keys.");
        if (!differing.isEmpty()) {
            warn.accept("install the output of " + directory.command("units")
                    + " again, and use systemctl to restart or stop: " + String.join(", ", differing));
        }
        return differing.isEmpty() && failures.isEmpty();
    }

    /** Missing parts start together. Running ones restart in turn, so that a second gateway keeps serving. */
    private void startServers(List<Part> due) throws IOException {
        List<PartProcess> running = running();
        Map<Part, BooleanSupplier> awaited = new LinkedHashMap<>();
        List<Part> changed = new ArrayList<>();
        for (Part part :
                venue.parts.stream().filter(Predicate.not(Part::isNode)).toList()) {
            List<PartProcess> present = inPlaceOf(part, running);
            if (present.isEmpty()) {
                awaited.put(part, start(part));
            } else if (due.contains(part) || !present.get(0).isCurrent(venue, part)) {
                changed.add(part);
            } else {
                awaited.put(part, present.get(0)::isRunning);
            }
        }
        Set<PartKind> failed = await(awaited);
        for (Part part : changed) {
            if (failed.contains(part.kind())) {
                failures.add(part.name() + " was not restarted, because another of its kind has failed");
            } else {
                PartProcess.stop(inPlaceOf(part, running()), report);
                failed.addAll(await(Map.of(part, start(part))));
            }
        }
    }

    private static List<PartProcess> inPlaceOf(Part part, List<PartProcess> running) {
        return running.stream()
                .filter(each -> each.name().equals(part.name()) || !Collections.disjoint(each.ports(), part.ports()))
                .toList();
    }

    /** Returns a test of whether it still runs. */
    private BooleanSupplier start(Part part) throws IOException {
        if (!Files.isDirectory(part.log().getParent())) {
            Files.createDirectories(part.log().getParent());
        }
        if (part.kind() == PartKind.SEAL) {
            new VenueKeys(venue).putBackSealKey(part.shard());
        } else if (part.kind() == PartKind.BINARY) {
            new VenueKeys(venue).putBackCertificate();
        }
        List<String> flags = new ArrayList<>(part.jvmFlags(venue.file.heap(part.kind())));
        flags.addAll(part.nativeFlags(venue.folder));
        flags.add(PartProcess.flag(venue, part));
        Process process = new DetachedJvm(venue.folder, part.log())
                .start(tally.mainClass(), venue.file.heap(part.kind()), flags, part.arguments(), venue.secrets());
        report.accept(part.name() + " started");
        return process::isAlive;
    }

    /** Waits until parts are ready, and returns the kinds of those that are not. */
    private Set<PartKind> await(Map<Part, BooleanSupplier> parts) {
        Set<PartKind> failed = EnumSet.noneOf(PartKind.class);
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        parts.forEach((part, isRunning) -> {
            PartProbe probe = venue.probe(part);
            String why = probe.obstacle();
            while (why != null && isRunning.getAsBoolean() && System.nanoTime() - deadlineNs < 0) {
                LockSupport.parkNanos(PROBE_PAUSE_NS);
                why = probe.obstacle();
            }
            if (why != null || !isRunning.getAsBoolean()) {
                failed.add(part.kind());
                failures.add(part.name()
                        + (isRunning.getAsBoolean()
                                ? " is not ready after " + timeout.toSeconds() + " s: " + why
                                : " has exited")
                        + ". " + part.log() + " ends with\n  " + String.join("\n  ", part.lastLines(LOG_LINES)));
            }
        });
        return failed;
    }
}

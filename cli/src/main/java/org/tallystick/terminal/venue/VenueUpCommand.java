package org.tallystick.terminal.venue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.OwnerOnly;
import org.tallystick.client.relay.TransferAudit;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.local.DetachedJvm;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.Waiting;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally venue up}. */
@Command(
        name = "up",
        description = {
            "Starts all that the venue file names, and waits until it is ready.",
            "It creates each part's participant and key. Repeat it after a crash, a reboot or an edit: it starts what is",
            "missing, stops what was removed, and restarts what changed, one by one. The parts outlive this command.",
            "Of several hosts, it starts this one. If the exchange still lacks other hosts, the start continues in the background."
        },
        exitCodeList = {
            "0:every part is ready, or this host waits for the others",
            "1:a part is not, and the end of its log is shown; the nodes' data or the backup is missing; another site has taken over; or a restart would lose the majority",
            "2:the file is wrong or unlike another host's, or a port is taken; nothing was changed"
        },
        footer = {"  tally venue up", "  tally venue up --restart http"})
final class VenueUpCommand extends VenueJob {
    private static final int LOG_LINES = 10;
    private static final int SETUP_ATTEMPTS = 3;

    /** At a venue's first start, each host leaves the setup to the one before it in the list for this long. */
    private static final Duration SETUP_TURN = Duration.ofSeconds(20);

    private static final long PROBE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    @Option(
            names = "--restart",
            paramLabel = "PART",
            split = ",",
            description = "Also restart this part, this kind of part, or 'all'.")
    private List<String> restarts = List.of();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait at each step; default: ${DEFAULT-VALUE}.")
    private int timeout = 120;

    @Option(
            names = "--force",
            description =
                    "With hosts: restart a node although trading pauses, apply a file or key that differs from another"
                            + " host's, and start a restored node without the others.")
    private boolean isForced;

    @Option(names = HostStart.OPTION, hidden = true)
    private boolean awaitsHosts;

    @Mixin
    private OperatorKeyOption operator;

    private final List<String> failures = new ArrayList<>();
    private Venue venue;
    private boolean hasNewShards;

    @Override
    int run() throws IOException {
        check(timeout > 0, "--timeout " + timeout + ": expected 1 or more");
        try (OperatorDesk desk = operator.desk(commands(), folder())) {
            if (awaitsHosts) {
                awaitHosts();
            } else {
                checkBeforeFirstLock();
            }
            return locked(() -> {
                int exitCode = awaitsHosts ? startParts(desk) : apply(desk);
                if (venue.exportFile() != null && Files.exists(venue.exportFile())) {
                    new KnownStores(venue.folder).add(venue.exportFile(), this::warn);
                }
                VenueKeys keys = new VenueKeys(venue);
                if (exitCode == ExitCodes.DONE && !Waiting.until(Duration.ofSeconds(timeout), keys::hasSealKeys)) {
                    warn(keys.folder() + " lacks the key of a seal that has not signed yet: repeat " + command("up"));
                }
                if (hasOperatorKey() && keys.collect()) {
                    report("Copy " + keys.folder()
                            + " to a safe place: with it and the backup, the venue can be restored.");
                }
                return exitCode;
            });
        }
    }

    /** A wrong file must not even leave a lock file. Once that exists, another run may be taking the ports. */
    private void checkBeforeFirstLock() throws IOException {
        Path lock = folder().resolve(LOCK);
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
        venue = read();
        venue.requireHost();
        chosen(venue, restarts);
        VenueChecks checks = new VenueChecks(venue);
        checks.checkFile(commands());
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
        new KnownStores(venue.folder).check(venue, readApplied());
        OwnerOnly.claimDirectory(venue.folder);
        return warnings;
    }

    private List<PartProcess> running() throws IOException {
        return PartProcess.all(venue.folder);
    }

    private int apply(OperatorDesk desk) throws IOException {
        readAndCheck().forEach(this::warn);
        hasNewShards = ShardFile.in(venue.folder)
                .filter(known -> known.entries().size() < venue.file.shards)
                .isPresent();
        new VenueKeys(venue).createFolder();
        VenueNodes nodes = nodes();
        List<Part> dueNodes = nodes.due(chosen(venue, restarts), running());
        if (venue.isSpread() && !isForced) {
            new OtherHosts(venue).takeTurn(dueNodes, Duration.ofSeconds(timeout), this::report);
        }
        VenueFile before = readApplied().file;
        new KnownStores(venue.folder).create();
        nodes.prepare();
        venue.file.changesSince(before).forEach(this::report);
        AtomicFile.ownerOnly(venue.folder.resolve(Venue.APPLIED))
                .forced()
                .write(venue.file.conf.text().getBytes(StandardCharsets.UTF_8));
        boolean hasUnits = running().stream().anyMatch(PartProcess::isUnit);
        if (venue.isSpread()) {
            HostStart.cancel(venue.folder);
            HostNote.of(venue).restarting(!dueNodes.isEmpty() && !hasUnits).write(venue);
        }
        if (hasUnits) {
            return leaveToSystemd(nodes, desk);
        }
        if (venue.isSpread()) {
            return startHost(dueNodes, desk);
        }
        List<Part> started = nodes.startMissing();
        nodes.restart(dueNodes.stream().filter(node -> !started.contains(node)).toList());
        failures.addAll(nodes.await());
        return startParts(desk);
    }

    private VenueNodes nodes() {
        return new VenueNodes(venue, Duration.ofSeconds(timeout), this::report);
    }

    private int startHost(List<Part> dueNodes, OperatorDesk desk) throws IOException {
        if (isForced) {
            venue.parts(PartKind.NODE)
                    .forEach(node -> RestorePoint.advance(venue.nodeFolder(node), RestorePoint.Stage.UNCHECKED));
        }
        HostStart start = new HostStart(venue);
        Optional<String> obstacle;
        try {
            nodes().restartOwn(dueNodes);
            nodes().startMissing();
            obstacle = start.awaitClusters(Duration.ofSeconds(timeout));
        } finally {
            HostNote.of(venue).write(venue);
        }
        if (obstacle.isEmpty() && !hasOperatorKey() && !Waiting.until(SETUP_TURN, start::areKeysRegistered)) {
            obstacle = Optional.of("no host with the operator's key has registered the keys of these parts");
        }
        if (obstacle.isEmpty()) {
            return startParts(desk);
        }
        List<String> options = new ArrayList<>(List.of("--timeout=" + timeout));
        restarts.forEach(name -> options.add("--restart=" + name));
        if (hasOperatorKey()) {
            options.add("--key=" + operator.file(venue.folder).toAbsolutePath());
        }
        Path log = start.continueInBackground(commands().mainClass(), options);
        say("%s waits for the other hosts: %s.", venue.host, obstacle.get());
        say("Run %s there. This host's other parts then start by themselves; see %s.", command("up"), log);
        return ExitCodes.DONE;
    }

    private boolean hasOperatorKey() {
        return !venue.isSpread() || Files.exists(operator.file(venue.folder));
    }

    /** In the background, and without the lock. The file may be edited meanwhile, so this takes the applied one. */
    private void awaitHosts() throws IOException {
        venue = readApplied();
        HostStart start = new HostStart(venue);
        while (!start.look() || !hasOperatorKey() && !start.areKeysRegistered()) {
            LockSupport.parkNanos(5 * PROBE_PAUSE_NS);
        }
    }

    /** Starts all but the nodes, which are ready. */
    private int startParts(OperatorDesk desk) throws IOException {
        boolean isFirstStart = !venue.hasBegun(0);
        List<Part> due = new ArrayList<>(chosen(venue, restarts));
        for (int shard = 0; shard < venue.file.shards; shard++) {
            Files.writeString(venue.folder(shard).resolve(Venue.BEGUN), "");
        }
        if (nodes().isRetired(this::warn)) {
            warn(adviceOn(SiteState.RETIRED));
            return ExitCodes.FAILED;
        }
        PartProcess.stop(running().stream().filter(this::isRemoved).toList(), this::report);
        if (venue.isSpread()) {
            HostNote.of(venue).write(venue);
        }
        if (venue.isSpread() && isFirstStart) {
            Waiting.until(
                    SETUP_TURN.multipliedBy(venue.file.hosts.all().indexOf(venue.host)),
                    new HostStart(venue)::areKeysRegistered);
        }
        due.addAll(setUp(desk));
        continueBackups();
        startServers(due);
        setPriorities();
        if (hasNewShards) {
            warn("new shards lack the customers and assets. 'tally shards check' prints the commands that add them");
        }
        if (!failures.isEmpty()) {
            failures.forEach(this::warn);
            warn("the other parts keep running. Fix the cause, and repeat " + command("up"));
            return ExitCodes.FAILED;
        }
        say(
                "%s is up: %s ready. Keys are required.",
                venue.isSpread() ? venue.host : "The venue", Wording.count(venue.parts.size(), "part"));
        venue.parts.stream().filter(Part::isGateway).forEach(part -> say("  %-8s %s", part.name(), Venue.url(part)));
        venue.ownCertificate()
                .ifPresent(file -> say(
                        "%s must trust %s, as with --tls-ca.",
                        VenueSecrets.usesSelfSigned(venue) ? "Clients" : "Binary clients", file));
        for (int shard = 0; shard < venue.file.shards; shard++) {
            if (venue.cluster(shard).filter(LocalCluster::holdsMoney).isPresent()) {
                warn(TransferAudit.holdOf(shard));
            }
        }
        Stream.ofNullable(adviceOn(venue.siteState())).forEach(this::report);
        return ExitCodes.DONE;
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
    private List<Part> setUp(OperatorDesk desk) throws IOException {
        try (desk) {
            Set<PartKey> renewed = hasOperatorKey() ? setUp(desk, venue.isSpread() ? SETUP_ATTEMPTS : 1) : Set.of();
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
    private Set<PartKey> setUp(OperatorDesk desk, int attempts) throws IOException {
        try {
            VenueSetup setup = new VenueSetup(venue, desk, this::report);
            Set<PartKey> renewed = setup.registerKeys();
            setup.addInstruments();
            return renewed;
        } catch (IllegalStateException e) {
            if (attempts == 1) {
                throw e;
            }
            return setUp(desk, attempts - 1);
        }
    }

    /** A process that is started here would take the port of a unit, and nobody would supervise it. */
    private int leaveToSystemd(VenueNodes nodes, OperatorDesk desk) throws IOException {
        List<Part> due = new ArrayList<>(chosen(venue, restarts));
        due.addAll(setUp(desk));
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
        failures.forEach(this::warn);
        report("systemd runs this venue, so this command only updates settings and keys.");
        if (!differing.isEmpty()) {
            warn("install the output of " + command("units") + " again, and use systemctl to restart or stop: "
                    + String.join(", ", differing));
        }
        return differing.isEmpty() && failures.isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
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
                PartProcess.stop(inPlaceOf(part, running()), this::report);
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
                .start(commands().mainClass(), venue.file.heap(part.kind()), flags, part.arguments(), venue.secrets());
        report(part.name() + " started");
        return process::isAlive;
    }

    /** Waits until parts are ready, and returns the kinds of those that are not. */
    private Set<PartKind> await(Map<Part, BooleanSupplier> parts) {
        Set<PartKind> failed = EnumSet.noneOf(PartKind.class);
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeout);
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
                        + (isRunning.getAsBoolean() ? " is not ready after " + timeout + " s: " + why : " has exited")
                        + ". " + part.log() + " ends with\n  " + String.join("\n  ", part.lastLines(LOG_LINES)));
            }
        });
        return failed;
    }
}

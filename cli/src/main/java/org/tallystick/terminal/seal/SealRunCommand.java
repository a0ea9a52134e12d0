package org.tallystick.terminal.seal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealState;
import org.tallystick.archive.seal.SealServer;
import org.tallystick.archive.seal.SealSource;
import org.tallystick.archive.seal.SealTerms;
import org.tallystick.archive.seal.SealWriter;
import org.tallystick.archive.seal.Sealer;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.gateway.common.Probes;
import org.tallystick.gateway.common.StreamLag;
import org.tallystick.metrics.Metrics;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Member;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.terminal.console.ClusterWait;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.MetricsPages;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.ServerOptions;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.venue.KnownStores;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally seal run}: adds new events to the seal, once or until Ctrl-C. */
@Command(
        name = "run",
        description = {
            "Adds the new events to the seal's tree, and signs a checkpoint.",
            "An event counts once a majority of the named nodes have given the same bytes. The command may be killed",
            "at any moment, and continues from its last checkpoint. docs/operating/seal.md says what a seal proves."
        },
        exitCodeList = {
            "0:the events so far are sealed",
            "1:no majority agrees, or the record does not continue the seal",
            "130:stopped by Ctrl-C"
        },
        footer = {
            "  tally seal run --cluster target/c3 --follow",
            "  tally seal run --cluster target/c3 --dir /backup/c3 --follow",
            "  tally seal run --members a:9000,b:9000,c:9000 --key view.key --seal seal --name exchange.example.com"
        })
final class SealRunCommand extends TallyCommand {
    @Mixin
    private SealOptions options;

    @Option(
            names = {"-f", "--follow"},
            description = "Continue until Ctrl-C, with a checkpoint at the end of each event block.")
    private boolean isFollowing;

    @Option(
            names = "--signing-key",
            paramLabel = "FILE",
            description = "The seal's private key, as 'tally keys new' writes it; default: one in the seal's"
                    + " folder, created on first use.")
    private Path signingKey;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Prefix of the origin of a new seal; default: tallystick.")
    private String name;

    @Option(
            names = "--generation",
            paramLabel = "N",
            description =
                    "Begin a new tree from event 1, unless that was done for this number. The old one stays in a folder. A restore does not need this.")
    private Integer generation;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for a majority; default: ${DEFAULT-VALUE}.")
    private int timeout = 15;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "With --follow: serve the seal to the --sealer of gateways, which prove a key with the role"
                    + " view. It is not encrypted, so use a private network.")
    private String listen;

    @Mixin
    private MetricsPages pages;

    @Override
    public Integer call() throws Exception {
        options.requireEvents();
        check(generation == null || generation > 0, "--generation " + generation + ": expected 1 or more");
        check(isFollowing || !pages.isGiven(), "--metrics needs --follow");
        check(timeout > 0, "--timeout " + timeout + ": expected 1 or more");
        Path folder = options.folder();
        SealTerms terms =
                checked("", () -> new SealTerms(folder, signingKey, name, generation == null ? 0 : generation));
        checkFolders();
        SealServer server = listen == null ? null : serve(folder);
        try (server;
                MetricsPages open = pages.needs(folder)
                        .page(Probes.CHECKPOINT, () -> checkpointIn(folder))
                        .open()) {
            if (open.isGiven()) {
                say("Metrics at %s", open.url());
            }
            return isFollowing
                    ? open.retryingWrites(() -> false, this::warn, () -> sealFromSources(terms))
                    : sealFromSources(terms);
        }
    }

    private SealServer serve(Path folder) {
        List<Member> members = options.archives().stream()
                .map(archive -> Member.ofArchive(archive.host(), archive.port()))
                .toList();
        check(isFollowing && !members.isEmpty(), "--listen needs --follow, and running nodes that check the keys");
        InetSocketAddress named = checked("--listen ", () -> ServerOptions.address(listen));
        try {
            return new SealServer(
                    folder,
                    new InetSocketAddress(named.getHostString(), named.getPort()),
                    client -> RemoteCluster.refusalOf(members, client));
        } catch (IOException e) {
            throw new IllegalStateException("--listen cannot bind " + listen + ": " + e.getMessage(), e);
        }
    }

    private static String checkpointIn(Path folder) {
        try {
            return Files.readString(folder.resolve(SealFolder.CHECKPOINT));
        } catch (IOException e) {
            return "";
        }
    }

    private int sealFromSources(SealTerms terms) throws Exception {
        List<SealSource> named = folders(options.dirs());
        List<SealSource> backup = folders(options.backup());
        List<SealSource> purged = named.isEmpty() ? backup : named;
        LocalCluster local = options.local();
        if (local != null && !isFollowing && !local.isSpread() && !local.isAnyRunning()) {
            return seal(
                    terms, folders(local.nodes().stream().map(LocalNode::folder).toList()), purged);
        }
        List<ArchiveAddress> archives = options.archives();
        if (archives.isEmpty()) {
            return seal(terms, named, backup);
        }
        // Nothing is open yet that Ctrl-C would have to close.
        String replies = isFollowing
                ? new ClusterWait(() -> false, pages::notReady, this::warn)
                        .untilRouted(() -> ArchiveAddress.replyChannel(archives))
                : ArchiveAddress.replyChannel(archives);
        try (ClientDriver driver = ClientDriver.launch(Threading.AUTO)) {
            EventStreamConfig config = EventStreamConfig.of(
                            driver.folder(),
                            archives.stream().map(ArchiveAddress::channel).toList())
                    .key(archives.get(0).key())
                    .idle(driver.idleStrategy())
                    .responsesTo(replies)
                    .paced();
            return seal(terms, SealSource.ofNodes(() -> config), purged);
        }
    }

    /** One host that is unknown at present must not keep the others from being read. */
    private void checkFolders() throws IOException {
        Set<Path> seen = new HashSet<>();
        for (Path dir : options.dirs()) {
            Backup.orNode(dir).close();
            check(seen.add(dir.toRealPath()), "--dir " + dir + " is named twice, and would count twice");
        }
        if (options.isBackupNamed() && !isFollowing) {
            Backup.orNode(options.backup().get(0)).close();
        } else if (options.isBackupNamed()
                && !Files.isDirectory(options.backup().get(0))) {
            // A backup that starts at the same time has not made its folder yet.
            warn("--backup " + options.backup().get(0) + " does not exist yet");
        }
    }

    private void copyFromBackup(Path target) throws IOException {
        for (Path dir : Stream.concat(options.dirs().stream(), options.backup().stream())
                .toList()) {
            if (Backup.isOne(dir) && Backup.hasIncrement(dir)) {
                try (Backup backup = Backup.open(dir)) {
                    if (backup.attachments().restoreSeal(target)) {
                        say("The seal's folder is empty; reading the copy in %s.", dir);
                        return;
                    }
                }
            }
        }
        if (generation == null && options.local() != null && knownStores().has(options.folder())) {
            throw new IllegalStateException("the seal in " + options.folder() + " is missing, and no backup has a copy."
                    + " Mount its disk, put a copy back, or name a backup with --backup. To seal again from event 1,"
                    + " run 'tally seal run' once with --generation 1 and its --signing-key");
        }
    }

    private KnownStores knownStores() {
        return new KnownStores(options.local().folder());
    }

    private static List<SealSource> folders(List<Path> dirs) {
        return dirs.stream()
                .map(dir -> SealSource.of(dir.toString(), () -> Backup.orNode(dir)))
                .toList();
    }

    private int seal(SealTerms terms, List<SealSource> nodes, List<SealSource> backups) throws Exception {
        try (SealWriter writer = SealWriter.open(terms, this::copyFromBackup)) {
            Progress progress = progress("sealing", "events");
            long before = writer.state() == null ? 0 : writer.state().size();
            Sealer sealer = new Sealer(writer, Duration.ofSeconds(timeout), progress);
            if (options.local() != null) {
                Runnable note = () -> knownStores().add(terms.folder(), this::warn);
                sealer.onFirstCheckpoint(note);
                if (before > 0) {
                    note.run();
                }
            }
            StreamLag lag = new StreamLag(Clock.systemUTC());
            pages.metrics(() -> metrics(sealer.status(), lag));
            pages.readiness(sealer::obstacle);
            if (isFollowing) {
                say("Sealing into %s from event %,d on. Ctrl-C stops it.", terms.folder(), before + 1);
            }
            return untilCtrlC(sealer::stop, Duration.ofSeconds(10), () -> {
                try (progress) {
                    sealer.run(nodes, backups, isFollowing);
                }
                report(writer);
                return ExitCodes.DONE;
            });
        }
    }

    private static String metrics(Sealer.Status status, StreamLag lag) {
        Metrics metrics = new Metrics("seal")
                .add("checkpoint_event_sequence", "Last event that a signed checkpoint covers.", status.signedSeq())
                .add("checkpoint_timestamp_seconds", "Log time of that event.", status.signedTimeNs() / 1e9);
        lag.advance(status.eventSeq(), status.eventTimeNs());
        lag.addTo(metrics);
        return metrics.text();
    }

    private void report(SealWriter writer) {
        SealState state = writer.state();
        if (state == null) {
            say("Nothing is sealed: the exchange has no genesis yet.");
            return;
        }
        say("Sealed      %,d events, %,d of them new", state.size(), writer.added());
        say("Origin      %s", state.checkpoint().origin());
        say("Checkpoint  %s", writer.folder().resolve(SealFolder.CHECKPOINT));
        say("Public key  %s", writer.folder().resolve(SealFolder.PUBLIC_KEY));
    }
}

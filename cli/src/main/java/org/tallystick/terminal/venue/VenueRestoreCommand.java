package org.tallystick.terminal.venue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.archive.backup.Attachments;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.BackupBranch;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.Phrases;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalShards;
import org.tallystick.terminal.backup.ClusterRestore;
import org.tallystick.terminal.backup.RestoreOptions;
import org.tallystick.terminal.backup.RestorePlan;
import org.tallystick.terminal.backup.SavedSettings;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.venue.ConfFile;
import org.tallystick.venue.HostStart;
import org.tallystick.venue.Part;
import org.tallystick.venue.PartKind;
import org.tallystick.venue.PartProcess;
import org.tallystick.venue.SettingFiles;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueChecks;
import org.tallystick.venue.VenueFile;
import org.tallystick.venue.VenueFolder;
import org.tallystick.venue.VenueHosts;
import org.tallystick.venue.VenueKeys;
import org.tallystick.venue.VenueSecrets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally venue restore}. */
@Command(
        name = "restore",
        description = {
            "Brings back a venue, or its lost shards, from the backup and the keys.",
            "It verifies all backups first, says what is lost, and overwrites no data. If it is interrupted, repeat it.",
            "The market starts closed, until 'tally venue open'.",
            "With hosts, run it on each node's host, from the same copy of the backup."
        },
        exitCodeList = {
            "0:restored; 'tally venue up' comes next",
            "1:the backup is damaged or of another exchange, no shard is lost, the old site is running, or the settings are weaker",
            "2:usage error"
        },
        footer = {
            "  tally venue restore --take-over --from /mnt/backup --keys /mnt/safe/keys",
            "  tally venue restore --from /mnt/backup --dir copy --set ports=21000 --set http=8081 --set fix=off"
        })
final class VenueRestoreCommand extends VenueJob {
    private static final String BACKUP = "backup";

    @Option(
            names = "--from",
            paramLabel = "DIR",
            required = true,
            description = "The venue's backup, or that of one shard.")
    private Path from;

    @Option(
            names = "--last-complete",
            description = "Use the increments before the first one with a missing or damaged file.")
    private boolean takesLastComplete;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Another value for venue.conf; can be repeated.")
    private Map<String, String> values = new LinkedHashMap<>();

    @Mixin
    private RestoreOptions options;

    private final Map<RestorePlan, ClusterRestore> lost = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private Venue venue;
    private SavedSettings saved;
    private Path keys;

    @Override
    int run() throws IOException {
        options.checkUsage();
        try (Progress progress = progress("restoring", "bytes")) {
            List<RestorePlan> plans = plans(progress);
            readVenue(plans);
            checkAll(plans);
            if (!options.isDryRun) {
                writeFile();
                directory().locked(this::warn, this::restore);
            }
        }
        for (RestorePlan plan : lost.keySet()) {
            plan.report().forEach(line -> report((venue.isSharded() ? "shard " + plan.shard + ": " : "") + line));
        }
        sayAll(notes);
        if (!options.isDryRun) {
            String dir = Phrases.quoted(directory().named().toString());
            if (venue.isSpread()) {
                report("first: run the same command on the other nodes' hosts, from the same copy of the backup");
            }
            report("next: tally venue up --dir " + dir + (venue.isSpread() ? "   # on each host" : ""));
            if (venue.isSharded()) {
                report(RestorePlan.reconcileAdvice("--cluster " + dir));
            }
            sayAll(RestoreOptions.openAdvice("venue", "--dir " + dir));
        }
        return ExitCodes.DONE;
    }

    private List<RestorePlan> plans(Progress progress) throws IOException {
        List<Path> shards = IntStream.range(0, LocalShards.MOST)
                .mapToObj(shard -> from.resolve("shard-" + shard))
                .filter(Files::isDirectory)
                .toList();
        check(
                options.toEvent == null || shards.size() < 2,
                "--to-event counts in one shard: name that shard's backup, or use --to-time");
        List<RestorePlan> plans = new ArrayList<>();
        for (Path folder : shards.isEmpty() ? List.of(from) : shards) {
            Backup backup = Backup.open(folder, takesLastComplete, progress);
            if (!takesLastComplete) {
                backup.verify(progress);
            }
            RestorePlan plan = new RestorePlan(backup, options, progress);
            if (!shards.isEmpty()) {
                plan.checkShard(Integer.parseInt(folder.getFileName().toString().replace("shard-", "")), "its place");
            }
            plans.add(plan);
            plan.checkSameExchangeAs(plans.get(0));
        }
        for (Path folder : options.later) {
            try (NodeSource record = Backup.orNode(folder)) {
                long clusterId = EventReader.clusterId(record);
                plans.stream()
                        .filter(plan -> plan.span.clusterId() == clusterId)
                        .findFirst()
                        .orElse(plans.get(0))
                        .readLater(folder);
            }
        }
        return plans;
    }

    /** A file that is in place counts, and else the newest in the backups. */
    private void readVenue(List<RestorePlan> plans) throws IOException {
        Path folder = Files.exists(directory().named())
                ? directory().named().toRealPath()
                : directory().named().toAbsolutePath().normalize();
        Path file = folder.resolve(VenueFolder.FILE);
        RestorePlan newest = Collections.max(plans, Comparator.comparing(plan -> plan.backup.createdAt()));
        saved = newest.saved;
        byte[] text = saved.files.get(VenueFolder.FILE);
        if (text == null && Files.notExists(file)) {
            throw new IllegalStateException(from + " has no " + VenueFolder.FILE + ". Write one with "
                    + directory().command("init")
                    + ", and repeat this command; or restore a plain cluster with 'tally backup restore'");
        }
        ConfFile before =
                text == null ? ConfFile.read(file) : new ConfFile(file, new String(text, StandardCharsets.UTF_8));
        ConfFile conf = Files.exists(file) ? ConfFile.read(file) : before;
        venue = new Venue(folder, conf);
        if (Files.notExists(file) && (options.isDrill || saved.existsBeside(venue.folder(newest.shard)))) {
            // A copy must not write to the backup or the store of the original.
            conf = venue.file.backup == null ? conf : conf.with(BACKUP, BACKUP);
            conf = venue.file.export == null ? conf : conf.with("export", "duckdb:export.duckdb");
        }
        for (Map.Entry<String, String> each : values.entrySet()) {
            conf = conf.with(each.getKey(), each.getValue());
        }
        venue = new Venue(folder, withNewHosts(conf, new VenueFile(before).hosts));
        venue.requireHost();
        check(
                venue.runsHere(PartKind.NODE),
                venue.host
                        + " runs no node. Restore the nodes' hosts, copy the venue's files from one of them, and run "
                        + directory().command("up"));
        notes.addAll(venue.file.changesSince(new VenueFile(before)));
        Path inPlace = new VenueKeys(venue).folder();
        keys = options.keys == null && Files.exists(inPlace.resolve(LocalCluster.DEVELOPMENT_KEY))
                ? inPlace
                : options.keys;
    }

    /** Lets the other keys follow {@code --set hosts}: each new host takes the place of the old one at its position. */
    private ConfFile withNewHosts(ConfFile given, VenueHosts old) {
        ConfFile conf = given;
        List<String> hosts = VenueHosts.split(conf.get(VenueHosts.KEY, ""));
        boolean isSpread = VenueHosts.areNamed(conf);
        for (PartKind kind : values.containsKey(VenueHosts.KEY) ? PartKind.values() : new PartKind[0]) {
            String key = VenueHosts.keyOf(kind);
            List<String> named = VenueHosts.split(conf.get(key, VenueHosts.ALL));
            if (!values.containsKey(key) && old.all().containsAll(named)) {
                conf = conf.with(
                        key,
                        isSpread && hosts.size() == old.all().size()
                                ? named.stream()
                                        .map(host -> hosts.get(old.all().indexOf(host)))
                                        .collect(Collectors.joining(", "))
                                : VenueHosts.ALL);
            }
        }
        // The old file's statement about its network does not cover other hosts.
        if (!old.all().containsAll(hosts)
                && conf.line(VenueHosts.PRIVATE_NETWORK) > 0
                && !values.containsKey(VenueHosts.PRIVATE_NETWORK)) {
            conf = conf.with(VenueHosts.PRIVATE_NETWORK, "false");
        }
        if (isSpread && values.containsKey(VenueHosts.KEY) && !values.containsKey(VenueFile.NODES)) {
            conf = conf.with(VenueFile.NODES, Integer.toString(VenueHosts.nodesOf(conf)));
        }
        if (isSpread && conf.line(VenueFile.BOOTSTRAP_KEY) == 0 && !saved.bootstrapKeys.isEmpty()) {
            conf = conf.with(VenueFile.BOOTSTRAP_KEY, String.join(",", saved.bootstrapKeys));
        }
        return conf;
    }

    private void checkAll(List<RestorePlan> plans) throws IOException {
        new ValueChecks(venue, commands())
                .check(values.keySet())
                .forEach(problem -> notes.add("first: correct " + problem));
        new VenueChecks(venue).checkWithoutSecrets();
        for (RestorePlan plan : plans) {
            if (plan.shard >= venue.file.shards || plan.saved.isShard() && !venue.isSharded()) {
                throw new IllegalStateException(
                        plan.backup.name() + " is a backup of shard " + plan.shard + " of several, and the venue has "
                                + Phrases.count(venue.file.shards, "shard") + ". Nothing was written");
            }
            ClusterRestore restore = new ClusterRestore(plan, venue.folder(plan.shard), venue.isSharded());
            if (venue.isSpread()) {
                restore.onHost(venue.spread(plan.shard), venue.runsHere(PartKind.SEAL));
            }
            if (plans.size() > 1 && restore.holdsData()) {
                restore.checkSameExchange();
                notes.add("shard " + plan.shard + " has its data, and stays as it is");
            } else {
                checkShard(plan, restore);
                lost.put(plan, restore);
            }
        }
        if (lost.isEmpty()) {
            throw new IllegalStateException(
                    "every shard holds data, and a restore overwrites nothing. Stop the venue, and move the node folders of a shard away");
        }
        IntStream.range(0, venue.file.shards)
                .filter(shard ->
                        venue.cluster(shard).isEmpty() && plans.stream().noneMatch(plan -> plan.shard == shard))
                .forEach(shard -> notes.add("first: restore shard " + shard + " too, whose backup is not in " + from));
    }

    private void checkShard(RestorePlan plan, ClusterRestore restore) throws IOException {
        if (venue.isSharded()) {
            plan.markAsShard();
        }
        Map<String, String> wanted = new TreeMap<>(Map.of(
                SavedSettings.NODES,
                Integer.toString(venue.file.nodes),
                SavedSettings.DURABILITY,
                venue.file.durability,
                SavedSettings.BASE_PORT,
                Integer.toString(venue.members(plan.shard).get(0).basePort())));
        if (venue.file.threading != null) {
            wanted.put(SavedSettings.THREADING, venue.file.threading);
        }
        venue.nodeSettings().forEach((key, value) -> wanted.put(SavedSettings.SET + key, value));
        if (venue.runsHere(PartKind.BACKUP) && !isOwnBackup(plan)) {
            plan.alsoMark(venue.backup(plan.shard));
        }
        restore.check(wanted, keys);
        plan.checkNotWeaker(venue.folder.resolve(VenueFolder.FILE), wanted);
        if (hasOtherBackup(plan)) {
            Backup own = Backup.open(venue.backup(plan.shard));
            if (own.clusterId() != plan.span.clusterId()) {
                throw new IllegalStateException("the venue's backup " + own.name() + " is of cluster " + own.clusterId()
                        + ", and " + plan.backup.name() + " of cluster " + plan.span.clusterId()
                        + ". Nothing was written. Name the right one, or add --set backup=DIR");
            }
            notes.add(own.name() + " ends with event " + own.manifest().eventSeq() + " of "
                    + own.manifest().recordTime() + ". If that is later, you may prefer to restore it");
        }
    }

    /** Whether the venue's own backup has increments that the restored one lacks. */
    private boolean hasOtherBackup(RestorePlan plan) throws IOException {
        return venue.hasBackup(plan.shard)
                && !isOwnBackup(plan)
                && !BackupBranch.isBeginningOf(plan.backup, venue.backup(plan.shard));
    }

    private boolean isOwnBackup(RestorePlan plan) throws IOException {
        return venue.hasBackup(plan.shard) && Files.isSameFile(venue.backup(plan.shard), plan.backup.path());
    }

    /** The marks come first: with the file alone, {@code up} would begin a new exchange. */
    private void writeFile() throws IOException {
        for (ClusterRestore restore : lost.values()) {
            restore.reserve();
        }
        Path file = venue.folder.resolve(VenueFolder.FILE);
        for (int shard = 0; shard < venue.file.shards && Files.notExists(file); shard++) {
            Attachments.addMissing(venue.folder(shard), Map.of(Venue.BEGUN, new byte[0]));
        }
        if (Files.notExists(file) || !values.isEmpty() || venue.isSpread()) {
            AtomicFile.ownerOnly(file).forced().write(venue.file.conf.text());
        }
    }

    private int restore() throws IOException {
        stopReaders();
        VenueKeys own = new VenueKeys(venue);
        own.createFolder();
        if (keys != null) {
            own.restoreFrom(keys);
        }
        if (venue.isSpread()) {
            HostStart.cancel(venue.folder);
            new VenueSecrets(venue).addCookieSecret();
        }
        Attachments.addMissing(
                venue.folder,
                Map.of(SettingFiles.VENUE_LISTED, saved.files.getOrDefault(SettingFiles.VENUE_LISTED, new byte[0])));

        for (Map.Entry<RestorePlan, ClusterRestore> each : lost.entrySet()) {
            continueBackup(each.getKey());
            each.getValue().run();
        }
        return ExitCodes.DONE;
    }

    /** Those whose files change here. The other shards keep trading. */
    private void stopReaders() throws IOException {
        List<String> names = venue.parts.stream()
                .filter(part -> part.kind() == PartKind.EXPORT
                        || lost.keySet().stream().anyMatch(plan -> plan.shard == part.shard()))
                .map(Part::name)
                .toList();
        List<PartProcess> running = PartProcess.all(directory().folder()).stream()
                .filter(each -> names.contains(each.name()))
                .toList();
        if (running.stream().anyMatch(PartProcess::isUnit)) {
            throw new IllegalStateException("systemd runs this venue: stop its target, and repeat this command");
        }
        PartProcess.stop(running, notes::add);
    }

    /** The venue's backup must reach back as far as the restored one, because the nodes may not. */
    private void continueBackup(RestorePlan plan) throws IOException {
        if (!venue.runsHere(PartKind.BACKUP)) {
            return;
        }
        boolean hasOther = hasOtherBackup(plan);
        if (isOwnBackup(plan)) {
            BackupBranch.dropLater(plan.backup)
                    .ifPresent(kept -> notes.add(
                            "the backup continues before the damaged increment; " + kept + " keeps all that it held"));
        } else if (!hasOther) {
            BackupBranch.copy(plan.backup, venue.backup(plan.shard));
            notes.add("the backup continues in " + venue.backup(plan.shard) + ", as " + VenueFolder.FILE + " says; "
                    + plan.backup.name()
                    + (options.takesOver && !options.isDrill ? " gets only the mark" : " is not written to"));
        }
        if (hasOther || plan.span.logTo() < plan.backup.committed()) {
            Files.writeString(venue.folder(plan.shard).resolve(Venue.RESTORED_EARLIER), "");
            notes.add(venue.backup(plan.shard)
                    + " will keep the events that were left out under superseded/. Begin a new off-site copy");
        }
    }
}

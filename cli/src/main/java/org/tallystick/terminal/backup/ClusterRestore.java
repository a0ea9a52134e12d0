package org.tallystick.terminal.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.archive.backup.AttachmentSources;
import org.tallystick.archive.backup.Attachments;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.restore.Restore;
import org.tallystick.base.OwnerOnly;
import org.tallystick.base.Phrases;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.StoredThreading;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.LocalShards;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.node.storage.StorageException;
import org.tallystick.venue.SettingFiles;

/**
 * Restores a cluster's directory: keys, settings, seal, tokens, and last the nodes. It adds only what is missing, so it can be
 * interrupted anywhere and repeated.
 */
public final class ClusterRestore {
    private final RestorePlan plan;
    private final SavedSettings saved;
    private final Path folder;

    /** The directory of all shards, or else the cluster's own. */
    private final Path root;

    private final SortedMap<String, String> settings;
    private final Map<String, byte[]> keys = new TreeMap<>();

    /** Those that the backup's cluster knew, for a takeover. An earlier attempt may have created others. */
    private final List<SigningKey> oldKeys = new ArrayList<>();

    /** Null unless only this machine's node is restored. */
    private LocalCluster.Spread spread;

    private boolean restoresSeal = true;

    /** @param isInShards whether the directory above is known to be that of its shards */
    public ClusterRestore(RestorePlan plan, Path cluster, boolean isInShards) throws IOException {
        this.plan = plan;
        saved = plan.saved;
        folder = cluster.toAbsolutePath().normalize();
        root = isInShards || hasLostShardFile() ? folder.getParent() : SettingFiles.rootOf(folder);
        settings = SettingFiles.properties(folder.resolve(SettingFiles.CLUSTER));
        StoredThreading.decode(settings);
    }

    /** Whether the backup's shard file would name this directory, which has none beside it. */
    private boolean hasLostShardFile() {
        String name = String.valueOf(folder.getFileName());
        return name.matches("shard-\\d{1,4}")
                && Stream.of(ShardFile.NAME, SettingFiles.CLUSTER)
                        .allMatch(file -> Files.notExists(folder.resolveSibling(file)))
                && new String(saved.files.getOrDefault(ShardFile.NAME, new byte[0]), StandardCharsets.UTF_8)
                        .lines()
                        .anyMatch((name.replace('-', '.') + ".cluster=" + name)::equals);
    }

    /** Restores only this machine's node. No key is created then, because all machines must have the same. */
    public void onHost(LocalCluster.Spread over, boolean hasSealer) {
        spread = over;
        restoresSeal = hasSealer;
    }

    Path root() {
        return root;
    }

    boolean isShard() {
        return plan.isShard() || siblings().size() > 1;
    }

    private List<ShardFile.Entry> siblings() {
        return ShardFile.in(root).map(ShardFile::entries).orElse(List.of());
    }

    /** The directories of this cluster, of its shards' root, and of the other shards. */
    private List<Path> family() {
        return Stream.concat(Stream.of(folder, root), siblings().stream().map(ShardFile.Entry::cluster))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    private List<Path> nodeFolders() {
        return (spread == null ? IntStream.range(0, NodeConfig.MAX_MEMBERS) : IntStream.of(spread.ownNode()))
                .mapToObj(id -> folder.resolve("node-" + id))
                .toList();
    }

    /** Whether a node has data that this restore has not written. */
    public boolean holdsData() {
        return !nodeFolders().stream().allMatch(node -> Restore.isEmpty(node, plan.span));
    }

    /**
     * Decides everything, and throws if anything prevents it. Writes nothing.
     *
     * @param wanted   values of {@code cluster.properties} that take the place of the backup's
     * @param keptKeys may be null
     */
    public void check(Map<String, String> wanted, Path keptKeys) throws IOException {
        checkSameExchange();
        if (!plan.options.isDryRun) {
            Restore.checkEmpty(nodeFolders(), plan.span);
            if (!settings.isEmpty() && LocalCluster.open(folder).isAnyRunning()) {
                throw new IllegalStateException(
                        folder + " has running nodes. Stop them: tally cluster stop --dir " + folder);
            }
        }
        findKeys(keptKeys);
        if (spread != null && !keys.containsKey(KeptKeys.NODES_KEY)) {
            throw new StorageException(
                    "every host needs the same " + KeptKeys.NODES_KEY + ": name the venue's keys with"
                            + " --keys. If they are lost, restore to one machine with --set hosts=off. Nothing was written");
        }
        plan.takeover.check(nodeFolders(), spread == null ? List.of() : spread.members(), oldKeys);
        if (settings.isEmpty()) {
            chooseSettings(wanted);
        } else {
            checkExisting(wanted);
        }
        plan.notes.add("access: " + AccessConfig.describe(true));
        if (spread == null
                && !plan.backup.attachments().seals().isEmpty()
                && !keys.containsKey(KeptKeys.SIGNING_KEY)
                && Files.notExists(folder.resolve(KeptKeys.SIGNING_KEY))) {
            plan.notes.add(
                    "seal: its signing key is not here. Unless you name it, the sealer creates one, whose public key you must publish");
        }
    }

    /** Throws if the directory is of another exchange or shard. */
    public void checkSameExchange() throws IOException {
        if (!root.equals(folder)) {
            plan.checkShard(
                    SettingFiles.entryOf(folder)
                            .map(ShardFile.Entry::number)
                            .orElseGet(() -> Integer.valueOf(
                                    folder.getFileName().toString().replace("shard-", ""))),
                    folder);
        }
        long clusterId = SettingsNote.readClusterId(folder);
        if (clusterId != 0 && clusterId != plan.span.clusterId()) {
            plan.rejectForeign(folder, "it last ran cluster " + clusterId);
        }
        AttachmentSources.checkSeal(folder.resolve(SealFolder.NAME), plan.span.clusterId());
        boolean hasRun = false;
        Set<String> trusted = new HashSet<>();
        for (Path each : family()) {
            hasRun |= SettingsNote.readClusterId(each) != 0;
            trusted.addAll(bootstrapKeysOf(each));
        }
        if (clusterId == 0
                && hasRun
                && !saved.bootstrapKeys.isEmpty()
                && Collections.disjoint(trusted, saved.bootstrapKeys)) {
            plan.rejectForeign(root, "its other shards have other keys");
        }
    }

    private static Set<String> bootstrapKeysOf(Path cluster) throws IOException {
        Set<String> all = new HashSet<>(SavedSettings.keysIn(
                SettingFiles.properties(cluster.resolve(SettingFiles.CLUSTER)).get(SavedSettings.BOOTSTRAP_KEY)));
        if (Files.exists(cluster.resolve(LocalCluster.DEVELOPMENT_KEY))) {
            all.add(VerifyingKey.read(cluster.resolve(LocalCluster.DEVELOPMENT_KEY))
                    .hex());
        }
        return all;
    }

    private void findKeys(Path kept) throws IOException {
        if (kept != null) {
            keys.putAll(KeptKeys.of(kept, plan));
            oldKeys.addAll(signingKeys());
            for (Map.Entry<String, byte[]> key : keys.entrySet()) {
                Path file = folder.resolve(key.getKey());
                if (Files.exists(file) && !Arrays.equals(Files.readAllBytes(file), key.getValue())) {
                    plan.progress.onNotice(file + " differs from the key in " + kept
                            + ", and stays. To replace it, delete it and repeat this command");
                }
            }
        }
        takeKeysInPlace();
        List<SigningKey> inPlace = signingKeys();
        if (inPlace.stream()
                .anyMatch(key -> saved.bootstrapKeys.contains(key.publicKey().hex()))) {
            oldKeys.addAll(inPlace);
        }
        if (spread == null && !keys.containsKey(LocalCluster.DEVELOPMENT_KEY)) {
            plan.notes.add("keys: " + root.resolve(LocalCluster.DEVELOPMENT_KEY)
                    + " is new, and administers the exchange. Registered keys and API tokens still work");
        }
    }

    private List<SigningKey> signingKeys() {
        return Stream.of(KeptKeys.NODES_KEY, LocalCluster.DEVELOPMENT_KEY)
                .filter(name -> plan.options.takesOver && keys.containsKey(name))
                .map(name -> SigningKey.parse(new String(keys.get(name), StandardCharsets.US_ASCII)))
                .toList();
    }

    /** All shards share these two. */
    private void takeKeysInPlace() throws IOException {
        for (String name : List.of(LocalCluster.DEVELOPMENT_KEY, KeptKeys.NODES_KEY)) {
            Optional<Path> present = family().stream()
                    .map(each -> each.resolve(name))
                    .filter(Files::exists)
                    .findFirst();
            if (present.isPresent()) {
                keys.put(name, Files.readAllBytes(present.get()));
            }
        }
    }

    private void checkExisting(Map<String, String> wanted) throws IOException {
        wanted.forEach((key, value) -> {
            if (SavedSettings.THREADING.equals(key) && !value.equals(settings.get(key))) {
                plan.notes.add("threading: stays " + settings.get(key) + " until a start names another");
            } else if (!key.startsWith(SavedSettings.SET) && !value.equals(settings.get(key))) {
                throw new IllegalArgumentException(folder + " was first started with " + key + " " + settings.get(key)
                        + "; you asked for " + value + ". Use a new folder for other settings");
            }
        });
        // Where the backup has no settings, those of the cluster's own directory are what held before.
        boolean isOwn = saved.requiresKeys == null
                && (SettingsNote.readClusterId(folder) == plan.span.clusterId()
                        || !Collections.disjoint(bootstrapKeysOf(folder), Restore.loggedBootstrapKeys(plan.backup)));
        if (!isOwn) {
            Map<String, String> judged = new TreeMap<>(settings);
            judged.keySet().removeIf(key -> SavedSettings.DURABILITY.equals(key) && wanted.containsKey(key));
            plan.checkNotWeaker(folder.resolve(SettingFiles.CLUSTER), judged);
        }
        plan.notes.add("settings: as in " + folder.resolve(SettingFiles.CLUSTER));
    }

    private void chooseSettings(Map<String, String> wanted) throws IOException {
        settings.putAll(Map.of(
                SavedSettings.NODES,
                Integer.toString(LocalClusterConfig.DEFAULT_NODES),
                SavedSettings.DURABILITY,
                Phrases.word(LocalClusterConfig.DEFAULT_DURABILITY),
                SavedSettings.THREADING,
                Phrases.word(LocalClusterConfig.DEFAULT_THREADING),
                "heap",
                LocalClusterConfig.NEW_CLUSTER_HEAP));
        settings.putAll(saved.cluster);
        settings.remove(SavedSettings.SET + NodeSettings.Key.ACCEPT_LOSS.text);
        settings.computeIfPresent(
                SavedSettings.SET + NodeSettings.Key.NODE_KEY.text,
                (key, file) -> Files.isReadable(Path.of(file)) ? file : null);
        settings.putAll(wanted);
        if (!wanted.containsKey(SavedSettings.BASE_PORT)) {
            settings.put(SavedSettings.BASE_PORT, Integer.toString(choosePorts()));
        }
        if (Stream.of(SavedSettings.NODES, SavedSettings.BASE_PORT)
                .anyMatch(key -> !settings.get(key).equals(saved.cluster.get(key)))) {
            settings.keySet().removeIf(key -> key.matches("(host|launcher|jvmFlags)\\.\\d"));
            settings.computeIfPresent(
                    SavedSettings.SET + NodeSettings.Key.METRICS.text,
                    (key, address) -> address.contains(":+") ? address : null);
        }
        plan.notes.add("settings: "
                + (saved.cluster.isEmpty() ? "the backup has none, so these are defaults: " : "from the backup: ")
                + Stream.of(
                                SavedSettings.NODES,
                                SavedSettings.DURABILITY,
                                SavedSettings.THREADING,
                                SavedSettings.BASE_PORT)
                        .map(key -> key + " " + settings.get(key))
                        .collect(Collectors.joining(", ")));
        String before = saved.cluster.get(SavedSettings.BASE_PORT);
        if (before != null && !before.equals(settings.get(SavedSettings.BASE_PORT))) {
            plan.notes.add("  its ports began at " + before + ": clients that name the members need the new ones");
        }
    }

    /** A copy under another name gets ports of its own, so that it can run beside the original or a second copy. */
    private int choosePorts() throws IOException {
        Set<Integer> taken = new HashSet<>();
        for (Path each : family()) {
            taken.add(basePort(SettingFiles.properties(each.resolve(SettingFiles.CLUSTER))));
        }
        boolean isSame = saved.directory != null
                && saved.directory.endsWith(folder.getFileName())
                && !saved.existsBeside(folder);

        int nodes = Integer.parseInt(settings.get(SavedSettings.NODES));
        Set<Integer> avoided = new HashSet<>(taken);
        avoided.add(isSame ? 0 : basePort(settings));
        try {
            return LocalShards.portsFor(folder, nodes, basePort(settings), avoided);
        } catch (LocalClusterException e) {
            // The range may fit only one cluster.
            return LocalShards.portsFor(folder, nodes, 0, taken);
        }
    }

    private static int basePort(Map<String, String> cluster) {
        return Integer.parseInt(cluster.getOrDefault(SavedSettings.BASE_PORT, "0"));
    }

    /** After this, no node starts here until {@link #run} has finished. */
    public void reserve() throws IOException {
        OwnerOnly.claimDirectory(root);
        int count = spread == null ? Integer.parseInt(settings.get(SavedSettings.NODES)) : 1;
        for (Path node : nodeFolders().subList(0, count)) {
            Restore.reserve(node);
        }
    }

    public void run() throws IOException {
        reserve();
        if (!root.equals(folder)) {
            addSaved(root, ShardFile.NAME);
        }
        Attachments attachments = plan.backup.attachments();
        if (restoresSeal && attachments.restoreSeal(folder.resolve(SealFolder.NAME))) {
            plan.notes.add(
                    "seal: restored to " + folder.resolve(SealFolder.NAME) + ". It continues under a new origin");
        }
        writeKeys();
        Attachments.addMissing(folder, Map.of(SettingFiles.CLUSTER, SettingsNote.bytes(settings)));
        addSaved(folder, SettingFiles.FEED);
        SettingsNote.writeClusterId(folder, plan.span.clusterId());
        attachments.restoreTokens(root.resolve(SettingFiles.GATEWAY));
        if (spread != null) {
            LocalCluster.spread(folder, spread);
        }
        LocalCluster cluster =
                LocalCluster.prepare(LocalClusterConfig.builder(folder).build());
        plan.takeover.restore(
                cluster.nodesHere().stream().map(LocalNode::config).toList(), isShard());
        if (spread != null) {
            RestorePoint.advance(nodeFolders().get(0), RestorePoint.Stage.AWAITS_ALL);
        }
    }

    /** A bootstrap key that is not at hand now may still be in use elsewhere, so it stays valid. */
    private void writeKeys() throws IOException {
        takeKeysInPlace();
        if (spread != null) {
            keys.remove(KeptKeys.SIGNING_KEY);
            Attachments.addMissing(folder, keys);
            keys.remove(KeptKeys.NODES_KEY);
            Attachments.addMissing(root, keys);
            return;
        }
        for (String name : List.of(LocalCluster.DEVELOPMENT_KEY, KeptKeys.NODES_KEY)) {
            keys.computeIfAbsent(name, any -> SigningKey.generate().pem().getBytes(StandardCharsets.US_ASCII));
        }
        Attachments.addMissing(folder, keys);
        Attachments.addMissing(root, Map.of(LocalCluster.DEVELOPMENT_KEY, keys.get(LocalCluster.DEVELOPMENT_KEY)));
        Set<String> others = new TreeSet<>(saved.bootstrapKeys);
        others.remove(
                VerifyingKey.read(folder.resolve(LocalCluster.DEVELOPMENT_KEY)).hex());
        settings.compute(
                SavedSettings.BOOTSTRAP_KEY, (key, stated) -> others.isEmpty() ? null : String.join(",", others));
    }

    private void addSaved(Path target, String name) throws IOException {
        if (saved.files.containsKey(name)) {
            Attachments.addMissing(target, Map.of(name, saved.files.get(name)));
        }
    }
}

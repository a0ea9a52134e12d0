package org.tallystick.terminal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Attachments;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.client.seal.SealKey;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.storage.StorageException;

/** The private keys in a directory that an operator has kept apart from the backup. */
final class KeptKeys {
    static final String NODES_KEY = "nodes.key";
    static final String SIGNING_KEY = SealFolder.NAME + "/signing.key";

    private KeptKeys() {}

    /** Those that belong to a backup, by their paths in a cluster's directory. Throws if they are of another exchange. */
    static Map<String, byte[]> of(Path folder, RestorePlan plan) throws IOException {
        List<Path> places = List.of(folder.resolve("shard-" + plan.shard), folder);
        Map<String, Path> found = new TreeMap<>();
        for (String name : List.of(LocalCluster.DEVELOPMENT_KEY, NODES_KEY)) {
            existing(places, name).findFirst().ifPresent(file -> found.put(name, file));
        }
        Attachments attachments = plan.backup.attachments();
        Optional<VerifyingKey> sealKey = attachments.seals().stream()
                .reduce((older, newer) -> newer)
                .flatMap(seal -> attachments.sealFile(seal.origin(), SealFolder.PUBLIC_KEY))
                .map(text -> SealKey.parse(text).key());
        Stream.of(SIGNING_KEY, "signing.key", "seal.key")
                .flatMap(name -> existing(places, name))
                .filter(file -> sealKey.map(read(file).publicKey()::equals).orElse(true))
                .findFirst()
                .ifPresent(file -> found.put(SIGNING_KEY, file));

        Path operator = found.get(LocalCluster.DEVELOPMENT_KEY);
        Set<String> known = plan.saved.bootstrapKeys;
        if (operator != null
                && !known.isEmpty()
                && !known.contains(read(operator).publicKey().hex())) {
            if (sealKey.isEmpty() || !found.containsKey(SIGNING_KEY)) {
                throw new StorageException(
                        operator + " is the " + read(operator) + ", which the cluster of " + plan.backup.name()
                                + " did not have: it is of another exchange, or was replaced. Nothing was written. Name the right keys, or none");
            }
            plan.progress.onNotice(operator + " is left out: the cluster had replaced it");
            found.remove(LocalCluster.DEVELOPMENT_KEY);
        }
        if (found.isEmpty()) {
            throw new StorageException(
                    folder + " has no development.key, nodes.key or signing.key of this exchange. Nothing was written");
        }
        Map<String, byte[]> keys = new TreeMap<>();
        for (Map.Entry<String, Path> each : found.entrySet()) {
            read(each.getValue());
            keys.put(each.getKey(), Files.readAllBytes(each.getValue()));
        }
        return keys;
    }

    private static SigningKey read(Path file) {
        try {
            return SigningKey.read(file);
        } catch (IllegalArgumentException e) {
            throw new StorageException(e.getMessage() + ". Nothing was written", e);
        }
    }

    private static Stream<Path> existing(List<Path> places, String name) {
        return places.stream().map(place -> place.resolve(name)).filter(Files::exists);
    }
}

package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Attachments;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.OwnerOnly;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.node.local.LocalCluster;

/** Keeps a copy of every secret of a venue in its directory {@code keys}, so that this and the backup are all that it needs. */
public record VenueKeys(Venue venue) {
    /** Options of parts that name a file with a secret. */
    static final Set<String> OPTIONS = Set.of("--tls-keystore", "--cookie-secret", "--signing-key");

    static final String SIGNING_KEY = "signing.key";
    static final String NODES_KEY = "nodes.key";

    public Path folder() {
        return venue.folder.resolve(PartKey.FOLDER);
    }

    public void createFolder() throws IOException {
        OwnerOnly.createDirectory(folder());
    }

    /** The parts' secrets within the venue's directory, which no cluster knows of. */
    private List<Path> ofParts() {
        List<Path> files = new ArrayList<>(List.of(venue.folder.resolve(Venue.SECRETS)));
        for (Part part : venue.allParts) {
            OPTIONS.stream()
                    .flatMap(part::values)
                    .map(name -> venue.folder.resolve(name).normalize())
                    .filter(file -> file.startsWith(venue.folder))
                    .forEach(files::add);
        }
        developmentStore().ifPresent(files::add);
        if (VenueSecrets.usesSelfSigned(venue)) {
            files.add(venue.folder.resolve(VenueSecrets.SELF_SIGNED_PEM));
        }
        return files;
    }

    private Optional<Path> developmentStore() {
        return venue.developmentCertificate()
                .map(pem -> pem.resolveSibling(ServerCertificate.DEVELOPMENT_STORE))
                .filter(file -> file.startsWith(venue.folder));
    }

    /** The path of a file's copy within {@code keys}. */
    private Path nameOf(Path file) {
        return (file.startsWith(folder()) ? folder() : venue.folder).relativize(file);
    }

    /** Brings the copies up to date, and returns whether any has changed. */
    public boolean collect() throws IOException {
        List<Path> files = ofParts();
        files.add(venue.folder.resolve(LocalCluster.DEVELOPMENT_KEY));
        for (int shard = 0; shard < venue.file.shards; shard++) {
            files.add(venue.folder(shard).resolve(NODES_KEY));
            if (!venue.isSpread()) {
                files.add(venue.seal(shard).resolve(SIGNING_KEY));
            }
        }
        boolean hasChanged = false;
        for (Path file : files) {
            Path copy = folder().resolve(nameOf(file));
            if (Files.isReadable(file) && (Files.notExists(copy) || Files.mismatch(file, copy) >= 0)) {
                Files.createDirectories(copy.getParent());
                if (copy.endsWith(SIGNING_KEY) && Files.exists(copy)) {
                    // Participants know its public half, so it must not be lost by accident.
                    Files.move(copy, copy.resolveSibling(System.currentTimeMillis() + "-" + SIGNING_KEY));
                }
                AtomicFile.ownerOnly(copy).forced().write(Files.readAllBytes(file));
                hasChanged = true;
            }
        }
        return hasChanged;
    }

    /** Puts back the parts' keys and secrets that the venue lacks. */
    public void restoreFrom(Path kept) throws IOException {
        List<Path> files = ofParts();
        Stream.of(PartKey.values()).forEach(key -> files.add(key.file(venue.folder)));
        for (Path file : files) {
            putBack(kept, file);
        }
    }

    /** A sealer that has lost its directory takes the rest from the backup. */
    void putBackSealKey(int shard) throws IOException {
        if (!venue.isSpread()) {
            putBack(folder(), venue.seal(shard).resolve(SIGNING_KEY));
        }
    }

    /** Clients trust the development certificate, so it outlasts the gateways' directory. */
    void putBackCertificate() throws IOException {
        Optional<Path> store = developmentStore();
        if (store.isPresent()) {
            putBack(folder(), store.get());
        }
    }

    /** A sealer writes a new key with its first checkpoint. */
    boolean hasSealKeys() {
        return venue.parts(PartKind.SEAL).stream()
                .allMatch(seal ->
                        Files.exists(venue.seal(seal.shard()).resolve(SIGNING_KEY)) || seal.hasOption("--signing-key"));
    }

    private void putBack(Path kept, Path file) throws IOException {
        Path copy = kept.resolve(nameOf(file));
        if (Files.isRegularFile(copy)) {
            Attachments.addMissing(file.getParent(), Map.of(file.getFileName().toString(), Files.readAllBytes(copy)));
        }
    }
}

package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.tallystick.archive.backup.Backup;
import org.tallystick.base.Phrases;

/**
 * Lists the backups, seals and SQL files that a cluster or a venue has had, in a file of its directory. Without that list, a
 * disk that is not mounted would look like a first start.
 */
public final class KnownStores {
    public static final String FILE = "stores.txt";

    private final Path root;
    private final Path file;

    /** @param cluster the directory of a cluster, of a venue, or of a venue's shard */
    public KnownStores(Path cluster) {
        Path home = cluster.toAbsolutePath().normalize();
        root = VenueFolder.owns(home) && Files.notExists(home.resolve(VenueFolder.FILE)) ? home.getParent() : home;
        file = root.resolve(FILE);
    }

    public boolean has(Path store) throws IOException {
        return names().contains(nameOf(store));
    }

    /** Notes a store that holds data, if this user may write to the directory. A full disk there stops no backup or sealer. */
    public void add(Path store, Consumer<String> warnings) {
        try {
            // A list that root has created would lock the directory's owner out.
            if ((Files.isWritable(file) || VenueFolder.isOwn(root) && Files.isWritable(root)) && !has(store)) {
                create();
                append(List.of(nameOf(store)));
            }
        } catch (IOException e) {
            warnings.accept("cannot note " + store + " in " + file + ": " + e.getMessage());
        }
    }

    /** Writes the list if there is none. It must precede each change of the applied venue file, from which it may derive. */
    public void create() throws IOException {
        if (Files.notExists(file)) {
            append(ofLastStart());
        }
    }

    /** Several parts may append at once. */
    private void append(List<String> names) throws IOException {
        Files.write(file, names, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
    }

    /** Throws if the backup that was in {@code before} is not in {@code backup}, nor in its old place. */
    public void checkBackup(Path cluster, Path before, Path backup) throws IOException {
        if (has(before) && !Backup.isOne(before) && !Backup.isOne(backup)) {
            throw new IllegalStateException("the backup in " + before + " is missing, so nothing was started. Mount its"
                    + " disk, or put a copy of it into " + backup + ". To begin a new one instead, run: tally backup"
                    + " create --new --cluster " + Phrases.quoted(cluster.toString()) + " --to "
                    + Phrases.quoted(backup.toString()));
        }
    }

    /** Throws if this host has lost a backup or an SQL file. The sealer checks its own folder. */
    public void check(Venue venue, Venue applied) throws IOException {
        for (Part part : venue.parts(PartKind.BACKUP)) {
            int shard = part.shard();
            Path backup = venue.backup(shard);
            checkBackup(venue.folder(shard), backup, backup);
            if (applied.file.backup != null) {
                checkBackup(venue.folder(shard), applied.backup(shard), backup);
            }
        }
        // A file within the venue's directory was deleted to rebuild it, and no mount can hide the new one.
        Path export = venue.exportFile();
        if (export != null
                && has(export)
                && Files.notExists(export)
                && !PartFiles.real(export).startsWith(root)) {
            create();
            throw new IllegalStateException("the SQL store " + export + " is missing, so nothing was started. Mount its"
                    + " disk. To export all events into a new one instead, delete its line in " + file);
        }
    }

    /** Relative within the directory, which may be moved. */
    private String nameOf(Path store) {
        Path path = store.toAbsolutePath().normalize();
        return (path.startsWith(root) ? root.relativize(path) : path).toString();
    }

    private List<String> names() throws IOException {
        return Files.isReadable(file) ? Files.readAllLines(file) : ofLastStart();
    }

    /** Releases up to 0.5.0 kept no list, so a venue of theirs has had what its last start applied. */
    private List<String> ofLastStart() throws IOException {
        Path applied = root.resolve(Venue.APPLIED);
        List<Path> stores = new ArrayList<>();
        if (Files.isReadable(applied)) {
            Venue venue = new Venue(root, ConfFile.read(applied));
            for (Part part : venue.parts) {
                if (Files.exists(venue.folder(Math.max(0, part.shard())).resolve(Venue.BEGUN))) {
                    stores.add(
                            switch (part.kind()) {
                                case BACKUP -> venue.backup(part.shard());
                                case SEAL -> venue.seal(part.shard());
                                case EXPORT -> venue.exportFile();
                                default -> null;
                            });
                }
            }
        }
        return stores.stream().filter(Objects::nonNull).map(this::nameOf).toList();
    }
}

package org.tallystick.terminal.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.terminal.console.VenueFolder;

/** Finds the backup that a venue's file names. */
public final class VenueBackup {
    private VenueBackup() {}

    /** The backup of a shard, given the directory of a venue or of that shard; null if there is none, or its file is unreadable. */
    public static Path of(Path cluster, int shard) {
        Path home = cluster.toAbsolutePath().normalize();
        if (!VenueFolder.owns(home)) {
            return null;
        }
        boolean isShard = !Files.exists(home.resolve(VenueFolder.FILE));
        Path folder = isShard ? home.getParent() : home;
        try {
            Venue venue = new Venue(folder, ConfFile.read(folder.resolve(VenueFolder.FILE)));
            return venue.file.backup == null
                    ? null
                    : venue.backup(
                            isShard
                                    ? Integer.parseInt(
                                            home.getFileName().toString().substring("shard-".length()))
                                    : shard);
        } catch (IOException | IllegalArgumentException e) {
            // The commands of the venue report that.
            return null;
        }
    }
}

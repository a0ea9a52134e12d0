package org.tallystick.venue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.tallystick.node.metrics.PageServer;

/** Finds the backup that a venue's file names. */
public final class VenueBackup {
    private VenueBackup() {}

    /** The backup of a shard, given the directory of a venue or of that shard; null if there is none, or its file is unreadable. */
    public static Path of(Path cluster, int shard) {
        try {
            // A part must not wait for a name server to learn which host it is on.
            Venue venue = venueOf(cluster, hosts -> null);
            return venue == null || venue.file.backup == null ? null : venue.backup(shardOf(cluster, shard));
        } catch (IOException | IllegalArgumentException e) {
            // The commands of the venue report that.
            return null;
        }
    }

    /** The metrics addresses of the backups that a venue's other hosts keep of a cluster; none on one machine. */
    public static List<String> elsewhere(Path cluster) {
        try {
            Venue venue =
                    Files.exists(cluster.resolve(PageServer.HOST_NOTE)) ? venueOf(cluster, VenueHosts::own) : null;
            return venue == null ? List.of() : venue.otherBackups(venue.host, shardOf(cluster, 0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Venue venueOf(Path cluster, Function<VenueHosts, String> finder) throws IOException {
        Path home = cluster.toAbsolutePath().normalize();
        if (!VenueFolder.owns(home)) {
            return null;
        }
        Path folder = isShard(home) ? home.getParent() : home;
        return new Venue(folder, ConfFile.read(folder.resolve(VenueFolder.FILE)), finder);
    }

    private static boolean isShard(Path cluster) {
        return !Files.exists(cluster.resolve(VenueFolder.FILE));
    }

    private static int shardOf(Path cluster, int otherwise) {
        String name = String.valueOf(cluster.toAbsolutePath().normalize().getFileName());
        return isShard(cluster) ? Integer.parseInt(name.substring("shard-".length())) : otherwise;
    }
}

package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.stream.Stream;

/** Finds the directory of a venue, which is a cluster's directory with a venue file. */
public final class VenueFolder {
    public static final String FILE = "venue.conf";
    public static final Path DEFAULT = Path.of("venue");

    /** The default data directory of all gateways, in that of any cluster. */
    public static final String GATEWAYS = "gateway";

    private VenueFolder() {}

    /** The working directory or its subdirectory {@code venue}, or null. Another user's venue must be named. */
    public static Path nearby() {
        return Stream.of(Path.of("."), DEFAULT)
                .filter(folder -> Files.isRegularFile(folder.resolve(FILE)) && isOwn(folder))
                .findFirst()
                .orElse(null);
    }

    /** Whether a cluster's directory is that of a venue, or of one of its shards. */
    public static boolean owns(Path cluster) {
        return Files.exists(cluster.resolve(FILE))
                || String.valueOf(cluster.getFileName()).startsWith("shard-")
                        && Files.exists(cluster.resolveSibling(FILE));
    }

    /** Whether a file belongs to the user of this process, who may have no name in a container. */
    public static boolean isOwn(Path file) {
        try {
            UserPrincipal owner = Files.getOwner(file);
            return owner.getName().equals(System.getProperty("user.name"))
                    || owner.equals(Files.getOwner(Path.of("/proc/self")));
        } catch (IOException e) {
            return false;
        }
    }
}

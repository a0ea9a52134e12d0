package org.tallystick.venue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Consumer;
import org.tallystick.base.FileLocks;
import org.tallystick.base.Phrases;
import org.tallystick.base.SourceAddress;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.Waiting;

/**
 * Reads and locks the directory of a venue.
 *
 * @param named  as the user would write it
 * @param option the value of {@code --dir}, which advice repeats; null if it was not given
 */
public record VenueDirectory(Path named, Path option) {
    public static final String LOCK = "venue.lock";

    private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(10);

    /** Without symbolic links, because the path identifies the venue's processes. */
    public Path folder() throws IOException {
        if (Files.isDirectory(named) && !Files.isReadable(named)) {
            throw new AccessDeniedException(named.toString());
        }
        if (!Files.exists(named.resolve(VenueFolder.FILE)) && !Files.exists(named.resolve(Venue.APPLIED))) {
            throw new IllegalArgumentException("There is no " + named.resolve(VenueFolder.FILE)
                    + ". Create it with 'tally venue init', or give --dir");
        }
        return named.toRealPath();
    }

    /** Another venue command for the same directory, in quotes. */
    public String command(String name) {
        return "'tally venue " + name + (option == null ? "" : " --dir " + Phrases.quoted(option.toString())) + "'";
    }

    /** What an operator must know about a venue that is not open; else null. */
    public String adviceOn(SiteState site) {
        return switch (site) {
            case RETIRED ->
                "The venue is retired: another site has taken over. It can only be read. " + command("lost")
                        + " lists what the new site lacks.";
            case OPEN -> null;
            default ->
                "The market is closed after a restore. Repeat the lost revocations and payments, then run "
                        + command("open") + ".";
        };
    }

    public Venue read() throws IOException {
        return read(named.resolve(VenueFolder.FILE));
    }

    private Venue read(Path file) throws IOException {
        Venue venue = new Venue(folder(), ConfFile.read(file));
        if (venue.host != null) {
            SourceAddress.use(venue.host);
        }
        return venue;
    }

    /** The venue as it was last started, so that an edit of the file hides nothing. */
    public Venue readApplied() throws IOException {
        Path applied = folder().resolve(Venue.APPLIED);
        return Files.exists(applied) ? read(applied) : read();
    }

    /** Files that another user created, even root, would lock the venue's own user out. */
    private void checkOwner() throws IOException {
        Path owned = PartKey.ownerFile(folder());
        if (!VenueFolder.isOwn(owned)) {
            throw new IllegalStateException(
                    owned + " belongs to " + Files.getOwner(owned).getName() + ": run this command as that user");
        }
    }

    /** Does a job while no other command changes the venue. */
    public <T> T locked(Consumer<String> warn, LocalCluster.Job<T> job) throws IOException {
        checkOwner();
        try (FileChannel channel =
                FileChannel.open(folder().resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!FileLocks.tryLock(channel)) {
                warn.accept("waiting for another command that is changing this venue");
                if (!Waiting.until(LOCK_TIMEOUT, () -> FileLocks.tryLock(channel))) {
                    throw new IllegalStateException("timed out: another process holds " + folder().resolve(LOCK));
                }
            }
            return job.run();
        }
    }
}

package org.tallystick.terminal.venue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.tallystick.base.SourceAddress;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.node.local.Waiting;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.console.VenueFolder;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A command about the venue in a directory. An {@link IllegalArgumentException} is a mistake in its file. */
@Command
abstract class VenueJob extends TallyCommand {
    static final String LOCK = "venue.lock";

    private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(10);

    @Option(
            names = {"--dir", "--cluster"},
            paramLabel = "DIR",
            description =
                    "The venue's directory; default: TALLY_CLUSTER, else the current one if it has venue.conf, else ./venue.")
    private Path dir;

    abstract int run() throws IOException;

    @Override
    public final Integer call() throws IOException {
        try {
            return run();
        } catch (IllegalArgumentException e) {
            warn(e.getMessage());
            return ExitCodes.WRONG_USAGE;
        }
    }

    /** As the user would write it. */
    final Path namedFolder() {
        Path named = dir == null
                ? Objects.requireNonNullElse(ConnectionOptions.folderOfVariable(), VenueFolder.DEFAULT)
                : dir;
        return named.endsWith(VenueFolder.FILE) ? named.toAbsolutePath().getParent() : named;
    }

    /** Without symbolic links, because the path identifies the venue's processes. */
    final Path folder() throws IOException {
        Path named = namedFolder();
        if (Files.isDirectory(named) && !Files.isReadable(named)) {
            throw new AccessDeniedException(named.toString());
        }
        check(
                Files.exists(named.resolve(VenueFolder.FILE)) || Files.exists(named.resolve(Venue.APPLIED)),
                "There is no " + named.resolve(VenueFolder.FILE)
                        + ". Create it with 'tally venue init', or give --dir");
        return named.toRealPath();
    }

    /** Another venue command for the same directory, in quotes. */
    final String command(String name) {
        return "'tally venue " + name + (dir == null ? "" : " --dir " + Wording.quoted(dir.toString())) + "'";
    }

    /** What an operator must know about a venue that is not open; else null. */
    final String adviceOn(SiteState site) {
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

    final Venue read() throws IOException {
        return read(namedFolder().resolve(VenueFolder.FILE));
    }

    private Venue read(Path file) throws IOException {
        Venue venue = new Venue(folder(), ConfFile.read(file));
        if (venue.host != null) {
            SourceAddress.use(venue.host);
        }
        return venue;
    }

    /** The venue as it was last started, so that an edit of the file hides nothing. */
    final Venue readApplied() throws IOException {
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
    final int locked(Job job) throws IOException {
        checkOwner();
        try (FileChannel channel =
                FileChannel.open(folder().resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!tryLock(channel)) {
                warn("waiting for another command that is changing this venue");
                if (!Waiting.until(LOCK_TIMEOUT, () -> tryLock(channel))) {
                    throw new IllegalStateException("timed out: another process holds " + folder().resolve(LOCK));
                }
            }
            return job.run();
        }
    }

    private static boolean tryLock(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The parts that have one of these names or kinds. */
    final List<Part> chosen(Venue venue, List<String> names) {
        BiPredicate<Part, String> isNamed = (part, name) ->
                List.of("all", part.name(), part.kind().toString()).contains(name);
        names.forEach(name -> check(
                venue.parts.stream().anyMatch(part -> isNamed.test(part, name)),
                "The venue has no part '" + name + "', only "
                        + venue.parts.stream().map(Part::name).collect(Collectors.joining(", "))));
        return venue.parts.stream()
                .filter(part -> names.stream().anyMatch(name -> isNamed.test(part, name)))
                .toList();
    }

    final void report(String line) {
        say("%s", line);
    }

    /** Returns an exit code. */
    @FunctionalInterface
    interface Job {
        int run() throws IOException;
    }
}

package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Where a part reads and writes. Symbolic links are resolved, because a sandbox applies to their targets. */
public record PartFiles(Venue venue, Part part) {
    /** As in {@code shard-0/node-0/archive}. */
    private static final int LINK_DEPTH = 3;

    /** The directories in which links are looked for. The others grow with the record. */
    private static final String SEARCHED = "(shard|node)-\\d+|gateway|keys";

    /** The directories that it writes and that belong to the venue alone. */
    SortedSet<Path> own() throws IOException {
        List<Path> all = new ArrayList<>(List.of(venue.folder));
        if (part.kind() == PartKind.BACKUP) {
            all.add(venue.backup(part.shard()));
        }
        named("--data").forEach(all::add);
        return outermost(all);
    }

    /** All directories that it writes. */
    public SortedSet<Path> written() throws IOException {
        List<Path> all = new ArrayList<>(own());
        List<Path> files = new ArrayList<>(
                Stream.of(Part.MESSAGE_LOG, Part.VIEWS).flatMap(this::named).toList());
        if (part.kind() == PartKind.EXPORT && venue.file.exportFile() != null) {
            files.add(venue.folder.resolve(venue.file.exportFile()));
        }
        for (Path file : files) {
            if (!file.startsWith("/dev") || file.startsWith("/dev/shm")) {
                all.add(real(file).getParent());
            }
        }
        links(venue.folder, LINK_DEPTH).filter(Files::isDirectory).forEach(all::add);
        return outermost(all);
    }

    /** What else it reads, as it is named. */
    public List<Path> read() {
        return Stream.concat(
                        Stream.concat(VenueKeys.OPTIONS.stream(), Stream.of("--backup", "--seal", "--dir", "--trust"))
                                .sorted()
                                .flatMap(this::named),
                        links(venue.folder, LINK_DEPTH))
                .toList();
    }

    private Stream<Path> named(String option) {
        return part.values(option).map(name -> venue.folder.resolve(name).normalize());
    }

    /** Skips what vanishes meanwhile or cannot be listed, such as {@code lost+found}. */
    private static Stream<Path> links(Path folder, int depth) {
        return Stream.ofNullable(depth == 0 ? null : folder.toFile().list())
                .flatMap(Stream::of)
                .map(folder::resolve)
                .flatMap(path -> Stream.concat(
                        Stream.of(path).filter(Files::isSymbolicLink),
                        links(path, path.getFileName().toString().matches(SEARCHED) ? depth - 1 : 0)));
    }

    private static SortedSet<Path> outermost(List<Path> paths) throws IOException {
        SortedSet<Path> all = new TreeSet<>();
        for (Path path : paths) {
            Path real = real(path);
            // The venue stays in the list even if another directory contains it.
            if (all.stream().noneMatch(real::startsWith)) {
                all.add(real);
            }
        }
        return all;
    }

    /** Also for an absolute path that does not exist yet. */
    public static Path real(Path path) throws IOException {
        return Files.exists(path)
                ? path.toRealPath()
                : real(path.getParent()).resolve(path.getFileName()).normalize();
    }
}

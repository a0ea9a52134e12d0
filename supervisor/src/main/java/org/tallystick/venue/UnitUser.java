package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.tallystick.base.Phrases;

/** The user of a venue's units: its owner, or a system user in place of root. */
public final class UnitUser {
    private static final String SYSTEM_USER = "tallystick";

    public final String name;

    private final Venue venue;
    private final boolean replacesRoot;

    public UnitUser(Venue venue, String owner) {
        this.venue = venue;
        replacesRoot = List.of("root", "0").contains(owner);
        name = replacesRoot ? SYSTEM_USER : owner;
    }

    /** What an administrator must do before the units can run these programs; often nothing. */
    public List<String> preparations(List<Path> programs) throws IOException {
        SortedSet<Path> own = new TreeSet<>();
        SortedSet<Path> written = new TreeSet<>();
        SortedSet<Path> read = new TreeSet<>();
        for (Part part : venue.parts) {
            PartFiles files = new PartFiles(venue, part);
            own.addAll(files.own());
            written.addAll(files.written());
            read.addAll(files.read());
        }
        List<String> lines = new ArrayList<>();
        List<Path> missing = written.stream().filter(Files::notExists).toList();
        if (replacesRoot) {
            lines.add("root owns this venue, and no unit runs as root. Stop the venue, and give it to a system user:");
            lines.add("  id " + name + " || useradd --system --shell /usr/sbin/nologin --home-dir "
                    + words(List.of(venue.folder)) + " " + name);
        } else if (!missing.isEmpty()) {
            lines.add("a unit cannot create its directories:");
        }
        if (!missing.isEmpty()) {
            lines.add("  install -d -m 700 -o " + name + " " + words(missing));
        }
        if (replacesRoot) {
            lines.add("  chown -R " + name + ": " + words(own));
            lines.add("from then on, run tally as that user: runuser -u " + name + " -- tally venue ...");
            written.removeAll(missing);
            written.removeAll(own);
            read.removeIf(path -> own.stream().anyMatch(path::startsWith));
            addNeed(lines, "write in", written);
            addNeed(lines, "read", read);
            addNeed(lines, "enter", closedParents(List.of(own, written, read, programs), own));
        }
        return lines;
    }

    private void addNeed(List<String> lines, String verb, Collection<Path> paths) {
        if (!paths.isEmpty()) {
            lines.add(name + " must also be able to " + verb + " " + words(paths) + ": allow that, or move the files");
        }
    }

    private static SortedSet<Path> closedParents(List<Collection<Path>> groups, SortedSet<Path> own)
            throws IOException {
        SortedSet<Path> closed = new TreeSet<>();
        for (Path path : groups.stream().flatMap(Collection::stream).toList()) {
            for (Path parent = path.getParent(); parent != null; parent = parent.getParent()) {
                if (Files.exists(parent)
                        && own.stream().noneMatch(parent::startsWith)
                        && !Files.getPosixFilePermissions(parent).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                    closed.add(parent);
                }
            }
        }
        return closed;
    }

    private static String words(Collection<Path> paths) {
        return paths.stream().map(path -> Phrases.quoted(path.toString())).collect(Collectors.joining(" "));
    }
}

package org.tallystick.node.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tallystick.base.AtomicFile;

/** What a node's {@link Scrubber} has found, and how far it is. It is a file, so it outlasts the node, and others can read it. */
public final class ScrubNote {
    /** Begins the warning of a node with known damage. */
    public static final String DAMAGED = "DAMAGED: ";

    public static final String REMEDY =
            "Stop this node and reseed it while the others run ('tally cluster reseed'). If it is the only one, see 'Damaged files' in docs/operating/failures.md";

    final SortedMap<FilePlace, String> damages = new TreeMap<>();
    FilePlace next = FilePlace.FIRST;
    long passedSeconds;
    private final Path file;

    /** A reseed moves it away with the data. */
    private ScrubNote(Path folder) {
        file = folder.resolve("cluster").resolve("scrub.txt");
    }

    /** What cannot be read is left out: the next pass finds it again. */
    public static ScrubNote read(Path folder) {
        ScrubNote note = new ScrubNote(folder);
        try {
            Files.readAllLines(note.file).forEach(note::take);
        } catch (IOException e) {
            // Nothing is known.
        }
        return note;
    }

    private void take(String line) {
        String[] words = line.split(" ", 3);
        if (line.matches("next " + FilePlace.FORM)) {
            next = FilePlace.parse(words[1]);
        } else if (line.matches("passed [0-9]{1,18}")) {
            passedSeconds = Long.parseLong(words[1]);
        } else if (line.matches("damaged " + FilePlace.FORM + " .+")) {
            damages.put(FilePlace.parse(words[1]), words[2]);
        }
    }

    /** False until Aeron has created the note's directory, during a node's first start. */
    boolean canBeWritten() {
        return Files.isDirectory(file.getParent());
    }

    /** Makes no folder: the node's may have been moved away. */
    void write() throws IOException {
        StringBuilder text = new StringBuilder("next " + next + "\npassed " + passedSeconds + "\n");
        damages.forEach((place, damage) -> text.append("damaged " + place + " " + damage + "\n"));
        AtomicFile.of(file, AtomicFile.DRAFT).write(text);
    }

    public int damagedFiles() {
        return damages.size();
    }

    /** When the last pass over all files ended, since the epoch; 0 before the first. */
    public long passedSeconds() {
        return passedSeconds;
    }

    /** One line with the first damage and the remedy; null if there is none. */
    public String warning() {
        return damages.isEmpty()
                ? null
                : DAMAGED + damages.get(damages.firstKey())
                        + (damages.size() > 1 ? " (" + damages.size() + " files are damaged)" : "") + ". " + REMEDY;
    }
}

package org.tallystick.node.storage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;

/** Compares the committed logs of nodes, frame by frame. That also finds changes which no checksum covers. */
public final class LogsComparison {
    private LogsComparison() {}

    /** What is wrong in the folders of nodes, which may run: damaged files, and else logs that differ. */
    public static List<String> doubtsIn(List<Path> folders) {
        List<String> doubts = new ArrayList<>();
        Map<String, Frames> logs = new LinkedHashMap<>();
        for (Path folder : folders) {
            try {
                List<String> damages = FileCheck.all(folder);
                damages.forEach(damage -> doubts.add(folder + ": " + damage));
                SettledFile.firstOfEach(folder).stream()
                        .filter(file -> file.kind() == SettledFile.Kind.LOG && damages.isEmpty() && folders.size() > 1)
                        .forEach(log -> logs.put(
                                folder.toString(), new RecordingFrames(log.recording(), log.from(), log.limit())));
            } catch (StorageException e) {
                doubts.add(folder + ": " + e.getMessage());
            }
        }
        doubts.addAll(compare(logs));
        return doubts;
    }

    /** Reads and closes logs, by the names of their nodes. They may begin and end at different positions. */
    public static List<String> compare(Map<String, Frames> logs) {
        try {
            List<Frames> open = new ArrayList<>(logs.values());
            open.removeIf(log -> !log.next());
            while (!open.isEmpty()) {
                Frames first = Collections.min(open, Comparator.comparingLong(Frames::position));
                long position = first.position();
                for (Frames other : open) {
                    if (other.position() == position && !isSame(first, other)) {
                        return outvoted(logs, open, position);
                    }
                }
                open.removeIf(log -> log.position() == position && !log.next());
            }
            return List.of();
        } finally {
            CloseHelper.quietCloseAll(logs.values());
        }
    }

    private static boolean isSame(Frames one, Frames other) {
        return one.flags() == other.flags() && one.hasSameData(other);
    }

    private static List<String> outvoted(Map<String, Frames> logs, List<Frames> open, long position) {
        List<Frames> here =
                open.stream().filter(log -> log.position() == position).toList();
        List<String> doubts = new ArrayList<>();
        logs.forEach((name, log) -> {
            if (here.contains(log)
                    && 2 * here.stream().filter(other -> isSame(log, other)).count() <= here.size()) {
                doubts.add(name + ": the log differs at position " + position
                        + ": no majority of the nodes has its frame");
            }
        });
        return doubts;
    }
}

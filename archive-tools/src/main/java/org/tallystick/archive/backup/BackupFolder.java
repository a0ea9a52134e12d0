package org.tallystick.archive.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Manifest.DataFile;
import org.tallystick.archive.backup.Manifest.Part;
import org.tallystick.archive.source.Text;
import org.tallystick.base.Sha256;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * The file layout of a backup. A folder holds those of a thousand increments, and an increment is found by its number
 * or by binary search, so nothing here reads all manifests. Where a merged manifest holds an increment, it hides
 * every narrower one, which an interrupted merge or a copy that never deletes may still have.
 */
final class BackupFolder {
    static final String MANIFESTS = "manifests";
    static final String DATA = "data";
    static final String DRAFTS = "drafts";
    static final String LOCK = "lock";
    static final String SUPERSEDED = "superseded";
    static final String FRAMES = ".frames";
    static final String ZIP = ".zip";
    static final String GZIP = ".gz";

    static final int RUNS_PER_FOLDER = 1000;
    static final String ADVICE =
            ". Fetch the file again from another copy of the backup. To read only the increments before"
                    + " it, add --last-complete";

    private static final int MANIFESTS_KEPT = 1024;
    private static final int RUN_DIGITS = 9;
    private static final long MARKER_RUN = 999_999_999;
    private static final String MERGED = "-merged";
    private static final String THREE_DIGITS = "[0-9]{3}";
    private static final String DATA_NAME = "[0-9]{9}-[a-z]+-[0-9a-f]{16}\\.(frames|zip|gz)";

    final Path path;
    final MergedIndex index = new MergedIndex(this);
    private final Map<RunRange, ManifestFile> kept = new LinkedHashMap<>(16, 0.75f, true);
    /** Of each block that was listed, the merged manifests that count, by their last increments. */
    private final Map<Long, NavigableMap<Long, RunRange>> blocks = new HashMap<>();

    private final Set<RunRange> ignored = new HashSet<>();
    private long version;

    BackupFolder(Path path) {
        this.path = path;
    }

    static StorageException damaged(Path file, String how) {
        return damaged(file, how, null);
    }

    static StorageException damaged(Path file, String how, Exception cause) {
        return new StorageException(file + " " + how + ADVICE, cause);
    }

    /** The message of a {@link #damaged} file, without the advice for readers. */
    static String cause(StorageException damage) {
        return damage.getMessage().replace(ADVICE, "");
    }

    Path drafts() {
        return path.resolve(DRAFTS);
    }

    /** A release that knows no merges takes this for the newest manifest, and rejects its format. */
    Path formatMarker() {
        return manifestFile(RunRange.single(MARKER_RUN));
    }

    /** The manifest that holds an increment. */
    Path manifestFile(long run) {
        return manifestFile(range(run));
    }

    Path manifestFile(RunRange range) {
        return range.isMerged()
                ? mergedFolder(range.last()).resolve(number(range.first()) + "-" + number(range.last()) + ".json")
                : folder(MANIFESTS, range.last()).resolve(number(range.last()) + ".json");
    }

    Path dataFile(DataFile file) {
        return folder(DATA, runOf(Path.of(file.name()))).resolve(file.name());
    }

    /** The checksum is in the name, so that a retried increment never reuses a name for different bytes. */
    static String dataName(long run, String kind, String sha256, String suffix) {
        return number(run) + "-" + kind + "-" + sha256.substring(0, 16) + suffix;
    }

    /** The data files that carry the numbers of some increments, whether a manifest names them or not. */
    List<Path> dataFiles(long first, long last) {
        return files(DATA, DATA_NAME, first, last);
    }

    List<Path> singleManifests(long first, long last) {
        return files(MANIFESTS, "[0-9]{9}\\.json", first, last);
    }

    private List<Path> files(String kind, String names, long first, long last) {
        List<Path> files = new ArrayList<>();
        for (long run = first - first % RUNS_PER_FOLDER; run <= last; run += RUNS_PER_FOLDER) {
            files.addAll(list(folder(kind, run), first == last ? "(?=" + number(first) + ")" + names : names));
        }
        files.removeIf(file -> runOf(file) < first || runOf(file) > last);
        return files;
    }

    /** Number of the newest increment; 0 if there is none. */
    long newestRun() {
        // In this order, because a merged manifest appears before those that it replaces disappear.
        return Math.max(newestSingleRun(), newestMergedRun());
    }

    private long newestSingleRun() {
        for (Path millions : list(path.resolve(MANIFESTS), THREE_DIGITS)) {
            for (Path thousands : list(millions, THREE_DIGITS)) {
                for (Path file :
                        list(thousands, "" + millions.getFileName() + thousands.getFileName() + "[0-9]{3}\\.json")) {
                    if (runOf(file) != MARKER_RUN) {
                        return runOf(file);
                    }
                }
            }
        }
        return 0;
    }

    /** Number of the newest increment that is merged; 0 if there is none. */
    long newestMergedRun() {
        for (Path millions : list(path.resolve(MANIFESTS), THREE_DIGITS)) {
            for (Path block : list(millions, "[0-9]{2}0" + MERGED)) {
                NavigableMap<Long, RunRange> ranges = listBlock(Long.parseLong(
                        millions.getFileName() + block.getFileName().toString().replace(MERGED, "000")));
                if (!ranges.isEmpty()) {
                    return ranges.lastKey();
                }
            }
        }
        return 0;
    }

    /** All merged manifests in the block of an increment, also hidden ones: the newest first, and of those the widest. */
    List<RunRange> mergedRanges(long run) {
        long block = RunRange.blockOf(run);
        return list(mergedFolder(run), "[0-9]{9}-[0-9]{9}\\.json").stream()
                .map(file -> file.getFileName().toString().split("[-.]"))
                .map(name -> new RunRange(Long.parseLong(name[0]), Long.parseLong(name[1]), true))
                .filter(each -> each.first() >= Math.max(1, block)
                        && each.first() <= each.last()
                        && RunRange.blockOf(each.last()) == block)
                .sorted(Comparator.comparingLong(RunRange::last).reversed().thenComparingLong(RunRange::first))
                .toList();
    }

    private Path mergedFolder(long run) {
        Path first = folder(MANIFESTS, RunRange.blockOf(run));
        return first.resolveSibling(first.getFileName() + MERGED);
    }

    private synchronized NavigableMap<Long, RunRange> listBlock(long block) {
        NavigableMap<Long, RunRange> ranges = new TreeMap<>();
        long hiddenFrom = Long.MAX_VALUE;
        for (RunRange range : mergedRanges(block)) {
            if (range.last() < hiddenFrom && !ignored.contains(range)) {
                ranges.put(range.last(), range);
                hiddenFrom = range.first();
            }
        }
        NavigableMap<Long, RunRange> before = blocks.put(block, ranges);
        if (before != null && !before.equals(ranges)) {
            version++;
            kept.keySet().removeIf(each -> !each.equals(range(each.last())));
        }
        return ranges;
    }

    /** The increments that share a manifest with this one. */
    synchronized RunRange range(long run) {
        NavigableMap<Long, RunRange> known = blocks.get(RunRange.blockOf(run));
        Map.Entry<Long, RunRange> next = (known == null ? listBlock(RunRange.blockOf(run)) : known).ceilingEntry(run);
        return next != null && next.getValue().holds(run) ? next.getValue() : RunRange.single(run);
    }

    /** Finds the merges in the block of an increment that have happened since it was listed. */
    void refresh(long run) {
        listBlock(RunRange.blockOf(run));
    }

    /** Changes whenever a new merge is found. */
    synchronized long version() {
        return version;
    }

    /** Whether a merge has happened since a {@link #version}. */
    synchronized boolean hasChangedSince(long seen) {
        List.copyOf(blocks.keySet()).forEach(this::listBlock);
        return version != seen;
    }

    /** Repeats a read for as long as it fails after a merge, which may have deleted its files. */
    <T> T retrying(Supplier<T> read) {
        while (true) {
            long seen = version();
            try {
                return read.get();
            } catch (StorageException | UncheckedIOException e) {
                if (!hasChangedSince(seen)) {
                    throw e;
                }
            }
        }
    }

    /** From now on, reads what a damaged merged manifest hides. */
    synchronized void ignore(RunRange range) {
        ignored.add(range);
        refresh(range.last());
    }

    synchronized List<RunRange> ignored() {
        return List.copyOf(ignored);
    }

    Manifest manifest(long run) {
        return read(run).manifest();
    }

    /** The manifest that holds an increment, and that ends later if the increment is merged with later ones. */
    synchronized ManifestFile read(long run) {
        return retrying(() -> {
            RunRange range = range(run);
            ManifestFile file = kept.get(range);
            if (file == null) {
                if (Files.notExists(manifestFile(range)) && Files.exists(formatMarker())) {
                    throw damaged(
                            manifestFile(range),
                            "is missing, and no manifest in " + mergedFolder(run) + " holds that increment");
                }
                file = ManifestFile.read(manifestFile(range));
                if (!file.range().equals(range)) {
                    throw damaged(
                            manifestFile(range),
                            "is the manifest of increment " + file.manifest().run());
                }
                kept.put(range, file);
                if (kept.size() > MANIFESTS_KEPT) {
                    kept.remove(kept.keySet().iterator().next());
                }
            }
            return file;
        });
    }

    /** The manifest of an increment as it was added. */
    ManifestFile original(long run) {
        return retrying(() -> {
            ManifestFile holder = read(run);
            return holder.merged() == null ? holder : index.original(holder, run);
        });
    }

    /** Identifies an increment and all before it, however they are merged. */
    String link(long run) {
        ManifestFile holder = read(run);
        return (holder.range().last() == run ? holder : original(run)).link();
    }

    /** The manifest that holds an increment, which must continue the one before. */
    ManifestFile linked(long run) {
        ManifestFile file = read(run);
        if (isLinked(file)) {
            return file;
        }
        Manifest manifest = file.manifest();
        ManifestFile previous = read(file.range().first() - 1);
        Manifest before = previous.manifest();
        boolean isOtherCluster = before.clusterId() != manifest.clusterId();
        // A third manifest shows which of the two is the foreign one.
        boolean isBeforeForeign = previous.range().first() > 1
                ? !isLinked(previous)
                : newestRun() > manifest.run() && isLinked(read(manifest.run() + 1));
        Manifest foreign = isBeforeForeign ? before : manifest;
        Manifest own = isBeforeForeign ? manifest : before;
        throw damaged(
                manifestFile(foreign.run()),
                "belongs to another backup than " + manifestFile(own.run())
                        + (isOtherCluster
                                ? ": it is of cluster " + foreign.clusterId() + ", not of " + own.clusterId()
                                : ""));
    }

    private boolean isLinked(ManifestFile file) {
        long first = file.range().first();
        return first == 1 || file.manifest().previous().equals(read(first - 1).link());
    }

    void checkContinues(ManifestFile file, long position, long expected) {
        if (position != expected) {
            throw damaged(manifestFile(file.range()), "continues at position " + position + ", expected " + expected);
        }
    }

    /** The first run up to the newest that holds a position of the log or of the events. */
    long runAt(Function<Manifest, Part> part, long position, long newest) {
        long high = newest;
        long step = 1;
        // From the end, where most readers are, in growing steps.
        while (high > step && part.apply(manifest(high - step)).end() > position) {
            high -= step;
            step *= 2;
        }
        long low = Math.max(1, high - step + 1);
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (part.apply(manifest(middle)).end() > position) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** The file of an increment that holds a position. */
    Recording.Span span(ManifestFile holder, Part part, long position) {
        for (DataFile file : part.files()) {
            if (file.from() <= position && position < file.to()) {
                return new Recording.Span(dataFile(holder.stored(file)), file.from(), file.to(), holder.offset(file));
            }
        }
        return new Recording.Span(null, position, Long.MAX_VALUE);
    }

    /** What one increment added to a recording. */
    Recording recording(ManifestFile holder, Part part) {
        return part.stream().recording(0, part.from(), part.end(), position -> span(holder, part, position));
    }

    /** Throws if a data file is missing or has the wrong length. */
    static void checkLength(Path file, long expected) {
        try {
            long length = Files.size(file);
            if (length != expected) {
                throw damaged(
                        file,
                        Text.of(
                                "%s: it has %,d bytes, expected %,d",
                                length < expected ? "was cut off" : "is too long", length, expected));
            }
        } catch (NoSuchFileException e) {
            throw damaged(file, "is missing", e);
        } catch (IOException e) {
            throw damaged(file, "cannot be read: " + e, e);
        }
    }

    /** Throws if a data file differs from its manifest. Reports progress in bytes read. */
    static void checkSum(Path path, DataFile file, LongConsumer onRead) {
        checkLength(path, file.length());
        try {
            checkSum(path, file, Sha256.of(path, onRead));
        } catch (IOException e) {
            throw damaged(path, "cannot be read: " + e, e);
        }
    }

    static void checkSum(Path path, DataFile file, String found) {
        if (!found.equals(file.sha256())) {
            throw damaged(path, "was changed or replaced: its SHA-256 is " + found + ", expected " + file.sha256());
        }
    }

    /** Throws if an increment lacks bytes, or its manifest does not continue the previous one. Reads no data. */
    ManifestFile checkComplete(long run) {
        return retrying(() -> {
            ManifestFile holder = linked(run);
            holder.files().forEach(file -> checkLength(dataFile(file), file.length()));
            return holder;
        });
    }

    /** What a folder has of some names, the greatest first; nothing where it is missing. */
    static List<Path> list(Path folder, String names) {
        Pattern pattern = Pattern.compile(names, Pattern.DOTALL);
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(each ->
                            pattern.matcher(each.getFileName().toString()).matches())
                    .sorted(Comparator.reverseOrder())
                    .toList();
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path folder(String kind, long run) {
        String number = number(run);
        return path.resolve(kind).resolve(number.substring(0, 3)).resolve(number.substring(3, 6));
    }

    private static String number(long run) {
        String digits = Long.toString(run);
        return "0".repeat(RUN_DIGITS - digits.length()) + digits;
    }

    /** The lock is the system's, on an empty file: it ends with the process, and a copy of the file means nothing. */
    static DataFolder lock(Path path) {
        try {
            return DataFolder.take(path);
        } catch (IllegalStateException e) {
            throw new StorageException(
                    "another 'tally backup create' or 'merge' is writing to " + path + ": wait for it, or stop it", e);
        }
    }

    static long runOf(Path file) {
        return Long.parseLong(file.getFileName().toString().substring(0, RUN_DIGITS));
    }

    /** After runs were removed, whose numbers will be used again. */
    synchronized void forget() {
        kept.clear();
        blocks.clear();
        version++;
    }
}

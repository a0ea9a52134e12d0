package org.tallystick.node.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.HighWaterMark;

/**
 * Checks a running node's files again and again, on a thread of its own and at a bounded rate. It changes none of them. While
 * the node applies commands, its reads are an eighth as long and no more frequent, so that an order never waits long for the
 * disk or a core.
 */
public final class Scrubber implements AutoCloseable {
    /** Bytes per second. */
    public static final long DEFAULT_RATE = 16 << 20;

    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long LONGEST_REST_NS = TimeUnit.DAYS.toNanos(1);

    /** The ratio of a pause to the read before it, so that an idle node stays idle. */
    private static final int REST_FACTOR = 10;

    /** For so long after a command, the node counts as trading. */
    private static final long TRADING_NS = TimeUnit.SECONDS.toNanos(2);

    private static final int MAX_DAMAGES = 100;
    private static final Pattern FAILED_REPLAY = Pattern.compile(
            "(?:checksum mismatch|unexpected end|valid frame|not found).*segmentFile=(" + FilePlace.FORM + ")\\.rec");

    private final Path folder;
    private final long rate;
    private final Consumer<String> warn;
    private final FileCheck check;
    private final ScrubNote note;
    private final long startEventPosition;
    private final NavigableSet<FilePlace> suspects = new ConcurrentSkipListSet<>();

    /** When each damaged file was last changed, as of its check. */
    private final Map<FilePlace, Long> changedMs = new HashMap<>();

    private final Thread thread = new Thread(this::run, "exchange-scrub");

    /** By recording, how far it was settled when the pass began. A pass must end even if the node writes faster than it reads. */
    private final Map<Long, Long> passLimits = new HashMap<>();

    private long commands;
    private volatile long tradingUntilNs = System.nanoTime();
    private boolean isRoutine;
    private long readingNs;
    private int failures;
    private volatile boolean isClosed;

    /** With a rate of 0, it checks only files that are known or suspected to be damaged. */
    public Scrubber(Path folder, long rate, Consumer<String> warn) {
        this.folder = folder;
        this.rate = rate;
        this.warn = warn;
        this.check = new FileCheck(folder, new Yielding());
        this.note = ScrubNote.read(folder);
        HighWaterMark mark = HighWaterMarkFile.read(folder, false).mark();
        this.startEventPosition = mark == null ? 0 : mark.eventPosition();
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** Takes the number of commands that the node has applied, at least once a second. For one thread. */
    public void onCommands(long count, long nowNs) {
        if (count != commands) {
            commands = count;
            tradingUntilNs = nowNs + TRADING_NS;
        }
    }

    /** If a replay has failed on a file, that is checked next. A client can provoke such an error, so it proves nothing. */
    public void onError(Throwable error) {
        Matcher replay = FAILED_REPLAY.matcher(String.valueOf(error.getMessage()));
        if (replay.find()) {
            suspects.add(FilePlace.parse(replay.group(1)));
            LockSupport.unpark(thread);
        }
    }

    @SuppressWarnings("PMD.AvoidCatchingGenericException") // However a catalog is damaged, the checks must continue.
    private void run() {
        long dueNs = System.nanoTime() + INTERVAL_NS;
        long reviewNs = System.nanoTime();
        while (!isClosed) {
            try {
                if (System.nanoTime() - reviewNs >= 0) {
                    reviewDamages();
                    reviewNs = System.nanoTime() + INTERVAL_NS;
                }
                checkSuspect();
                if (System.nanoTime() - dueNs >= 0 && (rate == 0 || !checkNext())) {
                    dueNs = System.nanoTime()
                            + Math.max(INTERVAL_NS, Math.min(LONGEST_REST_NS, REST_FACTOR * readingNs));
                    readingNs = 0;
                    failures = 0;
                }
                if (suspects.isEmpty() && !isClosed) {
                    LockSupport.parkNanos(Math.min(INTERVAL_NS, dueNs - System.nanoTime()));
                }
            } catch (CancellationException e) {
                return;
            } catch (IOException | RuntimeException e) {
                // The archive may have changed its catalog just then, so only a repeated failure counts.
                if (++failures == 2) {
                    warn.accept("cannot check its files: " + e + ". Run 'tally log verify' on its folder");
                }
                sleep(INTERVAL_NS);
            }
        }
    }

    /** Forgets damaged files that are gone, and checks those that may have been repaired. */
    void reviewDamages() throws IOException {
        List<SettledFile> firsts = note.damages.isEmpty() ? List.of() : SettledFile.firstOfEach(folder);
        for (FilePlace place : List.copyOf(note.damages.keySet())) {
            SettledFile file = SettledFile.at(firsts, place);
            if (file == null) {
                record(place, null);
            } else if (!Objects.equals(
                    changedMs.get(place), file.path().toFile().lastModified())) {
                check(file, false);
            }
        }
    }

    private void checkSuspect() throws IOException {
        FilePlace place = suspects.pollFirst();
        SettledFile file = place == null || note.damages.containsKey(place)
                ? null
                : SettledFile.at(SettledFile.firstOfEach(folder), place);
        if (file != null) {
            check(file, false);
        }
    }

    /** Checks one file; false at the end of a pass. */
    boolean checkNext() throws IOException {
        if (!note.canBeWritten()) {
            return false;
        }
        SettledFile file = nextOfPass();
        if (file == null) {
            note.passedSeconds = Instant.now().getEpochSecond();
            passLimits.clear();
        } else {
            check(file, true);
            readingNs += durationNs(file.to() - file.from());
        }
        note.next = file == null ? FilePlace.FIRST : file.next();
        // The last file of a recording is not worth a write: a small record has no others.
        if (file == null || file.to() < file.limit()) {
            note.write();
        }
        return file != null;
    }

    private SettledFile nextOfPass() {
        List<SettledFile> firsts = SettledFile.firstOfEach(folder);
        if (passLimits.isEmpty()) {
            firsts.forEach(first -> passLimits.put(first.recording().id(), first.limit()));
        }
        SettledFile file = SettledFile.atOrAfter(firsts, note.next);
        while (file != null
                && file.from() >= passLimits.getOrDefault(file.recording().id(), 0L)) {
            file = SettledFile.atOrAfter(firsts, new FilePlace(file.recording().id() + 1, 0));
        }
        return file;
    }

    private void check(SettledFile file, boolean isOfPass) throws IOException {
        isRoutine = isOfPass;
        long changed = file.path().toFile().lastModified();
        // Until the high-water mark moves, the node may still be regenerating events that it lost.
        if (file.kind() != SettledFile.Kind.EVENTS || file.limit() > startEventPosition) {
            record(file.place(), check.damageIn(file));
            if (note.damages.containsKey(file.place())) {
                changedMs.put(file.place(), changed);
            }
        }
    }

    private void record(FilePlace place, String damage) throws IOException {
        String known = note.damages.get(place);
        if (damage == null && known != null) {
            note.damages.remove(place);
            changedMs.remove(place);
            warn.accept("the damaged file " + place + ".rec was repaired or removed");
            note.write();
        } else if (damage != null && !damage.equals(known) && (known != null || note.damages.size() < MAX_DAMAGES)) {
            note.damages.put(place, damage);
            warn.accept(ScrubNote.DAMAGED + damage + ". " + ScrubNote.REMEDY);
            note.write();
        }
    }

    private long durationNs(long bytes) {
        return TimeUnit.SECONDS.toNanos(bytes) / (rate == 0 ? DEFAULT_RATE : rate);
    }

    /** A file that is suspected or was repaired does not wait for trading. */
    private final class Yielding implements FileCheck.Pace {
        private boolean yields;

        @Override
        public int nextLength() {
            yields = isRoutine && suspects.isEmpty() && tradingUntilNs - System.nanoTime() > 0;
            return yields ? FileCheck.BLOCK : FileCheck.CHUNK;
        }

        @Override
        public void onRead(int length) {
            sleep(durationNs(yields ? FileCheck.CHUNK : length));
            if (isClosed) {
                throw new CancellationException();
            }
        }
    }

    private void sleep(long ns) {
        long endNs = System.nanoTime() + ns;
        while (!isClosed && endNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
    }

    /** Waits for its thread, unless that hangs on a failing disk. */
    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
        try {
            TimeUnit.SECONDS.timedJoin(thread, 2);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

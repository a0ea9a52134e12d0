package org.tallystick.gateway.feed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.schema.FieldKind;

/**
 * The past reports and money events of all participants, each in a folder of its own. The feed's thread appends to it, and
 * cuts off what searches have found damaged.
 */
final class History {
    /** Bytes of records before compression. */
    static final int SEGMENT_LENGTH = 32 << 20;

    /** Bytes that are written or read at a time. */
    static final int CHUNK_LENGTH = 64 << 10;

    /** An index of this size stays in memory even where that is short. */
    static final int SMALL_INDEX_BYTES = 32 << 10;

    /** Of all indexes in memory. Beyond that, segments are ended early. */
    private static final int MOST_INDEX_BYTES = 64 << 20;

    /**
     * Has the event of the last snapshot, and then each participant with the end that its history had at that event.
     */
    private static final String ENDS = "ends";

    final FeedFolder.HistoryStart start;
    final EndedNames ended;

    private final long stateSeq;
    private final int segmentLength;
    private final Wanted wanted;
    private final Map<Integer, ParticipantHistory> byId = new ConcurrentHashMap<>();
    private final Map<Integer, ParticipantHistory.End> savedEnds = new ConcurrentHashMap<>();
    private final Map<Integer, DamageException> damages = new ConcurrentHashMap<>();
    private final Set<Integer> withGaps = ConcurrentHashMap.newKeySet();
    private final AtomicInteger indexBytes = new AtomicInteger();

    /** The participants whose histories were open, and so must not be cut back to the first snapshot again. Guarded by itself. */
    private final BitSet released = new BitSet();

    // The history of the last record, which mostly gets the next one too.
    private ParticipantHistory current;
    private int currentId;

    /** Which records it keeps. */
    @FunctionalInterface
    interface Wanted {
        boolean has(int participantId, long seq);
    }

    /** The feed resumes after the last event of its snapshot. */
    History(FeedFolder.HistoryStart start, long stateSeq, int segmentLength) {
        this(start, stateSeq, segmentLength, (participantId, seq) -> true);
    }

    History(FeedFolder.HistoryStart start, long stateSeq, int segmentLength, Wanted wanted) {
        this.start = start;
        this.stateSeq = stateSeq;
        this.segmentLength = segmentLength;
        this.wanted = wanted;
        ended = new EndedNames(start.folder().resolve("ended"));
        readEnds();
    }

    private void readEnds() {
        try {
            long[] numbers = NumberFile.read(start.folder().resolve(ENDS));
            for (int i = 1; numbers[0] == stateSeq && i + 2 < numbers.length; i += 3) {
                savedEnds.put((int) numbers[i], new ParticipantHistory.End(numbers[i + 1], numbers[i + 2]));
            }
        } catch (IOException e) {
            // Without it, the numbers of the reports still show what is missing among those.
            savedEnds.clear();
        }
    }

    Path folderOf(int participantId) {
        return start.folder().resolve(Integer.toString(participantId));
    }

    /** Opens a participant's history when it is first needed. For any thread. */
    ParticipantHistory of(int participantId) {
        ParticipantHistory open = byId.get(participantId);
        return open != null ? open : byId.computeIfAbsent(participantId, this::open);
    }

    private ParticipantHistory open(int participantId) {
        long lastSeq;
        synchronized (released) {
            lastSeq = released.get(participantId) ? Long.MAX_VALUE - 1 : stateSeq;
        }
        try {
            ParticipantHistory history = new ParticipantHistory(
                    folderOf(participantId), start, segmentLength, lastSeq, savedEnds.get(participantId));
            indexBytes.addAndGet(history.indexBytes());
            if (history.damage() != null) {
                report(participantId, history.damage());
            } else if (history.gap() != null) {
                withGaps.add(participantId);
            }
            return history;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private UncheckedIOException failure(IOException cause) {
        return new UncheckedIOException("cannot keep the history in " + start.folder() + ": " + cause, cause);
    }

    void append(int participantId, long seq, long timeNs, int topic, DirectBuffer message) {
        try {
            if (wanted.has(participantId, seq)) {
                if (current == null || currentId != participantId) {
                    current = of(participantId);
                    currentId = participantId;
                }
                int growth = current.append(seq, timeNs, topic, message, indexBytes.get() > MOST_INDEX_BYTES);
                if (growth != 0) {
                    indexBytes.addAndGet(growth);
                }
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Writes what is pending. The result must have run, on any thread, before a snapshot after this event counts. */
    Runnable flush(long seq) {
        List<Path> changed = new ArrayList<>(List.of(ended.file()));
        Map<Integer, ParticipantHistory.End> ends = new HashMap<>(savedEnds);
        try {
            for (Map.Entry<Integer, ParticipantHistory> each : byId.entrySet()) {
                each.getValue().flushInto(changed);
                Optional.ofNullable(each.getValue().end()).ifPresent(end -> ends.put(each.getKey(), end));
            }
        } catch (IOException e) {
            throw failure(e);
        }
        return () -> force(changed, seq, ends);
    }

    /** Whether a participant is closed, or not yet defined. */
    static boolean isAbsent(MarketFeed feed, int participantId) {
        return feed.names().hasEnded(FieldKind.PARTICIPANT, participantId)
                || feed.names().of(FieldKind.PARTICIPANT, participantId).text() == null;
    }

    /** Frees the memory of closed participants, right after a {@link #flush}. A search opens their files again. */
    void release(IntPredicate isAbsent) {
        current = null;
        savedEnds.keySet().removeIf(isAbsent::test);
        byId.forEach((participantId, history) -> {
            if (isAbsent.test(participantId) && history.damage() == null && history.gap() == null) {
                synchronized (released) {
                    released.set(participantId);
                }
                byId.remove(participantId);
                indexBytes.addAndGet(-history.indexBytes());
            }
        });
    }

    private void force(List<Path> changed, long seq, Map<Integer, ParticipantHistory.End> ends) {
        LongStream.Builder numbers = LongStream.builder().add(seq);
        ends.forEach((participantId, end) ->
                numbers.add(participantId).add(end.firstSeq()).add(end.length()));
        try {
            for (Path file : changed) {
                FeedFolder.force(file);
            }
            NumberFile.write(start.folder().resolve(ENDS), numbers.build().toArray());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** A search in a participant's history. For any thread. */
    HistorySearch search(int participantId) throws IOException {
        return of(participantId).search();
    }

    /** Has the feed's thread cut damage off. For any thread. */
    void report(int participantId, DamageException damage) {
        damages.putIfAbsent(participantId, damage);
    }

    /** To be called between two transactions of the feed. */
    void cutOffDamage(MarketFeed feed, Consumer<String> log) {
        if (damages.isEmpty()) {
            return;
        }
        for (int participantId : List.copyOf(damages.keySet())) {
            DamageException damage = damages.get(participantId);
            try {
                indexBytes.addAndGet(-of(participantId)
                        .cutOff(damage.segment, feed.seq() + 1, feed.dropCopy().lastReportSeq(participantId)));
            } catch (IOException e) {
                throw failure(e);
            }
            log.accept(damage.getMessage() + ". That part is rebuilt");
            damages.remove(participantId);
            withGaps.add(participantId);
        }
    }

    boolean hasNewGaps() {
        return !withGaps.isEmpty();
    }

    /** The gaps that have come up since the last call, by participant. */
    Map<Integer, HistoryRebuild.Gap> takeGaps() {
        Map<Integer, HistoryRebuild.Gap> gaps = new HashMap<>();
        for (int participantId : List.copyOf(withGaps)) {
            withGaps.remove(participantId);
            gaps.compute(participantId, (id, none) -> of(id).gap());
        }
        return gaps;
    }

    /** Removes the segments that were last written longer ago than this, but never a participant's last two. Null keeps all. */
    void expire(Duration keep) {
        if (keep == null) {
            return;
        }
        Instant oldest = Instant.now().minus(keep);
        try (Stream<Path> folders = Files.list(start.folder())) {
            for (Path folder : folders.toList()) {
                String name = folder.getFileName().toString();
                List<Segment> segments = Segment.in(folder);
                if (name.matches("\\d{1,9}")
                        && segments.size() > 2
                        && segments.get(0).isWrittenBefore(oldest)) {
                    of(Integer.parseInt(name)).expire(oldest);
                }
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }
}

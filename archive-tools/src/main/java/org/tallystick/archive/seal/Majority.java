package org.tallystick.archive.seal;

import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.node.storage.StorageException;

/** Reads several nodes side by side, and finds the transactions that more than half of them have byte for byte. */
final class Majority implements AutoCloseable {
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long NOT_REACHED = Long.MAX_VALUE;

    private final Voice[] voices;
    private final int needed;
    private final JobProgress progress;

    /** A source, and why it does not count at present. */
    private static final class Voice {
        final SealSource source;
        boolean isOpen;
        boolean hasNext;
        long openAtNs = System.nanoTime();
        long endSeq = NOT_REACHED;
        RuntimeException failure;

        Voice(SealSource source) {
            this.source = source;
        }

        boolean beginsLike(Voice other) {
            return hasNext && source.waiting.beginsLike(other.source.waiting);
        }

        void close(long reopenNs) {
            source.close();
            source.waiting.clear(0);
            isOpen = false;
            openAtNs = reopenNs;
        }
    }

    Majority(List<SealSource> sources, JobProgress progress) {
        this.voices = sources.stream().map(Voice::new).toArray(Voice[]::new);
        this.needed = voices.length / 2 + 1;
        this.progress = progress;
    }

    /** Reads from each source; one that is not open starts at the place that is agreed. Returns how much was done. */
    int poll(Checkpoint agreed, long logTimeNs, long nowNs) {
        int work = 0;
        for (Voice voice : voices) {
            try {
                work += poll(voice, agreed, logTimeNs, nowNs);
            } catch (EventsPurgedException e) {
                if (voice.source.waiting.nextSeq() < agreed.nextSeq()) {
                    // It was unavailable for a long time, and what it missed is no longer needed.
                    voice.close(nowNs);
                } else {
                    fail(voice, e);
                }
            } catch (EventStreamException | StorageException | NodeLostException | UncheckedIOException e) {
                fail(voice, e);
            }
        }
        return work;
    }

    private int poll(Voice voice, Checkpoint agreed, long logTimeNs, long nowNs) {
        SealSource source = voice.source;
        boolean hasWaiting = source.waiting.hasFrom(agreed.nextSeq());
        if (voice.isOpen && !hasWaiting && source.isStale(nowNs)) {
            voice.close(nowNs);
        }
        if (!voice.isOpen) {
            if (nowNs - voice.openAtNs < 0) {
                return 0;
            }
            source.waiting.clear(agreed.nextSeq());
            source.open(agreed, logTimeNs);
            voice.isOpen = true;
        }
        if (source.waiting.isFull()) {
            return 0;
        }
        source.waiting.compact();
        int work = source.poll();
        if (source.isAtEnd()) {
            voice.endSeq = Math.min(voice.endSeq, source.waiting.nextSeq());
        }
        return work;
    }

    /** The waiting transactions of a source whose first one a majority has; null if there is none yet. */
    Transactions next(long nextSeq) {
        int present = 0;
        for (Voice voice : voices) {
            voice.hasNext = voice.source.waiting.hasFrom(nextSeq);
            present += voice.hasNext ? 1 : 0;
        }
        for (int i = 0; present >= needed && i < voices.length; i++) {
            int same = voices[i].hasNext ? votesFor(i) : 0;
            if (same >= needed) {
                for (Voice voice : voices) {
                    if (same < present && voice.hasNext && !voice.beginsLike(voices[i])) {
                        fail(
                                voice,
                                new ContradictingNodesException("it differs from the majority at event " + nextSeq));
                    } else if (voice.hasNext) {
                        voice.failure = null;
                    }
                }
                return voices[i].source.waiting;
            }
        }
        if (present == voices.length) {
            throw new IllegalStateException("no majority of the nodes has the same event " + nextSeq
                    + ", so it is not sealed. 'tally log verify' over all their folders shows which is wrong");
        }
        return null;
    }

    private int votesFor(int first) {
        int same = 1;
        for (int i = first + 1; i < voices.length; i++) {
            same += voices[i].beginsLike(voices[first]) ? 1 : 0;
        }
        return same;
    }

    private void fail(Voice voice, RuntimeException failure) {
        boolean isNewFailure =
                voice.failure == null || !voice.failure.getClass().equals(failure.getClass());
        voice.failure = failure;
        voice.close(System.nanoTime() + RETRY_NS);
        if (isNewFailure && failureOfMost(RuntimeException.class) == null) {
            progress.onNotice(voice.source.name + " does not count for the seal: " + failure.getMessage());
        }
    }

    /** A failure of a kind that so many sources have that the others are no majority; else null. */
    <T extends RuntimeException> T failureOfMost(Class<T> kind) {
        T found = null;
        int left = voices.length;
        for (Voice voice : voices) {
            if (kind.isInstance(voice.failure)) {
                found = kind.cast(voice.failure);
                left--;
            }
        }
        return left < needed ? found : null;
    }

    /** Whether too few sources had more than this when they were first read. */
    boolean isAtEnd(long nextSeq) {
        return !isMajority(voice -> voice.failure == null && voice.endSeq > nextSeq);
    }

    /** Whether a majority is being read, and has given all that it had when it was opened. */
    boolean isCaughtUp() {
        return isMajority(voice -> voice.isOpen && voice.source.isAtEnd());
    }

    /** Whether so many sources end before the seal, or contradict it, that the others are no majority. */
    boolean isShort() {
        return !isMajority(voice -> !voice.source.isShort() && !(voice.failure instanceof ContradictingNodesException));
    }

    private boolean isMajority(Predicate<Voice> isSo) {
        int count = 0;
        for (Voice voice : voices) {
            count += isSo.test(voice) ? 1 : 0;
        }
        return count >= needed;
    }

    /** The last event that a majority is known to have; 0 if that is not known. */
    long lastSeq() {
        return Arrays.stream(voices)
                .mapToLong(voice -> voice.source.lastSeq)
                .sorted()
                .toArray()[voices.length - needed];
    }

    /** What each source says about the next event. */
    String describe() {
        return Arrays.stream(voices)
                .map(voice -> voice.source.name + ": "
                        + (voice.failure != null
                                ? voice.failure.getMessage()
                                : voice.hasNext ? "has it" : voice.source.silence()))
                .collect(Collectors.joining("; "));
    }

    @Override
    public void close() {
        for (Voice voice : voices) {
            voice.close(0);
        }
    }
}

package org.tallystick.gateway.market;

import static org.tallystick.archive.table.TableRows.ABSENT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.archive.feed.RecordedStream;
import org.tallystick.archive.store.ResetTimes;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.ClockResetDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.gateway.common.Worker;
import org.tallystick.gateway.http.ApiText;

/** Plays the event stream that a node recorded into a market, at the pace of engine time. */
public final class RecordedDay implements AutoCloseable {
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long LONGEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(5);
    /** Keeps the fastest play within what sockets deliver. */
    private static final int EVENTS_A_STEP = 500;

    private final MarketState market;
    private final RecordedStream stream;
    private final Worker worker;
    private final PendingEvents definitions = new PendingEvents();
    private final ResetTimes resets = new ResetTimes();
    private long firstNs = ABSENT;
    private long lastNs;
    private long lastSeq;

    private RecordedStream.Reader reader;
    private PendingEvents next;

    private final AtomicLong soughtNs = new AtomicLong(ABSENT);
    private final AtomicLong changes = new AtomicLong();
    private volatile boolean isPlaying;
    private volatile double speed = 1;
    private volatile long nowNs;

    /** Reads through the day and stands at its first order. */
    public RecordedDay(MarketState market, RecordedStream stream, Path folder, Consumer<RuntimeException> onFailure) {
        this.market = market;
        this.stream = stream;
        worker = new Worker("gateway-player", this::run, onFailure);
        try (RecordedStream.Reader survey = stream.read(new Survey())) {
            while (survey.next()) {
                // The handler takes notes.
            }
            if (survey.damage() != null) {
                throw new IllegalStateException("the event stream of " + folder + " cannot be read: " + survey.damage()
                        + ". tally log verify says what is wrong");
            }
        }
        firstNs = firstNs == ABSENT ? lastNs : firstNs;
        goTo(firstNs);
        worker.start();
    }

    /** Changes what is not null. A time outside the day means its start or end. */
    public void control(Boolean playing, Double newSpeed, Long seekNs) {
        if (seekNs != null) {
            soughtNs.set(Math.max(firstNs, Math.min(lastNs, seekNs)));
        }
        speed = newSpeed == null ? speed : newSpeed;
        if (playing != null) {
            isPlaying = playing;
        }
        changes.incrementAndGet();
    }

    public boolean isSeeking() {
        return soughtNs.get() != ABSENT;
    }

    /** {@return a number that changes with all of its state but the time} */
    public long changes() {
        return changes.get();
    }

    public ObjectNode json() {
        return Sparse.object()
                .put("type", "replay")
                .put("playing", isPlaying)
                .put("seeking", isSeeking())
                .put("speed", speed)
                .put("first", ApiText.time(firstNs))
                .put("last", ApiText.time(lastNs))
                .put("time", ApiText.time(nowNs));
    }

    private void run() {
        while (!worker.isClosed()) {
            long beginNs = System.nanoTime();
            for (boolean isPlayingOn = true; isPlayingOn; isPlayingOn = !isSeeking() && !worker.isClosed()) {
                LockSupport.parkNanos(STEP_NS);
                long elapsedNs = System.nanoTime() - beginNs;
                beginNs += elapsedNs;
                if (isPlaying && !isSeeking()) {
                    play(elapsedNs);
                }
            }
            long targetNs = soughtNs.get();
            if (targetNs != ABSENT) {
                goTo(targetNs);
                soughtNs.compareAndSet(targetNs, ABSENT);
                changes.incrementAndGet();
            }
        }
    }

    private void play(long elapsedNs) {
        long untilNs = nowNs + Math.min(lastNs - nowNs, (long) (elapsedNs * speed));
        if (hasNext(Long.MAX_VALUE) && nextNs() - untilNs > LONGEST_PAUSE_NS * speed) {
            // A second of the pause stays, or a quiet day would flash by.
            untilNs = nextNs() - (long) (1e9 * speed);
        }
        long untilSeq = market.seq() + EVENTS_A_STEP;
        while (hasNext(untilNs) && market.seq() < untilSeq) {
            market.apply(next);
        }
        nowNs = hasNext(untilNs) ? resets.timeOf(market.seq(), market.timeNs()) : untilNs;
        // Requests come within a read of the market, so that none to seek and play on is undone here.
        synchronized (market) {
            if (market.seq() >= lastSeq && !isSeeking()) {
                control(false, null, null);
            }
        }
    }

    /** An earlier market is built aside, so that nobody sees the morning rush by. */
    private void goTo(long timeNs) {
        boolean isAnew = reader == null || timeNs < resets.timeOf(market.seq(), market.timeNs());
        MarketModel model = isAnew ? market.newModel() : market.read(market::model);
        if (isAnew) {
            CloseHelper.close(reader);
            next = new PendingEvents();
            reader = stream.read(next);
            definitions.forEach(model::define);
        }
        while (hasNext(timeNs) && !worker.isClosed()) {
            if (isAnew) {
                next.moveTo(model);
            } else {
                market.apply(next);
            }
        }
        nowNs = timeNs;
        market.jumpTo(model);
    }

    private long nextNs() {
        return resets.timeOf(next.lastSeq(), next.timeNs());
    }

    private boolean hasNext(long untilNs) {
        while (!next.isWhole() && reader.place().nextSeq() <= lastSeq && reader.next()) {
            // A transaction may have several frames.
        }
        return next.isWhole() && nextNs() <= untilNs;
    }

    @Override
    public void close() {
        worker.close();
        reader.close();
    }

    private final class Survey implements EventHandler {
        private long timeNs;

        @Override
        public void onBegin(FrameHeaderDecoder header) {
            definitions.onBegin(header);
            timeNs = header.engineTime();
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            if (Names.isDefinition(templateId)) {
                definitions.onEvent(seq, topic, templateId, buffer, offset, length);
            } else if (templateId == OrderAcceptedDecoder.TEMPLATE_ID && firstNs == ABSENT) {
                firstNs = timeNs;
            } else if (templateId == ClockResetDecoder.TEMPLATE_ID) {
                resets.add(seq, timeNs);
                firstNs = Math.min(firstNs, timeNs);
            }
        }

        @Override
        public void onCommit(FrameHeaderDecoder header) {
            lastNs = timeNs;
            lastSeq = header.firstSeq() + header.count() - 1;
        }
    }
}

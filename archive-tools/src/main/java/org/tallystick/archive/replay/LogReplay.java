package org.tallystick.archive.replay;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.FrameSplitter;
import org.tallystick.codecs.snapshot.EventStreamStateDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.snapshot.SnapshotException;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.RecordedMessages;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/** Runs a node's log through an engine, entry by entry, up to a limit; {@link NodeSource#committed} is a safe one. */
public final class LogReplay implements AutoCloseable {
    /** A saved state, which the loader gives to a new engine, and the positions behind it in log and event stream. */
    public record SavedState(long logPosition, long logTimeNs, long eventPosition, Consumer<ExchangeEngine> loader) {}

    /** Scatters hash indexes and never changes a result. */
    private static final long INDEX_SEED = 0x7461_6c6c_7973_7469L;

    private static final int LAST_RULES_WITHOUT_ROWS = 3;

    private final FrameHandler frames;
    private final ExchangeEngine engine;
    private final LogEntry entry = new LogEntry();
    private final FrameSplitter parts = new FrameSplitter();
    private final EventFrame frame = new EventFrame();

    /** Null unless events are wanted. */
    private Consumer<EventFrame> events;

    /** The last event that was told before its frame was finished; 0 if that frame has come. */
    private long toldSeq;

    /** Whether the last entry was a row that the engine took as such. */
    private boolean isInRows;

    private boolean isHeld;
    private LogReader log;
    private long logPosition;
    private long eventPosition;
    private long logTimeNs;
    private long entries;

    private LogReplay(FrameHandler frames) {
        this.frames = frames;
        this.engine = new ExchangeEngine(this::onFrame, frames, INDEX_SEED);
    }

    public static LogReplay fromBeginning(NodeSource node, long limit, FrameHandler frames) {
        return new LogReplay(frames).readFrom(node, 0, limit);
    }

    public static LogReplay fromState(NodeSource node, SavedState state, long limit, FrameHandler frames) {
        LogReplay replay = new LogReplay(frames);
        state.loader().accept(replay.engine);
        replay.logTimeNs = state.logTimeNs();
        replay.eventPosition = state.eventPosition();
        return replay.readFrom(node, state.logPosition(), limit);
    }

    public static LogReplay fromSnapshot(
            NodeSource node, LogEntries.Snapshot snapshot, long limit, FrameHandler frames) {
        return loaded(node, snapshot, frames).readFrom(node, snapshot.logPosition(), limit);
    }

    /** An engine in the state of a snapshot, which needs no log; a {@link StorageException} if it cannot be loaded. */
    public static ExchangeEngine engineOf(NodeSource node, LogEntries.Snapshot snapshot) {
        return loaded(node, snapshot, FrameHandler.NONE).engine();
    }

    private static LogReplay loaded(NodeSource node, LogEntries.Snapshot snapshot, FrameHandler frames) {
        String name = "the snapshot at log position " + snapshot.logPosition() + " of " + node.name();
        Recording recording = node.recording(snapshot.serviceRecordingId());
        if (recording == null) {
            throw new StorageException(name + " has no recording " + snapshot.serviceRecordingId());
        }
        try (RecordedMessages messages = new RecordedMessages(node.frames(recording))) {
            LogReplay replay = new LogReplay(frames);
            if (!replay.load(messages)) {
                throw new StorageException(name + " ends at " + messages.end() + ", before its footer"
                        + (messages.damage() == null ? "" : ": " + messages.damage()));
            }
            return replay;
        } catch (SnapshotException e) {
            throw new StorageException(name + " cannot be loaded: " + e.getMessage());
        }
    }

    /** Begins with the beginning of the log, or with the oldest snapshot behind which the log is whole. */
    public static LogReplay fromOldest(NodeSource node, long limit, FrameHandler frames) {
        long begin = logOf(node).startPosition();
        if (begin == 0) {
            return fromBeginning(node, limit, frames);
        }
        List<LogEntries.Snapshot> snapshots = node.snapshots();
        for (int i = snapshots.size() - 1; i >= 0; i--) {
            if (snapshots.get(i).logPosition() >= begin) {
                return fromSnapshot(node, snapshots.get(i), limit, frames);
            }
        }
        throw new StorageException("the log of " + node.name() + " begins at " + begin
                + ", and no snapshot is there from which it could be replayed");
    }

    /**
     * Gives a handler each event once, also where the replay stops inside a joined frame, which is then not finished. The
     * running hash in its frame's header means nothing.
     */
    public LogReplay tellingEvents(Consumer<EventFrame> handler) {
        events = handler;
        return this;
    }

    /** Tells the events that wait for the rest of their joined frame. A replay that stops does so by itself. */
    public void tellHeldEvents() {
        showHeldFrame((buffer, offset, length) -> {
            tell(buffer, offset, length);
            toldSeq = engine.eventSeq();
        });
    }

    void showHeldFrame(FrameSink to) {
        if (isInRows) {
            engine.showHeldFrame(to);
        }
    }

    private void tell(DirectBuffer buffer, int offset, int length) {
        if (toldSeq == 0) {
            tell(frame.wrap(buffer, offset, length));
        } else if (parts.wrap(buffer, offset, length).skipTo(toldSeq + 1)) {
            while (parts.hasNext()) {
                tell(frame.wrap(parts.next()));
            }
        }
    }

    private void tell(EventFrame part) {
        while (events != null && part.next()) {
            events.accept(part);
        }
    }

    /** The last entry that was applied or held; valid until the next. */
    public LogEntry entry() {
        return entry;
    }

    /** Moves the limit, but not beyond the one that the replay began with. */
    public void limit(long position) {
        log.limit(position);
    }

    /** Applies the next entry; false at the limit, and at the end of what can be read. */
    public boolean next() {
        return next(any -> true);
    }

    /** Applies the next entry if the gate lets it pass; otherwise the next call asks about the same entry. */
    public boolean next(Predicate<LogEntry> gate) {
        if (!isHeld && !log.next(entry)) {
            tellHeldEvents();
            return false;
        }
        isHeld = !gate.test(entry);
        if (isHeld) {
            tellHeldEvents();
            return false;
        }
        apply();
        entries++;
        return true;
    }

    /** The entry that a gate holds; null if none is held. */
    public LogEntry held() {
        return isHeld ? entry : null;
    }

    public ExchangeEngine engine() {
        return engine;
    }

    /** Log position behind the last applied entry. */
    public long logPosition() {
        return logPosition;
    }

    /** Whether a state that is saved now can be continued: nothing is held, and no bundle is applied in part. */
    public boolean isAtEntryEnd() {
        return !isHeld && log.isAtEntryEnd();
    }

    /** Time of the log at the last applied entry, ns since the epoch. */
    public long logTimeNs() {
        return logTimeNs;
    }

    /** Position in the event stream behind the engine's last frame. */
    public long eventPosition() {
        return eventPosition;
    }

    public long entries() {
        return entries;
    }

    /** What ended the log; null if nothing more was written. */
    public String damage() {
        return log.damage();
    }

    @Override
    public void close() {
        log.close();
    }

    private static Recording logOf(NodeSource node) {
        if (node.log() == null) {
            throw new StorageException(node.name() + " has no log: nothing was recorded there yet");
        }
        return node.log();
    }

    private LogReplay readFrom(NodeSource node, long position, long limit) {
        Recording recording = logOf(node);
        if (position < recording.startPosition()) {
            throw new StorageException("the log of " + node.name() + " begins at " + recording.startPosition()
                    + ": it cannot be replayed from " + position + ". Begin with a later snapshot");
        }
        logPosition = position;
        // No method reference: EngineMain may run an engine that was built before bundles, and lacks the method.
        log = new LogReader(node.frames(recording, position, limit), limit, () -> engine.takesBundles())
                .takingRows(end -> takesRows() && engine.venue().genesis().rulesVersion() >= log.rulesOfRows());
        return this;
    }

    /** The engines of earlier releases, which EngineMain may run, lack the methods for rows. */
    private boolean takesRows() {
        return engine.hasGenesis() && engine.venue().genesis().rulesVersion() > LAST_RULES_WITHOUT_ROWS;
    }

    /** Loads the exchange's messages, which follow the container's own; false if the last is missing. */
    private boolean load(RecordedMessages messages) {
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        UnsafeBuffer message = new UnsafeBuffer(0, 0);
        boolean isComplete = false;
        while (!isComplete && messages.next()) {
            message.wrap(messages.buffer(), messages.offset(), messages.length());
            boolean isOurs = messages.length() >= MessageHeaderDecoder.ENCODED_LENGTH
                    && header.wrap(message, 0).schemaId() == MessageHeaderDecoder.SCHEMA_ID;
            if (isOurs && header.templateId() == EventStreamStateDecoder.TEMPLATE_ID) {
                eventPosition = new EventStreamStateDecoder()
                        .wrap(message, MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version())
                        .position();
            } else if (isOurs) {
                isComplete = engine.loadSnapshotMessage(message, 0, messages.length());
            }
        }
        return isComplete;
    }

    private void onFrame(DirectBuffer buffer, int offset, int length) {
        long begin = EventStreamFormat.beginOf(eventPosition, length);
        eventPosition = begin + EventStreamFormat.alignedLength(length);
        frames.onFrame(begin, eventPosition, buffer, offset, length);
        tell(buffer, offset, length);
        toldSeq = 0;
    }

    private void applyMessage(long connectionId, long timeNs, long position, DirectBuffer bytes) {
        DirectBuffer rows = log.rows();
        int index = log.indexInBundle();
        isInRows =
                rows != null && (index == 0 || isInRows) && engine.onRow(connectionId, timeNs, position, rows, index);
        if (isInRows) {
            return;
        }
        if (index >= 0 && takesRows()) {
            engine.onBundledMessage(connectionId, timeNs, position, bytes);
        } else {
            engine.onCommand(connectionId, timeNs, position, bytes, 0, bytes.capacity());
        }
    }

    private void apply() {
        long position = entry.position();
        long timeNs = entry.timeNs();
        long connectionId = entry.connectionId();
        DirectBuffer bytes = entry.bytes();
        switch (entry.kind()) {
            case CONNECTION_OPENED ->
                engine.onConnectionOpen(connectionId, timeNs, position, bytes, 0, bytes.capacity());
            case CONNECTION_CLOSED -> engine.onConnectionClose(connectionId, timeNs, position);
            case MESSAGE -> applyMessage(connectionId, timeNs, position, bytes);
            case TIMER -> engine.onTimer(timeNs, position);
            case RESTORE -> engine.onRestore(timeNs, position, entry.isShard(), entry.takeoverId());
            case NEW_TERM -> engine.onNewTerm(timeNs, position);
            case ACTION -> {
                // The exchange does not see it.
            }
        }
        // The exchange knows a new term by its begin.
        logPosition = entry.kind() == LogEntry.Kind.NEW_TERM ? log.end() : position;
        logTimeNs = timeNs;
    }
}

package org.tallystick.archive.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.archive.codecs.CatalogHeaderEncoder;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventEncoder;
import io.aeron.cluster.codecs.SessionCloseEventEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionOpenEventEncoder;
import io.aeron.cluster.codecs.TimerEventEncoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.bundle.internal.RowWriter;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.snapshot.EventStreamStateEncoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.session.Generations;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RestoreMarker;

/**
 * A log written down entry by entry, run through an engine at once, and both kept in memory as a node's record. Log time goes
 * on with every entry by 1 ms.
 */
public final class Scenario implements NodeSource {
    /** Time of the log before the first entry. */
    public static final long START_NS = EngineTime.parse("2024-03-01T09:00:00Z");

    /** Name of participant 1. */
    public static final String OPERATOR = "OPS";

    private static final int LOG_TERM_LENGTH = 64 << 20;
    private static final int CATALOG_ENTRY_LENGTH = 256;
    private static final long ENTRY_INTERVAL_NS = 1_000_000;
    private static final long TERM_ENTRY_LENGTH = 96;
    private static final long TIMER_INTERVAL_NS = 100_000_000;

    private final MemoryRecording log = new MemoryRecording(0, LOG_TERM_LENGTH, 100);
    private final MemoryRecording events =
            new MemoryRecording(1, EventStreamFormat.TERM_LENGTH, EventStreamFormat.STREAM_ID);
    private final List<MemoryRecording> snapshotRecordings = new ArrayList<>();
    private final List<LogEntries.Snapshot> snapshots = new ArrayList<>();
    private final ExchangeEngine engine =
            new ExchangeEngine((buffer, offset, length) -> onFrame(buffer, offset, length), new EgressSink() {}, 5);
    private final ClockMode clockMode;
    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[4096]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private Consumer<UnsafeBuffer> forgery = frame -> {};
    private long timeNs = START_NS;
    private long nextConnection = 1;
    private long terms;
    /** Null while messages are entries of their own. */
    private BundleWriter bundle;

    private RowWriter rows;
    private long entryIntervalNs = ENTRY_INTERVAL_NS;

    private long lastRecordedEvent = Long.MAX_VALUE;

    /** An empty log. */
    public Scenario(ClockMode clockMode) {
        this.clockMode = clockMode;
    }

    /** A log with the operator's genesis, given on a connection of its own; the bounds differ as the change says. */
    public Scenario open(Consumer<GenesisChanges> change) {
        GenesisChanges changes = new GenesisChanges();
        change.accept(changes);
        long connection = connect(OPERATOR);
        UnsafeBuffer message = new UnsafeBuffer(new byte[512]);
        int length = changes.parameters(clockMode, timeNs).encode(message, 0);
        message(connection, message, 0, length);
        return this;
    }

    /** Bounds of a genesis that tests change. */
    public static final class GenesisChanges {
        public long maxOpenOrders = 1_000;
        public long maxFillsPerCommand = 1_000;
        public long maxAuctionOrders = 1_000;
        public long maxWorkPerStep = 1_000;
        public long ringBytesPerSession = 64 << 10;
        public int maxSessions = 100;
        public int maxConnections = 100;
        public long clusterId = 77;
        public int shard;
        public int rulesVersion = 1;

        GenesisParameters parameters(ClockMode clockMode, long timeNs) {
            return new GenesisParameters(
                    clusterId,
                    shard,
                    rulesVersion,
                    clockMode,
                    timeNs,
                    OPERATOR,
                    maxOpenOrders,
                    maxFillsPerCommand,
                    maxAuctionOrders,
                    maxWorkPerStep,
                    ringBytesPerSession,
                    ringBytesPerSession * maxSessions,
                    100,
                    100,
                    100,
                    maxSessions,
                    maxConnections);
        }
    }

    /** From now on, lets each frame of events be changed before it is recorded. */
    public Scenario forging(Consumer<UnsafeBuffer> change) {
        forgery = change;
        return this;
    }

    /** Lets log time go on. */
    public Scenario pass(long ns) {
        timeNs += ns;
        return this;
    }

    /** Time of the log. */
    public long timeNs() {
        return timeNs;
    }

    /** The engine that the log was run through. */
    public ExchangeEngine engine() {
        return engine;
    }

    /** Number of the last event. */
    public long lastEvent() {
        return engine.eventSeq();
    }

    /** Opens a connection; answers its id. */
    public long connect(String principal) {
        long connection = nextConnection++;
        byte[] name = principal.getBytes(StandardCharsets.US_ASCII);
        SessionOpenEventEncoder open = new SessionOpenEventEncoder();
        long at = append(() -> {
            open.wrapAndApplyHeader(entry, 0, header)
                    .leadershipTermId(0)
                    .correlationId(connection)
                    .clusterSessionId(connection)
                    .timestamp(timeNs)
                    .responseStreamId(1)
                    .responseChannel("aeron:ipc")
                    .putEncodedPrincipal(name, 0, name.length);
            return MessageHeaderEncoder.ENCODED_LENGTH + open.encodedLength();
        });
        engine.onConnectionOpen(connection, timeNs, at, new UnsafeBuffer(name), 0, name.length);
        return connection;
    }

    /** Closes a connection. */
    public Scenario disconnect(long connection) {
        SessionCloseEventEncoder close = new SessionCloseEventEncoder();
        long at = append(() -> {
            close.wrapAndApplyHeader(entry, 0, header)
                    .leadershipTermId(0)
                    .clusterSessionId(connection)
                    .timestamp(timeNs)
                    .closeReason(CloseReason.TIMEOUT);
            return MessageHeaderEncoder.ENCODED_LENGTH + close.encodedLength();
        });
        engine.onConnectionClose(connection, timeNs, at);
        return this;
    }

    /** Lets the timer fire. */
    public Scenario timer(int times) {
        for (int i = 0; i < times; i++) {
            timeNs += TIMER_INTERVAL_NS;
            TimerEventEncoder timer = new TimerEventEncoder();
            long at = append(() -> {
                timer.wrapAndApplyHeader(entry, 0, header)
                        .leadershipTermId(0)
                        .correlationId(1)
                        .timestamp(timeNs);
                return MessageHeaderEncoder.ENCODED_LENGTH + timer.encodedLength();
            });
            engine.onTimer(timeNs, at);
        }
        return this;
    }

    /** A new term of leadership begins. */
    public Scenario newTerm(int leader) {
        timeNs += ENTRY_INTERVAL_NS;
        NewLeadershipTermEventEncoder term = new NewLeadershipTermEventEncoder();
        long begin = log.end() + TERM_ENTRY_LENGTH;
        append(() -> {
            term.wrapAndApplyHeader(entry, 0, header)
                    .leadershipTermId(++terms)
                    .logPosition(begin)
                    .timestamp(timeNs)
                    .termBaseLogPosition(begin)
                    .leaderMemberId(leader);
            return MessageHeaderEncoder.ENCODED_LENGTH + term.encodedLength();
        });
        engine.onNewTerm(timeNs, begin);
        return this;
    }

    /** The log continues as that of a restored shard. All sessions must attach again. */
    public Scenario restoreAsShard() {
        return restore(true, Generations.PLAIN_RESTORE);
    }

    /** The log continues as that of a site that has taken over. */
    public Scenario takeOver(long takeoverId) {
        return restore(false, takeoverId);
    }

    private Scenario restore(boolean isShard, long takeoverId) {
        long at = append(() -> {
            entry.putBytes(0, RestoreMarker.encode(0, timeNs, isShard, takeoverId), 0, RestoreMarker.LENGTH);
            return RestoreMarker.LENGTH;
        });
        engine.onRestore(timeNs, at, isShard, takeoverId);
        return newTerm(0);
    }

    /** A message of a client. */
    public Scenario message(long connection, DirectBuffer buffer, int offset, int length) {
        if (rows != null) {
            assertTrue(rows.add(buffer, offset, length), "the command is not a row");
            return this;
        }
        if (bundle != null) {
            assertTrue(bundle.add(buffer, offset, length), "the bundle is full");
            return this;
        }
        SessionMessageHeaderEncoder session = new SessionMessageHeaderEncoder();
        long at = append(() -> {
            session.wrapAndApplyHeader(entry, 0, header)
                    .leadershipTermId(0)
                    .clusterSessionId(connection)
                    .timestamp(timeNs);
            int body = MessageHeaderEncoder.ENCODED_LENGTH + SessionMessageHeaderEncoder.BLOCK_LENGTH;
            entry.putBytes(body, buffer, offset, length);
            return body + length;
        });
        byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        engine.onCommand(connection, timeNs, at, new UnsafeBuffer(copy), 0, length);
        return this;
    }

    /** What clients send meanwhile is packed into a bundle, which is returned and not yet in the log. */
    public byte[] packed(Runnable messages) {
        bundle = new BundleWriter();
        messages.run();
        byte[] bytes = new byte[bundle.message().capacity()];
        bundle.message().getBytes(0, bytes);
        bundle = null;
        return bytes;
    }

    /** The same for plain commands of one session, as rows. */
    public byte[] rows(Runnable commands) {
        rows = new RowWriter();
        rows.takeMarks(true);
        commands.run();
        byte[] bytes = new byte[rows.asRows().capacity()];
        rows.asRows().getBytes(0, bytes);
        rows = null;
        return bytes;
    }

    /** From now on, entries take no time. */
    public Scenario stopClock() {
        entryIntervalNs = 0;
        return this;
    }

    /** The node is killed before it records the events behind this one. */
    public Scenario recordingUpTo(long seq) {
        lastRecordedEvent = seq;
        return this;
    }

    /** A message of any bytes. */
    public Scenario raw(long connection, byte... bytes) {
        return message(connection, new UnsafeBuffer(bytes), 0, bytes.length);
    }

    /** A client on a new connection, with a session that is established. */
    public ScenarioClient client(String participant, String session) {
        return new ScenarioClient(this, connect(participant), participant, session).attach();
    }

    /** A client whose connection proved a key. */
    public ScenarioClient client(String participant, String session, VerifyingKey key, boolean isBootstrap) {
        byte[] principal = new KeyPrincipal(participant, key.hex(), isBootstrap, 0x4711).encode();
        return new ScenarioClient(this, connect(new String(principal, StandardCharsets.US_ASCII)), participant, session)
                .token(KeyPrincipal.attachmentToken(0x4711, 1))
                .attach();
    }

    /** Takes a snapshot, as the node does. */
    public Scenario snapshot() {
        MemoryRecording recording = new MemoryRecording(2 + snapshotRecordings.size(), LOG_TERM_LENGTH, 106);
        snapshotRecordings.add(recording);
        UnsafeBuffer state = new UnsafeBuffer(new byte[64]);
        EventStreamStateEncoder encoder = new EventStreamStateEncoder();
        encoder.wrapAndApplyHeader(state, 0, new org.tallystick.codecs.snapshot.MessageHeaderEncoder())
                .position(events.end());
        recording.add(state, 0, 8 + encoder.encodedLength());
        engine.writeSnapshot(recording::add);
        snapshots.add(0, new LogEntries.Snapshot(log.end(), -1, recording.recording.id()));
        return this;
    }

    /** Writes log and events as the folder of a stopped node, without snapshots and high-water mark. */
    public Path writeTo(Path folder) throws IOException {
        Path archive = Files.createDirectories(NodeFolder.archive(folder));
        int entries = CatalogHeaderEncoder.BLOCK_LENGTH;
        UnsafeBuffer catalog = new UnsafeBuffer(ByteBuffer.allocateDirect(entries + 2 * CATALOG_ENTRY_LENGTH));
        new CatalogHeaderEncoder().wrap(catalog, 0).nextRecordingId(2).alignment(CATALOG_ENTRY_LENGTH);
        log.describe(new UnsafeBuffer(catalog, entries, CATALOG_ENTRY_LENGTH), "log");
        events.describe(
                new UnsafeBuffer(catalog, entries + CATALOG_ENTRY_LENGTH, CATALOG_ENTRY_LENGTH),
                EventStreamFormat.ALIAS);
        byte[] bytes = new byte[catalog.capacity()];
        catalog.getBytes(0, bytes);
        Files.write(archive.resolve(ArchiveCatalog.FILE_NAME), bytes);
        log.writeSegment(archive);
        events.writeSegment(archive);
        try (RecordingLog list = new RecordingLog(
                Files.createDirectories(NodeFolder.cluster(folder)).toFile(), true)) {
            list.appendTerm(0, 0, 0, START_NS);
        }
        return folder;
    }

    /** Position behind the last entry. */
    public long logPosition() {
        return log.end();
    }

    private long append(IntSupplier writer) {
        timeNs += entryIntervalNs;
        int length = writer.getAsInt();
        return log.add(entry, 0, length);
    }

    private void onFrame(DirectBuffer buffer, int offset, int length) {
        UnsafeBuffer frame = new UnsafeBuffer(new byte[length]);
        frame.putBytes(0, buffer, offset, length);
        forgery.accept(frame);
        if (lastRecordedEvent == Long.MAX_VALUE
                || new EventFrame().wrap(frame, 0, length).header().firstSeq() <= lastRecordedEvent) {
            events.add(frame, 0, length);
        }
    }

    @Override
    public String name() {
        return "scenario";
    }

    @Override
    public boolean isLive() {
        return false;
    }

    @Override
    public Recording log() {
        return log.recording;
    }

    @Override
    public Recording events() {
        return events.recording;
    }

    @Override
    public List<Recording> recordings() {
        List<Recording> all = new ArrayList<>(List.of(log.recording, events.recording));
        snapshotRecordings.forEach(each -> all.add(each.recording));
        return all;
    }

    @Override
    public Recording recording(long id) {
        return recordings().stream().filter(each -> each.id() == id).findFirst().orElse(null);
    }

    @Override
    public List<LogEntries.Snapshot> snapshots() {
        return snapshots;
    }

    @Override
    public HighWaterMark mark() {
        return null;
    }

    @Override
    public long committed() {
        return log.end();
    }

    @Override
    public Frames frames(Recording recording, long from, long limit) {
        if (recording.id() == 0) {
            return log.frames(from, limit);
        }
        return recording.id() == 1
                ? events.frames(from, limit)
                : snapshotRecordings.get((int) recording.id() - 2).frames(from, limit);
    }

    @Override
    public void close() {}
}

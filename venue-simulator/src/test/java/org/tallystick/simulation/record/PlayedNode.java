package org.tallystick.simulation.record;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ClientSessionEncoder;
import io.aeron.cluster.codecs.ClusterAction;
import io.aeron.cluster.codecs.ClusterActionRequestEncoder;
import io.aeron.cluster.codecs.ClusterSessionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventEncoder;
import io.aeron.cluster.codecs.SessionCloseEventEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionOpenEventEncoder;
import io.aeron.cluster.codecs.SnapshotMark;
import io.aeron.cluster.codecs.SnapshotMarkerEncoder;
import io.aeron.cluster.codecs.TimerEventEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.purge.PurgePlan;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.snapshot.EventStreamStateEncoder;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.simulation.venue.Entry;
import org.tallystick.simulation.venue.LogPositions;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Snapshot;

/** What a node would have recorded of a shard, in memory. The bytes are those of Aeron, so the real tools can read them. */
final class PlayedNode implements NodeSource {
    private static final int SNAPSHOTS_KEPT = 3;
    private static final int SNAPSHOT_TERM_LENGTH = 64 << 10;

    private final Shard shard;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SortedMap<Long, Tape> snapshotParts = new TreeMap<>();
    private final List<LogEntries.Snapshot> snapshots = new ArrayList<>();
    private Tape log = new Tape(0, LogPositions.TERM_LENGTH);
    private Tape events;
    private long termId = -1;
    private Map<String, String> settings = Map.of();

    PlayedNode(Shard shard, int eventTermLength) {
        this.shard = shard;
        events = new Tape(1, eventTermLength);
    }

    void append(Entry entry) {
        byte[] bytes = entry.bytes();
        long timeNs = entry.timeNs();
        UnsafeBuffer to = new UnsafeBuffer(new byte[LogPositions.length(entry.kind(), bytes.length)]);
        switch (entry.kind()) {
            case MESSAGE -> {
                new SessionMessageHeaderEncoder()
                        .wrapAndApplyHeader(to, 0, header)
                        .leadershipTermId(termId)
                        .clusterSessionId(entry.connectionId())
                        .timestamp(timeNs);
                to.putBytes(AeronCluster.SESSION_HEADER_LENGTH, bytes);
            }
            case CONNECTION_OPENED ->
                new SessionOpenEventEncoder()
                        .wrapAndApplyHeader(to, 0, header)
                        .leadershipTermId(termId)
                        .clusterSessionId(entry.connectionId())
                        .timestamp(timeNs)
                        .responseChannel("")
                        .putEncodedPrincipal(bytes, 0, bytes.length);
            case CONNECTION_CLOSED ->
                new SessionCloseEventEncoder()
                        .wrapAndApplyHeader(to, 0, header)
                        .leadershipTermId(termId)
                        .clusterSessionId(entry.connectionId())
                        .timestamp(timeNs);
            case TIMER ->
                new TimerEventEncoder()
                        .wrapAndApplyHeader(to, 0, header)
                        .leadershipTermId(termId)
                        .timestamp(timeNs);
            case NEW_TERM -> {
                termId++;
                new NewLeadershipTermEventEncoder()
                        .wrapAndApplyHeader(to, 0, header)
                        .leadershipTermId(termId)
                        .logPosition(entry.position())
                        .termBaseLogPosition(log.end())
                        .timestamp(timeNs);
            }
            default ->
                new ClusterActionRequestEncoder()
                        .wrapAndApplyHeader(to, 0, header)
                        .leadershipTermId(termId)
                        .logPosition(entry.position())
                        .timestamp(timeNs)
                        .action(ClusterAction.SNAPSHOT);
        }
        log.append(to.byteArray());
    }

    void appendFrame(byte[] frame) {
        events.append(frame);
    }

    void add(Snapshot snapshot) {
        long id = snapshotParts.isEmpty() ? 2 : snapshotParts.lastKey() + 1;
        Tape consensus = new Tape(id, SNAPSHOT_TERM_LENGTH);
        Tape service = new Tape(id + 1, SNAPSHOT_TERM_LENGTH);
        for (long connectionId : shard.connections()) {
            consensus.append(new ClusterSessionEncoder()
                    .wrapAndApplyHeader(message(ClusterSessionEncoder.BLOCK_LENGTH + Integer.BYTES), 0, header)
                    .clusterSessionId(connectionId)
                    .buffer()
                    .byteArray());
            service.append(new ClientSessionEncoder()
                    .wrapAndApplyHeader(message(ClientSessionEncoder.BLOCK_LENGTH + 2 * Integer.BYTES), 0, header)
                    .clusterSessionId(connectionId)
                    .buffer()
                    .byteArray());
        }
        consensus.append(new SnapshotMarkerEncoder()
                .wrapAndApplyHeader(message(SnapshotMarkerEncoder.BLOCK_LENGTH), 0, header)
                .logPosition(snapshot.position())
                .mark(SnapshotMark.END)
                .buffer()
                .byteArray());
        service.append(new EventStreamStateEncoder()
                .wrapAndApplyHeader(
                        message(EventStreamStateEncoder.BLOCK_LENGTH),
                        0,
                        new org.tallystick.codecs.snapshot.MessageHeaderEncoder())
                .position(events.end())
                .buffer()
                .byteArray());
        snapshot.records().forEach(service::append);
        snapshotParts.put(id, consensus);
        snapshotParts.put(id + 1, service);
        snapshots.add(0, new LogEntries.Snapshot(snapshot.position(), id, id + 1));
        if (snapshots.size() > SNAPSHOTS_KEPT) {
            LogEntries.Snapshot oldest = snapshots.remove(SNAPSHOTS_KEPT);
            snapshotParts.remove(oldest.consensusRecordingId());
            snapshotParts.remove(oldest.serviceRecordingId());
        }
    }

    private static UnsafeBuffer message(int blockLength) {
        return new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + blockLength]);
    }

    void purge(PurgePlan.Removal removal) {
        if (removal.isLog()) {
            log = log.between(removal.to(), log.end());
        } else {
            events = events.between(removal.to(), events.end());
        }
    }

    /** Becomes what a restore or a reseed has written, with its log up to a position. */
    void load(Path folder, long logEnd) {
        ArchiveCatalog catalog = ArchiveCatalog.read(NodeFolder.archive(folder));
        snapshotParts.clear();
        catalog.recordings()
                .forEach(each -> snapshotParts.put(
                        each.id(),
                        Tape.of(each, Math.min(each.stopPosition(), each.id() == 0 ? logEnd : Long.MAX_VALUE))));
        log = snapshotParts.remove(0L);
        events = snapshotParts.remove(1L);
        snapshots.clear();
        snapshots.addAll(new LogEntries(NodeFolder.cluster(folder)).snapshots());
        termId = HighWaterMarkFile.read(folder, false).mark().leadershipTermId();
    }

    void startWith(Map<String, String> stated) {
        settings = stated;
    }

    @Override
    public Map<String, String> settings() {
        return settings;
    }

    @Override
    public String name() {
        return "the node of " + shard;
    }

    @Override
    public boolean isLive() {
        return false;
    }

    @Override
    public Recording log() {
        return log.recording(100, "aeron:ipc?alias=log");
    }

    @Override
    public Recording events() {
        return events.recording(EventStreamFormat.STREAM_ID, "aeron:ipc?alias=" + EventStreamFormat.ALIAS);
    }

    @Override
    public List<Recording> recordings() {
        List<Recording> all = new ArrayList<>(List.of(log(), events()));
        snapshotParts.values().forEach(part -> all.add(part.recording(106, "aeron:ipc?alias=snapshot")));
        return all;
    }

    @Override
    public List<LogEntries.Snapshot> snapshots() {
        return List.copyOf(snapshots);
    }

    @Override
    public HighWaterMark mark() {
        ExchangeEngine engine = shard.engine();
        return new HighWaterMark(
                engine.venue().genesis().clusterId(),
                0,
                true,
                log.end(),
                termId,
                termId,
                events.end(),
                engine.eventSeq(),
                engine.runningHash(),
                shard.logTimeNs());
    }

    @Override
    public Frames frames(Recording recording, long from, long limit) {
        return (recording.id() == 0 ? log : recording.id() == 1 ? events : snapshotParts.get(recording.id()))
                .read(from, limit);
    }
}

package org.tallystick.archive.source;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.exceptions.AeronException;
import java.io.File;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.base.BackgroundIdle;
import org.tallystick.base.Daemons;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.transport.ClientCredentials;
import org.tallystick.codecs.keys.StatedRole;
import org.tallystick.codecs.snapshot.SnapshotFooterDecoder;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Member;
import org.tallystick.node.Threading;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.node.storage.EventRecording;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * The archive of a running node, over UDP, with what was recorded and committed when a reading began. It knows recordings only:
 * there is no high-water mark, and a snapshot that the node marked as invalid is listed as long as it is kept.
 */
public final class NodeArchive implements NodeSource {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long NO_SNAPSHOT = -1;

    final String replyChannel;
    Aeron aeron;
    AeronArchive archive;
    private final ArchiveAddress address;

    private final ClientDriver driver;
    private final DeletedOnExit driverFolder;
    /** Log positions by the ids of the snapshots' recordings that were looked at. */
    private final Map<Long, Long> snapshotPositions = new HashMap<>();

    private List<Recording> recordings;
    private Recording events;
    private List<LogEntries.Snapshot> snapshots;
    private long knownCommitted;
    private volatile RuntimeException failure;

    private NodeArchive(ArchiveAddress address) {
        this.address = address;
        this.replyChannel = address.replyChannel();
        this.driver = ClientDriver.launch(Threading.AUTO);
        this.driverFolder = new DeletedOnExit(new File(driver.folder()));
    }

    public static NodeArchive connect(ArchiveAddress address) {
        return connect(address, ClientCredentials.ofReader(address.key()));
    }

    /** Connects so that it may {@link #purge}, if the key allows that. */
    public static NodeArchive administer(ArchiveAddress address) {
        return connect(address, ClientCredentials.ofAdministrator(address.key()));
    }

    private static NodeArchive connect(ArchiveAddress address, ClientCredentials credentials) {
        NodeArchive node = new NodeArchive(address);
        try {
            node.connect(credentials);
            return node;
        } catch (Throwable e) {
            node.close();
            throw e;
        }
    }

    private void connect(ClientCredentials credentials) {
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.folder())
                .clientName("tallystick-archive")
                .idleStrategy(new BackgroundIdle(driver.idleStrategy()))
                .awaitingIdleStrategy(driver.idleStrategy())
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .errorHandler(this::onError));
        try {
            archive = AeronArchive.connect(new AeronArchive.Context()
                    .aeron(aeron)
                    .ownsAeronClient(false)
                    .errorHandler(this::onError)
                    .controlRequestChannel(address.channel())
                    .credentialsSupplier(credentials)
                    .controlResponseChannel(replyChannel)
                    .messageTimeoutNs(TIMEOUT_NS)
                    .idleStrategy(driver.idleStrategy()));
        } catch (AeronException e) {
            AccessRefusedException refusal = ClientCredentials.refusalOfReader(e, address.key());
            if (refusal != null) {
                throw refusal;
            }
            if (e instanceof ArchiveException rejected
                    && rejected.errorCode() == ArchiveException.AUTHENTICATION_REJECTED) {
                throw new NodeLostException(
                        "the node at " + address + " has not joined its cluster yet, and does not know this key", e);
            }
            throw new NodeLostException(
                    "no archive answers at " + address + " within " + TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NS)
                            + " s. Name the port of a running node's archive, which is its base port plus four",
                    e);
        }
        refresh();
        Daemons.named("archive-session").newThread(this::keepSession).start();
    }

    /** Looks again which recordings and snapshots there are; a {@link NodeLostException} if the archive does not answer. */
    @Override
    public void refresh() {
        try {
            recordings = Recording.list(archive, null);
        } catch (AeronException e) {
            throw lost(e);
        }
        events = EventRecording.find(recordings);
        snapshots = null;
        snapshotPositions.keySet().removeIf(id -> recording(id) == null);
    }

    @Override
    public String name() {
        return address.toString();
    }

    @Override
    public String option() {
        return "--connect " + name();
    }

    @Override
    public boolean isLive() {
        return true;
    }

    @Override
    public Map<String, String> settings() {
        return RemoteCluster.settingsOf(new Member(address.host(), address.port() - (Member.PORTS - 1)), address.key());
    }

    /** The newest recording of the consensus module's log stream. */
    @Override
    public Recording log() {
        return recordings.stream()
                .filter(recording -> recording.streamId() == ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT)
                .reduce((older, newer) -> newer)
                .orElse(null);
    }

    @Override
    public Recording events() {
        return events;
    }

    @Override
    public List<Recording> recordings() {
        return recordings;
    }

    /** Each begins with a marker that has its log position; both parts must be recorded to their end. */
    @Override
    public List<LogEntries.Snapshot> snapshots() {
        if (snapshots == null) {
            Map<Long, Long> services = positions(ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT);
            Map<Long, Long> modules = positions(ConsensusModule.Configuration.SNAPSHOT_STREAM_ID_DEFAULT);
            modules.keySet().retainAll(services.keySet());
            snapshots = modules.keySet().stream()
                    .sorted(Comparator.reverseOrder())
                    .map(at -> new LogEntries.Snapshot(at, modules.get(at), services.get(at)))
                    .toList();
        }
        return snapshots;
    }

    /** Recordings of a stream's snapshots by their log positions. */
    private Map<Long, Long> positions(int stream) {
        Map<Long, Long> found = new HashMap<>();
        for (Recording recording : recordings) {
            if (recording.streamId() == stream && recording.isStopped()) {
                found.put(
                        snapshotPositions.computeIfAbsent(recording.id(), id -> wholePosition(recording)),
                        recording.id());
            }
        }
        found.remove(NO_SNAPSHOT);
        return found;
    }

    private long wholePosition(Recording recording) {
        long position = snapshotPosition(recording);
        boolean isService = recording.streamId() == ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT;
        return position == NO_SNAPSHOT || isService && isUnfinished(recording) ? NO_SNAPSHOT : position;
    }

    /** Whether the exchange's part ends without damage, but before its footer. A term begins with a frame. */
    private boolean isUnfinished(Recording recording) {
        long lastTerm = recording.stopPosition() - 1 & -recording.termLength();
        try (Frames frames = frames(recording, Math.max(recording.startPosition(), lastTerm), Long.MAX_VALUE)) {
            MessageHeaderDecoder header = new MessageHeaderDecoder();
            boolean isFooter = false;
            while (frames.next()) {
                isFooter = frames.dataLength()
                                == MessageHeaderDecoder.ENCODED_LENGTH + SnapshotFooterDecoder.BLOCK_LENGTH
                        && header.wrap(frames.buffer(), frames.dataOffset()).schemaId()
                                == SnapshotFooterDecoder.SCHEMA_ID
                        && header.templateId() == SnapshotFooterDecoder.TEMPLATE_ID;
            }
            return !isFooter && frames.damage() == null;
        }
    }

    private long snapshotPosition(Recording recording) {
        long from = recording.startPosition();
        try (Frames frames = frames(recording, from, from + recording.mtuLength())) {
            if (!frames.next()
                    || frames.dataLength() < MessageHeaderDecoder.ENCODED_LENGTH + SnapshotMarkerDecoder.BLOCK_LENGTH) {
                return NO_SNAPSHOT;
            }
            UnsafeBuffer message = new UnsafeBuffer(frames.buffer(), frames.dataOffset(), frames.dataLength());
            MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
            boolean isMarker = header.schemaId() == SnapshotMarkerDecoder.SCHEMA_ID
                    && header.templateId() == SnapshotMarkerDecoder.TEMPLATE_ID;
            return isMarker
                    ? new SnapshotMarkerDecoder()
                            .wrap(message, MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version())
                            .logPosition()
                    : NO_SNAPSHOT;
        }
    }

    @Override
    public long committed() {
        knownCommitted = Math.max(knownCommitted, NodeSource.super.committed());
        return knownCommitted;
    }

    /** Present end of a recording; a {@link NodeLostException} if the archive does not answer. */
    public long recorded(Recording recording) {
        if (recording.isStopped()) {
            return recording.stopPosition();
        }
        try {
            return archive.getMaxRecordedPosition(recording.id());
        } catch (AeronException e) {
            throw lost(e);
        }
    }

    /** Null if the node does not state it, or does not answer. */
    public StatedRole role() {
        try {
            long word = archive.findLastMatchingRecording(0, "role", StatedRole.STREAM_ID, 0);
            return word < 0 ? null : StatedRole.ofWord(word);
        } catch (AeronException e) {
            return null;
        }
    }

    private NodeLostException lost(AeronException cause) {
        String reason = (failure == null ? cause : failure).getMessage();
        return new NodeLostException("the connection to " + address + " was lost: " + reason, cause);
    }

    /** Has the node delete the files of a recording before a position; a {@link StorageException} if it refuses. */
    public void purge(Recording recording, long position) {
        try {
            archive.purgeSegments(recording.id(), position);
        } catch (ArchiveException e) {
            String why = e.getMessage();
            if (e.errorCode() == ArchiveException.UNAUTHORISED_ACTION) {
                why = "purging needs an operator's key with the roles admin and view, and a node of this release";
            } else if (why.contains("replay in progress")) {
                why = "a reader is still reading that part. Try again later";
            } else if (why.contains("newStartPosition=" + Aeron.NULL_VALUE)) {
                why = "it needs that part for its last two snapshots";
            }
            throw new StorageException("the node at " + address + " does not purge: " + why);
        } catch (AeronException e) {
            throw new NodeLostException("the connection to " + address + " was lost: " + e.getMessage(), e);
        }
    }

    @Override
    public Frames frames(Recording recording, long from, long limit) {
        long end = Math.min(limit, recorded(recording));
        if (recording.equals(log()) && end > knownCommitted) {
            end = Math.min(end, committed());
        }
        return new ReplayFrames(this, recording, from, end);
    }

    @Override
    public Frames recordedFrames(Recording recording, long from, long limit) {
        return new ReplayFrames(this, recording, from, Math.min(limit, recorded(recording)));
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(archive, aeron);
        driverFolder.close();
        driver.close();
    }

    /** An archive closes the session of a client that reads nothing for minutes, as during a long replay. */
    private void keepSession() {
        try {
            while (archive.state() == AeronArchive.State.CONNECTED) {
                archive.pollForErrorResponse();
                LockSupport.parkNanos(POLL_INTERVAL_NS);
            }
        } catch (AeronException e) {
            // It was closed meanwhile.
        }
    }

    private void onError(Throwable e) {
        failure = e instanceof RuntimeException known ? known : new AeronException(e);
    }
}

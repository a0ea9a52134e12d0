package org.tallystick.simulator;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.Counter;
import io.aeron.Publication;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.archive.client.ArchiveProxy;
import io.aeron.archive.client.ControlResponsePoller;
import io.aeron.archive.client.RecordingDescriptorConsumer;
import io.aeron.archive.client.RecordingSignalPoller.Notice;
import io.aeron.archive.client.RecordingSignalPoller.Notices;
import io.aeron.archive.client.ReplicationParams;
import io.aeron.archive.codecs.RecordingSignal;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A member's archive, for one life of the process. It records, replays, replicates and cuts a few entries at a time. As in
 * Aeron's, a stopped replay lingers, and a request that waits for its answer swallows the signals before it.
 */
final class PlayedArchive extends AeronArchive {
    static final int TERM_LENGTH = 64 * 1024;
    private static final int MTU = 1408;

    /** Reads a recording up to a limit: for the member itself, for another member, or for a reader if that is null. */
    private static final class Replay {
        private final long id;
        private final Log recording;
        private final long limit;
        private final Member receiver;
        private final int sessionId;
        private long position;
        private boolean isStopped;

        private Replay(long id, Log recording, long position, long limit, Member receiver, int sessionId) {
            this.id = id;
            this.recording = recording;
            this.position = position;
            this.limit = limit;
            this.receiver = receiver;
            this.sessionId = sessionId;
        }
    }

    /** Writes a recording: from a stream of the log, or from a replay of another archive. */
    private static final class Recorder {
        private long id;
        private long recordingId;
        private Counter position;
        private Log stream;
        private int sessionId;
        private Member source;
        private long sourceRecordingId;
        private long stopPosition;
        private Replay replay;
    }

    private final Member member;
    private final Cluster cluster;
    private final PlayedDriver driver;
    private final Archive.Context settings;
    private final SplittableRandom random;
    private final Notices notices = new Notices();
    private final List<Replay> replays = new ArrayList<>();
    private Recorder recorder;
    private long lastCorrelationId;

    PlayedArchive(Member member, Cluster cluster, PlayedDriver driver, Archive.Context settings) {
        this.member = member;
        this.cluster = cluster;
        this.driver = driver;
        this.settings = settings;
        random = member.random;
    }

    /** One round, in which each session moves up to so many entries. */
    void doWork(int most, boolean isDiskHeld) {
        replays.removeIf(replay -> replay.isStopped);
        for (Replay replay : replays) {
            if (replay.receiver != null) {
                send(replay, most);
            }
        }
        if (recorder != null && recorder.source == null) {
            record(isDiskHeld ? 0 : most);
        } else if (recorder != null && member.reaches(recorder.source)) {
            replicate(isDiskHeld ? 0 : most);
        }
    }

    /** Answers whether a replication was under way. */
    boolean breakReplication() {
        if (recorder == null || recorder.source == null) {
            return false;
        }
        if (random.nextBoolean()) {
            fail("the replication broke off");
        } else {
            stopRecorder();
        }
        return true;
    }

    private void send(Replay replay, int most) {
        boolean isLocal = replay.receiver == member;
        if (!isLocal && !member.reaches(replay.receiver)) {
            return;
        }
        LogSubscription to = isLocal ? driver.fromDisk : replay.receiver.driver.fromLeader;
        if (to != null && to.sessionId == replay.sessionId && !to.isClosed() && (isLocal || to.hearsCatchUp)) {
            to.receive(replay.recording, replay.position, replay.limit, isLocal ? 4 * most : most);
            replay.position = to.received.end();
        }
    }

    private void record(int most) {
        if (recorder.position == null && !beginRecording(recorder.stream.start)) {
            return;
        }
        Log recording = recording(recorder.recordingId);
        recording.copy(recorder.stream, Long.MAX_VALUE, most);
        recorder.position.set(recording.end());
        if (recorder.stream.isEnded && recording.end() == recorder.stream.end()) {
            stopRecorder();
        }
    }

    private void replicate(int most) {
        PlayedArchive source = recorder.source.archive;
        if (recorder.replay == null) {
            long from = recorder.recordingId == Aeron.NULL_VALUE
                    ? 0
                    : recording(recorder.recordingId).end();
            if (recorder.sourceRecordingId >= recorder.source.recordings.size()) {
                fail("the source has lost its disk");
                return;
            }
            if (from > source.recording(recorder.sourceRecordingId).end()) {
                fail("the source's recording is shorter than " + from);
                return;
            }
            recorder.replay = source.addReplay(recorder.sourceRecordingId, from, recorder.stopPosition, null, 0);
            beginRecording(from);
        }
        Replay replay = recorder.replay;
        Log recording = recording(recorder.recordingId);
        if (!source.replays.contains(replay) || replay.isStopped) {
            stopRecorder();
            return;
        }
        recording.copy(replay.recording, replay.limit, most);
        recorder.position.set(recording.end());
        if (recording.end() >= replay.limit || replay.recording.isEnded && recording.end() >= replay.recording.end()) {
            stopRecorder();
        }
    }

    private boolean beginRecording(long joinPosition) {
        if (recorder.recordingId == Aeron.NULL_VALUE) {
            recorder.recordingId = member.recordings.size();
            member.recordings.add(new Log(joinPosition));
        }
        Log recording = recording(recorder.recordingId);
        if (recording.end() != joinPosition) {
            fail("cannot extend a recording that ends at " + recording.end() + " from " + joinPosition);
            return false;
        }
        recording.isEnded = false;
        member.log = recording;
        recorder.position = RecordingPos.allocate(
                driver, new UnsafeBuffer(new byte[512]), 0, recorder.recordingId, recorder.sessionId, 0, "", "");
        recorder.position.set(joinPosition);
        signal(joinPosition, RecordingSignal.EXTEND);
        return true;
    }

    private void fail(String error) {
        notices.queue.add(new Notice(recorder.id, Aeron.NULL_VALUE, NULL_POSITION, null, error));
        stopRecorder();
    }

    private void stopRecorder() {
        if (recorder.source != null) {
            signal(NULL_POSITION, RecordingSignal.REPLICATE_END);
        }
        if (recorder.replay != null) {
            recorder.replay.isStopped = true;
        }
        if (recorder.position != null) {
            Log recording = recording(recorder.recordingId);
            recording.isEnded = true;
            driver.free(recorder.position);
            signal(recording.end(), RecordingSignal.STOP);
        }
        recorder = null;
    }

    private void signal(long position, RecordingSignal signal) {
        notices.queue.add(new Notice(recorder.id, recorder.recordingId, position, signal, null));
    }

    /** What happens while the consensus module waits for an answer. */
    private void request() {
        notices.queue.clear();
        lastCorrelationId = cluster.nextId();
        if (random.nextInt(4) > 0) {
            replays.removeIf(replay -> replay.isStopped);
        }
        if (cluster.hasBusyReaders
                && member.log.end() > 0
                && settings.maxConcurrentReplays() > 0
                && replays.stream().noneMatch(replay -> replay.receiver == null && !replay.isStopped)) {
            addReplay(member.recordings.indexOf(member.log), 0, Long.MAX_VALUE, null, 0);
        }
    }

    private Replay addReplay(long recordingId, long position, long limit, Member receiver, int sessionId) {
        long id = cluster.nextId();
        Replay replay = new Replay(
                id, recording(recordingId), position, limit, receiver, receiver == member ? (int) id : sessionId);
        replays.add(replay);
        return replay;
    }

    private Log recording(long id) {
        if (id < 0 || id >= member.recordings.size()) {
            throw new ArchiveException("unknown recording " + id, ArchiveException.UNKNOWN_RECORDING);
        }
        return member.recordings.get((int) id);
    }

    private Recorder newRecorder(long recordingId) {
        request();
        if (recorder != null) {
            throw new ArchiveException("the log is being recorded", ArchiveException.ACTIVE_RECORDING);
        }
        recorder = new Recorder();
        recorder.id = lastCorrelationId;
        recorder.recordingId = recordingId;
        return recorder;
    }

    @Override
    public long startRecording(String channel, int streamId, SourceLocation source, boolean autoStop) {
        return extendRecording(Aeron.NULL_VALUE, channel, streamId, source, autoStop);
    }

    @Override
    public long extendRecording(
            long recordingId, String channel, int streamId, SourceLocation source, boolean autoStop) {
        newRecorder(recordingId).stream =
                source == SourceLocation.LOCAL ? driver.publication.log : driver.fromLeader.received;
        recorder.sessionId = PlayedDriver.sessionId(ChannelUri.parse(channel));
        return recorder.id;
    }

    @Override
    public long replicate(long recordingId, int streamId, String sourceChannel, ReplicationParams params) {
        newRecorder(params.dstRecordingId()).source = cluster.memberAt(ChannelUri.parse(sourceChannel));
        recorder.sourceRecordingId = recordingId;
        recorder.stopPosition = params.stopPosition();
        recorder.sessionId = params.replicationSessionId();
        return recorder.id;
    }

    @Override
    public boolean tryStopRecording(long subscriptionId) {
        request();
        boolean isActive = recorder != null && recorder.id == subscriptionId;
        if (isActive) {
            stopRecorder();
        }
        return isActive;
    }

    @Override
    public boolean tryStopRecordingByIdentity(long recordingId) {
        return tryStopRecording(recorder != null && recorder.recordingId == recordingId ? recorder.id : 0);
    }

    @Override
    public boolean tryStopReplication(long replicationId) {
        return tryStopRecording(replicationId);
    }

    @Override
    public long getStopPosition(long recordingId) {
        request();
        return recording(recordingId).isEnded ? recording(recordingId).end() : NULL_POSITION;
    }

    @Override
    public int listRecording(long recordingId, RecordingDescriptorConsumer consumer) {
        long stop = getStopPosition(recordingId);
        long start = recording(recordingId).start;
        consumer.onRecordingDescriptor(
                0, 0, recordingId, 0, 0, start, stop, 0, TERM_LENGTH, TERM_LENGTH, MTU, 0, 0, "", "", "");
        return 1;
    }

    @Override
    public long truncateRecording(long recordingId, long position) {
        request();
        Log recording = recording(recordingId);
        if (replays.stream().anyMatch(replay -> replay.recording == recording)) {
            cluster.coverage.count(Coverage.Event.CUT_REFUSED_FOR_A_REPLAY);
            throw new ArchiveException("the recording is being replayed", ArchiveException.ACTIVE_RECORDING);
        }
        if (!recording.isEnded || position > recording.end()) {
            throw new ArchiveException("cannot cut at " + position, ArchiveException.INVALID_POSITION);
        }
        cluster.onCut(member, position);
        recording.cut(position);
        return 0;
    }

    @Override
    public long startReplay(long recordingId, long position, long length, String channel, int streamId) {
        request();
        if (position > recording(recordingId).end()) {
            throw new ArchiveException("no replay from " + position, ArchiveException.INVALID_POSITION);
        }
        ChannelUri uri = ChannelUri.parse(channel);
        return uri.isIpc()
                ? addReplay(recordingId, position, position + length, member, 0).id
                : addReplay(recordingId, position, Long.MAX_VALUE, cluster.memberAt(uri), PlayedDriver.sessionId(uri))
                        .id;
    }

    @Override
    public void stopReplay(long replaySessionId) {
        request();
        replays.forEach(replay -> replay.isStopped |= replay.id == replaySessionId);
    }

    @Override
    public void stopAllReplays(long recordingId) {
        request();
        replays.forEach(replay -> replay.isStopped |= replay.recording == recording(recordingId));
    }

    @Override
    public ArchiveProxy archiveProxy() {
        return new ArchiveProxy() {
            @Override
            public Publication publication() {
                return driver.addPublication("", 0);
            }

            @Override
            public boolean stopReplay(long replaySessionId, long correlationId, long controlSessionId) {
                replays.forEach(replay -> replay.isStopped |= replay.id == replaySessionId);
                return true;
            }
        };
    }

    @Override
    public Context context() {
        return new Context(driver, this);
    }

    @Override
    public ControlResponsePoller controlResponsePoller() {
        return new ControlResponsePoller(notices);
    }

    @Override
    public long lastCorrelationId() {
        return lastCorrelationId;
    }
}

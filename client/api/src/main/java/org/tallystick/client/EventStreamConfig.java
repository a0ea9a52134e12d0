package org.tallystick.client;

import io.aeron.archive.client.AeronArchive;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.transport.FeedAddress;
import org.tallystick.client.transport.GatewayAddress;
import org.tallystick.codecs.EventStreamFormat;

/**
 * Where an event stream is read, and from which event on.
 *
 * @param aeronFolder      folder of the media driver that the reader uses; the driver may be restarted
 * @param archives         Aeron control channels of the nodes' archives, in the order in which they are tried
 * @param requestStreamId  Aeron stream to the archives
 * @param responseChannel  Aeron channel of the archives' answers, {@code aeron:udp?endpoint=localhost:0} for any free port
 * @param responseStreamId Aeron stream of the archives' answers; over shared memory unique among the clients of a driver
 * @param replayChannel    Aeron channel of the events, {@code aeron:udp?endpoint=localhost:0} for any free port
 * @param replayStreamId   Aeron stream of the events; over shared memory unique among the clients of a driver
 * @param checkpoint       where an earlier reader stopped; {@link Checkpoint#START} for the beginning
 * @param fromSeq          first event to be handed over; the ones before are read and checked only
 * @param topics           bits {@code 1 << topic} of the wanted topics
 * @param timeout          of an answer of an archive
 * @param idle             called while the reader waits; drives the node where one thread does all
 * @param stallTimeout     time without any event after which another node is tried, where there are several
 * @param key              proves who the reader is; null for none
 * @param feeds            {@code host:port} of the exchange's feed processes, at which a {@code MarketFeed} gets a state or its participant's view
 * @param prefersFollowers whether the reader moves from the leader to a follower, and away from a follower that lags
 */
public record EventStreamConfig(
        String aeronFolder,
        List<String> archives,
        int requestStreamId,
        String responseChannel,
        int responseStreamId,
        String replayChannel,
        int replayStreamId,
        Checkpoint checkpoint,
        long fromSeq,
        long topics,
        Duration timeout,
        IdleStrategy idle,
        Duration stallTimeout,
        ClientKey key,
        List<String> feeds,
        boolean prefersFollowers) {
    /** A running exchange ends a block every second, which is an event. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(3);

    private static final String ANY_PORT = "aeron:udp?endpoint=localhost:0";
    private static final int RESPONSE_STREAM_ID = 7131;
    private static final int REPLAY_STREAM_ID = 7132;

    /**
     * The whole stream of a cluster over UDP, answered on any free port of this machine.
     *
     * @param aeronFolder folder of the media driver that the reader uses
     * @param archives    Aeron control channels of the nodes' archives, {@code aeron:udp?endpoint=host:port}
     * @return a configuration to be refined
     */
    public static EventStreamConfig of(String aeronFolder, List<String> archives) {
        return new EventStreamConfig(
                aeronFolder,
                List.copyOf(archives),
                AeronArchive.Configuration.CONTROL_STREAM_ID_DEFAULT,
                ANY_PORT,
                RESPONSE_STREAM_ID,
                ANY_PORT,
                REPLAY_STREAM_ID,
                Checkpoint.START,
                1,
                FrameReader.ALL_TOPICS,
                Duration.ofSeconds(3),
                new BackoffIdleStrategy(100, 100, 1_000, 1_000_000),
                STALL_TIMEOUT,
                null,
                List.of(),
                false);
    }

    /**
     * Changes where the reader begins: it goes to the place of the checkpoint without reading what lies before.
     *
     * @param place where an earlier reader stopped, on whichever node
     * @return the changed configuration
     */
    public EventStreamConfig checkpoint(Checkpoint place) {
        return with(builder -> builder.checkpoint = place);
    }

    /**
     * Changes where the reader begins: with this event, whose place is searched for. At most a term of the recording, 4 MiB, is
     * read in vain.
     *
     * @param seq number of the first event wanted
     * @return the changed configuration
     */
    public EventStreamConfig startAt(long seq) {
        return checkpoint(new Checkpoint(-1, seq, 0, false));
    }

    /**
     * Changes where the reader begins: with this event, which is looked for near a position first.
     *
     * @param seq          number of the first event wanted
     * @param positionHint archive position at or near it, the same on every node
     * @return the changed configuration
     */
    public EventStreamConfig startAt(long seq, long positionHint) {
        return checkpoint(new Checkpoint(positionHint, seq, 0, false));
    }

    /**
     * Changes the first event to be handed over. Unlike {@link #startAt(long)}, the ones before are read and checked.
     *
     * @param seq its number
     * @return the changed configuration
     */
    public EventStreamConfig fromSeq(long seq) {
        return with(builder -> builder.fromSeq = seq);
    }

    /**
     * Changes the wanted topics.
     *
     * @param bits {@code 1 << topic} of each
     * @return the changed configuration
     */
    public EventStreamConfig topics(long bits) {
        return with(builder -> builder.topics = bits);
    }

    /**
     * Changes the nodes.
     *
     * @param channels Aeron control channels of their archives, in the order in which they are tried
     * @return the changed configuration
     */
    public EventStreamConfig archives(List<String> channels) {
        return with(builder -> builder.archives = channels);
    }

    /**
     * Changes where the archives' answers and the events go: to an address of this machine at which the nodes reach it.
     *
     * @param channel Aeron channel, {@code aeron:udp?endpoint=host:0} for any free port
     * @return the changed configuration
     */
    public EventStreamConfig responsesTo(String channel) {
        return with(builder -> {
            builder.responseChannel = channel;
            builder.replayChannel = channel;
        });
    }

    /**
     * Changes how long an answer of an archive is waited for.
     *
     * @param limit after which the next node is tried
     * @return the changed configuration
     */
    public EventStreamConfig timeout(Duration limit) {
        return with(builder -> builder.timeout = limit);
    }

    /**
     * Changes how long the reader stays with a node that has no events.
     *
     * @param limit after which the next node is tried
     * @return the changed configuration
     */
    public EventStreamConfig stallTimeout(Duration limit) {
        return with(builder -> builder.stallTimeout = limit);
    }

    /**
     * Changes the Aeron streams. Over shared memory, the last two must be unique among the clients of a driver.
     *
     * @param request  stream to the archives
     * @param response stream of the archives' answers
     * @param replay   stream of the events
     * @return the changed configuration
     */
    public EventStreamConfig streamIds(int request, int response, int replay) {
        return with(builder -> {
            builder.requestStreamId = request;
            builder.responseStreamId = response;
            builder.replayStreamId = replay;
        });
    }

    /**
     * Changes the key.
     *
     * @param newKey with which the reader proves who it is; null for none
     * @return the changed configuration
     */
    public EventStreamConfig key(ClientKey newKey) {
        return with(builder -> builder.key = newKey);
    }

    /**
     * Changes how the reader waits.
     *
     * @param strategy for the reader's thread
     * @return the changed configuration
     */
    public EventStreamConfig idle(IdleStrategy strategy) {
        return with(builder -> builder.idle = strategy);
    }

    /**
     * Changes the feed processes.
     *
     * @param addresses {@code host:port} of each, in the order in which they are tried; none to read only the event stream
     * @return the changed configuration
     * @throws IllegalArgumentException for a text that is no such address
     */
    public EventStreamConfig feeds(List<String> addresses) {
        addresses.forEach(FeedAddress::check);
        return with(builder -> builder.feeds = List.copyOf(addresses));
    }

    /**
     * Changes whether the reader spares the leader. It still begins with the first node that answers.
     *
     * @param isPreferred whether it moves from the leader to a follower, and away from a follower that lags
     * @return the changed configuration
     */
    public EventStreamConfig prefersFollowers(boolean isPreferred) {
        return with(builder -> builder.prefersFollowers = isPreferred);
    }

    /**
     * Makes the nodes send new events in large pieces, about ten times a second. That costs them and the reader much less CPU
     * time than a datagram for each batch. It sets the Aeron stream of the events, so over shared memory only one
     * client of a driver may use it.
     *
     * @return the changed configuration
     */
    public EventStreamConfig paced() {
        return with(builder -> builder.replayStreamId = EventStreamFormat.PACED_REPLAY_STREAM_ID);
    }

    /** {@return whether it leads to binary gateways, which serve a participant's view but not the event stream} */
    public boolean isThroughGateway() {
        return !archives.isEmpty() && GatewayAddress.isOne(archives.get(0));
    }

    void validate() {
        if (isThroughGateway()) {
            throw new IllegalStateException(
                    "a binary gateway does not serve the event stream: read it from the cluster itself, with --cluster or --members");
        }
        Objects.requireNonNull(aeronFolder, "aeronFolder");
        Objects.requireNonNull(checkpoint, "checkpoint");
        Objects.requireNonNull(timeout, "timeout");
        Objects.requireNonNull(idle, "idle");
        if (archives.isEmpty()) {
            throw new IllegalArgumentException("there is no archive to read from");
        }
        if (checkpoint.nextSeq() < 1 || fromSeq < 1) {
            throw new IllegalArgumentException("events are numbered from 1: " + checkpoint.nextSeq() + ", " + fromSeq);
        }
        if (stallTimeout.isNegative() || stallTimeout.isZero()) {
            throw new IllegalArgumentException("stallTimeout is not positive: " + stallTimeout);
        }
    }

    /**
     * A place between two transactions of an event stream, the same on every node. A consumer keeps it with what it made
     * of the events, in one transaction. A place inside a joined frame has the position at which that frame begins, and
     * its running hash.
     *
     * @param position    archive position behind the last frame
     * @param nextSeq     number of the next event
     * @param runningHash of the last frame
     * @param isHashKnown whether position and hash are those of the number; else the position is a hint, -1 for none
     */
    public record Checkpoint(long position, long nextSeq, long runningHash, boolean isHashKnown) {
        /** Before the first event. */
        public static final Checkpoint START = new Checkpoint(0, 1, 0);

        /**
         * A place that a reader has told.
         *
         * @param position    archive position behind the last frame
         * @param nextSeq     number of the next event
         * @param runningHash of the last frame
         */
        public Checkpoint(long position, long nextSeq, long runningHash) {
            this(position, nextSeq, runningHash, true);
        }
    }

    private EventStreamConfig with(Consumer<Builder> change) {
        Builder builder = new Builder();
        change.accept(builder);
        return builder.build();
    }

    /** The components that can be changed, starting from this record's values. */
    private final class Builder {
        private List<String> archives = archives();
        private int requestStreamId = requestStreamId();
        private String responseChannel = responseChannel();
        private int responseStreamId = responseStreamId();
        private String replayChannel = replayChannel();
        private int replayStreamId = replayStreamId();
        private Checkpoint checkpoint = checkpoint();
        private long fromSeq = fromSeq();
        private long topics = topics();
        private Duration timeout = timeout();
        private IdleStrategy idle = idle();
        private Duration stallTimeout = stallTimeout();
        private ClientKey key = key();
        private List<String> feeds = feeds();
        private boolean prefersFollowers = prefersFollowers();

        EventStreamConfig build() {
            return new EventStreamConfig(
                    aeronFolder,
                    archives,
                    requestStreamId,
                    responseChannel,
                    responseStreamId,
                    replayChannel,
                    replayStreamId,
                    checkpoint,
                    fromSeq,
                    topics,
                    timeout,
                    idle,
                    stallTimeout,
                    key,
                    feeds,
                    prefersFollowers);
        }
    }
}

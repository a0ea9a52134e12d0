package org.tallystick.simulator;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.ConcurrentPublication;
import io.aeron.Counter;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.UnavailableCounterHandler;
import io.aeron.cluster.ConsensusModule;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;

/** A member's media driver and its client, for one life of the process: counters, and streams over the {@link Network}. */
final class PlayedDriver extends Aeron implements Agent {
    private final Member member;
    private final Cluster cluster;
    private final ConsensusModule.Context context;
    private final CountersManager counters;
    private final PlayedService service;
    private final AgentInvoker invoker = new AgentInvoker(Violation::rethrow, null, this);
    private final Queue<Counter> freed = new ArrayDeque<>();
    private UnavailableCounterHandler onFreed;

    /** The latest of each. The consensus module has one at a time. */
    LogPublication publication;

    LogSubscription fromLeader;
    LogSubscription fromDisk;

    PlayedDriver(Member member, Cluster cluster, ConsensusModule.Context context, CountersManager counters) {
        this.member = member;
        this.cluster = cluster;
        this.context = context;
        this.counters = counters;
        service = new PlayedService(position -> cluster.properties.onServiceJoins(member, position));
        invoker.start();
    }

    /** Brings what the leader's live log has for this member. */
    void receiveLive(int most) {
        LogPublication live = fromLeader == null ? null : cluster.publications.get(fromLeader.sessionId);
        if (live == null || !fromLeader.hearsLive || fromLeader.isClosed() || !member.reaches(live.leader)) {
            return;
        }
        if (live.leader.driver.publication != live || live.log.isEnded) {
            fromLeader.end(live.log.isEnded);
            return;
        }
        fromLeader.receive(live.log, live.sent, Long.MAX_VALUE, most);
        fromLeader.hasReceivedLive = true;
        live.hasListener = true;
        live.sent = Math.max(live.sent, fromLeader.received.end());
    }

    Counter addCounter() {
        return new Counter(counters, counters.allocate(""));
    }

    void free(Counter counter) {
        counters.free(counter.id());
        freed.add(counter);
    }

    @Override
    public Counter addCounter(
            int typeId,
            DirectBuffer key,
            int keyOffset,
            int keyLength,
            DirectBuffer label,
            int labelOffset,
            int labelLength) {
        int id = counters.allocate(typeId, key, keyOffset, keyLength, label, labelOffset, labelLength);
        counters.setCounterRegistrationId(id, nextCorrelationId());
        return new Counter(counters, id);
    }

    @Override
    public long addUnavailableCounterHandler(UnavailableCounterHandler handler) {
        onFreed = handler;
        return nextCorrelationId();
    }

    /** The client's duty cycle: it tells of counters that have gone. */
    @Override
    public int doWork() {
        int work = freed.size();
        for (Counter counter = freed.poll(); counter != null; counter = freed.poll()) {
            onFreed.onUnavailableCounter(counters, counter.registrationId(), counter.id());
        }
        return work;
    }

    @Override
    public ConcurrentPublication addPublication(String channel, int streamId) {
        return service.requests;
    }

    @Override
    public ExclusivePublication addExclusivePublication(String channel, int streamId) {
        ChannelUri uri = ChannelUri.parse(channel);
        if (streamId == context.logStreamId()) {
            publication = new LogPublication(member, (int) nextCorrelationId(), initialPosition(uri));
            cluster.publications.put(publication.sessionId(), publication);
            return publication;
        }
        Member peer = cluster.memberAt(uri);
        return new ExclusivePublication() {
            @Override
            protected long send(UnsafeBuffer frame) {
                if (!peer.isUp()) {
                    return NOT_CONNECTED;
                }
                cluster.network.send(member.id, peer.id, frame);
                return 1;
            }
        };
    }

    private static long initialPosition(ChannelUri uri) {
        return LogBufferDescriptor.computePosition(
                Integer.parseInt(uri.get(CommonContext.TERM_ID_PARAM_NAME)),
                Integer.parseInt(uri.get(CommonContext.TERM_OFFSET_PARAM_NAME)),
                LogBufferDescriptor.positionBitsToShift(PlayedArchive.TERM_LENGTH),
                0);
    }

    @Override
    public Subscription addSubscription(String channel, int streamId) {
        if (streamId == context.consensusStreamId()) {
            return new Inbox(channel);
        }
        if (streamId == context.consensusModuleStreamId()) {
            return service;
        }
        if (streamId == context.ingressStreamId()) {
            return new Subscription(channel);
        }
        LogSubscription log = new LogSubscription(
                channel,
                sessionId(ChannelUri.parse(channel)),
                term -> cluster.properties.onModuleReads(
                        member, term, context.leadershipTermIdCounter().get()));
        if (streamId == context.logStreamId()) {
            fromLeader = log;
        } else {
            fromDisk = log;
        }
        return log;
    }

    static int sessionId(ChannelUri uri) {
        return Integer.parseInt(uri.get(CommonContext.SESSION_ID_PARAM_NAME));
    }

    @Override
    public AgentInvoker conductorAgentInvoker() {
        return invoker;
    }

    @Override
    public CountersReader countersReader() {
        return counters;
    }

    @Override
    public long nextCorrelationId() {
        return cluster.nextId();
    }

    @Override
    public String roleName() {
        return "driver";
    }

    /** The messages of the other members. One whose handler throws counts as read, as with Aeron. */
    private final class Inbox extends Subscription {
        private final Header header = new Header(0, 0);

        private Inbox(String channel) {
            super(channel);
        }

        @Override
        public int poll(FragmentHandler handler, int limit) {
            int count = 0;
            for (; count < limit && cluster.network.hasMessage(member.id); count++) {
                UnsafeBuffer frame = cluster.network.receive(member.id);
                int offset = DataHeaderFlyweight.HEADER_LENGTH;
                handler.onFragment(frame, offset, frame.capacity() - offset, header.buffer(frame));
            }
            return count;
        }
    }
}

package org.tallystick.flow.paper;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.transport.ClusterLink;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.session.ReportBacklog;
import org.tallystick.engine.session.ReportBacklogs;

/** The engine as an exchange for real connections, in the caller's thread. It has no log, no network and no clock. */
final class BareEngine implements EgressSink {
    private final ExchangeEngine engine;
    private final Map<Long, Link> links = new HashMap<>();
    private final Int2ObjectHashMap<Attachment> attachments = new Int2ObjectHashMap<>();
    private final ReportBacklogs backlogs = ReportBacklogs.unlimited();
    private final IntArrayList readySessions = new IntArrayList();
    private final UnsafeBuffer report = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer command = new UnsafeBuffer(0, 0);
    private long position;
    private long lastConnectionId;

    private static final class Attachment {
        Link link;
        ReportBacklog reports;
        long nextReportSeq;
    }

    BareEngine(FrameSink frames) {
        engine = new ExchangeEngine(frames, this, 0);
    }

    long eventSeq() {
        return engine.eventSeq();
    }

    long timeNs() {
        return engine.engineTimeNs();
    }

    void fireTimer() {
        engine.onTimer(engine.engineTimeNs(), ++position);
        sendReports();
        backlogs.onTimer();
    }

    /** For clients without latency. */
    ExchangeEndpoint endpoint() {
        return new Endpoint(this, Runnable::run, Runnable::run);
    }

    @Override
    public void onReply(long connectionId, DirectBuffer buffer, int offset, int length) {
        // A reply must not overtake the reports of earlier commands of its bundle.
        sendReports();
        Link link = links.get(connectionId);
        if (link != null) {
            link.deliver(copy(buffer, offset, length));
        }
    }

    @Override
    public void onReportsReady(int sessionId) {
        if (!readySessions.containsInt(sessionId)) {
            readySessions.addInt(sessionId);
        }
    }

    @Override
    public void onSendFrom(int sessionId, long connectionId, long fromReportSeq) {
        Attachment attachment = new Attachment();
        attachment.link = links.get(connectionId);
        attachment.reports = backlogs.of(engine.venue().sessions().get(sessionId));
        attachment.reports.sendFrom(fromReportSeq);
        attachment.nextReportSeq = fromReportSeq;
        attachments.put(sessionId, attachment);
        onReportsReady(sessionId);
    }

    @Override
    public void onDetached(int sessionId) {
        Attachment attachment = attachments.remove(sessionId);
        if (attachment != null) {
            sendReports(attachment);
            attachment.reports.onDetached();
        }
    }

    private void sendReports() {
        for (int i = 0; i < readySessions.size(); i++) {
            Attachment to = attachments.get(readySessions.getInt(i));
            if (to != null) {
                sendReports(to);
            }
        }
        readySessions.clear();
    }

    private void sendReports(Attachment to) {
        for (; to.reports.poll(to.nextReportSeq, report); to.nextReportSeq++) {
            to.link.deliver(copy(report, 0, report.capacity()));
        }
        to.reports.sentBelow(to.nextReportSeq);
    }

    private static byte[] copy(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    /** Opens connections whose messages travel by two executors, which may delay them. */
    static class Endpoint implements ExchangeEndpoint {
        private static final String NO_NETWORK =
                "a backtest has no network: connect through its endpoint, as Trader does";

        private final BareEngine exchange;
        private final Executor inbound;
        private final Executor outbound;

        Endpoint(BareEngine exchange, Executor inbound, Executor outbound) {
            this.exchange = exchange;
            this.inbound = inbound;
            this.outbound = outbound;
        }

        @Override
        public ExchangeConnection open(String principal, ConnectionListener listener) {
            return ExchangeConnection.over(client -> exchange.open(principal, this, client), idleStrategy(), listener);
        }

        @Override
        public ExchangeConnection connect(String principal, ConnectionListener listener) {
            ExchangeConnection connection = open(principal, listener);
            connection.poll();
            return connection;
        }

        @Override
        public ExchangeEndpoint withKey(ClientKey key) {
            return this;
        }

        @Override
        public ConnectionConfig connectionConfig(String principal) {
            throw new UnsupportedOperationException(NO_NETWORK);
        }

        @Override
        public EventStreamConfig eventStreamConfig() {
            throw new UnsupportedOperationException(NO_NETWORK);
        }

        @Override
        public IdleStrategy idleStrategy() {
            return NoOpIdleStrategy.INSTANCE;
        }
    }

    private Link open(String principal, Endpoint path, ClusterLink.Listener client) {
        Link link = new Link(++lastConnectionId, path, client);
        links.put(link.id, link);
        command.wrap(principal.getBytes(StandardCharsets.US_ASCII));
        engine.onConnectionOpen(link.id, engine.engineTimeNs(), ++position, command, 0, command.capacity());
        return link;
    }

    private final class Link implements ClusterLink {
        private final long id;
        private final Endpoint path;
        private final Listener client;
        private final Deque<byte[]> inbox = new ArrayDeque<>();
        private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
        private boolean isConnected;
        private boolean isClosed;

        Link(long id, Endpoint path, Listener client) {
            this.id = id;
            this.path = path;
            this.client = client;
        }

        void deliver(byte[] bytes) {
            path.outbound.execute(() -> inbox.add(bytes));
        }

        @Override
        public int poll(long nowNs) {
            int work = 0;
            if (!isConnected) {
                isConnected = true;
                client.onConnected(id);
                work++;
            }
            for (; !inbox.isEmpty(); work++) {
                message.wrap(inbox.remove());
                client.onMessage(message, 0, message.capacity());
            }
            return work;
        }

        @Override
        public long offer(DirectBuffer buffer, int offset, int length) {
            byte[] bytes = copy(buffer, offset, length);
            path.inbound.execute(() -> {
                // Each command of a bundle has a position of its own, below that of the bundle.
                position += length;
                command.wrap(bytes);
                engine.onCommand(id, engine.engineTimeNs(), position, command, 0, length);
                sendReports();
            });
            return 1;
        }

        @Override
        public boolean isConnected() {
            return isConnected;
        }

        @Override
        public long connectionId() {
            return id;
        }

        @Override
        public RuntimeException lastFailure() {
            return null;
        }

        @Override
        public void close() {
            if (!isClosed) {
                isClosed = true;
                path.inbound.execute(() -> {
                    links.remove(id);
                    engine.onConnectionClose(id, engine.engineTimeNs(), ++position);
                    sendReports();
                });
            }
        }
    }
}

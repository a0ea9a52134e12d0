package org.tallystick.gateway.fix.session;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.gateway.common.Credential;
import org.tallystick.gateway.fix.message.FixDictionary;
import org.tallystick.gateway.fix.message.FixFrames;
import org.tallystick.gateway.fix.reader.ExchangeLists;
import org.tallystick.gateway.fix.reader.ParticipantViews;
import org.tallystick.gateway.fix.reader.PublicMarket;
import org.tallystick.gateway.fix.socket.FixSocket;
import org.tallystick.gateway.fix.socket.MessageLog;
import quickfix.DataDictionary;
import quickfix.InvalidMessage;
import quickfix.Message;

/** The duty cycle of a FIX gateway around one real {@link FixSession}. It asks for no password, and has no timers. */
public final class OneSessionGateway implements AutoCloseable {
    private static final DataDictionary DICTIONARY = FixDictionary.load();

    private final FixServices services;
    private final CompletableFuture<?> bounds;
    private FixSession session;

    /** So far ahead of the system's clock that every pause counted from that one is over. */
    private long nowNs = System.nanoTime() + TimeUnit.DAYS.toNanos(1);

    public OneSessionGateway(ExchangeEndpoint exchange, String principal, EpochClock clock, ExecutorService threads)
            throws IOException {
        ExchangeConnection connection = exchange.connect(principal, new ConnectionListener() {
            @Override
            public void onNewLeader(int memberId) {
                services.lists().doubtReference();
            }

            @Override
            public void onReconnected(long connectionId) {
                services.lists().onReconnected();
            }
        });
        ExchangeLists lists =
                new ExchangeLists(connection, principal, MessageLimits.FIX_GATEWAY_SESSION, exchange.shard());
        services = new FixServices(
                connection,
                lists,
                new PublicMarket(exchange),
                new ParticipantViews(exchange, threads),
                null,
                DICTIONARY,
                null,
                null,
                new MessageLog(null, 0, warning -> {}),
                new FixMetrics(),
                clock,
                ScheduleOptions.UNSET,
                warning -> {});
        bounds = lists.readBounds();
    }

    public void logOn(FixSocket socket, String participant, int participantId) {
        try {
            Credential credential = new Credential(participant, Set.of(KeyRole.TRADE), "token", () -> true);
            session = new FixSession(
                    services, socket, FixLogon.of(new Message(socket.read()), credential), participantId);
        } catch (InvalidMessage | FixFrames.GarbledException e) {
            throw new IllegalArgumentException(e);
        }
    }

    public int work() {
        nowNs += TimeUnit.MILLISECONDS.toNanos(100);
        int work = services.connection().poll() + services.lists().work(nowNs);
        if (session != null) {
            services.connection().beginBundle();
            work += session.work(nowNs);
            services.connection().endBundle();
            session = session.isOver(nowNs) ? null : session;
        }
        return work;
    }

    public boolean isBusy() {
        return !bounds.isDone()
                || services.lists().isBusy()
                || session != null && (session.isBusy() || session.backlogBytes() > 0);
    }

    /** As when its process is killed: the exchange sees only that the connection is closed. */
    public void kill() {
        services.connection().close();
        close();
    }

    /** Leaves the exchange alone, which may have failed within a transaction. */
    @Override
    public void close() {
        if (session != null) {
            session.abort("killed");
        }
    }
}

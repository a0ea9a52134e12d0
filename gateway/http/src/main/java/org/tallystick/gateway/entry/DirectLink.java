package org.tallystick.gateway.entry;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.RequestClient;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.market.GatewayCommands;
import org.tallystick.gateway.market.MarketState;

/** One participant's connection, which waits for each response in the caller's thread. */
public final class DirectLink extends CommandLink implements AutoCloseable {
    /** The name of its session. */
    public static final String SESSION = GatewayCommands.SESSION_PREFIX;

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final CommandTrail trail;
    private final Runnable readEvents;
    private final IdleStrategy idle;
    private final ExchangeConnection connection;
    private final RequestClient client;
    private long sentPosition;

    /** {@code readEvents} brings the market up to date. */
    public DirectLink(
            ExchangeEndpoint exchange,
            String participant,
            MarketState market,
            CommandTrail trail,
            Runnable readEvents) {
        super(market);
        this.trail = trail;
        this.readEvents = readEvents;
        idle = exchange.idleStrategy();
        connection = exchange.connect(participant, new ConnectionListener() {});
        client = new RequestClient(
                connection.openSession(
                        SessionConfig.of(participant, SESSION).maxAge(PATIENCE), new SessionListener() {}),
                PATIENCE,
                SystemNanoClock.INSTANCE);
        connection.awaitEstablished(client.session());
    }

    /** Takes the transaction at a log position for that of each command, and sends nothing. 0 ends that. */
    public void assumeSentAt(long logPosition) {
        sentPosition = logPosition;
    }

    /** Reads reports, and keeps the connection alive. */
    public void poll() {
        connection.poll();
    }

    @Override
    public boolean isInService() {
        return connection.isConnected();
    }

    @Override
    public CompletableFuture<Void> catchUp() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    CompletableFuture<Void> reached(long seq) {
        return catchUp();
    }

    @Override
    CompletableFuture<PendingCommand.Receipt> send(PendingCommand command) {
        if (sentPosition > 0) {
            return CompletableFuture.completedFuture(
                    new PendingCommand.Receipt(sentPosition, RejectReason.NONE, 0, false, null));
        }
        client.session().transactTimeNs(trail.engineTimeNs());
        return await(command.submit(client, () -> command.message.applyAsLong(client.session())), client::work);
    }

    @Override
    CompletableFuture<Void> cancelAfter(String participant, Duration window, boolean isOn) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        DeadMansSwitch timer = new DeadMansSwitch(connection, participant);
        timer.set(window, isOn, PATIENCE, done);
        return await(done, timer::work);
    }

    private <T> CompletableFuture<T> await(CompletableFuture<T> answer, Runnable work) {
        while (!answer.isDone()) {
            work.run();
            idle.idle(connection.poll());
        }
        readEvents.run();
        return answer;
    }

    @Override
    public void close() {
        connection.close();
    }
}

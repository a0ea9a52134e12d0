package org.tallystick.simulation.actors;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.agrona.CloseHelper;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.session.RegisteredKey;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** The running programs of all participants. One that has ended is started again when it is needed. */
public final class Clients {
    static final String MAIN = "main";

    /** A session whose orders are cancelled when it disconnects. */
    static final String QUOTING = "quoting";

    /** The operator's session that has an admin key. */
    static final String KEYS = "keys";

    private static final String BOOTSTRAP_KEY = "b".repeat(64);
    private static final int WINDOW = 64;

    private final Venue venue;
    private final Map<Seat, Client> running = new LinkedHashMap<>();
    private long lastClOrdId;

    private record Seat(Shard shard, String participant, String session) {}

    public Clients(Venue venue) {
        this.venue = venue;
    }

    /** No two orders of a run have the same. */
    long newClOrdId() {
        lastClOrdId++;
        return lastClOrdId;
    }

    /** The client may have been rejected. */
    Client of(Shard shard, String participant, String session) {
        Client client = running.get(new Seat(shard, participant, session));
        return client != null && client.attach() ? client : restart(shard, participant, session, 0);
    }

    Client restart(Shard shard, String participant, String session, long clockErrorNs) {
        Seat seat = new Seat(shard, participant, session);
        CloseHelper.close(running.remove(seat));
        SessionConfig usual = SessionConfig.of(participant, session).maxUnacknowledged(WINDOW);
        SessionConfig config = QUOTING.equals(session)
                ? new SessionConfig(
                        participant,
                        session,
                        0,
                        CancelOnDisconnect.BOTH,
                        Duration.ofSeconds(5),
                        WINDOW,
                        usual.bufferLength(),
                        usual.retryAfter(),
                        usual.idleInterval(),
                        Duration.ofSeconds(2))
                : usual;
        Client client = new Client(venue, shard, principal(shard, participant, session), config, clockErrorNs);
        running.put(seat, client);
        client.attach();
        return client;
    }

    /** Plays the leader's check of a signature. */
    private String principal(Shard shard, String participant, String session) {
        boolean isBootstrap = KEYS.equals(session);
        Optional<String> key = isBootstrap
                ? Optional.of(BOOTSTRAP_KEY)
                : shard.engine().connections().keys().from(1).stream()
                        .filter(each -> !each.isRevoked() && each.ownerName().equals(participant))
                        .map(RegisteredKey::publicKey)
                        .findFirst();
        return key.map(hex -> new String(
                        new KeyPrincipal(participant, hex, isBootstrap, shard.position()).encode(),
                        StandardCharsets.US_ASCII))
                .orElse(participant);
    }

    /** Sends a command as the operator, and waits for the response. */
    public RejectReason ask(Shard shard, ToLongFunction<ExchangeSession> writer) {
        Client client = of(shard, Venue.OPERATOR, MAIN);
        RequestOutcome outcome = client.ask(writer);
        Violation.require(
                !client.isOver(), "the operator is never locked out", () -> client + ": " + client.session.endReason());
        return outcome.reason();
    }

    public RejectReason ask(Shard shard, String message, Object... values) {
        return ask(shard, session -> session.command(command(message, values)));
    }

    /** An operator command with values in the order of its parameters. Those that are null or missing are left out. */
    static OperatorCommand command(String message, Object... values) {
        OperatorCommand command = OperatorCommand.of(message);
        for (int i = 0; i < values.length; i++) {
            CommandParameter parameter = command.definition().parameters().get(i);
            if (values[i] instanceof Number number && number.longValue() != Owner.NO_ID) {
                command.set(parameter, number.longValue());
            } else if (values[i] instanceof Enum<?> value) {
                command.set(parameter, parameter.wire().names().indexOf(value.name()));
            } else if (values[i] instanceof String text) {
                command.set(parameter, text);
            }
        }
        return command;
    }

    /** Resumes those that wait for a response. */
    void retry() {
        running.values().stream()
                .filter(each -> each.session.unacknowledged() > 0)
                .forEach(Client::poll);
    }

    /** Ends the programs that use a cluster. */
    void leave(Shard shard) {
        running.keySet().stream()
                .filter(seat -> seat.shard.equals(shard))
                .toList()
                .forEach(seat -> running.remove(seat).close());
    }

    void settle() {
        running.values().forEach(Client::settle);
        running.values().stream().filter(Client::isOver).forEach(Client::close);
        running.values().removeIf(Client::isOver);
    }
}

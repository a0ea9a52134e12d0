package org.tallystick.admin;

import io.aeron.exceptions.AeronException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.Shard;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;

/** The session of a {@link ShardAdmin} at one shard. It connects while it is polled. */
final class AdminSession implements AutoCloseable {
    final NameDirectory names = new NameDirectory();
    final RequestClient requests;
    private final ExchangeConnection connection;
    private final IdleStrategy idle;
    private RejectReason rejection = RejectReason.NONE;
    private RuntimeException defect;

    AdminSession(Shard shard, SessionConfig config, Duration timeout) {
        idle = shard.exchange().idleStrategy();
        connection = shard.exchange().open(config.participant(), new ConnectionListener() {
            @Override
            public void onConnectionMessageReject(MessageRejectDecoder reject) {
                rejection = reject.reason();
            }
        });
        requests = new RequestClient(
                connection.openSession(config, new SessionListener() {}), timeout, SystemNanoClock.INSTANCE);
        // Clock mode FLOW requires a time, and one in the past does not move the clock.
        requests.session().transactTimeNs(0);
    }

    /** A rejection needs no check: the next session then fails with NO_GENESIS. */
    static void sendGenesis(Shard shard, String operator, Duration timeout) {
        try (BlockingClient<ShardException> client = new BlockingClient<>(
                shard.exchange().open(operator, new ConnectionListener() {}),
                shard.exchange().idleStrategy()::idle,
                timeout,
                why -> new ShardException(ShardException.UNAVAILABLE, shard + ": " + why))) {
            client.sendGenesis(
                    GenesisParameters.of(new SecureRandom().nextLong(1, Long.MAX_VALUE), ClockMode.LOG, operator));
        }
    }

    boolean isIdle() {
        return isUsable()
                && requests.session().isEstablished()
                && requests.session().unacknowledged() == 0;
    }

    private boolean isUsable() {
        return connection.isOpen() && rejection == RejectReason.NONE && defect == null;
    }

    void poll() {
        if (!isUsable()) {
            requests.abandon();
            return;
        }
        try {
            idle.idle(requests.work() + connection.poll());
        } catch (IllegalStateException | AeronException | UncheckedIOException e) {
            // A host name that does not resolve, for example, must not fail the other shards.
            defect = e;
        }
    }

    /** Throws unless the request was applied. */
    RequestOutcome checked(RequestOutcome outcome) {
        if (outcome.status() == RequestOutcome.Status.UNKNOWN) {
            throw new ShardException(ShardException.OUTCOME_UNKNOWN, "the command was sent, but not answered");
        }
        if (outcome.status() == RequestOutcome.Status.APPLIED
                || outcome.status() == RequestOutcome.Status.REPEATED && outcome.reason() == RejectReason.NONE) {
            return outcome;
        }
        throw failure(outcome);
    }

    ShardException failure(RequestOutcome outcome) {
        RejectReason ofConnection =
                connection.refusal() == null ? rejection : connection.refusal().reason();
        RejectReason reason = outcome.reason() == RejectReason.NONE ? ofConnection : outcome.reason();
        return reason == RejectReason.NONE
                ? new ShardException(
                        ShardException.UNAVAILABLE, defect == null ? "it does not answer" : defect.getMessage())
                : new ShardException(
                        reason.name(),
                        "rejected with " + reason + (outcome.badField() == null ? "" : " in " + outcome.badField()));
    }

    @Override
    public void close() {
        CloseHelper.quietClose(connection);
    }
}

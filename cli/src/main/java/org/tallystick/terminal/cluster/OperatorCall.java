package org.tallystick.terminal.cluster;

import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * A command that sends each shard an operator's request that needs no session, since a closed market or older rules may
 * give none. Unlike a session's request, such a request is harmless to repeat, and is repeated until it is answered.
 */
@Command
abstract class OperatorCall extends ClusterCommands.MembersJob implements ConnectionListener {
    private static final long ASK_AGAIN_NS = TimeUnit.SECONDS.toNanos(1);

    @Option(
            names = "--operator",
            paramLabel = "NAME",
            description =
                    "A participant with the role operator; default: the key's participant, or for a bootstrap key the one that the genesis names.")
    private String operator = "";

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for the cluster, at each step; default: ${DEFAULT-VALUE}.")
    int timeout = 15;

    /** The participant that the last connection had. */
    String principal;

    /** The answer to the last request, or null. {@code NONE} means success. */
    RejectReason answer;

    private long deadlineNs;

    @Override
    public Integer call() throws Exception {
        check(timeout > 0, "--timeout " + timeout + ": expected 1 or more");
        check(
                operator.matches("[!-~]{0," + MessageLimits.MAX_NAME_LENGTH + "}"),
                "--operator '" + operator + "': no participant can have this name");
        return super.call();
    }

    /** Sends a request until the {@link #answer} is final, or the time is up. A request is lost with its leader. */
    final void ask(ToLongFunction<ExchangeConnection> request) {
        RemoteExchange.Builder way = cluster().way();
        try (RemoteExchange exchange = (members.key() == null ? way : way.key(members.key())).open();
                ExchangeConnection connection = ExchangeConnection.open(exchange.connectionConfig(operator), this)) {
            IdleStrategy idle = exchange.idleStrategy();
            restartTimeout();
            long askedNs = System.nanoTime() - ASK_AGAIN_NS;
            // A node that has just started needs a moment to state what it knows.
            while ((answer == null || answer == RejectReason.MEMBERS_NOT_READY) && System.nanoTime() - deadlineNs < 0) {
                // The last request keeps time for its answer; an earlier rejection says nothing about it.
                if (System.nanoTime() - askedNs >= ASK_AGAIN_NS
                        && deadlineNs - System.nanoTime() > ASK_AGAIN_NS / 2
                        && request.applyAsLong(connection) > 0) {
                    askedNs = System.nanoTime();
                    answer = null;
                }
                idle.idle(connection.poll());
                if (connection.refusal() != null) {
                    throw connection.refusal();
                }
            }
            principal = principalOf(connection);
            followUp(connection, idle);
        }
    }

    /** Called after the last answer, while the connection is open. */
    void followUp(ExchangeConnection connection, IdleStrategy idle) {
        // Most requests need nothing more.
    }

    final String principalOf(ExchangeConnection connection) {
        return connection.challenge() == null
                ? operator
                : connection.challenge().name();
    }

    final void restartTimeout() {
        deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeout);
    }
}

package org.tallystick.terminal.cluster;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that sends each shard an operator's request that needs no session. */
@Command
abstract class OperatorCall extends TallyCommand implements ConnectionListener {
    static final long ASK_AGAIN_NS = TimeUnit.SECONDS.toNanos(1);

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Folder of a cluster on this machine, whose development key is the default key;"
                    + " default: TALLY_CLUSTER.")
    private Path dir;

    @Mixin
    MembersOptions members;

    @Option(
            names = "--operator",
            paramLabel = "NAME",
            description = "A participant with the role operator; default: the one that the genesis names.")
    String operator;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for the cluster, at each step; default: ${DEFAULT-VALUE}.")
    int timeout = 15;

    @Mixin
    private LocalShardOption shard;

    /** Returns the exit code for one shard. */
    abstract int run(ShardFile.Entry cluster);

    /** Sends the request until it is answered, or the time is up. */
    abstract void repeatRequest(ExchangeConnection connection, IdleStrategy idle);

    @Override
    public Integer call() {
        check(timeout > 0, "--timeout " + timeout + ": expected 1 or more");
        check(
                operator == null || operator.matches("[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}"),
                "--operator '" + operator + "': no participant can have this name");
        String named = operator;
        return LocalShardOption.each(members.clusters(dir, shard), out(), err(), cluster -> {
            // The genesis of each shard names its own.
            operator = named;
            return run(cluster);
        });
    }

    /** The members know the operator of the genesis even after its event was purged. */
    final void learnOperator(RemoteCluster asked) {
        if (operator == null) {
            operator = asked.identity().map(RemoteCluster.Identity::operator).orElse(null);
        }
    }

    final void ask(ShardFile.Entry cluster) {
        RemoteExchange.Builder way = cluster.way();
        ClientKey key = members.key();
        try (RemoteExchange exchange = (key == null ? way : way.key(key)).open()) {
            if (operator == null && cluster.cluster() != null) {
                RemoteCluster nodes = new RemoteCluster(
                        LocalCluster.open(cluster.cluster()).members(),
                        exchange.connectionConfig("").key());
                nodes.look();
                learnOperator(nodes);
            }
            if (operator == null) {
                findOperator(exchange.eventStreamConfig(), exchange.idleStrategy());
            }
            try (ExchangeConnection connection = ExchangeConnection.open(exchange.connectionConfig(operator), this)) {
                repeatRequest(connection, exchange.idleStrategy());
            }
        }
    }

    private void findOperator(EventStreamConfig config, IdleStrategy idle) {
        EventHandler genesis = (seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == GenesisAppliedDecoder.TEMPLATE_ID) {
                operator = new GenesisAppliedDecoder()
                        .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                        .operator();
            }
        };
        long beganNs = System.nanoTime();
        try (EventStreamReader reader = new EventStreamReader(config, genesis)) {
            while (operator == null && hasTime(beganNs)) {
                idle.idle(reader.poll());
            }
        } catch (EventsPurgedException e) {
            throw new IllegalStateException("no node has the genesis any more: name an operator with --operator", e);
        }
        if (operator == null) {
            throw new IllegalStateException(
                    "no genesis was read within " + timeout + " s: the nodes' archives cannot be"
                            + " reached, or the exchange is empty. With --operator it is not needed");
        }
    }

    final boolean hasTime(long beganNs) {
        return System.nanoTime() - beganNs < TimeUnit.SECONDS.toNanos(timeout);
    }
}

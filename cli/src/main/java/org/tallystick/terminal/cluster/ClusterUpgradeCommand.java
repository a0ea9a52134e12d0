package org.tallystick.terminal.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.FrameJoining;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.NamedMembers;
import picocli.CommandLine.Command;

/** {@code tally cluster upgrade}: lets a running exchange take the newest rules of this build. */
@Command(
        name = "upgrade",
        description = {
            "Upgrades a running exchange to the newest version of the rules.",
            "First restart every node with this build, one after the other. The market stays open and keeps its",
            "orders. This cannot be undone: older builds cannot read what follows. See 'Upgrading' in",
            "docs/operating/upgrading.md. It also turns on the joining of frames, which saves disk space.",
            "Version 5 limits the work that one trader can cause, and clears derivatives more fairly.",
            "Version 6 stops rigged auctions and blocked books, and locks only the money that is at risk.",
            "Version 7 stops market orders at the collar, lets every resting order trade at its price, and rounds",
            "an order's fee once. A derivative's reference price then lasts only until the next index price.",
            "From version 3, every derivative is settled at its mark. That can cancel orders, and liquidate or",
            "deleverage open positions, so give fresh marks and run funding first."
        },
        exitCodeList = {
            "0:the exchange has these rules, now or already",
            "1:it rejected them, or did not answer",
            "2:usage error"
        },
        footer = {
            "  tally cluster upgrade --dir target/c3",
            "  tally cluster upgrade --members ex0:20000,ex1:20000,ex2:20000"
        })
final class ClusterUpgradeCommand extends OperatorCall {
    private static final int VERSION = MessageLimits.MAX_RULES_VERSION;
    private static final int FIRST_WITH_MONEY = 3;
    private static final String OPEN_POSITIONS = """
            Open positions in derivatives were settled at their marks. Accounts without
            cover lost orders or were liquidated, and any position of the liquidation account was traded
            or deleveraged. See:
              tally watch --topic money --once%s
              tally instrument list""";
    private static final String OLD_TERMS = """
            Existing derivatives keep the liquidation and funding terms of version 4 until you amend them:
              tally money liquidation-fee SYMBOL default
              tally money funding-terms SYMBOL --every 8h""";

    /** Members that gave no status. */
    private List<Integer> silent;

    /** The newest state that a member reported before the upgrade, or null. */
    private NodeStatus before;

    @Override
    int run() {
        silent = List.of();
        before = null;
        answer = dir() == null ? answerFrom(members.open(cluster())) : answerFrom(open().glance(), true);
        if (answer == null || answer == RejectReason.RULES_IN_FORCE) {
            ask(connection -> connection.sendRulesUpgrade(VERSION));
        }
        return tell();
    }

    /** A member that tells no status may still be ready, behind a firewall. Then only the exchange knows. */
    private RejectReason answerFrom(NamedMembers named) {
        ClusterStatus status = named.look();

        silent = status.nodes().stream()
                .filter(node -> node.state() == NodeStatus.State.UNREACHABLE)
                .map(NodeStatus::id)
                .toList();
        return status.nodes().stream().allMatch(NodeStatus::isRunning) ? answerFrom(status, false) : null;
    }

    private static boolean hasOldTerms(int version) {
        return version >= FIRST_WITH_MONEY && !new Rules(version).has(Rules.Feature.FAIR_CLEARING);
    }

    private int tell() {
        if (answer != RejectReason.NONE && answer != RejectReason.RULES_IN_FORCE) {
            throw new IllegalStateException(refusal());
        }
        say(
                "the exchange follows version %d of the rules %s",
                VERSION, answer == RejectReason.NONE ? "from now on" : "already");
        if (answer == RejectReason.NONE && (before == null || before.market().rulesVersion() == FIRST_WITH_MONEY)) {
            say(
                    OPEN_POSITIONS,
                    before == null ? "" : " --from-seq " + (before.market().lastSeq() + 1));
        }
        if (answer == RejectReason.NONE
                && (before == null || hasOldTerms((int) before.market().rulesVersion()))) {
            say(OLD_TERMS);
        }
        if (answer == RejectReason.NONE) {
            say(
                    "Existing instruments keep their protection. This lists what they lack:%n  tally %s",
                    ProtectionStatus.COMMAND);
        }
        return ExitCodes.DONE;
    }

    /** The answer that the status foretells, or null. Names nodes that are not ready, which the exchange cannot do. */
    private RejectReason answerFrom(ClusterStatus status, boolean isLocal) {
        if (status.nodes().stream().anyMatch(node -> node.market().rulesVersion() >= VERSION)) {
            return RejectReason.RULES_IN_FORCE;
        }
        List<String> obstacles = new ArrayList<>();
        for (NodeStatus node : status.nodes()) {
            if (!status.takesPart(node.id())) {
                obstacles.add(
                        "node " + node.id() + " does not take part" + (isLocal ? " ('tally cluster start')" : ""));
            } else if (node.market().knownRulesVersion() < VERSION) {
                obstacles.add("node " + node.id() + " runs an older build"
                        + (isLocal ? " ('tally cluster restart --node " + node.id() + "')" : ""));
            }
        }
        if (!obstacles.isEmpty()) {
            throw new IllegalStateException("not upgraded: " + String.join("; ", obstacles));
        }
        before = Collections.max(
                status.nodes(), Comparator.comparingLong(node -> node.market().lastSeq()));
        boolean isEmpty = status.nodes().stream().allMatch(node -> node.market().rulesVersion() == 0);
        return isEmpty ? RejectReason.NO_GENESIS : null;
    }

    /** An exchange that began before version 4 of the rules joins no frames until an operator turns that on. */
    @Override
    void followUp(ExchangeConnection connection, IdleStrategy idle) {
        if (answer != RejectReason.NONE && answer != RejectReason.RULES_IN_FORCE) {
            return;
        }
        BlockingClient<IllegalStateException> client =
                new BlockingClient<>(connection, idle::idle, Duration.ofSeconds(timeout), IllegalStateException::new);
        String obstacle;
        try {
            client.await("the exchange is connected", connection::isConnected);
            ExchangeSession session =
                    client.attach(SessionConfig.of(principalOf(connection), "tally-upgrade"), new SessionListener() {});
            // Under the clock of flows, the request must not move the time.
            session.transactTimeNs(0);
            OperatorCommand join = OperatorCommand.of("FrameJoiningRequest").set("joining", FrameJoining.ON.value());
            RejectReason reason = client.request(() -> session.command(join)).reason();
            obstacle = reason == RejectReason.NONE ? null : reason.name();
        } catch (IllegalStateException e) {
            obstacle = e.getMessage();
        }
        if (obstacle != null) {
            warn("the joining of frames, which saves disk space, may still be off (" + obstacle
                    + "). Repeat this command later");
        }
    }

    private String refusal() {
        if (answer == null) {
            return "no answer within " + timeout + " s: does the cluster have a leader that reaches this machine?"
                    + " The command is safe to repeat";
        }
        String why = switch (answer) {
            case MEMBERS_NOT_READY ->
                "not every member has stated that it knows version " + VERSION
                        + " of the rules. All must run this build and take part, and the exchange needs free connections"
                        + (silent.isEmpty() ? "" : ". Nodes " + silent + " report no status: down, or an older build?");
            case NOT_AUTHORIZED -> "'" + principal + "' is not an operator; name one with --operator";
            case NO_GENESIS -> "the exchange is empty, and will get its rules with its genesis";
            case UNKNOWN_CONNECTION -> "the exchange has no free connection";
            default -> "the exchange rejected it";
        };
        return "not upgraded: " + why + " (" + answer + ")";
    }

    @Override
    public void onRulesUpgraded(int rulesVersion) {
        answer = RejectReason.NONE;
    }

    @Override
    public void onConnectionMessageReject(MessageRejectDecoder reject) {
        if (answer != RejectReason.NONE) {
            answer = reject.reason();
        }
    }
}

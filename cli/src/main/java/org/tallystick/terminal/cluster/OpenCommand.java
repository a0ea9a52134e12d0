package org.tallystick.terminal.cluster;

import org.tallystick.base.Phrases;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.entry.OpenAckDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.status.StatusReader;
import org.tallystick.terminal.console.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally cluster open}. */
@Command(
        name = "open",
        description = {
            "Opens the market after a restore, and cancels the restored orders.",
            "First repeat the revocations and payments that were lost. It needs an operator's key with admin."
        },
        exitCodeList = {
            "0:it is open, now or already",
            "1:it is retired, rejected the key, or did not answer",
            "2:usage error"
        },
        footer = {
            "  tally cluster open --dir target/c3",
            "  tally cluster open --members a:9000,b:9000,c:9000 --key admin.key --keep-orders"
        })
final class OpenCommand extends OperatorCall {
    @Option(
            names = "--keep-orders",
            description = "Keep the restored orders, which their owners may have cancelled since.")
    private boolean keepsOrders;

    /** As of the first answer; negative if it was open. */
    private long restoredOrders;

    @Override
    int run() {
        answer = null;
        restoredOrders = -1;
        if (dir() == null) {
            members.open(cluster()).look();
        } else if (open().glance().nodes().stream()
                .noneMatch(node -> node.isRunning() || node.state() == NodeStatus.State.UP)) {
            throw new IllegalStateException("not opened: no node of " + dir() + " is running");
        }
        ask(connection -> connection.sendOpenRequest(keepsOrders));
        if (answer != RejectReason.NONE) {
            throw new IllegalStateException(failure());
        }
        if (restoredOrders < 0) {
            say("the market is open already; nothing was changed");
        } else {
            say(
                    "the market is open; %s %s",
                    Phrases.count(restoredOrders, "restored order"), keepsOrders ? "kept" : "cancelled");
        }
        if (dir() != null && open().holdsMoney()) {
            say("%s", StatusReader.MONEY_HELD);
        }
        return ExitCodes.DONE;
    }

    private String failure() {
        if (answer == null) {
            return "no answer within " + timeout + " s: does the cluster have a leader? The command is safe to repeat";
        }
        String why = switch (answer) {
            case SITE_RETIRED -> "another site has taken over, and this one never opens again";
            case WORK_PENDING -> "an earlier request is cancelling the restored orders, so they cannot be kept";
            case NOT_AUTHORIZED, MISSING_ROLE -> "it needs an operator's key with the role admin";
            default -> "the exchange rejected it";
        };
        return "not opened: " + why + " (" + answer + ")";
    }

    @Override
    public void onOpenAck(OpenAckDecoder ack) {
        restartTimeout();
        restoredOrders = Math.max(restoredOrders, ack.restoredOrders());
        if (ack.siteState() == SiteState.OPEN) {
            answer = RejectReason.NONE;
        } else {
            say("cancelling: %s left", Phrases.count(ack.restoredOrders(), "order"));
        }
    }

    @Override
    public void onConnectionMessageReject(MessageRejectDecoder reject) {
        answer = reject.reason() == RejectReason.NOT_ALLOWED_IN_PHASE ? RejectReason.NONE : reject.reason();
    }
}

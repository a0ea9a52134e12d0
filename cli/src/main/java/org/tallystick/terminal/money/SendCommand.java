package org.tallystick.terminal.money;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.client.access.SessionLease;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.relay.ShardRelay;
import org.tallystick.codecs.entry.ShardTransferReportDecoder;
import org.tallystick.codecs.types.ShardTransferStatus;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.embedded.ShardFile;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.reference.OperatorRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally money send}. With an operator's key it relays by itself, so that a local exchange needs no relay. */
@Command(
        name = "send",
        description = {
            "Sends available money to another shard, and waits until it has arrived.",
            "It goes from the shard that --shard names to an account of the same participant. A key needs the role trade or",
            "money. With an operator's key of the role money, no relay is needed. Exit code 3: the money"
                    + " is still in flight."
        },
        footer = {
            "  tally money send USD ALICE 250 --shard 0 --to-shard 1",
            "  tally money send USD ALICE 250 --shard 1 --to-shard 0 --to hedge --reference 4712 --as ALICE"
        })
final class SendCommand extends DeskCommand {
    @Parameters(index = "0", paramLabel = "ASSET", description = "The asset.")
    private String asset;

    @Parameters(index = "1", paramLabel = "ACCOUNT", description = "The account that pays.")
    private String account;

    @Parameters(index = "2", paramLabel = "AMOUNT", description = "The amount.")
    private String amount;

    @Option(names = "--to-shard", paramLabel = "N", required = true, description = "The shard that receives.")
    private int toShard;

    @Option(names = "--to", paramLabel = "ACCOUNT", description = "The account that receives there; default: the same.")
    private String toAccount;

    @Option(names = "--reference", paramLabel = "N", description = "A number that makes the command safe to repeat.")
    private String reference;

    @Option(
            names = "--no-wait",
            description = "Only send it, even if the other shard is down. A relay delivers it later.")
    private boolean isNotWaiting;

    @Override
    protected int run() {
        OperatorRequest request = new OperatorRequest("ShardTransferRequest")
                .set("assetId", asset)
                .set("accountId", account)
                .set("amount", amount)
                .set("toShard", Integer.toString(toShard))
                .set("toAccountId", toAccount)
                .set("reference", reference);
        Integer fromShard = connection().shard();
        ShardFile file = connection().shardFile();
        check(
                file != null || fromShard != null,
                "This exchange has no shards. 'tally money transfer' moves money between accounts");
        check(fromShard != null, "From which shard? Give --shard");
        check(
                fromShard != toShard,
                "--shard and --to-shard are the same. 'tally money transfer' moves money within a shard");
        if (file == null) {
            return send(request, null);
        }
        ShardFile.Entry receiver = checked("--to-shard: ", () -> file.entry(toShard));
        if (!isRunning(receiver)) {
            return isNotWaiting ? send(request, null) : notSent("Shard " + toShard + " does not run.");
        }
        try (RemoteShards shards = connection().openShards();
                SessionLease lease = shards.get(toShard).leaseSession("send");
                ShardRelay relay = new ShardRelay(
                        shards.all().stream()
                                .filter(each -> each.number() == fromShard || each.number() == toShard)
                                .toList(),
                        lease::name,
                        SystemNanoClock.INSTANCE)) {
            // A trader's key may not relay, but the rejection shows that the other shard is available.
            await(
                    relay,
                    () -> relay.isRefusedBy(toShard)
                            || route(relay)
                                    .filter(route -> route.isOpen() || route.problem() != null)
                                    .isPresent());
            String obstacle = obstacle(relay);
            return obstacle == null || isNotWaiting ? send(request, relay) : notSent(obstacle);
        }
    }

    private static boolean isRunning(ShardFile.Entry shard) {
        try {
            return shard.cluster() == null || RemoteExchange.at(shard.cluster()) != null;
        } catch (IllegalStateException e) {
            return false;
        }
    }

    private Optional<ShardRelay.Route> route(ShardRelay relay) {
        return relay.routes().stream()
                .filter(route -> route.toShard() == toShard)
                .findFirst();
    }

    /** Why the money would not arrive, or null. */
    private String obstacle(ShardRelay relay) {
        if (relay.isForbiddenBy(toShard)) {
            return null;
        }
        return relay.away()
                .getOrDefault(
                        toShard, route(relay).map(ShardRelay.Route::problem).orElse(null));
    }

    private int notSent(String why) {
        throw new CommandFailure(
                "UNAVAILABLE",
                ExitCodes.FAILED,
                why + " Nothing was sent. With --no-wait, the money leaves now, and arrives when it can.");
    }

    /** The relay may be null. */
    private int send(OperatorRequest request, ShardRelay relay) {
        request.send(desk(), "Nothing was sent.");
        if (request.isRepeated()) {
            if (relay != null && !isNotWaiting) {
                await(
                        relay,
                        () -> route(relay)
                                .filter(route -> route.isOpen() && route.underWay() > 0)
                                .isEmpty());
            }
            return isJson()
                    ? print(new JsonFields().put("repeated", true))
                    : print(
                            "this reference was sent before; nothing was sent now. 'tally account statement' shows what became of it");
        }
        if (!isNotWaiting) {
            await(relay, () -> desk().newestTransfer().transferStatus() != ShardTransferStatus.UNDER_WAY);
        }
        return tell(desk().newestTransfer());
    }

    private void await(ShardRelay relay, BooleanSupplier isDone) {
        long deadlineNs = System.nanoTime() + connection().timeout().toNanos();
        while (!isDone.getAsBoolean() && System.nanoTime() - deadlineNs < 0) {
            desk().idle(relay == null || relay.isRefused() ? 0 : relay.poll());
        }
    }

    private int tell(ShardTransferReportDecoder transfer) {
        Asset known = new Asset(transfer.assetId(), transfer.symbol(), transfer.decimals());
        ShardTransferStatus status = transfer.transferStatus();
        JsonFields fields = new JsonFields()
                .put("asset", known.symbol())
                .put("amount", known.amount(transfer.amount()))
                .put("fromShard", connection().shard())
                .put("toShard", toShard)
                .put("transferNumber", transfer.transferNumber())
                .put("status", status.name())
                .put("repeated", false);
        String money = known.text(known.amount(transfer.amount()));
        String route = " shard " + toShard + " (transfer " + transfer.transferNumber() + " from shard "
                + connection().shard() + ")";
        if (status == ShardTransferStatus.ARRIVED || status == ShardTransferStatus.UNDER_WAY && isNotWaiting) {
            return isJson()
                    ? print(fields)
                    : print(money
                            + (status == ShardTransferStatus.ARRIVED ? " arrived on" : " is in flight to")
                            + route);
        }
        return fail(
                fields,
                status == ShardTransferStatus.UNDER_WAY
                        ? new CommandFailure(
                                status.name(),
                                CommandFailure.OUTCOME_UNKNOWN,
                                money + " is still in flight to" + route
                                        + ". Do not send it again: it arrives when that shard and 'tally shards relay' run.")
                        : new CommandFailure(
                                status.name(),
                                ExitCodes.FAILED,
                                money + " came back: shard " + toShard + " " + cause(status)));
    }

    private static String cause(ShardTransferStatus status) {
        String check = ". See 'tally shards check'.";
        return switch (status) {
            case UNKNOWN_ASSET -> "does not have this asset" + check;
            case OTHER_ASSET -> "has another asset under this id" + check;
            case UNKNOWN_ACCOUNT -> "does not have this account" + check;
            case OTHER_ACCOUNT -> "has another account under this id" + check;
            default -> "has reached a capacity limit of its ledger.";
        };
    }
}

package org.tallystick.terminal.shard;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.tallystick.admin.ShardDifferences;
import org.tallystick.admin.ShardDifferences.Difference;
import org.tallystick.admin.ShardResults;
import org.tallystick.admin.ShardState;
import org.tallystick.base.Phrases;
import org.tallystick.client.relay.TransferAudit;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Member;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardAnswers;
import org.tallystick.terminal.desk.ShardSearch;
import picocli.CommandLine.Command;

/** {@code tally shards check}. */
@Command(
        name = "check",
        description = {
            "Shows where the shards differ, and the commands that fix it.",
            "It compares participants, accounts, assets, keys, tokens, blocks and the rules. It also finds a symbol"
                    + " on two shards, a shard that is unavailable, transfers that do not add up,"
                    + " and a shard file that contradicts a genesis or names a cluster"
                    + " twice. It changes nothing. The exit code is 1 if there is a difference."
        },
        footer = {
            "  tally shards check --cluster target/s2",
            "  tally shards check --shard-file shards.properties --json"
        })
final class ShardsCheckCommand extends DeskCommand {
    @Override
    protected int run() {
        ShardSearch search = desks().shards(connection(), false);
        ShardFile file = search.file();
        AtomicBoolean seesAll = new AtomicBoolean(true);
        ShardAnswers<ShardState> answers = search.askAll(desk -> {
            NameDirectory.Participant self = desk.directory().self();
            seesAll.compareAndSet(true, self.has(NameDirectory.Role.OPERATOR) || self.has(NameDirectory.Role.AUDITOR));
            return ShardState.read(desk.lists(), desk.directory()::read);
        });
        SortedMap<Integer, ShardState> states = new TreeMap<>(answers.values());
        List<Difference> all = sameClusters(file);
        answers.failures().forEach((shard, failure) -> {
            if (failure.is(RejectReason.NO_GENESIS)) {
                states.put(shard, ShardState.EMPTY);
            } else {
                all.add(unanswered(file.entry(shard), failure));
            }
        });
        all.addAll(ShardDifferences.among(states, shard -> nodesOf(file.entry(shard))));
        if (!seesAll.get()) {
            warn("only your own accounts and keys were compared: an operator or an auditor sees all");
        } else if (answers.failures().isEmpty()) {
            TransfersCommand.withAudit(connection(), TransferAudit::read)
                    .problems()
                    .forEach(problem -> all.add(new Difference(
                            "transfers",
                            null,
                            file.numbers(),
                            problem,
                            file.numbers().stream().map(TransferAudit::holdOf).anyMatch(problem::equals)
                                    ? "tally shards reconcile"
                                    : null,
                            "See 'tally shards transfers'.")));
        }
        if (isJson()) {
            print(new JsonFields()
                    .put("shards", file.numbers())
                    .put("shardsCompared", List.copyOf(states.keySet()))
                    .each("differences", all, ShardsCheckCommand::json));
        } else {
            all.forEach(this::tell);
            print((all.isEmpty() ? "no difference" : Phrases.count(all.size(), "difference")) + "; compared: "
                    + (states.isEmpty() ? "no shard" : ShardResults.named(List.copyOf(states.keySet()))));
        }
        return all.isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    /** A command stays on one line, to be copied. */
    private void tell(Difference difference) {
        print(difference.text());
        if (difference.mend() != null) {
            say("  %s", difference.mend());
        }
        if (difference.advice() != null) {
            print("  " + difference.advice());
        }
    }

    private static JsonFields json(Difference difference) {
        return new JsonFields()
                .put("kind", difference.kind())
                .put("name", difference.name())
                .put("shards", difference.shards())
                .put("text", difference.text())
                .put("mend", difference.mend())
                .put("advice", difference.advice());
    }

    private static Difference unanswered(ShardFile.Entry shard, CommandFailure failure) {
        List<Integer> number = List.of(shard.number());
        String text = ShardAnswers.line(shard.number(), failure).replace('\n', ' ');
        if (failure.isUnavailable()) {
            String command = "tally cluster " + (shard.cluster() == null ? "status " : "start ") + nodesOf(shard);
            return new Difference("away", null, number, text, command, null);
        }
        return failure.is(RejectReason.WRONG_SHARD)
                ? new Difference(
                        "genesis",
                        null,
                        number,
                        text,
                        null,
                        "A genesis cannot be changed: give the cluster its number in the file.")
                : new Difference(
                        "refused", null, number, text, null, "Check with a key and a name that all shards know.");
    }

    private static String nodesOf(ShardFile.Entry shard) {
        return shard.cluster() == null
                ? "--members "
                        + Phrases.quoted(
                                shard.members().stream().map(Member::toString).collect(Collectors.joining(",")))
                : "--dir " + Phrases.quoted(shard.cluster().toString());
    }

    /** The file rejects a duplicate name; this finds two names of one address. */
    private static List<Difference> sameClusters(ShardFile file) {
        List<Difference> found = new ArrayList<>();
        Map<InetSocketAddress, Integer> owners = new HashMap<>();
        for (ShardFile.Entry shard : file.entries()) {
            List<InetSocketAddress> addresses = addressesOf(shard);
            addresses.stream().filter(owners::containsKey).findFirst().ifPresent(address -> {
                List<Integer> both = List.of(owners.get(address), shard.number());
                found.add(new Difference(
                        "same-cluster",
                        null,
                        both,
                        ShardResults.named(both) + " are the same cluster: both have a node at "
                                + address.getAddress().getHostAddress() + ":" + address.getPort(),
                        null,
                        "Correct " + file.path() + "."));
            });
            addresses.forEach(address -> owners.putIfAbsent(address, shard.number()));
        }
        return found;
    }

    private static List<InetSocketAddress> addressesOf(ShardFile.Entry shard) {
        List<InetSocketAddress> all = new ArrayList<>();
        for (Member member : shard.cluster() == null
                ? shard.members()
                : LocalCluster.open(shard.cluster()).members()) {
            InetSocketAddress address = new InetSocketAddress(member.host(), member.basePort());
            // A shard without addresses is reported as unavailable.
            if (!address.isUnresolved()) {
                all.add(address);
            }
        }
        return all;
    }
}

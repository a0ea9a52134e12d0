package org.tallystick.terminal.reference;

import java.util.List;
import java.util.StringJoiner;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.entry.ListedBalanceDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.ShardAnswers;
import org.tallystick.terminal.desk.ShardSearch;
import org.tallystick.terminal.desk.TerminalSession;

/** What keeps an account or a participant from being closed. */
final class Closures {
    private Closures() {}

    /** The shards that have an account or a participant. It ends the command unless each of them would close it. */
    static List<Integer> check(ShardSearch shards, String name, boolean isAccount) {
        ShardAnswers<Boolean> answers = shards.askAll(desk -> check(desk, name, isAccount));
        answers.requireAll("Nothing was changed.");
        List<Integer> holders = answers.where(Boolean::booleanValue);
        return holders.isEmpty() ? List.of(shards.any()) : holders;
    }

    private static boolean check(TerminalSession desk, String name, boolean isAccount) {
        OperatorCommand check = OperatorCommand.of("ClosureCheck");
        try {
            NameDirectory.Account account = isAccount ? desk.directory().anyAccount(name) : null;
            check.set(
                            "participantId",
                            isAccount
                                    ? account.participantId()
                                    : desk.directory().participant(name).id())
                    .set("accountId", isAccount ? account.id() : OperatorCommand.ABSENT);
        } catch (CommandFailure e) {
            if (e.is(RejectReason.UNKNOWN_ACCOUNT) || e.is(RejectReason.UNKNOWN_PARTICIPANT)) {
                return false;
            }
            throw e;
        }
        RequestOutcome answer = desk.ask(() -> desk.session().command(check));
        if (answer.status() == RequestOutcome.Status.REFUSED) {
            throw new CommandFailure(answer.reason(), obstacle(desk, answer));
        }
        return true;
    }

    /** The cause of a rejection, with the account that it names and the money there. */
    static String obstacle(TerminalSession desk, RequestOutcome answer) {
        if (answer.badFieldBound() <= 0) {
            return desk.facts().sentence("CommandRejected", answer.reason());
        }
        int id = (int) answer.badFieldBound();
        NameDirectory names = desk.directory().read(ListKind.ACCOUNTS, ListKind.PARTICIPANTS, ListKind.ASSETS);
        NameDirectory.Account account = desk.directory().account(id);
        String has =
                "The account " + names.participantName(account.participantId()) + "/" + account.label() + " still has ";
        if (answer.reason() != RejectReason.HAS_FUNDS) {
            return has
                    + (answer.reason() == RejectReason.OPEN_ORDERS
                            ? "live orders. Cancel them first."
                            : "a position, or an amount that the next settlement cycle pays.");
        }
        StringJoiner money = new StringJoiner(" and ", has, ". Withdraw it first.")
                .setEmptyValue(has + "a transfer to another shard in flight.");
        for (ListedBalanceDecoder each :
                desk.list(ListKind.BALANCES, ListedBalanceDecoder::new, it -> it.accountId() == id)) {
            Asset asset = names.assets().get(each.assetId());
            money.add(asset.amount(each.balance()).toPlainString() + " " + asset.symbol());
        }
        return money.toString();
    }
}

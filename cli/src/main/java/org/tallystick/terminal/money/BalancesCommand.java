package org.tallystick.terminal.money;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.clearing.Balance;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.terminal.desk.AboutAccounts;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import picocli.CommandLine.Command;

/** {@code tally account balances}. */
@Command(
        name = "balances",
        description = {
            "Shows the money of accounts.",
            "Spot orders keep a hold, and derivatives need margin. The rest of the balance is available."
        },
        footer = "  tally account balances --as ALICE")
public final class BalancesCommand extends AboutAccounts {
    @Override
    protected ShardScope scope() {
        return ShardScope.LIST;
    }

    @Override
    protected int run() {
        List<NameDirectory.Account> accounts = accounts();
        List<JsonFields> rows = new ArrayList<>();
        TextTable table = new TextTable("account", "asset", "balance", "hold", "margin", "available");
        if (!accounts.isEmpty()) {
            desk().requireRules(TerminalSession.CLEARING_RULES);
            LedgerView ledger = ledger(accounts);
            for (NameDirectory.Account account : accounts) {
                for (Balance it : ledger.balances(account.id())) {
                    rows.add(json(account)
                            .put("asset", it.asset().symbol())
                            .put("balance", it.balance())
                            .put("hold", it.hold())
                            .put("margin", it.margin())
                            .put("available", it.available()));
                    table.row(
                            label(account), it.asset().symbol(), it.balance(), it.hold(), it.margin(), it.available());
                }
            }
        }
        return isJson()
                ? print(new JsonFields().put("balances", rows))
                : print(table, "no money; an operator books some with 'tally money deposit'", "account", "asset");
    }
}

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
import picocli.CommandLine.Command;

/** {@code tally account balances}. */
@Command(
        name = "balances",
        description = {
            "Shows the money of accounts.",
            "Spot orders keep a hold, and derivatives need margin. The rest of the balance is available."
                    + " A debt is an unpaid loss, which is taken from money that becomes available."
        },
        footer = "  tally account balances --as ALICE")
public final class BalancesCommand extends AboutAccounts {
    private static final List<String> HEADINGS =
            List.of("account", "asset", "balance", "hold", "margin", "available", "debt");

    @Override
    protected ShardScope scope() {
        return ShardScope.LIST;
    }

    @Override
    protected int run() {
        List<NameDirectory.Account> accounts = accounts();
        List<JsonFields> rows = new ArrayList<>();
        List<List<Object>> lines = new ArrayList<>();
        boolean hasDebt = false;
        if (!accounts.isEmpty()) {
            LedgerView ledger = ledger(accounts);
            for (NameDirectory.Account account : accounts) {
                for (Balance it : ledger.balances(account.id())) {
                    rows.add(json(account)
                            .put("asset", it.asset().symbol())
                            .put("balance", it.balance())
                            .put("hold", it.hold())
                            .put("margin", it.margin())
                            .put("available", it.available())
                            .put("debt", it.debt()));
                    lines.add(List.of(
                            label(account),
                            it.asset().symbol(),
                            it.balance(),
                            it.hold(),
                            it.margin(),
                            it.available(),
                            it.debt()));
                    hasDebt |= it.debt().signum() > 0;
                }
            }
        }
        int columns = HEADINGS.size() - (hasDebt ? 0 : 1);
        TextTable table = new TextTable(HEADINGS.subList(0, columns).toArray(String[]::new));
        lines.forEach(line -> table.row(line.subList(0, columns).toArray()));
        return isJson()
                ? print(new JsonFields().put("balances", rows))
                : print(table, "no money; an operator books some with 'tally money deposit'", "account", "asset");
    }
}

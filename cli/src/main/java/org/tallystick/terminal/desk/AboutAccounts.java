package org.tallystick.terminal.desk;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.client.trading.NameDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A command about the accounts that the participant may see. */
@Command
public abstract class AboutAccounts extends DeskCommand {
    private final Map<Integer, String> owners = new HashMap<>();

    @Option(names = "--participant", paramLabel = "PARTICIPANT", description = "Only its accounts.")
    private String ownerName;

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "Only this account, by NAME or OWNER/NAME.")
    private String accountName;

    /** The keys that name an account. */
    public static JsonFields json(NameDirectory.Account account, String participant) {
        return new JsonFields()
                .put("accountId", account.id())
                .put("participant", participant)
                .put("account", account.name());
    }

    protected final JsonFields json(NameDirectory.Account account) {
        return json(account, owner(account));
    }

    /** The accounts that the options select; none on an empty exchange. */
    protected final List<NameDirectory.Account> accounts() {
        return orNone(() -> {
            NameDirectory.Participant owner =
                    ownerName == null ? null : directory().participant(ownerName);
            List<NameDirectory.Account> all = accountName == null
                    ? directory().accounts()
                    : List.of(
                            owner == null
                                    ? directory().anyAccount(accountName)
                                    : directory().account(owner, accountName));
            directory().participants().forEach(firm -> owners.put(firm.id(), firm.name()));
            return all.stream()
                    .filter(account -> owner == null || account.participantId() == owner.id())
                    .toList();
        });
    }

    /** The money of one or more accounts, from the exchange's lists. */
    protected final LedgerView ledger(List<NameDirectory.Account> accounts) {
        return desk().ledger(session -> accounts.size() == 1
                ? LedgerListing.ofAccount(session, accounts.get(0).id())
                : LedgerListing.ofAll(session));
    }

    protected final String owner(NameDirectory.Account account) {
        return owners.get(account.participantId());
    }

    /** {@code ALICE/hedge}, or {@code ALICE} for the account that has her name. */
    protected final String label(NameDirectory.Account account) {
        return account.name().equals(owner(account)) ? owner(account) : owner(account) + "/" + account.label();
    }
}

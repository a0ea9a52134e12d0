package org.tallystick.gateway.market;

import java.util.List;
import org.tallystick.gateway.http.ApiException;

/** A participant and its accounts. */
public record Party(int id, String name, List<Holding> accounts) {
    /** An account; the anonymous one has an empty name. */
    public record Holding(int id, String name) {}

    /** {@return its account with a name, or else with an id, which is all that the field accountID takes; an {@link ApiException} where it has none} */
    public int accountId(String text, String field) {
        boolean isName = !"accountID".equals(field) && accounts.stream().anyMatch(account -> account.name.equals(text));
        return accounts.stream()
                .filter(account -> text.equals(isName ? account.name : Integer.toString(account.id)))
                .findFirst()
                .orElseThrow(() -> new ApiException(
                        404, "UNKNOWN_ACCOUNT", name + " has no account " + ApiException.quote(text), field))
                .id;
    }
}

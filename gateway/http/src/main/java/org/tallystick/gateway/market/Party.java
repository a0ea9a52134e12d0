package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.gateway.http.ApiException;

/** A participant and its accounts. */
public record Party(int id, String name, int roles, List<Integer> represented, List<Holding> accounts) {
    /** The role bits of a customer. */
    public static final int CUSTOMER = NameDirectory.Role.bits(List.of(NameDirectory.Role.TRADER));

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

    public NameDirectory.Participant listed() {
        return new NameDirectory.Participant(id, name, roles, represented);
    }

    public boolean has(NameDirectory.Role role) {
        return listed().has(role);
    }

    public boolean isCustomer() {
        return roles == CUSTOMER;
    }

    public ObjectNode json() {
        ObjectNode json = Sparse.object().put("participant", name).put("participantID", id);
        listed().roleNames().forEach(json.putArray("roles")::add);
        ArrayNode own = json.putArray("accounts");
        accounts.forEach(account -> own.addObject().put("accountID", account.id).put("name", account.name));
        return json;
    }
}

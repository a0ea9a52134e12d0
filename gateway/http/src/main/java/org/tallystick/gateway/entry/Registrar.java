package org.tallystick.gateway.entry;

import java.util.List;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Party;

/**
 * A caller that manages participants: an operator with the role admin, or a sign-up service, which reaches only customers. The
 * exchange sees the gateway's key in place of the caller's, so these checks are the gateway's.
 */
record Registrar(MarketState market, Caller caller, boolean isAdmin) {
    static final List<RouteRole> ROLES = List.of(RouteRole.ADMIN, RouteRole.TRADE);
    static final String PARTICIPANT = "participant";

    static Registrar of(MarketState market, Call call) {
        Caller caller = call.caller();
        Party own = market.user(caller.participantId());
        boolean isAdmin = own.has(NameDirectory.Role.OPERATOR) && caller.may(RouteRole.ADMIN);
        if (!isAdmin && !(own.has(NameDirectory.Role.SIGNUP) && caller.may(RouteRole.TRADE))) {
            throw new ApiException(
                    403,
                    "NOT_AUTHORIZED",
                    "this needs an operator's token with the role admin, or a signup participant's token with the role trade");
        }
        return new Registrar(market, caller, isAdmin);
    }

    boolean reaches(Party party) {
        return party != null && (isAdmin || party.isCustomer());
    }

    /** {@return the participant that the request names} */
    Party named(Fields fields) {
        fields.require(PARTICIPANT);
        Party party = market.participant(fields.text(PARTICIPANT));
        if (!reaches(party)) {
            throw new ApiException(
                    404,
                    "UNKNOWN_PARTICIPANT",
                    "there is no " + (isAdmin ? PARTICIPANT : "customer") + " "
                            + ApiException.quote(fields.text(PARTICIPANT)),
                    PARTICIPANT);
        }
        fields.means(PARTICIPANT, party.id());
        return party;
    }

    /** A token never has a role that its creator lacks, except that a customer's may view and trade. */
    boolean mayGrant(Party owner, RouteRole role) {
        return owner.isCustomer() && (role == RouteRole.VIEW || role == RouteRole.TRADE) || isAdmin && caller.may(role);
    }
}

package org.tallystick.gateway.market;

import java.util.List;
import java.util.Objects;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.RouteRole;

/** The accounts that a request asks about: one of a participant, or with the account 0 all of them. */
public record AskedAccounts(int participantId, int accountId) {
    /** The roles of which any one allows such a request. */
    public static final List<RouteRole> ROLES = List.of(RouteRole.VIEW, RouteRole.MONEY);

    private static final String PARTICIPANT = "participant";

    /** {@return the caller's own, unless it is an operator with the role money and names a participant} */
    public static AskedAccounts of(MarketState market, Call call) {
        Caller caller = call.caller();
        String name = Objects.requireNonNullElse(call.param(PARTICIPANT), caller.participant());
        if (!name.equals(caller.participant())) {
            caller.requireOperator(market.isOperator(caller.participantId()), RouteRole.MONEY, PARTICIPANT);
        }
        Party party = market.participant(name);
        if (party == null) {
            throw new ApiException(
                    404,
                    RejectReason.UNKNOWN_PARTICIPANT.name(),
                    "there is no participant " + ApiException.quote(name),
                    PARTICIPANT);
        }
        String field = call.param("accountID") == null ? "account" : "accountID";
        return new AskedAccounts(
                party.id(), call.param(field) == null ? Accounts.ALL : party.accountId(call.param(field), field));
    }

    /** {@return whether an account of a participant is among them} */
    public boolean include(int owner, int account) {
        return owner == participantId && (accountId == Accounts.ALL || account == accountId);
    }

    /** {@return where their transfers lie} */
    public Span transfers(MarketState market) {
        return market.read(() -> accountId == Accounts.ALL
                ? in(market).transfers.copy()
                : in(market).of(accountId).transfers.copy());
    }

    /** {@return where their margin events lie} */
    public Span marginEvents(MarketState market) {
        return market.read(() -> accountId == Accounts.ALL
                ? in(market).marginEvents.copy()
                : in(market).of(accountId).marginEvents.copy());
    }

    /** Only within {@link MarketState#read}. */
    Accounts in(MarketState market) {
        return market.model().portfolios.get(participantId).holdings;
    }
}

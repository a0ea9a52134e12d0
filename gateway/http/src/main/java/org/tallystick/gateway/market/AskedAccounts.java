package org.tallystick.gateway.market;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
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
    private static final String PARTICIPANT_ID = "participantID";

    /** {@return the caller's own, unless it is an operator with the role money and names a participant} */
    public static AskedAccounts of(MarketState market, Call call) {
        Caller caller = call.caller();
        String name = Objects.requireNonNullElse(call.param(PARTICIPANT), caller.participant());
        if (!name.equals(caller.participant())) {
            caller.requireOperator(market.isOperator(caller.participantId()), RouteRole.MONEY, PARTICIPANT);
        }
        Party party =
                name.equals(caller.participant()) ? market.user(caller.participantId()) : market.participant(name);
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

    /** {@return the same for a history, where an operator may also name a closed participant or account by the ids} */
    public static AskedAccounts ofPast(MarketState market, Call call) {
        if (call.param(PARTICIPANT_ID) == null) {
            return of(market, call);
        }
        call.caller()
                .requireOperator(market.isOperator(call.caller().participantId()), RouteRole.MONEY, PARTICIPANT_ID);
        if (call.param(PARTICIPANT) != null) {
            throw ApiException.badValue(PARTICIPANT_ID, "give participant or participantID, not both");
        }
        return new AskedAccounts((int) call.number(PARTICIPANT_ID, 1, Integer.MAX_VALUE, 0), (int) call.number(
                call.param("accountID") == null ? "account" : "accountID", 1, Integer.MAX_VALUE, Accounts.ALL));
    }

    /** {@return whether an account of a participant is among them} */
    public boolean include(int owner, int account) {
        return owner == participantId && (accountId == Accounts.ALL || account == accountId);
    }

    /** {@return where their transfers lie} */
    public Span transfers(MarketState market) {
        return span(market, all -> all.transfers, one -> one.transfers);
    }

    /** {@return where their margin events lie} */
    public Span marginEvents(MarketState market) {
        return span(market, all -> all.marginEvents, one -> one.marginEvents);
    }

    private Span span(MarketState market, Function<Accounts, Span> ofAll, Function<Holdings, Span> ofOne) {
        return market.read(() -> {
            if (market.participant(participantId) == null) {
                return Span.between(1, market.seq());
            }
            Party owner = market.ownerOf(accountId);
            return (owner == null || owner.id() != participantId
                            ? ofAll.apply(in(market))
                            : ofOne.apply(in(market).of(accountId)))
                    .copy();
        });
    }

    /** Only within {@link MarketState#read}. */
    Accounts in(MarketState market) {
        return market.model().user(participantId).holdings;
    }
}

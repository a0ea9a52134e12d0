package org.tallystick.engine.randomflows;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.VenueAccess;

/** Adds, changes, freezes and closes the participants and accounts of one flow. Those that the flow began with stay open. */
final class CustomerMaker {
    private static final String PARTICIPANT = "participantId";
    private static final String ACCOUNT = "accountId";
    private static final int TRADER_ROLE = 1;
    private static final int GATEWAY_ROLE = 2;
    private static final int OPERATOR_ROLE = 16;

    private final ChangeScript script;
    private final Dice dice;
    private final ReferenceExchange shadow;
    private final OrderMaker orders;
    private final MarketTerms terms;
    private final ContractMaker contracts;
    private final MoneyMaker money;
    private final List<Fields> frozen = new ArrayList<>();
    private final List<Fields> closedAccounts = new ArrayList<>();
    private int lastGuest = VenueAccess.SESSIONS;
    private boolean hasGuest;
    private int lastAccount = 20;

    CustomerMaker(
            ChangeScript script, OrderMaker orders, MarketTerms terms, ContractMaker contracts, MoneyMaker money) {
        this.script = script;
        this.orders = orders;
        this.terms = terms;
        this.contracts = contracts;
        this.money = money;
        dice = script.dice();
        shadow = script.shadow();
    }

    void act() {
        List<Integer> added = shadow.accounts().stream()
                .filter(each -> each > terms.accounts())
                .toList();
        int some = added.isEmpty() ? 0 : 1;
        switch (dice.weighted(hasGuest ? 2 : 25, 10, 10 * some, 45 * some, 14, 50 * frozen.size(), 12, 8)) {
            case 0 -> addGuest();
            case 1 -> addAccount(hasGuest && dice.percent(40) ? lastGuest : dice.between(1, 2));
            case 2 -> restrict(dice.oneOf(added));
            case 3 -> close(dice.oneOf(added));
            case 4 -> freeze();
            case 5 -> unfreeze(dice.oneOf(frozen));
            case 6 -> setRoles();
            default -> represent(participant(), participant());
        }
    }

    private int participant() {
        return dice.percent(35) ? lastGuest : dice.between(1, VenueAccess.AUDITOR);
    }

    private Fields owner(String message, int account) {
        return Fields.of(message)
                .with(PARTICIPANT, VenueAccess.sessionOf(account))
                .with(ACCOUNT, dice.percent(55) ? account : null);
    }

    private void addGuest() {
        Fields definition = Fields.of("ParticipantDefinition")
                .with("name", VenueAccess.nameOf(lastGuest + 1))
                .with("roles", TRADER_ROLE);
        if (lastGuest > VenueAccess.SESSIONS) {
            script.operate(definition.with(PARTICIPANT, lastGuest));
        }
        if (lastGuest < VenueAccess.LAST_GUEST && script.operate(definition.with(PARTICIPANT, lastGuest + 1))) {
            lastGuest++;
            hasGuest = true;
            script.ask(new Request.Join(lastGuest));
            addAccount(lastGuest);
            if (dice.percent(30)) {
                represent(VenueAccess.AUDITOR, lastGuest);
            }
        }
        script.makeRoom(CapacityKind.PARTICIPANTS);
    }

    private Fields definition(int account) {
        return Fields.of("AccountDefinition")
                .with(ACCOUNT, account)
                .with(PARTICIPANT, VenueAccess.sessionOf(account))
                .with("name", "B" + dice.between(1, 2));
    }

    private void addAccount(int participant) {
        if (!closedAccounts.isEmpty()) {
            script.operate(dice.oneOf(closedAccounts));
        }
        lastAccount = Math.min(lastAccount + 2, VenueAccess.ACCOUNTS_OF_A_GUEST - 4);
        int account =
                lastAccount + participant * (participant > VenueAccess.SESSIONS ? VenueAccess.ACCOUNTS_OF_A_GUEST : 1);
        if (script.operate(definition(account))) {
            for (int asset : contracts.assets.keySet()) {
                if (!contracts.lotsIn(asset).isEmpty()) {
                    script.operate(MoneyMaker.payment("DepositRequest", asset, account, money.amount(asset)));
                }
            }
            MarketTerms.Listing listing = dice.oneOf(terms.listings());
            trade(account, listing, listing.minQty());
            restrict(account);
        }
        script.makeRoom(CapacityKind.ACCOUNTS);
    }

    /** Gives an account or its participant something that a closure must remove. */
    private void restrict(int account) {
        int participant = VenueAccess.sessionOf(account);
        MarketTerms.Listing listing = dice.oneOf(terms.listings());
        Fields limit = owner("LimitRequest", account)
                .with("limitKind", LimitKind.OPEN_ORDERS)
                .with("limitValue", 200_000)
                .with("instrumentId", dice.percent(50) ? listing.id() : null);
        switch (dice.between(0, 6)) {
            case 0 -> script.operate(limit);
            case 1 -> script.operate(limit.with(ACCOUNT, null).with("targetSessionId", participant));
            case 2 ->
                script.operate(Fields.of("FeeRatesRequest")
                        .with(PARTICIPANT, participant)
                        .with("takerFeePpm", 5));
            case 3 -> script.ask(new Request.SetSelfTradeDefault(participant, orders.prevention()));
            case 4 -> transfer(account);
            case 5 -> script.ask(orders.alert(account, listing));
            default -> script.ask(new Request.StayAway(participant));
        }
    }

    private void transfer(int account) {
        int participant = VenueAccess.sessionOf(account);
        int other = dice.oneOf(shadow.accounts().stream()
                .filter(each -> VenueAccess.sessionOf(each) == participant)
                .toList());
        script.ask(new Request.Command(
                participant,
                MoneyMaker.payment("TransferRequest", contracts.asset(0), other, BigInteger.ONE)
                        .with("toAccountId", account)
                        .with("reference", dice.between(1, 99))));
    }

    /** A negative quantity sells. */
    private void trade(int account, MarketTerms.Listing listing, long quantity) {
        long price = Objects.requireNonNullElse(shadow.mark(listing.id()), orders.price(listing));
        script.ask(
                money.limit(money.account(), listing, quantity > 0 ? Side.SELL : Side.BUY, price, Math.abs(quantity)));
        script.ask(money.limit(account, listing, quantity > 0 ? Side.BUY : Side.SELL, price, Math.abs(quantity)));
    }

    private void close(int account) {
        int participant = VenueAccess.sessionOf(account);
        boolean isWhole = participant != VenueAccess.TRADER && dice.percent(participant == lastGuest ? 75 : 20);
        shadow.accounts().stream()
                .filter(each -> each == account || isWhole && VenueAccess.sessionOf(each) == lastGuest)
                .forEach(this::empty);
        if (dice.percent(30)) {
            script.operate(owner("KillRequest", account));
        } else if (dice.percent(30)) {
            freeze(owner("FreezeRequest", account));
        }
        Fields closure = isWhole
                ? Fields.of("ParticipantClosureRequest").with(PARTICIPANT, participant)
                : Fields.of("AccountClosureRequest").with(ACCOUNT, account);
        if (script.change(closure)) {
            hasGuest &= !isWhole;
            closedAccounts.add(definition(account));
            money.bustIfAny().forEach(script::ask);
            script.list(dice.oneOf(List.of(ListKind.LIMITS, ListKind.BLOCKS, ListKind.FREEZES, ListKind.DIRECTORY)));
            if (dice.percent(25)) {
                script.operate(closure);
                trade(account, terms.listings().get(0), terms.listings().get(0).minQty());
            }
        }
    }

    /** Sometimes leaves out a step. */
    private void empty(int account) {
        for (MarketTerms.Listing listing : terms.listings()) {
            int position = money.isDerivative(listing.id())
                    ? shadow.position(account, listing.id()).intValue()
                    : 0;
            if (position != 0) {
                trade(account, listing, -(long) position);
                if (dice.percent(80)) {
                    script.operate(money.about("MarkRequest", listing).with("price", shadow.mark(listing.id())));
                }
            }
        }
        if (dice.percent(90)) {
            script.ask(new Request.MassCancel(VenueAccess.sessionOf(account), account, null, null, null));
        }
        for (int asset : contracts.assets.keySet()) {
            if (shadow.available(account, asset).signum() > 0 && dice.percent(90)) {
                script.ask(money.withdrawAll(asset, account));
            }
        }
    }

    private void freeze() {
        int account = dice.oneOf(shadow.accounts());
        freeze(owner("FreezeRequest", account));
        switch (dice.between(0, 3)) {
            case 0 -> transfer(account);
            case 1 -> script.ask(money.withdrawAll(contracts.asset(0), account));
            case 2 -> script.change(owner("UnfreezeRequest", account));
            default -> script.list(ListKind.FREEZES);
        }
    }

    private void freeze(Fields command) {
        if (script.change(command)) {
            frozen.add(command);
        }
    }

    private void unfreeze(Fields freeze) {
        if (script.change(new Fields("UnfreezeRequest", freeze.values())) || dice.percent(30)) {
            frozen.remove(freeze);
        }
    }

    private void setRoles() {
        int participant = participant();
        Fields command = Fields.of("RolesRequest").with(PARTICIPANT, participant);
        int roles = dice.between(0, 127) & dice.between(0, 127) | dice.between(0, 3);
        if (script.change(command.with("roles", roles))) {
            script.ask(new Request.Command(participant, Fields.of("ListRequest").with("list", ListKind.BALANCES)));
            script.ask(new Request.Command(participant, command.with("roles", roles & ~OPERATOR_ROLE)));
            trade(
                    dice.oneOf(shadow.accounts()),
                    terms.listings().get(0),
                    terms.listings().get(0).minQty());
            script.operate(command.with("roles", roles | TRADER_ROLE));
        }
    }

    private void represent(int gateway, int other) {
        if (dice.percent(80)) {
            script.operate(
                    Fields.of("RolesRequest").with(PARTICIPANT, gateway).with("roles", TRADER_ROLE | GATEWAY_ROLE));
        }
        script.change(Fields.of(dice.percent(70) ? "RepresentRequest" : "UnrepresentRequest")
                .with(PARTICIPANT, gateway)
                .with("representedId", other));
    }
}

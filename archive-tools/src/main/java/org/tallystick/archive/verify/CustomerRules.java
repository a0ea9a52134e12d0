package org.tallystick.archive.verify;

import static java.math.BigInteger.valueOf;

import java.math.BigInteger;
import java.util.EnumSet;
import java.util.Set;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.TransferKind;

/** Follows freezes, closures and own fee rates, and checks payments, orders and fees against them. */
final class CustomerRules {
    private static final BigInteger MILLION = valueOf(1_000_000);
    private static final Rates NO_RATES = new Rates(ClearingTerms.ABSENT, ClearingTerms.ABSENT);
    private static final Set<TransferKind> PAYMENTS =
            EnumSet.of(TransferKind.DEPOSIT, TransferKind.WITHDRAWAL, TransferKind.TRANSFER, TransferKind.TO_SHARD);

    private final Names names;
    private final IntHashSet frozenParticipants = new IntHashSet();
    private final IntHashSet frozenAccounts = new IntHashSet();
    private final Int2ObjectHashMap<Rates> ownRates = new Int2ObjectHashMap<>();

    /** It waits for the end of the transaction, because a fee that was not even booked is the graver finding. */
    private Imbalance wrongFee;

    private boolean isMoneyHeld;

    /** A lost transfer has happened already, so neither a freeze nor the hold stops its booking. */
    private boolean followsDifference;

    private record Rates(int maker, int taker) {}

    CustomerRules(Names names) {
        this.names = names;
    }

    /** Takes an event, or a record of a snapshot. */
    void learn(EventFields from) {
        followsDifference = "ShardDifferenceChanged".equals(from.message().name());
        switch (from.message().name()) {
            case "MoneyHoldChanged", "MoneyHoldRecord" -> {
                isMoneyHeld = from.number("held") != 0;
            }
            case "FreezeRecord" -> freeze(from, true);
            case "FreezeChanged" -> freeze(from, from.number("frozen") != 0);
            case "FeeRatesSet", "FeeRatesRecord" ->
                ownRates.put(from.participantId(), new Rates((int) from.number("makerFeePpm"), (int)
                        from.number("takerFeePpm")));
            case "AccountClosed" -> frozenAccounts.remove(from.accountId());
            case "ParticipantClosed" -> {
                frozenParticipants.remove(from.participantId());
                ownRates.remove(from.participantId());
            }
            default -> {
                // Not about customers.
            }
        }
    }

    private void freeze(EventFields from, boolean isFrozen) {
        boolean isOfAccount = from.accountId() > 0;
        IntHashSet frozen = isOfAccount ? frozenAccounts : frozenParticipants;
        int id = isOfAccount ? from.accountId() : from.participantId();
        if (isFrozen) {
            frozen.add(id);
        } else {
            frozen.remove(id);
        }
    }

    void onNewOrder(int accountId) {
        check(accountId, true, " enters an order");
    }

    void onTransfer(TransferBookedDecoder event) {
        TransferKind kind = event.transferKind();
        boolean isPayment = PAYMENTS.contains(kind) && !(followsDifference && kind == TransferKind.TO_SHARD);
        if (isMoneyHeld
                && (isPayment && kind != TransferKind.DEPOSIT
                        || kind == TransferKind.PAYOUT
                        || kind == TransferKind.TRADE)) {
            throw Imbalance.ofTerms("a restored shard books a " + kind + " while it holds its money", "a rejection");
        }
        if (event.fromLedger() == LedgerAccount.CASH) {
            check(event.fromAccountId(), isPayment, " pays money");
        }
        if (event.toLedger() == LedgerAccount.CASH) {
            check(event.toAccountId(), isPayment, " receives money");
        }
    }

    private void check(int accountId, boolean isStoppedByFreeze, String deed) {
        Name account = names.account(accountId);
        if (account.text() == null || names.hasEnded(FieldKind.ACCOUNT, accountId)) {
            throw Imbalance.ofTerms(names.ownedAccount(accountId) + deed, "an account that is open");
        }
        if (isStoppedByFreeze
                && (frozenAccounts.contains(accountId) || frozenParticipants.contains(account.participantId()))) {
            throw Imbalance.ofTerms(names.ownedAccount(accountId) + deed + " while it is frozen", "a rejection");
        }
    }

    /** On a derivative, an account that is short of cash pays less than its rate. */
    void onTrade(TradeDecoder trade, Contract contract, AssetBooks quote) {
        boolean hasFees = trade.buyFee() != TradeDecoder.buyFeeNullValue();
        long[] fees = {hasFees ? trade.buyFee() : 0, hasFees ? trade.sellFee() : 0};
        BigInteger value = valueOf(trade.quantity() / contract.units().lotSize())
                .multiply(valueOf(trade.price() / contract.units().tickSize()))
                .multiply(valueOf(contract.tickValue()));
        for (int side = 0; side < 2 && wrongFee == null; side++) {
            int accountId = (side == 0 ? trade.buy() : trade.sell()).accountId();
            Rates rates = ratesOf(accountId, contract.terms());
            boolean isTaker = trade.aggressor() == (side == 0 ? AggressorSide.BUY : AggressorSide.SELL);
            BigInteger due = trade.aggressor() == AggressorSide.NONE
                    ? share(value, Math.max(0, rates.maker + rates.taker), MILLION.shiftLeft(1))
                    : share(value, isTaker ? rates.taker : rates.maker, MILLION)
                            .max(valueOf(isTaker ? 0 : -fees[1 - side]));
            int excess = valueOf(fees[side]).compareTo(due);
            if (excess > 0 || excess < 0 && (fees[side] < 0 || !contract.terms().isDerivative())) {
                wrongFee = Imbalance.ofTerms(
                        names.ownedAccount(accountId) + " pays a fee of " + quote.amount(fees[side]) + " for trade "
                                + OrderNumber.text(trade.tradeId()),
                        quote.amount(due) + ", by the rates in force");
            }
        }
    }

    private Rates ratesOf(int accountId, ClearingTerms terms) {
        Rates own = ownRates.getOrDefault(names.account(accountId).participantId(), NO_RATES);
        return accountId == Contract.HOUSE
                ? new Rates(0, 0)
                : new Rates(lower(own.maker, terms.makerFeePpm()), lower(own.taker, terms.takerFeePpm()));
    }

    private static int lower(int own, int usual) {
        return own == ClearingTerms.ABSENT ? usual : Math.min(own, usual);
    }

    /** Rounded in the exchange's favour. */
    private static BigInteger share(BigInteger value, int parts, BigInteger whole) {
        BigInteger[] split = value.multiply(valueOf(parts)).divideAndRemainder(whole);
        return split[1].signum() > 0 ? split[0].add(BigInteger.ONE) : split[0];
    }

    void checkAtEndOfTransaction() {
        if (wrongFee != null) {
            throw wrongFee;
        }
    }
}

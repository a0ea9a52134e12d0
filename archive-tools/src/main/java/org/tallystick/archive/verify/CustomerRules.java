package org.tallystick.archive.verify;

import static java.math.BigInteger.valueOf;

import java.math.BigInteger;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;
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
    private static final Rates NO_RATES = new Rates(ClearingTerms.ABSENT, ClearingTerms.ABSENT);
    private static final Set<TransferKind> PAYMENTS =
            EnumSet.of(TransferKind.DEPOSIT, TransferKind.WITHDRAWAL, TransferKind.TRANSFER, TransferKind.TO_SHARD);

    final FeeRounding rounding = new FeeRounding();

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

    /** One side of a trade, with the fee that the event states. */
    private record Fill(
            long tradeId, long orderId, int accountId, Rates rates, long fee, boolean isLast, boolean mayBeCut) {
        /** In {@link Contract#FEE_PARTS}; negative for a rebate. */
        long rate(boolean isAuction, boolean isTaker) {
            return isAuction ? Math.max(0, rates.maker + rates.taker) : 2L * (isTaker ? rates.taker : rates.maker);
        }
    }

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
            case "FeeRemainderRecord" -> rounding.restore(from);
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

    /** Checks the fee of the side that pays first, and then the other's fee or rebate. */
    void onTrade(TradeDecoder trade, Contract contract, AssetBooks quote, boolean roundsOnce) {
        boolean hasFees = trade.buyFee() != TradeDecoder.buyFeeNullValue();
        boolean isAuction = trade.aggressor() == AggressorSide.NONE;
        BigInteger value = valueOf(trade.quantity() / contract.units().lotSize())
                .multiply(valueOf(trade.price() / contract.units().tickSize()))
                .multiply(valueOf(contract.tickValue()));
        Fill buy = fill(trade.buy(), hasFees ? trade.buyFee() : 0, trade, contract);
        Fill sell = fill(trade.sell(), hasFees ? trade.sellFee() : 0, trade, contract);
        Fill first = trade.aggressor() == AggressorSide.SELL ? sell : buy;
        Fill second = trade.aggressor() == AggressorSide.SELL ? buy : sell;
        boolean isCut = charge(first, value.multiply(valueOf(first.rate(isAuction, true))), quote);
        long rate = second.rate(isAuction, false);
        if (rate >= 0) {
            charge(second, value.multiply(valueOf(rate)), quote);
        } else {
            boolean accrues = roundsOnce && !isCut;
            long capped = roundsOnce ? Math.min(-rate, first.rate(false, true)) : -rate;
            BigInteger most = valueOf(first.fee).add(valueOf(accrues ? quote.balance(LedgerAccount.FEES, 0) : 0));
            BigInteger rebate = rounding.rebate(second.orderId, value.multiply(valueOf(capped)), accrues);
            expect(second, rebate.min(most).negate(), quote);
        }
        for (Fill each : List.of(buy, sell)) {
            if (!roundsOnce || each.isLast) {
                rounding.forget(each.orderId);
            }
        }
    }

    private Fill fill(TradeSideDecoder side, long fee, TradeDecoder trade, Contract contract) {
        return new Fill(
                trade.tradeId(),
                side.orderId(),
                side.accountId(),
                ratesOf(side.accountId(), contract.terms()),
                fee,
                side.leavesQty() == 0,
                contract.terms().isDerivative());
    }

    /** Checks a fee, and returns whether it was cut: on a derivative, an account that is short of cash pays less. */
    private boolean charge(Fill fill, BigInteger exact, AssetBooks quote) {
        BigInteger due = rounding.charge(fill.orderId, exact);
        boolean isCut = fill.mayBeCut && fill.fee >= 0 && valueOf(fill.fee).compareTo(due) < 0;
        if (isCut) {
            rounding.onCut(fill.orderId);
        } else {
            expect(fill, due, quote);
        }
        return isCut;
    }

    private void expect(Fill fill, BigInteger due, AssetBooks quote) {
        if (wrongFee == null && !due.equals(valueOf(fill.fee))) {
            wrongFee = Imbalance.ofTerms(
                    names.ownedAccount(fill.accountId) + " pays a fee of " + quote.amount(fill.fee) + " for trade "
                            + OrderNumber.text(fill.tradeId),
                    quote.amount(due) + ", by the rates in force");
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

    void checkAtEndOfTransaction() {
        if (wrongFee != null) {
            throw wrongFee;
        }
    }
}

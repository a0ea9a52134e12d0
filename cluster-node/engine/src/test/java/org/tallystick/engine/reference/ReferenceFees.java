package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceContract.big;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.LedgerAccount;

/** The fees of one trade from version 7 on, which rounds once for each order: section 6 of {@code docs/reference/clearing.md}. */
final class ReferenceFees {
    private final ReferenceMarket market;
    private final Event.Trade trade;
    private final ReferenceContract contract;

    /** The aggressor, or the buy of an auction. */
    private final ReferenceOrder first;

    private final ReferenceOrder second;
    private BigInteger firstFee;

    /** Null until it is paid, if it is a rebate. */
    private BigInteger secondFee;

    /** Works out the fees, on which the holds of both orders depend. */
    ReferenceFees(ReferenceMarket market, Event.Trade trade, ReferenceOrder buy, ReferenceOrder sell) {
        this.market = market;
        this.trade = trade;
        contract = market.instrumentOf(buy).contract;
        first = trade.aggressor() == AggressorSide.SELL ? sell : buy;
        second = first.equals(buy) ? sell : buy;
        firstFee = roundUp(first);
        secondFee = exactFee(second).signum() < 0 ? null : roundUp(second);
    }

    private BigDecimal exactFee(ReferenceOrder order) {
        if (order.request.accountId() == VenueAccess.HOUSE) {
            return BigDecimal.ZERO;
        }
        long taker = market.clearing.rate(contract, order.participantId(), "takerFeePpm");
        long maker = market.clearing.rate(contract, order.participantId(), "makerFeePpm");
        BigDecimal rate = trade.aggressor() == AggressorSide.NONE
                ? BigDecimal.valueOf(5 * Math.max(0, taker + maker), 7)
                : BigDecimal.valueOf(order.equals(first) ? taker : maker, 6);
        return new BigDecimal(contract.value(big(trade.quantity()), trade.price())).multiply(rate);
    }

    private BigInteger roundUp(ReferenceOrder order) {
        BigDecimal owed = exactFee(order).subtract(order.prepaid);
        BigDecimal fee = owed.setScale(0, RoundingMode.CEILING);
        market.noteIf(fee.compareTo(exactFee(order)) < 0, RareCase.FEE_PREPAID);
        order.prepaid = fee.subtract(owed);
        return fee.toBigInteger();
    }

    void pay() {
        BigInteger due = firstFee;
        firstFee = pay(first, due);
        secondFee = secondFee == null ? payRebate(!firstFee.equals(due)) : pay(second, secondFee);
    }

    private BigInteger pay(ReferenceOrder order, BigInteger fee) {
        BigInteger paid = market.clearing.pay(trade, order, fee);
        order.prepaid = paid.equals(fee) ? order.prepaid : BigDecimal.ZERO;
        return paid;
    }

    private BigInteger payRebate(boolean isFeeCut) {
        BigDecimal exact = exactFee(second).negate().min(exactFee(first));
        BigInteger rebate = exact.toBigInteger().min(firstFee);
        if (!isFeeCut) {
            rebate = exact.add(second.accrued).toBigInteger();
            market.noteIf(!rebate.equals(exact.toBigInteger()), RareCase.REBATE_ACCRUED);
            second.accrued = exact.add(second.accrued).subtract(new BigDecimal(rebate));
        }
        BigInteger there = market.ledger.balance(ReferenceLedger.Place.of(contract.quoteAssetId, LedgerAccount.FEES));
        return market.clearing.payRebate(trade, second, rebate.min(there));
    }

    BigInteger paidBy(ReferenceOrder order) {
        return order.equals(first) ? firstFee : secondFee;
    }
}

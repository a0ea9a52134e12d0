package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.stream.Stream;
import org.tallystick.archive.table.TableRows;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.gateway.http.ApiText;

/** What an account has paid and received in one derivative, in the smallest unit of its currency. */
final class PositionPayments {
    final int instrumentId;

    /** What settlement cycles found due to the account, with funding, whether or not it was paid. */
    private final ExactNumber due = new ExactNumber();

    private final ExactNumber fees = new ExactNumber();

    /** Unpaid losses, less repayments and haircuts. */
    private final ExactNumber lossSharing = new ExactNumber();

    /** Its part of the account's debt. */
    private final ExactNumber debt = new ExactNumber();

    /** Absent unless earlier payments are unknown. */
    private long sinceNs = TableRows.ABSENT;

    PositionPayments(int instrumentId) {
        this.instrumentId = instrumentId;
    }

    /** Begins without the payments up to a time, when so much of the trading profit was settled. */
    void beginAt(long timeNs, BigInteger settledProfit) {
        sinceNs = timeNs;
        due.set(settledProfit);
    }

    void onSettlement(long received) {
        due.add(received);
    }

    void onFee(long paid) {
        fees.add(paid);
    }

    /** A cycle moved less than was due. The amount is positive for an unpaid loss, and negative for a haircut. */
    void onShortfall(BigInteger amount, boolean isDebt) {
        ExactNumber spared = new ExactNumber().set(amount);
        due.subtract(spared);
        lossSharing.add(spared);
        if (isDebt) {
            debt.add(spared);
        }
    }

    /** Takes as much of a repayment as it owes, and returns the rest. */
    long repay(long amount) {
        long taken = Math.min(amount, debt.saturated());
        debt.add(-taken);
        lossSharing.add(-taken);
        return amount - taken;
    }

    void endDebt() {
        debt.set(0);
    }

    /**
     * Funding is what was due beyond the trading profit. The transfers alone would not do: before version 5 of the rules,
     * those of a funding cycle include trading profit.
     */
    ObjectNode json(Currency currency, BigInteger settledProfit, BigInteger unsettled) {
        BigInteger received = due.toBigInteger().add(lossSharing.toBigInteger()).subtract(fees.toBigInteger());
        return Sparse.object()
                .put("fees", currency.amount(fees.toBigInteger()))
                .put("funding", currency.amount(due.toBigInteger().subtract(settledProfit)))
                .put("lossSharing", currency.amount(lossSharing.toBigInteger()))
                .put("netProfit", currency.amount(received.add(unsettled)))
                .put("costsSince", sinceNs == TableRows.ABSENT ? null : ApiText.time(sinceNs));
    }

    void save(Capture out) {
        out.numbers(sinceNs);
        sums().forEach(sum -> out.one(sum.toBigInteger(), Format.WIDE));
    }

    void load(StateInput in) {
        sinceNs = in.number();
        sums().forEach(sum -> sum.set(in.one(Format.WIDE)));
    }

    private Stream<ExactNumber> sums() {
        return Stream.of(due, fees, lossSharing, debt);
    }
}

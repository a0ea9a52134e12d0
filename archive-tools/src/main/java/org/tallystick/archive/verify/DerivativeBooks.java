package org.tallystick.archive.verify;

import static java.math.BigInteger.ZERO;
import static java.math.BigInteger.valueOf;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.events.RunSettledDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.engine.ledger.ClearedInstrument;

/** The positions of one derivative as their changes add up, and what each account owes or is due in its present run. */
final class DerivativeBooks {
    /** An amendment replaces it. Positions are kept in units, so they stay as they are. */
    Contract contract;

    private final int id;
    private final AssetBooks asset;
    private final Names names;
    private final Int2ObjectHashMap<Position> positions = new Int2ObjectHashMap<>();

    /** Of all positions together. */
    private Position sum = Position.NONE;

    /** Null between settlement cycles. */
    private Run run;

    private record Position(BigInteger quantity, BigInteger settledValue) {
        static final Position NONE = new Position(ZERO, ZERO);

        Position plus(BigInteger change, BigInteger value) {
            return new Position(quantity.add(change), settledValue.add(value));
        }
    }

    private static final class Run {
        /** What each account is still due, negative for a loser; none is 0. */
        final Int2ObjectHashMap<BigInteger> open = new Int2ObjectHashMap<>();

        /** By the ledger account that paid it into settlement. */
        final Map<LedgerAccount, BigInteger> received = new EnumMap<>(LedgerAccount.class);

        BigInteger losses = ZERO;
        BigInteger gains = ZERO;
        BigInteger paid = ZERO;

        void settle(int accountId, BigInteger amount) {
            BigInteger rest = open.getOrDefault(accountId, ZERO).subtract(amount);
            if (rest.signum() == 0) {
                open.remove(accountId);
            } else {
                open.put(accountId, rest);
            }
        }
    }

    DerivativeBooks(int id, Contract contract, AssetBooks asset, Names names) {
        this.id = id;
        this.contract = contract;
        this.asset = asset;
        this.names = names;
    }

    private static BigInteger wide(DirectBuffer buffer, int offset) {
        return new ExactNumber().read(buffer, offset).toBigInteger();
    }

    private BigInteger lots(BigInteger quantity) {
        return quantity.divide(valueOf(contract.units().lotSize()));
    }

    private BigInteger valueOfLot(long price) {
        return valueOf(price / contract.units().tickSize()).multiply(valueOf(contract.tickValue()));
    }

    /** Begins with the positions of a snapshot. */
    void restore(ClearedInstrument instrument) {
        for (var each = instrument.house();
                each != null;
                each = instrument.positions().after(each.accountId())) {
            add(
                    each.accountId(),
                    each.lots().toBigInteger().multiply(valueOf(contract.units().lotSize())),
                    each.settledValue().toBigInteger());
        }
    }

    /** Adds a quantity and its value to a position. */
    private void add(int accountId, BigInteger change, BigInteger value) {
        Position position = positions.getOrDefault(accountId, Position.NONE).plus(change, value);
        if (position.equals(Position.NONE)) {
            positions.remove(accountId);
        } else {
            positions.put(accountId, position);
        }
        sum = sum.plus(change, value);
    }

    void onPosition(PositionChangedDecoder event) {
        BigInteger change = wide(event.buffer(), event.offset() + PositionChangedDecoder.changeEncodingOffset());
        add(event.accountId(), change, lots(change).multiply(valueOfLot(event.price())));
        Position position = positions.getOrDefault(event.accountId(), Position.NONE);
        Position stated = new Position(
                wide(event.buffer(), event.offset() + PositionChangedDecoder.positionEncodingOffset()),
                wide(event.buffer(), event.offset() + PositionChangedDecoder.settledValueEncodingOffset()));
        if (!stated.equals(position)) {
            throw new Imbalance(
                    "the position is said to be " + text(stated),
                    text(position) + ", by its changes and settlement cycles");
        }
    }

    /** A settlement cycle begins: every position is settled at the mark price, with the {@link FundingRules#perLot}. */
    void onMark(long price, BigInteger funding) {
        checkNoRun();
        run = new Run();
        BigInteger perLot = valueOfLot(price);
        for (int accountId : List.copyOf(positions.keySet())) {
            Position position = positions.get(accountId);
            BigInteger lots = lots(position.quantity);
            BigInteger unsettled = lots.multiply(perLot).subtract(position.settledValue);
            add(accountId, ZERO, unsettled);
            if (accountId != Contract.HOUSE) {
                BigInteger due = unsettled.subtract(FundingRules.owedBy(lots, funding));
                run.settle(accountId, due.negate());
                run.gains = run.gains.add(due.max(ZERO));
                run.losses = run.losses.subtract(due.min(ZERO));
            }
        }
    }

    /** A transfer from or to settlement. */
    void onSettlement(TransferBookedDecoder event) {
        BigInteger amount = valueOf(event.amount());
        if (event.toLedger() == LedgerAccount.SETTLEMENT) {
            running().received.merge(event.fromLedger(), amount, BigInteger::add);
        }
        if (event.fromLedger() == LedgerAccount.CASH) {
            running().settle(event.fromAccountId(), amount.negate());
        } else if (event.toLedger() == LedgerAccount.CASH) {
            running().settle(event.toAccountId(), amount);
            run.paid = run.paid.add(amount);
        }
    }

    /** An account will not get this part of its gain; negative for a loss that it does not pay. */
    void onShortPayment(int accountId, BigInteger missing) {
        running().settle(accountId, missing);
    }

    void onSettled(RunSettledDecoder event) {
        Map<LedgerAccount, BigInteger> received = running().received;
        compare("losses", wide(event.buffer(), event.offset() + RunSettledDecoder.lossesEncodingOffset()), run.losses);
        compare("gains", wide(event.buffer(), event.offset() + RunSettledDecoder.gainsEncodingOffset()), run.gains);
        compare("collected", valueOf(event.collected()), received.getOrDefault(LedgerAccount.CASH, ZERO));
        compare("from_pool", valueOf(event.fromPool()), received.getOrDefault(LedgerAccount.POOL, ZERO));
        compare(
                "from_common_pool",
                valueOf(event.fromCommonPool()),
                received.getOrDefault(LedgerAccount.COMMON_POOL, ZERO));
        compare("paid", valueOf(event.paid()), run.paid);
        compare("pool", valueOf(event.pool()), valueOf(asset.balance(LedgerAccount.POOL, id)));
        if (!run.open.isEmpty()) {
            int account = Collections.min(run.open.keySet());
            BigInteger rest = run.open.get(account);
            throw new Imbalance(
                    names.ownedAccount(account)
                            + (rest.signum() < 0 ? " still owes " : " is still due ")
                            + asset.amount(rest.abs()),
                    "that its transfer and its unpaid loss or haircut make up what its position gives");
        }
        run = null;
    }

    private void compare(String sum, BigInteger stated, BigInteger counted) {
        if (!stated.equals(counted)) {
            throw new Imbalance(
                    "the settlement cycle states " + asset.amount(stated) + " as " + sum,
                    asset.amount(counted) + ", by its positions and transfers");
        }
    }

    private Run running() {
        if (run == null) {
            throw new Imbalance(names.symbol(id) + " is settled outside a settlement cycle", "a mark before it");
        }
        return run;
    }

    private void checkNoRun() {
        if (run != null) {
            throw new Imbalance("a settlement cycle of " + names.symbol(id) + " has not ended", "its sums");
        }
    }

    void checkAtEndOfTransaction() {
        checkNoRun();
        if (!sum.equals(Position.NONE)) {
            throw new Imbalance("the positions in " + names.symbol(id) + " sum to " + text(sum), "0 for both");
        }
    }

    private String text(Position position) {
        return new BigDecimal(position.quantity, contract.units().qtyDecimals()).toPlainString()
                + " with a settled value of " + asset.amount(position.settledValue);
    }
}

package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.engine.request.Owner;

/** A row for each ledger account in each asset. That of a trader's account has cash, a hold, and what its positions need. */
public final class Balances extends ExactTable {
    // These two always fit 63 bits.
    public static final int CASH = 1;
    public static final int HOLD = 2;

    /** Its kind, its flags, and in the high half its users: positions, and transfers in flight to other shards. */
    private static final int STATE = 3;

    // The sums over an account's positions in the asset.
    static final int STRESSES = 4;
    static final int INITIALS = 5;
    static final int ORDER_LOSSES = 6;
    static final int UNSETTLED_LOSSES = 7;
    static final int MAINTENANCES = 8;

    /** What it owes an insurance fund. That stops growing at 2^63 - 1, which is more than any account can have. */
    public static final int DEBT = 9;

    /** Another balance of the same account, and in the high half the derivative whose fund it owes, or 0. */
    private static final int NEXT = 10;

    /** Bytes of one balance. */
    public static final int ROW_LENGTH = (NEXT + 1) * Long.BYTES;

    /** Flag: the end of the transaction will look at it. */
    static final long NOTED = 1L << Short.SIZE;

    /** Flag: empty balances of its account wait for the end of its hold. */
    static final long AWAITED = NOTED << 1;

    /** Flag: it has a debt. */
    static final long INDEBTED = AWAITED << 1;

    /** Flag: {@link Debts} will look at it. */
    static final long QUEUED = INDEBTED << 1;

    private static final long ONE_USER = 1L << Integer.SIZE;

    private final ExactNumber scratch = new ExactNumber();

    Balances() {
        super(NEXT + 1);
    }

    int begin(int assetId, int accountId, LedgerAccount kind) {
        int balance = allocate(assetId, accountId);
        cells[balance + STATE] = kind.value();
        return balance;
    }

    public int assetId(int balance) {
        return (int) (cells[balance] >> Integer.SIZE);
    }

    /** {@link Owner#NO_ID} for one of the exchange. */
    public int accountId(int balance) {
        return (int) cells[balance];
    }

    /** The value of its {@link LedgerAccount}; that of {@code CASH} for a trader's account. */
    public short kindValue(int balance) {
        return (short) cells[balance + STATE];
    }

    LedgerAccount kind(int balance) {
        return LedgerAccount.get(kindValue(balance));
    }

    public long cash(int balance) {
        return cells[balance + CASH];
    }

    public long hold(int balance) {
        return cells[balance + HOLD];
    }

    void restoreCash(int balance, long cash) {
        cells[balance + CASH] = cash;
    }

    void move(int from, int to, long amount) {
        if (amount < 0 || cash(from) < amount || assetId(from) != assetId(to)) {
            requireFromOutside(from, to, amount);
        }
        shift(from + CASH, to + CASH, amount);
    }

    private void requireFromOutside(int from, int to, long amount) {
        if (amount < 0
                || kindValue(from) != LedgerAccount.OUTSIDE.value()
                || cash(from) < amount - Long.MAX_VALUE
                || assetId(from) != assetId(to)) {
            throw broken(from, "cannot pay " + amount + " to " + kind(to) + " of asset " + assetId(to));
        }
    }

    /** Moves cash to the hold, or back if the change is negative. */
    void moveToHold(int balance, long change) {
        if (change > cash(balance) || -change > hold(balance)) {
            throw broken(balance, "cannot change its hold by " + change);
        }
        shift(balance + CASH, balance + HOLD, change);
    }

    private void shift(int fromCell, int toCell, long amount) {
        cells[fromCell] -= amount;
        cells[toCell] += amount;
    }

    IllegalStateException broken(int balance, String what) {
        return new IllegalStateException("the ledger does not balance: " + name(balance) + " has " + cash(balance)
                + " of asset " + assetId(balance) + ", holds " + hold(balance) + ", and " + what);
    }

    String name(int balance) {
        return kind(balance) + (accountId(balance) > 0 ? " of account " + accountId(balance) : "");
    }

    boolean is(int balance, long flag) {
        return (cells[balance + STATE] & flag) != 0;
    }

    void flag(int balance, long flag, boolean isSet) {
        cells[balance + STATE] = cells[balance + STATE] & ~flag | (isSet ? flag : 0);
    }

    void addUsers(int balance, int change) {
        cells[balance + STATE] += change * ONE_USER;
    }

    boolean hasUsers(int balance) {
        return cells[balance + STATE] >= ONE_USER;
    }

    int next(int balance) {
        return (int) cells[balance + NEXT];
    }

    void link(int balance, int next) {
        cells[balance + NEXT] += next - next(balance);
    }

    long debt(int balance) {
        return cells[balance + DEBT];
    }

    /** {@link Owner#NO_ID} for the common fund. */
    int creditor(int balance) {
        return creditorIn(cells[balance + NEXT]);
    }

    public static int creditor(Copy table, int balance) {
        return creditorIn(table.cell(balance, NEXT));
    }

    private static int creditorIn(long cell) {
        int id = (int) (cell >> Integer.SIZE);
        return id == 0 ? Owner.NO_ID : id;
    }

    void owe(int balance, int creditor, long debt) {
        cells[balance + DEBT] = debt;
        cells[balance + NEXT] = (long) Math.max(0, creditor) << Integer.SIZE | next(balance);
        flag(balance, INDEBTED, debt > 0);
    }

    boolean isEmpty(int balance) {
        return (cash(balance) | hold(balance)) == 0 && !hasUsers(balance);
    }

    boolean isCovered(int balance) {
        return !get(balance, STRESSES, scratch).isAbove(cash(balance));
    }

    /** Sets a number to the margin, and returns that number. */
    ExactNumber margin(int balance, ExactNumber into) {
        long margin = sum(cells[balance + ORDER_LOSSES], cells[balance + UNSETTLED_LOSSES]);
        get(balance, INITIALS, into);
        return margin == WIDE
                ? into.add(operand(balance, ORDER_LOSSES)).add(operand(balance, UNSETTLED_LOSSES))
                : into.add(margin);
    }

    /** Sets a number to what is available, and returns that number. */
    ExactNumber available(int balance, ExactNumber into) {
        return margin(balance, into).negate().add(cash(balance));
    }

    /** What can be held or paid out: the available money, or 0 if that is negative. */
    long free(int balance) {
        return hasUsers(balance) ? available(balance, scratch).atLeastZero().saturated() : cash(balance);
    }
}

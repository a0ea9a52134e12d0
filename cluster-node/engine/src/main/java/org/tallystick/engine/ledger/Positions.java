package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ExactNumber;

/** A row for each position (including the liquidation account's), with its counted orders and the margin that both need. */
public final class Positions extends ExactTable {
    /** Its balance in the quote asset, and in the high half its holding. The liquidation account has neither. */
    private static final int LINKS = 1;

    /** How many of its counted buys are not reduce-only, and in the high half how many sells. */
    private static final int OPENING = 2;

    /** Negative for a short. */
    public static final int LOTS = 3;

    // The lots of its counted orders.
    static final int BUYS = 4;
    static final int SELLS = 5;

    /** The larger of the positions that all its buys and all its sells would give it. It is part of a sum in its holding. */
    static final int EXPOSURE = 6;

    // What it and its counted orders lose at a step below the mark price, and at a step above.
    static final int LOSS_ON_FALL = 7;
    static final int LOSS_ON_RISE = 8;

    // Each is part of a sum in its balance.
    static final int STRESS = 9;
    static final int INITIAL = 10;
    static final int ORDER_LOSS = 11;
    static final int UNSETTLED_LOSS = 12;
    public static final int MAINTENANCE = 13;

    public static final int SETTLED_VALUE = 14;
    public static final int COST = 15;

    /** The session that traded last; 0 under rules that do not keep it. Meaningful while it has a quantity. */
    public static final int SESSION = 16;

    /** Bytes of one position. */
    public static final int ROW_LENGTH = (SESSION + 1) * Long.BYTES;

    final Holdings holdings = new Holdings();

    private final Balances balances;

    Positions(Balances balances) {
        super(SESSION + 1);
        this.balances = balances;
    }

    /** The column for the counted orders of a side: 0 for buys, 1 for sells. */
    static int counted(int side) {
        return BUYS + side;
    }

    /** The column for a step below the mark price (-1) or above it (1). */
    static int lossAtStep(int direction) {
        return LOSS_ON_RISE + (direction >> 1);
    }

    int begin(int instrumentId, int accountId, int balance, int holding) {
        int position = allocate(instrumentId, accountId);
        cells[position + LINKS] = (long) holding << Integer.SIZE | balance;
        return position;
    }

    public int accountId(int position) {
        return (int) cells[position];
    }

    int balance(int position) {
        return (int) cells[position + LINKS];
    }

    int holding(int position) {
        return (int) (cells[position + LINKS] >> Integer.SIZE);
    }

    boolean isOfAccount(int position) {
        return balance(position) != NONE;
    }

    int sessionId(int position) {
        return (int) cells[position + SESSION];
    }

    void sessionId(int position, int id) {
        cells[position + SESSION] = id;
    }

    void addOpeningOrders(int position, int side, long change) {
        cells[position + OPENING] += change << side * Integer.SIZE;
    }

    boolean hasOpeningOrders(int position, int side) {
        return (int) (cells[position + OPENING] >> side * Integer.SIZE) > 0;
    }

    /** Restates its lots and those of its orders in another lot size, which divides their quantities. */
    void convert(int position, long oldLotSize, long lotSize, ExactNumber scratch) {
        for (int column = LOTS; column <= SELLS; column++) {
            set(
                    position,
                    column,
                    get(position, column, scratch).multiply(oldLotSize).divide(lotSize));
        }
    }

    /** 1 for a long, -1 for a short, else 0. */
    int direction(int position) {
        return signum(position, LOTS);
    }

    /** Whether it has neither a quantity nor an unsettled amount. */
    boolean isFlat(int position) {
        return cells[position + LOTS] == 0 && cells[position + SETTLED_VALUE] == 0;
    }

    boolean hasOrders(int position) {
        return (cells[position + BUYS] | cells[position + SELLS]) != 0;
    }

    /** Whether an order of this side goes against it. */
    boolean isOpposedBy(int position, boolean isBuy) {
        return direction(position) == (isBuy ? -1 : 1);
    }

    /** Sets a number to the exposure that its lots and orders give now, and returns that number. */
    ExactNumber exposure(int position, ExactNumber into) {
        long lots = cells[position + LOTS];
        return greater(sum(cells[position + BUYS], lots), sum(cells[position + SELLS], -lots), into)
                ? into
                : wideExposure(position, into);
    }

    private ExactNumber wideExposure(int position, ExactNumber into) {
        ExactNumber withSells = get(position, SELLS, new ExactNumber()).subtract(operand(position, LOTS));
        return get(position, BUYS, into).add(operand(position, LOTS)).atLeast(withSells);
    }

    /** Sets a number to the stress that its losses at both steps give now, and returns that number. */
    ExactNumber stress(int position, ExactNumber into) {
        if (!greater(cells[position + LOSS_ON_FALL], cells[position + LOSS_ON_RISE], into)) {
            get(position, LOSS_ON_FALL, into).atLeast(operand(position, LOSS_ON_RISE));
        }
        return into.atLeastZero();
    }

    /** Sets a number to the greater of two cells; false if either is wide. */
    private static boolean greater(long first, long second, ExactNumber into) {
        into.set(Math.max(first, second));
        return first != WIDE && second != WIDE;
    }

    /** Sets one of the numbers that its balance adds up in the column {@code sum}. */
    void setNeed(int position, int column, int sum, ExactNumber value) {
        setPart(position + column, value, balances, balance(position) + sum);
    }

    void setExposure(int position, ExactNumber lots) {
        setPart(position + EXPOSURE, lots, holdings, holding(position) + Holdings.EXPOSURES);
    }

    void addOrderLoss(int position, ExactNumber loss) {
        balances.add(balance(position), Balances.ORDER_LOSSES, loss);
        add(position, ORDER_LOSS, loss);
    }

    /** Sets a number to the collateral of an account's position, and returns that number. */
    ExactNumber backing(int position, ExactNumber into) {
        return cashLessOthers(position, MAINTENANCE, Balances.MAINTENANCES, into)
                .subtract(balances.operand(balance(position), Balances.UNSETTLED_LOSSES));
    }

    /** Sets a number to its account's cash less the stresses of the other derivatives, and returns that number. */
    ExactNumber spare(int position, ExactNumber into) {
        return cashLessOthers(position, STRESS, Balances.STRESSES, into);
    }

    private ExactNumber cashLessOthers(int position, int column, int sum, ExactNumber into) {
        int balance = balance(position);
        return get(position, column, into)
                .subtract(balances.operand(balance, sum))
                .add(balances.cash(balance));
    }
}

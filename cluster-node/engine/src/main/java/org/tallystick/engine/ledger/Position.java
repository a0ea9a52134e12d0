package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;

/** The position of an account or of the house in one derivative, with its counted orders and the margin that both need. */
public final class Position {
    // In lots.
    final ExactNumber lots = new ExactNumber();
    final ExactNumber buys = new ExactNumber();
    final ExactNumber sells = new ExactNumber();
    /** The larger of the positions that all its buys and all its sells would give it. */
    final ExactNumber exposure = new ExactNumber();

    final ExactNumber settledValue = new ExactNumber();
    final ExactNumber cost = new ExactNumber();

    // Each is part of a sum in its balance.
    final ExactNumber initial = new ExactNumber();
    final ExactNumber maintenance = new ExactNumber();
    final ExactNumber orderLoss = new ExactNumber();
    final ExactNumber unsettledLoss = new ExactNumber();
    final ExactNumber stress = new ExactNumber();

    // What it and its counted orders lose at a step below the mark, and at a step above.
    final ExactNumber lossOnFall = new ExactNumber();
    final ExactNumber lossOnRise = new ExactNumber();

    /** In the quote asset; null for the house. */
    Balance balance;

    Holding holding;

    // How many of its counted orders are not reduce-only.
    int openingBuys;
    int openingSells;

    private int sessionId;

    /** The session that traded last; 0 under rules that do not keep it. Meaningful while it has a quantity. */
    public int sessionId() {
        return sessionId;
    }

    public void sessionId(int id) {
        sessionId = id;
    }

    /** Of an account's position. */
    public boolean isCovered() {
        return balance.isCovered();
    }

    public int accountId() {
        return balance == null ? Contract.HOUSE : balance.accountId();
    }

    /** Negative for a short. Like all these numbers, for reading only. */
    public ExactNumber lots() {
        return lots;
    }

    /** The lots of its counted orders of one side. */
    public ExactNumber counted(boolean isBuy) {
        return isBuy ? buys : sells;
    }

    public ExactNumber settledValue() {
        return settledValue;
    }

    public ExactNumber cost() {
        return cost;
    }

    public ExactNumber initial() {
        return initial;
    }

    public ExactNumber maintenance() {
        return maintenance;
    }

    public ExactNumber orderLoss() {
        return orderLoss;
    }

    /** Whether it has neither a quantity nor an unsettled amount. */
    public boolean isFlat() {
        return lots.signum() == 0 && settledValue.signum() == 0;
    }

    public boolean hasOrders() {
        return buys.signum() != 0 || sells.signum() != 0;
    }

    /** Below the mark (-1) or above it (1). */
    ExactNumber lossAtStep(int direction) {
        return direction < 0 ? lossOnFall : lossOnRise;
    }

    /** Whether an order of this side goes against it. */
    boolean isOpposedBy(boolean isBuy) {
        return lots.signum() == (isBuy ? -1 : 1);
    }

    /** Sets a number to the backing of an account's position, and answers that number. */
    ExactNumber backing(ExactNumber into) {
        return into.set(balance.cash)
                .subtract(balance.needs().unsettledLosses)
                .subtract(balance.needs().maintenance)
                .add(maintenance);
    }

    /** Sets a number to its account's cash less the stresses of the other derivatives, and answers that number. */
    ExactNumber spare(ExactNumber into) {
        return into.set(balance.cash).subtract(balance.needs().stresses).add(stress);
    }
}

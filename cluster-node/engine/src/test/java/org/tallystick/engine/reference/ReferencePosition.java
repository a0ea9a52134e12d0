package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;

import java.math.BigInteger;

/** A position in a derivative: sections 4 and 9 of {@code docs/reference/clearing.md}. */
record ReferencePosition(BigInteger quantity, BigInteger settledValue, BigInteger cost) {
    static final ReferencePosition NONE = new ReferencePosition(ZERO, ZERO, ZERO);

    /** After a trade of a signed quantity. */
    ReferencePosition traded(ReferenceContract contract, BigInteger change, long price) {
        BigInteger after = quantity.add(change);
        BigInteger value = contract.value(change, price);
        BigInteger newCost;
        if (quantity.signum() != -change.signum()) {
            newCost = cost.add(value);
        } else if (after.signum() == change.signum()) {
            newCost = contract.value(after, price);
        } else {
            newCost = cost.multiply(after).divide(quantity);
        }
        return new ReferencePosition(after, settledValue.add(value), newCost);
    }

    /** After a settlement cycle. */
    ReferencePosition settled(ReferenceContract contract) {
        return new ReferencePosition(quantity, contract.value(quantity, contract.mark), cost);
    }
}

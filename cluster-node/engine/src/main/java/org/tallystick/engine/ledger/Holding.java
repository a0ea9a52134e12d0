package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ExactNumber;

/** What all accounts of one participant have in one derivative, for its quotas and its position limit. */
final class Holding {
    /** The sum of the exposures of its positions. */
    final ExactNumber exposure = new ExactNumber();

    int participantId;
    int positions;
    /** Its live orders that do not count. */
    int uncountedOrders;
}

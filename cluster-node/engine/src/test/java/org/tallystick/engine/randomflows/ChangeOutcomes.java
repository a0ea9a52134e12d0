package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.engine.reference.RareCase;

/** Says which outcomes the flows that change the venue must reach. */
final class ChangeOutcomes {
    /** Only a long run is sure to reach these, so {@link RareFlowsTest} has them too. */
    static final List<String> SELDOM = List.of(
            ControlOutcomes.name(RareCase.DELISTED_FOR_AGE),
            "AmendRequest refused: FRACTIONAL_VALUE",
            "AccountClosureRequest refused: OPEN_ORDERS",
            "ParticipantClosureRequest refused: OPEN_ORDERS",
            "AccountClosureRequest refused: WORK_PENDING");

    /** A command, and the reasons for which it is rejected. */
    private static final String REJECTED = """
            AmendRequest NOT_AUTHORIZED UNKNOWN_INSTRUMENT EXPIRED MISSING_FIELD BAD_VALUE FIELD_NOT_ALLOWED
            AmendRequest FRACTIONAL_VALUE QUANTITY_OFF_LOT PRICE_JUMP
            RenameRequest DUPLICATE_ID
            DelistRequest NOT_AUTHORIZED OPEN_POSITIONS FIELD_NOT_ALLOWED
            ClearedInstrumentDefinition ID_RETIRED
            TradeBustRequest PRICE_OFF_TICK QUANTITY_OFF_LOT
            RolesRequest NOT_AUTHORIZED UNKNOWN_PARTICIPANT BAD_VALUE OPERATOR_NEEDED OPEN_ORDERS
            RepresentRequest UNKNOWN_PARTICIPANT UNSUPPORTED
            FreezeRequest NOT_AUTHORIZED
            UnfreezeRequest NOT_AUTHORIZED FROZEN
            DepositRequest FROZEN
            WithdrawalRequest FROZEN
            TransferRequest FROZEN
            AccountDefinition DUPLICATE_ID ID_RETIRED BOUND_REACHED
            ParticipantDefinition DUPLICATE_ID ID_RETIRED BOUND_REACHED
            AccountClosureRequest UNKNOWN_ACCOUNT OPEN_ORDERS OPEN_POSITIONS HAS_FUNDS WORK_PENDING
            ParticipantClosureRequest UNKNOWN_PARTICIPANT OPERATOR_NEEDED OPEN_ORDERS OPEN_POSITIONS HAS_FUNDS
            CapacityRequest NOT_AUTHORIZED BAD_VALUE BELOW_USAGE MEMBERS_NOT_READY INSUFFICIENT_MEMORY""";

    private ChangeOutcomes() {}

    static List<String> expected() {
        List<String> expected = new ArrayList<>(List.of(
                "InstrumentAmended",
                "InstrumentDelisted",
                "ParticipantChanged",
                "ParticipantClosed",
                "AccountClosed",
                "FreezeChanged",
                "ListedFreeze",
                "ListedDirectory",
                "cancelled: AMENDED",
                "cancelled: DELISTED",
                "order rejected: FROZEN"));
        Stream.of(RareCase.values())
                .filter(RareCase::needsChanges)
                .forEach(reached -> expected.add(ControlOutcomes.name(reached)));
        EnumSet.complementOf(EnumSet.of(CapacityKind.NULL_VAL)).forEach(kind -> expected.add("CapacitySet: " + kind));
        ControlOutcomes.addAll(REJECTED, " refused: ", expected);
        return expected;
    }
}

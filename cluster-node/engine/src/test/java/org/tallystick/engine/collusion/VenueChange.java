package org.tallystick.engine.collusion;

import java.util.List;
import java.util.random.RandomGenerator;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.VenueAccess;

/** Makes one move of {@code docs/operating/changes.md}. */
record VenueChange(Market market, Move move, RandomGenerator random) {
    private static final String PARTICIPANT = "participantId";

    void make(long fairPrice) {
        boolean isSpot = market.venue.hasSpot() && random.nextInt(3) == 0;
        int id = isSpot ? Market.SPOT : move.instrument();
        Fields amendment = Market.about("AmendRequest", id);
        market.operate(
                switch (move.kind()) {
                    case TICK -> amendment.with("tickSize", oneOf(1, 1, 2, 3, 4, 5, 7, 10, 30, 400));
                    case LOT -> amendment.with("lotSize", oneOf(1, 2, 2, 3, 5, 10));
                    case FEES -> {
                        int taker = oneOf(0, 10_000, 60_000, 1_000_000);
                        yield amendment.with("takerFeePpm", taker).with("makerFeePpm", oneOf(-taker, 0, taker));
                    }
                    case RENAME -> Market.about("RenameRequest", id).with("newSymbol", "I" + random.nextInt(6));
                    case DELIST ->
                        Market.about("DelistRequest", id)
                                .with("price", isSpot || random.nextBoolean() ? null : fairPrice);
                    case FREEZE -> owner("FreezeRequest");
                    case UNFREEZE -> owner("UnfreezeRequest");
                    case CLOSE -> closure();
                    case ROLES ->
                        Fields.of("RolesRequest")
                                .with(PARTICIPANT, VenueAccess.TRADER)
                                .with("roles", oneOf(0, 1, 1, 5));
                    default ->
                        Fields.of("CapacityRequest")
                                .with(
                                        "capacityKind",
                                        Move.oneOf(
                                                random,
                                                List.of(
                                                        CapacityKind.OPEN_ORDERS,
                                                        CapacityKind.FILLS_PER_COMMAND,
                                                        CapacityKind.AUCTION_ORDERS,
                                                        CapacityKind.WORK_PER_STEP,
                                                        CapacityKind.INSTRUMENTS)))
                                .with("capacity", move.quantity());
                });
    }

    private int oneOf(int... values) {
        return values[random.nextInt(values.length)];
    }

    private Fields owner(String message) {
        return Fields.of(message)
                .with(PARTICIPANT, VenueAccess.TRADER)
                .with("accountId", random.nextInt(4) == 0 ? null : move.account());
    }

    /** Mostly the accounts first take out what they can, and may so try to leave a debt behind. */
    private Fields closure() {
        boolean isWhole = random.nextInt(4) == 0;
        for (int account : isWhole ? Market.COALITION : List.of(move.account())) {
            if (random.nextInt(5) > 0) {
                market.ask(new Request.MassCancel(VenueAccess.TRADER, account, null, null, null));
                market.payMost(Market.payment("WithdrawalRequest", account));
                market.payMost(Market.payment("WithdrawalRequest", account).with("assetId", Market.COIN));
            }
        }
        return isWhole
                ? Fields.of("ParticipantClosureRequest").with(PARTICIPANT, VenueAccess.TRADER)
                : Fields.of("AccountClosureRequest").with("accountId", move.account());
    }
}

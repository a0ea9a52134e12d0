package org.tallystick.simulation.actors;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.session.Participant;
import org.tallystick.simulation.venue.Venue;

/** The assets and participants that every run has. A participant's first account has its id. */
final class Cast {
    static final int USD = 1;
    static final int GOLD = 2;

    /** Only the colluding pair holds it, so all that they gain in it is the venue's loss. */
    static final int CHIP = 3;

    /** By id, from 2. */
    static final List<String> NAMES = Stream.concat(
                    Venue.REGULARS.stream(), Stream.of("MAL", "EVE", "GATEWAY", "OPENER"))
            .toList();

    static final int FIRST_REGULAR = 2;
    static final int LAST_REGULAR = 4;
    static final int MAL = 5;
    static final int EVE = 6;
    static final int GATEWAY = 7;

    /** Makes the first trade of each day, so nobody restricts it. */
    static final int OPENER = 8;

    static final int OPENERS_SECOND = 9;

    /** Begins the names of the customers that come and go. */
    static final String GUEST = "GUEST";

    static final long PRICE = 1_000;
    static final long FUNDS = 200_000;
    static final List<ClearingTerms.Tier> TIERS = List.of(new ClearingTerms.Tier(0, 100_000, 50_000));

    private Cast() {}

    static String name(int participantId) {
        return NAMES.get(participantId - FIRST_REGULAR);
    }

    static boolean isGuest(Participant participant) {
        return participant.name().startsWith(GUEST);
    }

    static boolean isColluded(Instrument instrument) {
        return instrument.isDerivative() && instrument.cleared().quote().id() == CHIP;
    }
}

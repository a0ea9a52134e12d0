package org.tallystick.simulation.readers;

import org.tallystick.simulation.venue.Dice;

/** A process that follows one shard, and keeps what it needs in a folder. Between two calls it lags. */
interface Reader {
    /** Catches up with the shard, and may save its state. */
    void read(Dice dice);

    /** Forgets all but its folder. The next {@link #read} starts it. */
    void kill();

    /** Only after {@link #kill}. */
    void loseFolder();

    /** Only after {@link #read}. */
    void check(Dice dice);
}

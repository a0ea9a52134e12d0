package org.tallystick.perf.remote;

import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.embedded.RemoteExchange;

/**
 * The running exchange that a benchmark measures.
 *
 * @param exchange    how it is reached
 * @param participant finds out for whom the benchmark trades
 * @param symbol      of the only instrument in which it trades
 * @param isStopped   turns true when the user interrupts the run
 */
public record RemoteTarget(
        RemoteExchange.Builder exchange,
        Function<ExchangeEndpoint, String> participant,
        String symbol,
        BooleanSupplier isStopped) {
    /** An operator sets an instrument aside for benchmarks by giving it a symbol that begins with this. */
    public static final String SYMBOL_PREFIX = "BENCH";

    /** Sessions stay at the exchange for the next run, and count against its capacity. */
    public static final int MAX_SESSIONS = 32;

    public RemoteTarget {
        if (!symbol.startsWith(SYMBOL_PREFIX)) {
            throw new IllegalArgumentException("a benchmark trades only in an instrument whose symbol begins with "
                    + SYMBOL_PREFIX + ", not in " + symbol);
        }
    }

    void checkNotStopped() {
        if (isStopped.getAsBoolean()) {
            throw new IllegalStateException("The benchmark was interrupted.");
        }
    }
}

package org.tallystick.client.trading;

import java.math.BigDecimal;
import java.time.Instant;
import org.tallystick.codecs.types.MmpLimit;

/**
 * The notice that a market maker protection has reached a limit, so that the exchange cancels the protected orders.
 * With neither a symbol nor a group, the protection covers the whole account.
 *
 * @param venue       the venue or shard whose orders are cancelled; empty unless the trader is a {@link Router}
 * @param accountId   the protected account
 * @param symbol      the instrument of a single-instrument protection, otherwise null
 * @param group       the name of the protected group, otherwise null
 * @param limit       which limit was reached
 * @param bought      the quantity bought in the window, rounded down to four decimals
 * @param sold        the quantity sold in the window, rounded down to four decimals
 * @param frozenUntil the end of the freeze, by the exchange's clock; null if frozen until a reset
 */
public record MmpTrigger(
        String venue,
        int accountId,
        String symbol,
        String group,
        MmpLimit limit,
        BigDecimal bought,
        BigDecimal sold,
        Instant frozenUntil) {}

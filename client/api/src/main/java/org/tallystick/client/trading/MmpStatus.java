package org.tallystick.client.trading;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;

/**
 * The state of one market maker protection, from {@link Mmp#list}. With neither a symbol nor a group, the protection
 * covers the whole account.
 *
 * @param venue       the venue or shard that has the protection; empty unless the trader is a {@link Router}
 * @param symbol      the instrument of a single-instrument protection, otherwise null
 * @param group       the name of the protected group, otherwise null
 * @param members     the symbols in the group at this venue; empty without a group
 * @param limits      the protection's settings
 * @param bought      the quantity bought in the open window, rounded down to four decimals
 * @param sold        the quantity sold in the open window, rounded down to four decimals
 * @param isFrozen    whether the exchange now rejects new orders that the protection covers
 * @param frozenUntil the end of the freeze, by the exchange's clock; null if not frozen, or frozen until a reset
 */
public record MmpStatus(
        String venue,
        String symbol,
        String group,
        List<String> members,
        MmpLimits limits,
        BigDecimal bought,
        BigDecimal sold,
        boolean isFrozen,
        Instant frozenUntil) {}

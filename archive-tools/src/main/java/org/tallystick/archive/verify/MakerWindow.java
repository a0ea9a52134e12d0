package org.tallystick.archive.verify;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.MmpLimit;
import org.tallystick.engine.request.MakerLimits;
import org.tallystick.engine.request.MakerScope;
import org.tallystick.engine.risk.Amounts;
import org.tallystick.engine.risk.MakerProtection;

/** The sums and the freeze of one market maker protection, in decimal arithmetic that shares nothing with the engine's. */
final class MakerWindow {
    private static final long ABSENT = Long.MIN_VALUE;
    private static final long UNTIL_RESET = Long.MAX_VALUE;
    private static final int REST_DECIMALS = 18;
    private static final BigDecimal MAX_SUM = decimal(Amounts.MOST);

    final MakerScope scope;
    MakerLimits settings;

    private BigDecimal bought = BigDecimal.ZERO;
    private BigDecimal sold = BigDecimal.ZERO;
    private long endNs = ABSENT;
    private long frozenUntilNs = ABSENT;

    /** Null, except between the fill that reaches a limit and its trigger. */
    private MmpLimit reached;

    private int sessionId;

    MakerWindow(MakerScope scope) {
        this.scope = scope;
    }

    MakerWindow(MakerProtection saved) {
        this(saved.scope);
        settings = saved.limits();
        bought = decimal(saved.bought).add(BigDecimal.valueOf(saved.boughtRest, REST_DECIMALS));
        sold = decimal(saved.sold).add(BigDecimal.valueOf(saved.soldRest, REST_DECIMALS));
        endNs = saved.windowEndNs;
        frozenUntilNs = saved.frozenUntilNs;
    }

    private static BigDecimal decimal(long units) {
        return BigDecimal.valueOf(units, FieldKind.DECIMALS);
    }

    private static boolean lasts(long untilNs, long nowNs) {
        return nowNs < untilNs || untilNs == Long.MAX_VALUE;
    }

    private static long after(long nowNs, int millis) {
        long ns = TimeUnit.MILLISECONDS.toNanos(millis);
        return Math.min(nowNs, Long.MAX_VALUE - ns) + ns;
    }

    boolean isFrozen(long nowNs) {
        return lasts(frozenUntilNs, nowNs);
    }

    void count(boolean isBuy, BigDecimal quantity, long nowNs) {
        if (!lasts(endNs, nowNs)) {
            bought = BigDecimal.ZERO;
            sold = BigDecimal.ZERO;
            endNs = after(nowNs, settings.windowMs());
        }
        if (isBuy) {
            bought = bought.add(quantity).min(MAX_SUM);
        } else {
            sold = sold.add(quantity).min(MAX_SUM);
        }
    }

    /** Returns whether the fill that this session has just had is the first to reach a limit. */
    boolean judge(int filledSessionId) {
        if (reached != null) {
            return false;
        }
        sessionId = filledSessionId;
        if (reaches(bought.add(sold), settings.quantity())) {
            reached = MmpLimit.QUANTITY;
        } else if (reaches(bought.subtract(sold).abs(), settings.net())) {
            reached = MmpLimit.NET;
        }
        return reached != null;
    }

    private boolean reaches(BigDecimal sum, long limit) {
        return limit != ABSENT
                && (sum.compareTo(decimal(limit)) >= 0 || bought.max(sold).compareTo(MAX_SUM) >= 0);
    }

    /** Checks the figures of its {@code MmpTriggered}, and begins the freeze. */
    void onTriggered(EventFields event, long nowNs) {
        long untilNs = settings.freezeMs() > 0 ? after(nowNs, settings.freezeMs()) : UNTIL_RESET;
        String due = text(reached.name(), bought, sold, sessionId, untilNs == UNTIL_RESET ? ABSENT : untilNs);
        String stated = text(
                event.message().field("mmpLimit").nameOf(event.number("mmpLimit")),
                decimal(event.number("boughtQty")),
                decimal(event.number("soldQty")),
                event.number("sessionId"),
                event.number("frozenUntil"));
        if (!stated.equals(due)) {
            throw Imbalance.ofMarket("it states " + stated, due);
        }
        reset();
        frozenUntilNs = untilNs;
    }

    private static String text(String limit, BigDecimal buys, BigDecimal sells, long session, long untilNs) {
        return Text.of(
                "limit %s, bought %s, sold %s, session %d, frozen until %s",
                limit,
                rounded(buys),
                rounded(sells),
                session,
                untilNs == ABSENT ? "a reset" : EngineTime.text(untilNs));
    }

    private static String rounded(BigDecimal sum) {
        return sum.setScale(FieldKind.DECIMALS, RoundingMode.FLOOR)
                .stripTrailingZeros()
                .toPlainString();
    }

    void reset() {
        bought = BigDecimal.ZERO;
        sold = BigDecimal.ZERO;
        endNs = ABSENT;
        frozenUntilNs = ABSENT;
        reached = null;
    }

    void setTimeBack(long fromNs, long toNs) {
        endNs = lasts(endNs, fromNs) ? toNs + endNs - fromNs : ABSENT;
        if (frozenUntilNs != UNTIL_RESET) {
            frozenUntilNs = isFrozen(fromNs) ? toNs + frozenUntilNs - fromNs : ABSENT;
        }
    }
}

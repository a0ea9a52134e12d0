package org.tallystick.engine.risk;

import org.tallystick.codecs.Rules;
import org.tallystick.engine.request.Problem;

/**
 * What the supported method {@code Exchange.shares()} returns.
 *
 * @deprecated use {@link Quotas}
 */
@Deprecated
public record Shares(Quotas quotas) {
    public void follow(Rules rules) {
        quotas.follow(rules);
    }

    public Problem set(long reserve, long guaranteed) {
        return quotas.set(reserve, guaranteed);
    }

    public boolean isInForce() {
        return quotas.isInForce();
    }

    public long reservePercent() {
        return quotas.reservePercent();
    }

    public long guaranteedPercent() {
        return quotas.guaranteedPercent();
    }

    public long common(long bound) {
        return quotas.common(bound);
    }

    public long guaranteed(long bound) {
        return quotas.guaranteed(bound);
    }

    public boolean allows(long bound, long used, long own, long more) {
        return quotas.allows(bound, used, own, more);
    }
}

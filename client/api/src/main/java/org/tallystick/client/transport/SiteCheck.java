package org.tallystick.client.transport;

import java.io.IOException;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.access.Takeovers;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.keys.StatedSite;

/**
 * Checks the sites that one connection or reader reaches against the takeovers (failovers) that the client has seen.
 * Any thread may call {@link #refusal}, {@link #isRetired} and {@link #obstacle}.
 */
@InternalApi
public final class SiteCheck {
    /** The message that explains why a process of a retired site is not ready. */
    public static final String RETIRED = "this site is retired: another has taken over the exchange";

    private final Takeovers seen;
    private volatile StatedSite admitted;
    private volatile OutdatedSiteException refusal;
    private int checkedChanges;

    public SiteCheck(Takeovers seen) {
        this.seen = seen;
    }

    public Takeovers seen() {
        return seen;
    }

    /** Records the takeover that a site states, and returns whether the client may use that site. */
    public boolean admits(StatedSite site) {
        seen.add(site.clusterId(), site.takeoverId());
        checkedChanges = seen.changes();
        refusal = seen.refusalOf(site.clusterId(), site.takeoverId());
        admitted = refusal == null ? site : null;
        return refusal == null;
    }

    /** Returns true once after the client learns that the last admitted site was replaced. Cheap enough to poll. */
    public boolean isOvertaken() {
        return checkedChanges != seen.changes() && admitted != null && !admits(admitted);
    }

    /** Returns why the last site checked was refused, or null if the site was admitted or none was checked. */
    public OutdatedSiteException refusal() {
        return refusal;
    }

    /** Returns the {@link #refusal}, which must not be null, wrapped as the failure of a TCP connection. */
    public IOException failure() {
        return new GatewayFailure(GatewayFailure.Kind.PASSING, refusal.getMessage(), refusal);
    }

    public boolean isRetired() {
        StatedSite site = admitted;
        return site != null && site.isRetired();
    }

    /** Returns a message if the last site checked was refused or is retired; otherwise null. */
    public String obstacle() {
        OutdatedSiteException last = refusal;
        return last != null ? last.getMessage() : isRetired() ? RETIRED : null;
    }
}

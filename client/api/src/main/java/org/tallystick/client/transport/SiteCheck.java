package org.tallystick.client.transport;

import java.io.IOException;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.access.Takeovers;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.keys.StatedSite;

/** Holds the sites that one connection or reader reaches against the takeovers that its client has seen. Any thread may ask it why. */
@InternalApi
public final class SiteCheck {
    /** Why a part of a retired site is not ready. */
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

    /** Whether the client may use a site. If so, it has now seen that site's takeover. */
    public boolean admits(StatedSite site) {
        seen.add(site.clusterId(), site.takeoverId());
        checkedChanges = seen.changes();
        refusal = seen.refusalOf(site.clusterId(), site.takeoverId());
        admitted = refusal == null ? site : null;
        return refusal == null;
    }

    /** True once, after the client has learned elsewhere that the last admitted site was replaced. Cheap enough for every poll. */
    public boolean isOvertaken() {
        return checkedChanges != seen.changes() && admitted != null && !admits(admitted);
    }

    /** Of the last site, or null. */
    public OutdatedSiteException refusal() {
        return refusal;
    }

    /** The refusal, as the failure of a TCP connection. */
    public IOException failure() {
        return new GatewayFailure(GatewayFailure.Kind.PASSING, refusal.getMessage(), refusal);
    }

    public boolean isRetired() {
        StatedSite site = admitted;
        return site != null && site.isRetired();
    }

    /** Says that the last site was refused or is retired; otherwise null. */
    public String obstacle() {
        OutdatedSiteException last = refusal;
        return last != null ? last.getMessage() : isRetired() ? RETIRED : null;
    }
}

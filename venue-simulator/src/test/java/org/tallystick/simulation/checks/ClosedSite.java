package org.tallystick.simulation.checks;

import java.util.Set;
import org.agrona.DirectBuffer;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.SiteStateChangedDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.simulation.venue.Entry;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Violation;

/** Checks from a cluster's events that it does no business unless it is open. */
public final class ClosedSite implements ShardListener {
    private static final Set<String> BUSINESS = Set.of(
            "OrderAccepted",
            "OrderReplaced",
            "Trade",
            "TradeBusted",
            "AuctionUncrossed",
            "MarkSet",
            "PositionChanged",
            "AlertSet");

    /** Whether the operator is repeating a payment. */
    public boolean isRepeating;

    private final Shard shard;
    private SiteState state = SiteState.OPEN;
    private SiteState atBackup;

    public ClosedSite(Shard shard) {
        this.shard = shard;
    }

    @Override
    public void onEvent(FrameHeaderDecoder header, int templateId, DirectBuffer buffer, int offset) {
        if (templateId == SiteStateChangedDecoder.TEMPLATE_ID) {
            state = Shard.decode(new SiteStateChangedDecoder(), buffer, offset).siteState();
        } else if (state != SiteState.OPEN) {
            String name = WireSchema.events().nameOf(templateId);
            boolean paysOut = templateId == TransferBookedDecoder.TEMPLATE_ID
                    && Set.of(TransferKind.WITHDRAWAL, TransferKind.PAYOUT)
                            .contains(Shard.decode(new TransferBookedDecoder(), buffer, offset)
                                    .transferKind());
            Violation.require(
                    !BUSINESS.contains(name) && (!paysOut || isRepeating),
                    "only an open site trades and pays out",
                    () -> name + " on " + shard + ", which is " + state);
        }
    }

    @Override
    public void onApplied(Entry entry) {
        if (entry.kind() == LogEntry.Kind.NEW_TERM && shard.engine().hasGenesis()) {
            Violation.require(
                    shard.site() == state,
                    "a site keeps its state",
                    () -> shard + " is " + shard.site() + ", not " + state);
        }
    }

    @Override
    public void onBackup(SavedShard backup) {
        atBackup = state;
    }

    @Override
    public void onRestore(SavedShard backup) {
        state = atBackup;
    }
}

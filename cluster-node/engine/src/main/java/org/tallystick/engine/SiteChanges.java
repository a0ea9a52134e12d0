package org.tallystick.engine;

import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.entry.OpenRequestDecoder;
import org.tallystick.codecs.entry.RetirementDecoder;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.SiteState;

/** Opens a site that has taken over, and retires one that was taken over. */
record SiteChanges(EngineParts parts, TradingVenue venue) {
    /** The sender is an operator. It may repeat the request to learn how many orders are left. */
    RejectReason open(long connectionId, OpenRequestDecoder message) {
        boolean keepsOrders = message.keepOrders() != 0;
        RejectReason reason = switch (state()) {
            case CLOSED -> RejectReason.NONE;
            case OPENING -> keepsOrders ? RejectReason.WORK_PENDING : RejectReason.NONE;
            case RETIRED -> RejectReason.SITE_RETIRED;
            default -> RejectReason.NOT_ALLOWED_IN_PHASE;
        };
        if (reason != RejectReason.NONE) {
            return reason;
        }
        long orders = venue.exchange().openOrders();
        if (state() == SiteState.CLOSED) {
            venue.exchange().advance(parts.transaction().engineTimeNs, false);
            if (keepsOrders) {
                finishOpening();
            } else {
                change(SiteState.OPENING, takeoverId(), 0);
                continueOpening();
            }
        }
        parts.replies().openAck(connectionId, orders, state());
        return RejectReason.NONE;
    }

    /** Nothing trades until the last restored order is gone. */
    void continueOpening() {
        if (state() == SiteState.OPENING && venue.exchange().cancelRestoredOrders()) {
            finishOpening();
        }
    }

    private void finishOpening() {
        change(SiteState.OPEN, takeoverId(), 0);
        venue.exchange().resume();
    }

    /** Only a node can check a mark, because it may be signed with a key from the node's settings. */
    RejectReason retire(long connectionId, RetirementDecoder message) {
        if (!parts.connections().isKnown(connectionId)
                || parts.connections().memberId(connectionId) == NodePrincipal.NOT_A_NODE) {
            return RejectReason.NOT_AUTHORIZED;
        }
        if (message.clusterId() != venue.genesis().clusterId()) {
            return RejectReason.OTHER_CLUSTER;
        }
        if (message.takeoverId() <= takeoverId()) {
            return RejectReason.OTHER_GENERATION;
        }
        if (state() != SiteState.RETIRED) {
            change(SiteState.RETIRED, message.takeoverId(), message.restoredSeq());
        }
        return RejectReason.NONE;
    }

    private void change(SiteState state, long takeoverId, long restoredSeq) {
        venue.exchange().blocks().site(state);
        parts.events().siteStateChanged(state, takeoverId, restoredSeq);
    }

    StatedSite stated() {
        return new StatedSite(venue.genesis().clusterId(), takeoverId(), state() == SiteState.RETIRED);
    }

    private SiteState state() {
        return venue.exchange().blocks().site();
    }

    private long takeoverId() {
        return venue.sessions().generations().takeoverId();
    }
}

package org.tallystick.simulation.readers;

import org.agrona.DirectBuffer;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.OwnFrames;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.feed.ReaderRequestDecoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.gateway.feed.FeedParts;
import org.tallystick.simulation.record.Promise;
import org.tallystick.simulation.record.Scratch;

/** A participant's program at a feed process. It must get each report and transfer once, and nothing of others. */
final class OwnView {
    final int participantId;

    private final Source source;
    private MarketFeed view;
    private FeedParts.Link link;
    private int restores;
    private Digest reports;
    private Digest transfers;

    OwnView(Source source, int participantId) {
        this.source = source;
        this.participantId = participantId;
    }

    void disconnect() {
        if (link != null) {
            link.close();
        }
    }

    /** Its own process restarts, from a snapshot that it has just saved. */
    void restart() {
        disconnect();
        if (view != null) {
            listenTo(MarketFeed.restore(view.save()));
        }
    }

    /** Returns false if the feed has responded that its history lacks the past. It then follows only the future. */
    boolean connect(FeedParts feed, boolean wantsPast) {
        if (link != null && !link.isClosed()) {
            return true;
        }
        if (view == null) {
            begin(wantsPast);
        }
        try {
            follow(feed, view.seq() > 0 || wantsPast ? view.seq() + 1 : Long.MAX_VALUE);
        } catch (ContradictingNodesException e) {
            source.onContradiction("own view", restores, e);
            begin(true);
            follow(feed, 1);
        }
        restores = source.record.restores();
        if (link != null) {
            return true;
        }
        begin(false);
        follow(feed, Long.MAX_VALUE);
        return false;
    }

    private void follow(FeedParts feed, long fromSeq) {
        DirectBuffer bytes = ReaderLink.request(ReaderRequestKind.FOLLOW)
                .participantId(participantId)
                .fromSeq(fromSeq)
                .buffer();
        link = Scratch.io(() -> feed.follow(
                new ReaderRequestDecoder().wrap(bytes, 0, ReaderRequestDecoder.BLOCK_LENGTH, 0), new OwnFrames(view)));
    }

    private void begin(boolean wantsPast) {
        reports = wantsPast ? Digest.NONE : source.witness().reportsOf(participantId);
        transfers = wantsPast ? Digest.NONE : source.witness().transfersOf(participantId);
        listenTo(new MarketFeed().viewOf(participantId));
    }

    private void listenTo(MarketFeed next) {
        view = next;
        view.tap((seq, topic, templateId, buffer, offset, length) -> {
            source.witness()
                    .secrecy
                    .checkMessage(participantId, WireSchema.events().message(templateId), buffer, offset);
            transfers = templateId == TransferBookedDecoder.TEMPLATE_ID ? transfers.with(seq) : transfers;
        });
        Reports own = (id, message, buffer, offset) -> {
            source.witness().secrecy.checkMessage(participantId, message, buffer, offset);
            reports = reports.with(message, buffer, offset);
        };
        view.dropCopy().subscribeAll(own);
    }

    void check() {
        String name = "the view of participant " + participantId;
        Witness witness = source.witness();
        witness.checkView(name, participantId, view);
        Promise.READER_IS_WHOLE_OR_SAYS_SO.same("the drop copy in " + name, witness.reportsOf(participantId), reports);
        Promise.READER_IS_WHOLE_OR_SAYS_SO.same(
                "the statement in " + name, witness.transfersOf(participantId), transfers);
    }
}

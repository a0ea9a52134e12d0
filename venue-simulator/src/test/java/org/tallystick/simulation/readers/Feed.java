package org.tallystick.simulation.readers;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.market.ReaderState;
import org.tallystick.gateway.feed.FeedParts;
import org.tallystick.simulation.record.Promise;
import org.tallystick.simulation.record.Scratch;
import org.tallystick.simulation.record.Swarm;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Shard;

/** A feed process, with a reader of its public feed and a few participants. The witness is its peer. */
final class Feed implements Reader {
    private static final int VIEWS = 2;

    private final Source source;
    private final boolean hasBackup;
    private final PublicView publicView;
    private final List<OwnView> views = new ArrayList<>();
    private final List<byte[]> packets = new ArrayList<>();
    private FeedParts parts;
    private byte[] saved;
    private long firstSeq = 1;
    private int restores;

    Feed(Source source) {
        this.source = source;
        hasBackup = !Swarm.dice(source.record.venue, source.record.shard, "feed's backup")
                .oneIn(3);
        publicView = new PublicView(source);
    }

    @Override
    public void read(Dice dice) {
        if (restores != source.record.restores()) {
            loseReaders();
        }
        for (OwnView view : views) {
            if (dice.oneIn(4)) {
                view.restart();
            }
        }
        catchUp();
        restores = source.record.restores();
        parts.handOver();
        publicView.receive(packets, parts.state, dice);
        packets.clear();
        parts.state.onPacket(packet -> packets.add(Shard.copy(packet, 0, packet.capacity())));
        connectViews(dice);
        saved = dice.oneIn(2) ? saved : parts.save();
    }

    private void catchUp() {
        if (parts == null) {
            parts = new FeedParts(
                    saved == null ? new ReaderState() : ReaderState.restore(saved),
                    Scratch.io(() -> Files.createDirectories(source.record.folder("feed"))),
                    firstSeq);
        }
        try {
            source.record.read(
                    parts.state.feed().checkpoint(), parts.state.feed().input(), hasBackup && source.readsBackup());
        } catch (ContradictingNodesException e) {
            source.onContradiction("feed", restores, e);
            kill();
            loseFolder();
            catchUp();
        } catch (EventsPurgedException e) {
            kill();
            loseFolder();
            saved = source.witness().state.save();
            firstSeq = source.engine().eventSeq() + 1;
            catchUp();
        }
    }

    private void connectViews(Dice dice) {
        List<Integer> participants = source.participants();
        for (OwnView view : List.copyOf(views)) {
            if (!participants.contains(view.participantId) || dice.oneIn(50)) {
                view.disconnect();
                views.remove(view);
            }
        }
        while (views.size() < VIEWS) {
            views.add(new OwnView(source, dice.pick(participants, id -> id)));
        }
        for (OwnView view : views) {
            if (!view.connect(parts, !dice.oneIn(4))) {
                Promise.READER_IS_WHOLE_OR_SAYS_SO.require(
                        !hasBackup && firstSeq > 1,
                        () -> "the feed's history begins with event " + firstSeq + ", though it could be whole");
                source.counts.outcome("feed said that it is incomplete");
            }
        }
    }

    private void loseReaders() {
        views.forEach(OwnView::disconnect);
        publicView.onSilence();
    }

    @Override
    public void kill() {
        parts = null;
        packets.clear();
        loseReaders();
    }

    @Override
    public void loseFolder() {
        Scratch.delete(source.record.folder("feed"));
        saved = null;
        firstSeq = 1;
    }

    @Override
    public void check(Dice dice) {
        source.witness().checkWhole("the feed", parts.state.feed(), source.engine());
        if (dice.oneIn(3)) {
            StateAge.check(parts.state, source.engine(), source.witness().removedSessions);
        }
        publicView.check();
        views.forEach(OwnView::check);
    }
}

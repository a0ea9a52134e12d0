package org.tallystick.gateway.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.history.Conversion;
import org.tallystick.archive.history.HistoryFolder;
import org.tallystick.archive.history.Manifest;
import org.tallystick.archive.history.SegmentStore;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;
import org.tallystick.codecs.schema.Names;

/**
 * Opens a history so that the stream can continue it. One that the stream cannot continue may be the only copy of its events,
 * so it is renamed, and a new one begins. Only the writer repairs; other gateways try again.
 */
final class HistoryRepair {
    private final HistoryFolder folder;
    private final HistoryStore.Origin origin;
    private final HistoryStore.Limits limits;
    private final HistoryUpkeep upkeep;
    private final BooleanSupplier isStopped;
    private final Consumer<String> log;

    /** Converting the same old file again would give the history that was just replaced. */
    private boolean hasReplaced;

    HistoryRepair(
            HistoryFolder folder,
            HistoryStore.Origin origin,
            HistoryStore.Limits limits,
            HistoryUpkeep upkeep,
            BooleanSupplier isStopped,
            Consumer<String> log) {
        this.folder = folder;
        this.origin = origin;
        this.limits = limits;
        this.upkeep = upkeep;
        this.isStopped = isStopped;
        this.log = log;
    }

    /** {@return whether a failure is of the history, and not of the stream} */
    static boolean canMend(RuntimeException failure) {
        return failure instanceof EventsPurgedException
                || failure instanceof HistoryFolder.LostManifestException
                || isOfOtherStream(failure);
    }

    private static boolean isOfOtherStream(RuntimeException failure) {
        return failure instanceof ExportException export && export.isOfOtherStream();
    }

    /** The failure is the one that ended the last attempt to feed it, or null. */
    SegmentStore open(RuntimeException last) throws IOException {
        // What a gateway found before it became the writer may be of a history that is gone.
        RuntimeException failure = folder.isWriter() ? last : null;
        load();
        if (!folder.isWriter()) {
            return new SegmentStore(folder, limits.memoryMb(), log);
        }
        boolean isPurged = failure instanceof EventsPurgedException && origin.savedFeed() != null;
        if (isOfOtherStream(failure)) {
            replace(failure.getMessage(), limits.keep() == null);
        } else if (manifest().lastSeq() == 0 && !hasReplaced) {
            new Conversion(folder, isStopped, log).fillEmptyHistory();
        }
        RowBatch first = null;
        byte[] saved = isPurged ? origin.savedFeed().get() : null;
        if (isPurged) {
            first = firstBatch(saved);
        } else {
            replaceByLonger();
        }
        SegmentStore store = new SegmentStore(folder, limits.memoryMb(), log);
        boolean isOpen = false;
        try {
            if (first != null) {
                MarketFeed present = MarketFeed.restore(saved);
                store.restartBooks(first, new HistoryStart(present.seq(), present.timeNs()));
            }
            store.retain(retention -> retention.keepListings(origin.listings().get()));
            isOpen = true;
            return store;
        } finally {
            CloseHelper.close(isOpen ? null : store);
        }
    }

    private Manifest manifest() {
        return folder.state().manifest();
    }

    private void load() throws IOException {
        try {
            folder.load();
        } catch (HistoryFolder.LostManifestException e) {
            if (!folder.isWriter()) {
                throw e;
            }
            replace(e.getMessage(), true);
        }
    }

    private void replace(String why, boolean keepsOld) throws IOException {
        hasReplaced = true;
        Manifest old = manifest();
        String kept = "";
        upkeep.withdrawViews();
        if (keepsOld) {
            Path aside = folder.setAside(upkeep.suffix());
            kept = ". The old one is kept as " + aside.getFileName() + upkeep.showAside(aside, old);
        } else {
            folder.clear();
        }
        log.accept("the history in " + folder.directory() + " is rebuilt: " + why + kept);
        folder.load();
    }

    /** A short history is given up only once all events of a longer one have been read, since the backup may be damaged. */
    private void replaceByLonger() throws IOException {
        HistoryStart kept = manifest().start();
        boolean isShort = !kept.isWhole()
                && (limits.keep() == null
                        || kept.afterNs()
                                >= manifest().checkpoint().engineTimeNs()
                                        - limits.keep().toNanos());
        if (isShort && origin.hasBackup()) {
            long presentSeq = ReaderState.seqOf(origin.savedFeed().get());
            ExportCheckpoint first = new PastSurvey(origin.events(), isStopped, new Names(), presentSeq)
                    .earliestBefore(kept.afterSeq(), log);
            if (first != null) {
                replace(
                        "it begins with event " + (kept.afterSeq() + 1) + ", and can begin with event "
                                + first.place().nextSeq(),
                        false);
            }
        }
    }

    /** {@return where the history continues or begins with the saved books; null if it can begin with the first event} */
    private RowBatch firstBatch(byte[] saved) throws IOException {
        MarketFeed present = MarketFeed.restore(saved);
        PastSurvey survey = new PastSurvey(origin.events(), isStopped, present.names(), present.seq());
        ExportCheckpoint end = manifest().checkpoint();
        if (end.lastSeq() > 0) {
            try {
                end.checkCluster(present.names().clusterId());
                survey.learnOwners(end.place());
                log.accept("the events before the history's books were purged, so its samples continue with event "
                        + (present.seq() + 1));
                return ExportFeed.firstBatch(HistoryFeeder.OPTIONS, saved, end);
            } catch (EventsPurgedException | ContradictingNodesException e) {
                replace(e.getMessage(), true);
            }
        }
        ExportCheckpoint oldest = survey.earliestBefore(present.seq(), log);
        if (ExportCheckpoint.START.equals(oldest)) {
            return null;
        }
        RowBatch first = oldest == null
                ? ExportFeed.firstBatch(HistoryFeeder.OPTIONS, saved)
                : ExportFeed.firstBatch(HistoryFeeder.OPTIONS, saved, oldest);
        log.accept("the history begins with event " + first.nextSeq()
                + "; a start with --backup DIR, a backup of the earlier events, completes it");
        return first;
    }
}

package org.tallystick.archive.seal;

import static org.tallystick.archive.proof.GrowingTree.TILE;
import static org.tallystick.archive.proof.GrowingTree.TILE_HEIGHT;

import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.tallystick.archive.proof.EventRange;
import org.tallystick.archive.proof.GrowingTree;
import org.tallystick.archive.proof.NoProofException;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealState;
import org.tallystick.archive.proof.SealedRestore;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.seal.TreeHasher;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.node.storage.StorageException;

/**
 * Where a record leaves the sealed history because of a restore. It is found by bisection, so the cost does not grow with the
 * record.
 *
 * @param place      after the last common event
 * @param openHashes of the common leaves after the last common tile
 */
record Fork(Checkpoint place, long logTimeNs, ByteBuffer openHashes) {
    /**
     * The fork on which a majority of the sources agree; null if no restore explains a difference. Throws if they are of
     * another exchange.
     */
    static Fork find(SealFolder seal, List<SealSource> sources, List<SealSource> backups) {
        EventRange purged = new RecordedRange(backups.stream()
                .<Supplier<NodeSource>>map(backup -> backup::record)
                .toList());
        List<Fork> forks = new ArrayList<>();
        List<Long> clusterIds = new ArrayList<>();
        for (SealSource source : sources) {
            try (NodeSource node = source.record()) {
                long clusterId = EventReader.clusterId(node);
                if (isAgreed(clusterIds, clusterId, sources.size())) {
                    seal.state().origin().requireCluster(clusterId);
                }
                Fork fork = clusterId == 0 || clusterId == seal.state().origin().clusterId()
                        ? in(node, seal, purged)
                        : null;
                if (isAgreed(forks, fork, sources.size()) && fork != null) {
                    return fork;
                }
            } catch (NodeLostException | StorageException | EventsPurgedException | UncheckedIOException e) {
                // The others may still be a majority.
            }
        }
        return null;
    }

    private static <T> boolean isAgreed(List<T> votes, T vote, int voters) {
        votes.add(vote);
        return Collections.frequency(votes, vote) > voters / 2;
    }

    private static Fork in(NodeSource node, SealFolder seal, EventRange purged) {
        EventRange events = (from, to, handler) -> {
            if (!RecordedRange.read(node, from, to, handler)) {
                throw new StorageException(node.name() + " cannot give event " + to);
            }
        };
        SealState state = seal.state();
        try (EventReader reader = new EventReader(node)) {
            long firstSeq = reader.firstSeq();
            reader.seekEnd();
            long lastSeq = Math.min(reader.nextSeq() - 1, state.size());
            long tile = firstOtherTile(seal, events, (firstSeq + TILE - 2) / TILE, lastSeq / TILE);
            // The tile before it may be partly purged, and so not compared.
            SealedRestore restore = firstOtherRestore(
                    state, events, Math.max(firstSeq, (tile - 1) * TILE + 1), Math.min(lastSeq, (tile + 1) * TILE));
            if (restore == null) {
                return null;
            }
            reader.seekSeq(restore.seq());
            long size = reader.nextSeq() - 1;
            int open = (int) (size % TILE);
            byte[] hashes = open == 0 || size / TILE == state.size() / TILE
                    ? Arrays.copyOf(state.openHashes(), open * TreeHasher.LENGTH)
                    : commonLeaves(seal, size, size - open + 1 < firstSeq ? purged : events);
            return new Fork(reader.place(), reader.logTimeNs(), ByteBuffer.wrap(hashes));
        }
    }

    private static byte[] commonLeaves(SealFolder seal, long size, EventRange events) {
        try {
            return seal.leafHashes(size / TILE, (int) (size % TILE), events);
        } catch (NoProofException e) {
            throw new IllegalStateException(
                    "the exchange was restored after event " + size
                            + ", and the seal needs a few purged events before that. Name a backup that has them with --dir",
                    e);
        }
    }

    private static long firstOtherTile(SealFolder seal, EventRange events, long from, long to) {
        long low = from;
        long high = to;
        while (low < high) {
            long tile = low + high >>> 1;
            byte[] root =
                    GrowingTree.nodesOf(seal.leafHashes(tile, TILE, events)).hash(TILE_HEIGHT, 0);
            if (Arrays.equals(root, seal.stored(TILE_HEIGHT, tile))) {
                low = tile + 1;
            } else {
                high = tile;
            }
        }
        return low;
    }

    /** It is the seal's own if a later restore has replaced it, from a newer backup. */
    private static SealedRestore firstOtherRestore(SealState state, EventRange events, long from, long to) {
        List<SealedRestore> recorded = new ArrayList<>(state.restoresBefore(Math.min(from, to + 1)));
        events.read(from, to, (seq, topic, templateId, frame, offset, length) -> {
            SealedRestore restore = SealedRestore.of(seq, templateId, frame, offset);
            if (restore != null && seq <= to) {
                long previous = new ExchangeRestoredDecoder()
                        .wrapAndApplyHeader(frame, offset, new MessageHeaderDecoder())
                        .previousGeneration();
                if (previous
                        != (recorded.isEmpty()
                                ? 0
                                : recorded.get(recorded.size() - 1).generation())) {
                    throw new StorageException("the histories diverged before event " + from);
                }
                recorded.add(restore);
            }
        });
        return SealedRestore.firstDifference(recorded, state.restoresBefore(to + 1));
    }
}

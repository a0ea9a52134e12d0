package org.tallystick.archive.seal;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamListener;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.codecs.internal.ClockResetRules;
import org.tallystick.node.storage.StorageException;

/** One node or backup whose events count as one voice for the sealer. */
public abstract class SealSource {
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(1);

    final String name;
    final Transactions waiting = new Transactions();

    /** The node's last event; 0 if that is not known. */
    long lastSeq;

    private SealSource(String name) {
        this.name = name;
    }

    /** A source for each node of a running exchange. The supplier gives a configuration for one more reader. */
    public static List<SealSource> ofNodes(Supplier<EventStreamConfig> config) {
        return config.get().archives().stream()
                .<SealSource>map(archive -> new Live(archive, () -> config.get().archives(List.of(archive))))
                .toList();
    }

    /** A node's folder or a backup. It is reopened when it may have changed. */
    public static SealSource of(String name, Supplier<NodeSource> node) {
        return new Recorded(name, node);
    }

    /**
     * Begins to read after the sealed events. This and {@link #poll} throw an {@link EventsPurgedException} or a
     * {@link ContradictingNodesException} if the node cannot continue them.
     */
    abstract void open(Checkpoint place, long logTimeNs);

    /** Opens its record for reading at any place. The caller closes it. */
    abstract NodeSource record();

    /** Whether its record ends before the sealed events do. */
    abstract boolean isShort();

    /** Reads some transactions into {@link #waiting}, and returns how much was done. */
    abstract int poll();

    /** Whether it has read all that the node had when it was opened. */
    abstract boolean isAtEnd();

    /** Whether only opening it again can show new events. */
    abstract boolean isStale(long nowNs);

    /** Why it gives no events, as far as that is known. */
    abstract String silence();

    abstract void close();

    private static final class Live extends SealSource implements EventStreamListener {
        private static final String SHORT = "the recording ends";

        private final Supplier<EventStreamConfig> config;
        private EventStreamReader reader;
        private String lost;

        Live(String archive, Supplier<EventStreamConfig> config) {
            super(archive.replaceFirst(".*endpoint=", ""));
            this.config = config;
        }

        @Override
        void open(Checkpoint place, long logTimeNs) {
            lost = null;
            reader = new EventStreamReader(config.get().checkpoint(place), waiting, this);
        }

        @Override
        NodeSource record() {
            if (name.startsWith("aeron:")) {
                throw new NodeLostException(name + " has no address", null);
            }
            ArchiveAddress address = ArchiveAddress.parse(name.replaceFirst("\\|.*", ""));
            return NodeArchive.connect(new ArchiveAddress(
                    address.host(), address.port(), config.get().key()));
        }

        @Override
        boolean isShort() {
            return lost != null && lost.startsWith(SHORT);
        }

        @Override
        public void onNode(String archive, long position) {
            lost = null;
        }

        @Override
        public void onNodeLost(String archive, String detail) {
            lost = detail.startsWith(SHORT) ? detail : "does not answer";
        }

        @Override
        int poll() {
            return reader.poll();
        }

        @Override
        boolean isAtEnd() {
            return reader.isCaughtUp();
        }

        @Override
        boolean isStale(long nowNs) {
            return false;
        }

        @Override
        String silence() {
            return lost == null ? "has no new events" : lost;
        }

        @Override
        void close() {
            CloseHelper.quietClose(reader);
            reader = null;
        }
    }

    private static final class Recorded extends SealSource {
        private final Supplier<NodeSource> opener;
        private NodeSource node;
        private EventReader reader;
        private boolean isShort;
        private boolean isAtEnd;
        private long readNs;

        Recorded(String name, Supplier<NodeSource> opener) {
            super(name);
            this.opener = opener;
        }

        @Override
        NodeSource record() {
            return opener.get();
        }

        @Override
        boolean isShort() {
            return isShort;
        }

        @Override
        void open(Checkpoint place, long logTimeNs) {
            node = opener.get();
            reader = new EventReader(node, waiting);
            readNs = System.nanoTime();
            long firstSeq = reader.firstSeq();
            if (firstSeq > place.nextSeq()) {
                throw new EventsPurgedException(place.nextSeq(), firstSeq);
            }
            reader.seekEnd();
            lastSeq = reader.nextSeq() - 1;
            isShort = lastSeq < place.nextSeq() - 1;
            isAtEnd = isShort;
            if (isShort && ClockResetRules.isLater(reader.logTimeNs(), logTimeNs, System.currentTimeMillis())) {
                throw new ContradictingNodesException(
                        name + " ends with event " + lastSeq + ", which is newer than the last sealed one");
            }
            reader.seekSeq(place.nextSeq());
            // Where a purge ended just there, only the next frame can show whether the history is the same.
            boolean isComparable = !isShort && firstSeq < place.nextSeq();
            if (isComparable && (reader.nextSeq() != place.nextSeq() || reader.runningHash() != place.runningHash())) {
                throw new ContradictingNodesException(name + " has events that differ from the sealed ones");
            }
        }

        @Override
        int poll() {
            int frames = 0;
            while (!isShort && !waiting.isFull() && reader.next()) {
                waiting.onCheckpointAt(reader.position(), reader.nextSeq(), reader.runningHash());
                frames++;
            }
            if (frames > 0) {
                readNs = System.nanoTime();
            } else if (reader.damage() != null && !waiting.hasFrom(0)) {
                throw new StorageException(reader.damage());
            }
            isAtEnd = isShort || reader.damage() == null && (frames == 0 || reader.nextSeq() > lastSeq);
            return frames;
        }

        @Override
        boolean isAtEnd() {
            return isAtEnd;
        }

        @Override
        boolean isStale(long nowNs) {
            return isAtEnd && nowNs - readNs >= SILENCE_NS;
        }

        @Override
        String silence() {
            return "ends at event " + lastSeq;
        }

        @Override
        void close() {
            CloseHelper.quietCloseAll(reader, node);
            reader = null;
            node = null;
        }
    }
}

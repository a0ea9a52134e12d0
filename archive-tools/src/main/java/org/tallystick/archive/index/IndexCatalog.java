package org.tallystick.archive.index;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.base.AtomicFile;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.snapshot.SnapshotHeaderDecoder;
import org.tallystick.node.storage.StorageException;

/** The list of an index's states, and how far the log was read. One little-endian file, with a hash at its end. */
record IndexCatalog(long clusterId, long builtTo, long builtEntries, List<Checkpoint> checkpoints) {
    static final String FILE_NAME = "catalog.dat";

    private static final long MAGIC = 0x3158_4449_594C_4154L;
    private static final int FORMAT = 1;
    private static final int HEADER_BYTES = 48;
    private static final int RECORD_BYTES = 11 * Long.BYTES;

    /** Reads the list of a folder; null if there is none, a {@link StorageException} if this release cannot read it. */
    static IndexCatalog read(Path folder) {
        Path file = folder.resolve(FILE_NAME);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            return decode(file, ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN));
        } catch (IOException e) {
            throw new StorageException("cannot read " + file + ": " + e.getMessage());
        }
    }

    private static IndexCatalog decode(Path file, ByteBuffer in) {
        int end = in.capacity() - Long.BYTES;
        if (end < HEADER_BYTES || in.getLong() != MAGIC) {
            throw new StorageException(file + " is damaged: it does not begin as a list of snapshots");
        }
        int format = in.getInt();
        int snapshotVersion = in.getInt();
        if (format != FORMAT || snapshotVersion > SnapshotHeaderDecoder.SCHEMA_VERSION) {
            throw new StorageException(file + " is of another release: format " + format + " with snapshots of version "
                    + snapshotVersion + ", expected " + FORMAT + " and " + SnapshotHeaderDecoder.SCHEMA_VERSION);
        }
        if (in.getLong(end) != Xxh64.hash(new UnsafeBuffer(in), 0, end, 0)) {
            throw new StorageException(file + " is damaged: its hash is wrong");
        }
        long clusterId = in.getLong();
        long builtTo = in.getLong();
        long builtEntries = in.getLong();
        List<Checkpoint> checkpoints = new ArrayList<>();
        for (long count = in.getLong(); count > 0; count--) {
            checkpoints.add(new Checkpoint(
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong()));
        }
        return new IndexCatalog(clusterId, builtTo, builtEntries, checkpoints);
    }

    void write(Path folder) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + checkpoints.size() * RECORD_BYTES + Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);
        out.putLong(MAGIC).putInt(FORMAT).putInt(SnapshotHeaderDecoder.SCHEMA_VERSION);
        out.putLong(clusterId).putLong(builtTo).putLong(builtEntries).putLong(checkpoints.size());
        for (Checkpoint each : checkpoints) {
            out.putLong(each.logPosition())
                    .putLong(each.logTimeNs())
                    .putLong(each.engineTimeNs())
                    .putLong(each.entries())
                    .putLong(each.eventPosition())
                    .putLong(each.frameBegin())
                    .putLong(each.eventSeq())
                    .putLong(each.runningHash())
                    .putLong(each.stateBytes())
                    .putLong(each.storedBytes())
                    .putLong(each.checksum());
        }
        out.putLong(Xxh64.hash(new UnsafeBuffer(out), 0, out.position(), 0));
        AtomicFile.of(folder.resolve(FILE_NAME), ".tmp").write(out.array());
    }
}

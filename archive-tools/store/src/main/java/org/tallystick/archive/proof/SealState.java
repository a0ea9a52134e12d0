package org.tallystick.archive.proof;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.zip.CRC32C;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.client.seal.TreeHasher;

/**
 * The file {@code state} of a seal: the newest checkpoint, and all that is needed to resume from it without old events.
 * Replacing this file is what makes a checkpoint count.
 *
 * @param place       in the event stream, after the last sealed event
 * @param logTimeNs   of that event
 * @param saltCheck   shows whether a salt is this seal's; see {@link #checkOf}
 * @param paths       how many records of the file {@code paths} count
 * @param signedSizes the sizes of the checkpoints that end in the open tile, modulo the size of a tile
 * @param openHashes  of the leaves of the open tile
 * @param number      the last value of {@code --generation}, or 1
 * @param restores    among the sealed events, the oldest first
 */
public record SealState(
        SignedCheckpoint checkpoint,
        Checkpoint place,
        long logTimeNs,
        long saltCheck,
        long paths,
        BitSet signedSizes,
        byte[] openHashes,
        int number,
        List<SealedRestore> restores) {
    private static final int FORMAT = 1;

    /** Ends with the number and the restores. Earlier releases reject it, because they would use the wrong salts. */
    private static final int RESTORED_FORMAT = 2;

    private static final int FIXED_LENGTH = 5 * Integer.BYTES + 5 * Long.BYTES;

    private static int numberOf(SignedCheckpoint checkpoint) {
        return (int) SealOrigin.parse(checkpoint.origin()).generation();
    }

    /** The same checkpoint for a file {@code paths} with another number of records. */
    public SealState withPaths(long count) {
        return new SealState(checkpoint, place, logTimeNs, saltCheck, count, signedSizes, openHashes, number, restores);
    }

    public SealOrigin origin() {
        return SealOrigin.parse(checkpoint.origin());
    }

    public List<SealedRestore> restoresBefore(long seq) {
        return restores.stream().filter(restore -> restore.seq() < seq).toList();
    }

    /** Part of a cryptographic hash, so it reveals nothing about the salt. */
    public static long checkOf(byte[] salt) {
        return ByteBuffer.wrap(new TreeHasher().node(salt, salt)).getLong();
    }

    public long size() {
        return checkpoint.size();
    }

    public byte[] bytes() {
        byte[] text = checkpoint.text().getBytes(StandardCharsets.UTF_8);
        byte[] sizes = signedSizes.toByteArray();
        int tail = restores.isEmpty() ? 0 : Integer.BYTES + restores.size() * 2 * Long.BYTES;
        ByteBuffer bytes = ByteBuffer.allocate(FIXED_LENGTH + tail + text.length + sizes.length + openHashes.length)
                .putInt(restores.isEmpty() ? FORMAT : RESTORED_FORMAT)
                .putLong(place.position())
                .putLong(place.runningHash())
                .putLong(logTimeNs)
                .putLong(saltCheck)
                .putLong(paths);
        bytes.putInt(text.length).put(text).putInt(sizes.length).put(sizes);
        bytes.putInt(openHashes.length).put(openHashes);
        if (!restores.isEmpty()) {
            bytes.putInt(number);
            restores.forEach(restore -> bytes.putLong(restore.seq()).putLong(restore.generation()));
        }
        return bytes.putInt(checksum(bytes.array())).array();
    }

    /** An {@link IllegalArgumentException} says why the bytes are no state. */
    public static SealState parse(byte[] all) {
        ByteBuffer bytes = ByteBuffer.wrap(all);
        if (all.length < FIXED_LENGTH || bytes.getInt(all.length - Integer.BYTES) != checksum(all)) {
            throw new IllegalArgumentException("it does not match its checksum");
        }
        int format = bytes.getInt();
        if (format != FORMAT && format != RESTORED_FORMAT) {
            throw new IllegalArgumentException("a newer release wrote it");
        }
        long position = bytes.getLong();
        long runningHash = bytes.getLong();
        long logTimeNs = bytes.getLong();
        long saltCheck = bytes.getLong();
        long paths = bytes.getLong();
        SignedCheckpoint checkpoint = SignedCheckpoint.parse(new String(part(bytes), StandardCharsets.UTF_8));
        Checkpoint place = new Checkpoint(position, checkpoint.size() + 1, runningHash);
        BitSet sizes = BitSet.valueOf(part(bytes));
        byte[] open = part(bytes);
        int number = format == FORMAT ? numberOf(checkpoint) : bytes.getInt();
        List<SealedRestore> restores = new ArrayList<>();
        while (bytes.remaining() > 2 * Long.BYTES) {
            restores.add(new SealedRestore(bytes.getLong(), bytes.getLong()));
        }
        return new SealState(
                checkpoint, place, logTimeNs, saltCheck, paths, sizes, open, number, List.copyOf(restores));
    }

    private static byte[] part(ByteBuffer bytes) {
        int length = bytes.getInt();
        if (length < 0 || length > bytes.remaining() - Integer.BYTES) {
            throw new IllegalArgumentException("it is truncated");
        }
        byte[] part = new byte[length];
        bytes.get(part);
        return part;
    }

    private static int checksum(byte[] all) {
        CRC32C checksum = new CRC32C();
        checksum.update(all, 0, all.length - Integer.BYTES);
        return (int) checksum.getValue();
    }
}

package org.tallystick.archive.proof;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.zip.CRC32C;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.client.seal.TreeHasher;

/**
 * The file {@code state} of a seal: the newest checkpoint, and all that is needed to go on from it without old events.
 * Replacing this file is what makes a checkpoint count.
 *
 * @param place       in the event stream, after the last sealed event
 * @param logTimeNs   of that event
 * @param saltCheck   tells whether a salt is this seal's; see {@link #checkOf}
 * @param paths       how many records of the file {@code paths} count
 * @param signedSizes the sizes of the checkpoints that end in the open tile, modulo the size of a tile
 * @param openHashes  of the leaves of the open tile
 */
public record SealState(
        SignedCheckpoint checkpoint,
        Checkpoint place,
        long logTimeNs,
        long saltCheck,
        long paths,
        BitSet signedSizes,
        byte[] openHashes) {
    private static final int FORMAT = 1;
    private static final int FIXED_LENGTH = 5 * Integer.BYTES + 5 * Long.BYTES;

    /** Part of a cryptographic hash, so it tells nothing about the salt. */
    public static long checkOf(byte[] salt) {
        return ByteBuffer.wrap(new TreeHasher().node(salt, salt)).getLong();
    }

    public long size() {
        return checkpoint.size();
    }

    public byte[] bytes() {
        byte[] text = checkpoint.text().getBytes(StandardCharsets.UTF_8);
        byte[] sizes = signedSizes.toByteArray();
        ByteBuffer bytes = ByteBuffer.allocate(FIXED_LENGTH + text.length + sizes.length + openHashes.length)
                .putInt(FORMAT)
                .putLong(place.position())
                .putLong(place.runningHash())
                .putLong(logTimeNs)
                .putLong(saltCheck)
                .putLong(paths);
        bytes.putInt(text.length).put(text).putInt(sizes.length).put(sizes);
        bytes.putInt(openHashes.length).put(openHashes);
        return bytes.putInt(checksum(bytes.array())).array();
    }

    /** An {@link IllegalArgumentException} says why the bytes are no state. */
    static SealState parse(byte[] all) {
        ByteBuffer bytes = ByteBuffer.wrap(all);
        if (all.length < FIXED_LENGTH || bytes.getInt(all.length - Integer.BYTES) != checksum(all)) {
            throw new IllegalArgumentException("it does not match its checksum");
        }
        if (bytes.getInt() != FORMAT) {
            throw new IllegalArgumentException("a newer release wrote it");
        }
        long position = bytes.getLong();
        long runningHash = bytes.getLong();
        long logTimeNs = bytes.getLong();
        long saltCheck = bytes.getLong();
        long paths = bytes.getLong();
        SignedCheckpoint checkpoint = SignedCheckpoint.parse(new String(part(bytes), StandardCharsets.UTF_8));
        Checkpoint place = new Checkpoint(position, checkpoint.size() + 1, runningHash);
        return new SealState(checkpoint, place, logTimeNs, saltCheck, paths, BitSet.valueOf(part(bytes)), part(bytes));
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

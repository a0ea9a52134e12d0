package org.tallystick.archive.proof;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.client.seal.SealException;
import org.tallystick.client.seal.TreeHasher;
import org.tallystick.codecs.keys.VerifyingKey;

/**
 * The parts of an origin, {@code NAME/id-ID/CLUSTER-ID/GENERATION}. Salt and history determine a tree, and the origin names
 * both, so it can never get a second tree.
 *
 * @param id         a hash of the public key and the salt; null for a seal of an earlier release
 * @param generation of the exchange's last restore; before the first, the seal's own number
 */
public record SealOrigin(String name, String id, long clusterId, long generation) {
    private static final int ID_BYTES = 6;
    private static final Pattern FORM = Pattern.compile("(.+?)(?:/id-([0-9a-f]{12}))?/([0-9a-f]{16})/([0-9]{1,18})");

    public static boolean isValid(String text) {
        return FORM.matcher(text).matches();
    }

    /** A {@link SealException} if no sealer has written it. */
    public static SealOrigin parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new SealException("expected an origin that ends with /CLUSTER-ID/GENERATION");
        }
        return new SealOrigin(
                parts.group(1),
                parts.group(2),
                Long.parseUnsignedLong(parts.group(3), 16),
                Long.parseLong(parts.group(4)));
    }

    public static String idOf(VerifyingKey key, byte[] salt) {
        return HexFormat.of().formatHex(new TreeHasher().node(key.raw(), salt), 0, ID_BYTES);
    }

    /** Rejects a record of another exchange. Its id is 0 if it is not known. */
    public void requireCluster(long recordedId) {
        if (recordedId != 0 && recordedId != clusterId) {
            throw new NoProofException(
                    NoProofException.Reason.SEAL_MISMATCH,
                    String.format(
                            "the seal %s is of another exchange: of cluster %016x, and the record is of cluster %016x."
                                    + " Name this exchange's seal with --seal",
                            this, clusterId, recordedId));
        }
    }

    @Override
    public String toString() {
        return name + (id == null ? "" : "/id-" + id) + '/' + HexFormat.of().toHexDigits(clusterId) + '/' + generation;
    }
}

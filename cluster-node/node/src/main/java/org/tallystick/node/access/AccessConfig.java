package org.tallystick.node.access;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.node.Member;
import org.tallystick.node.throttle.MessageRates;

/**
 * A node's settings about who may send to it, and how much.
 *
 * @param requireKeys   whether names alone are refused; null to do so beyond loopback. Settings give true
 * @param bootstrapKeys administer the exchange without being registered
 * @param nodeKey       with which the nodes prove themselves to each other; may be null
 * @param rates         of messages that a leader lets through
 */
public record AccessConfig(
        Boolean requireKeys, List<VerifyingKey> bootstrapKeys, SigningKey nodeKey, MessageRates rates) {
    public static final AccessConfig DEFAULT = new AccessConfig(null, List.of(), null, MessageRates.DEFAULT);

    /** Whether names alone are refused at an address; null stands for shared memory. */
    public boolean areKeysRequired(Member self) {
        try {
            return requireKeys == null
                    ? self != null && !InetAddress.getByName(self.host()).isLoopbackAddress()
                    : requireKeys;
        } catch (UnknownHostException e) {
            return true;
        }
    }

    /** Throws an {@link IllegalStateException} where keys are required, and the node has none. */
    public void check(Member self) {
        if (areKeysRequired(self) && (bootstrapKeys.isEmpty() || nodeKey == null)) {
            throw new IllegalStateException(
                    "a node needs two keys, and " + (bootstrapKeys.isEmpty() ? "bootstrapKey" : "nodeKey")
                            + " is not set. Run 'tally keys new operator.key' and 'tally keys new nodes.key'. On every member, set"
                            + " bootstrapKey to the public key of the first, and nodeKey to the path of the second"
                            + " (docs/operating/keys.md)");
        }
    }

    /** Which holds, for whoever starts a node. */
    public static String describe(boolean areKeysRequired) {
        return areKeysRequired
                ? "every client needs a key"
                : "clients are not authenticated unless their participant has a key";
    }
}

package org.tallystick.archive.restore;

import java.util.Set;
import java.util.TreeSet;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.node.storage.Recording;

/**
 * What a log shows of who was admitted, for a backup that has no settings.
 *
 * @param admitsNames   whether its last leader admitted a client without a key
 * @param bootstrapKeys public keys that connected as bootstrap keys, in hexadecimal digits
 */
public record LoggedAccess(boolean admitsNames, Set<String> bootstrapKeys) {
    /** Reads the whole log. */
    public static LoggedAccess of(NodeSource source) {
        // Before that, the log has only the name of a client that proved a key.
        long keysFrom = EventReader.firstPositionOf(Rules.Feature.KEYS, source);
        boolean admitsNames = false;
        Set<String> keys = new TreeSet<>();
        Recording log = source.log();
        try (LogReader reader = new LogReader(source.frames(log), Long.MAX_VALUE, () -> false)) {
            LogEntry entry = new LogEntry();
            while (reader.next(entry)) {
                if (entry.kind() == LogEntry.Kind.NEW_TERM) {
                    admitsNames = false;
                } else if (entry.kind() == LogEntry.Kind.CONNECTION_OPENED) {
                    KeyPrincipal proof = entry.proof();
                    if (proof == null) {
                        admitsNames |= entry.position() > keysFrom
                                && !NodePrincipal.isReserved(entry.bytes()
                                        .getStringWithoutLengthAscii(
                                                0, entry.bytes().capacity()));
                    } else if (proof.isBootstrap()) {
                        keys.add(proof.publicKey());
                    }
                }
            }
        }
        return new LoggedAccess(admitsNames, keys);
    }
}

package org.tallystick.codecs.schema;

/**
 * A message that clients send, as the {@link DataDictionary} has it.
 *
 * @param message its template and fields
 * @param kind    how the exchange answers it
 * @param roles   bits of the key roles of which any one allows it
 * @param rules   the version of the rules that brought it
 */
public record CommandDefinition(WireMessage message, Kind kind, int roles, int rules) {
    /** How the exchange answers a command. */
    public enum Kind {
        /** It takes no sequence number, and gets a message of the session layer. */
        SESSION,
        /** It gets reports of its own. */
        ORDER,
        /** An {@code AdminReport} tells whether it was applied. */
        ADMIN
    }
}

package org.tallystick.codecs.schema;

import java.util.List;

/**
 * A message that clients send, as the {@link DataDictionary} has it. A name is null where an interface lacks the
 * command.
 *
 * @param message     its template and fields
 * @param kind        how the exchange responds to it
 * @param roles       bits of the key roles of which any one allows it
 * @param rules       the version of the rules that brought it
 * @param flow        its action in flow files
 * @param terminal    its group and its name in the terminal, with a blank between
 * @param http        the path of its route
 * @param description what an operator command does, in a sentence without a full stop; null for other messages
 * @param parameters  of an operator command, in the order of its fields; empty for other messages
 */
public record CommandDefinition(
        WireMessage message,
        Kind kind,
        int roles,
        int rules,
        String flow,
        String terminal,
        String http,
        String description,
        List<CommandParameter> parameters) {
    /** How the exchange responds to a command. */
    public enum Kind {
        /** It takes no sequence number, and gets a message of the session layer. */
        SESSION,
        /** It gets reports of its own. */
        ORDER,
        /** An {@code AdminReport} states whether it was applied. */
        ADMIN
    }

    /** The first parameter of a kind, or null. */
    public CommandParameter first(FieldKind fieldKind) {
        return parameters.stream()
                .filter(each -> each.kind() == fieldKind)
                .findFirst()
                .orElse(null);
    }

    /** The parameter of a field of the message; an {@link IllegalArgumentException} if there is none. */
    public CommandParameter parameter(String field) {
        return parameters.stream()
                .filter(each -> each.wire().name().equals(field))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(message.name() + " has no parameter " + field));
    }
}

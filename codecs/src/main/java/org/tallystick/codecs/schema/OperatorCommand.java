package org.tallystick.codecs.schema;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.entry.MessageHeaderEncoder;

/**
 * An operator command of the {@link DataDictionary} with its values. Every interface encodes its commands with it.
 *
 * <pre>{@code
 * session.command(OperatorCommand.of("SelfTradeDefaultRequest")
 *         .set("participantId", 2)
 *         .set("selfTradePrevention", "decrement"));
 * }</pre>
 *
 * <p>Instruments, participants, accounts and sessions are numbers. Prices and quantities are in the smallest unit of the
 * instrument's decimals. A value that its field cannot hold is an {@link IllegalArgumentException}.
 */
public final class OperatorCommand {
    /** The number of a parameter that is left out. */
    public static final long ABSENT = Long.MIN_VALUE;

    private final CommandDefinition definition;
    private final Map<CommandParameter, Long> numbers = new HashMap<>();
    private final Map<CommandParameter, String> texts = new HashMap<>();

    /** Begins a command without values. */
    public OperatorCommand(CommandDefinition definition) {
        if (definition.description() == null) {
            throw new IllegalArgumentException(definition.message().name() + " is not an operator command");
        }
        this.definition = definition;
    }

    /** Begins the command that has this name in the schema. */
    public static OperatorCommand of(String message) {
        return new OperatorCommand(DataDictionary.operatorCommand(message));
    }

    /** Which command it is. */
    public CommandDefinition definition() {
        return definition;
    }

    /** Sets a field, by its name in the schema, to a number or to {@link #ABSENT}. */
    public OperatorCommand set(String field, long number) {
        return set(definition.parameter(field), number);
    }

    /** Sets a field, by its name in the schema, to a word, an ISO-8601 time, a text or a whole number. */
    public OperatorCommand set(String field, String text) {
        return set(definition.parameter(field), text);
    }

    /** Sets one of its parameters to a number or to {@link #ABSENT}. */
    public OperatorCommand set(CommandParameter parameter, long number) {
        if (number == ABSENT) {
            numbers.remove(parameter);
        } else if (parameter.allows(number)) {
            numbers.put(parameter, number);
        } else {
            throw new IllegalArgumentException(parameter.problem(number));
        }
        return this;
    }

    /** Sets one of its parameters to a word, an ISO-8601 time, a text or a whole number. */
    public OperatorCommand set(CommandParameter parameter, String text) {
        if (parameter.kind() != FieldKind.TEXT) {
            long number = parameter.parse(text);
            if (number != ABSENT) {
                return set(parameter, number);
            }
        } else if (text.length() <= parameter.wire().length() && text.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            texts.put(parameter, text);
            return this;
        }
        throw new IllegalArgumentException(parameter.problem(text));
    }

    /** The number of a parameter; {@link #ABSENT} where it is left out or is a text. */
    public long number(CommandParameter parameter) {
        return numbers.getOrDefault(parameter, ABSENT);
    }

    /** The value of a parameter as {@link #set(CommandParameter, String)} reads it; null where it is left out. */
    public String text(CommandParameter parameter) {
        return numbers.containsKey(parameter) ? parameter.format(number(parameter)) : texts.get(parameter);
    }

    /** Another command with the same values. */
    public OperatorCommand copy() {
        OperatorCommand copy = new OperatorCommand(definition);
        copy.numbers.putAll(numbers);
        copy.texts.putAll(texts);
        return copy;
    }

    /**
     * Writes the message, whose command header stays to be filled.
     *
     * @return its length in bytes, SBE header included
     * @throws IllegalArgumentException where a required parameter is left out
     */
    public int encode(MutableDirectBuffer buffer, int offset) {
        WireMessage message = definition.message();
        int blockLength = message.fields().stream().mapToInt(WireField::length).sum();
        int body = offset + MessageHeaderEncoder.ENCODED_LENGTH;
        new MessageHeaderEncoder()
                .wrap(buffer, offset)
                .blockLength(blockLength)
                .templateId(message.templateId())
                .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                .version(oldestVersion(message));
        buffer.setMemory(body, blockLength, (byte) 0);
        for (CommandParameter parameter : definition.parameters()) {
            WireField field = parameter.wire();
            if (!parameter.isOptional() && text(parameter) == null) {
                throw new IllegalArgumentException(message.name() + " needs " + field.name());
            }
            if (field.kind() == FieldKind.TEXT) {
                buffer.putStringWithoutLengthAscii(body + field.offset(), texts.getOrDefault(parameter, ""));
            } else {
                field.put(buffer, body, numbers.getOrDefault(parameter, parameter.absent()));
            }
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
    }

    /** As the generated encoders do, it states version 0 unless a later version has appended fields to the message. */
    private static int oldestVersion(WireMessage message) {
        List<WireField> fields = message.fields();
        int last = message.since(fields.get(fields.size() - 1));
        return last == message.since(fields.get(0)) ? 0 : last;
    }
}

package org.tallystick.codecs.schema;

import static org.tallystick.codecs.schema.internal.DictionaryRows.COMMAND;
import static org.tallystick.codecs.schema.internal.DictionaryRows.FIELD;
import static org.tallystick.codecs.schema.internal.DictionaryRows.FILE;
import static org.tallystick.codecs.schema.internal.DictionaryRows.ROWS;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.internal.DictionaryRows;
import org.tallystick.codecs.types.OrderField;

/**
 * The one table of order fields and commands, {@code sbe/dictionary.txt}: kind, role, version, and the name in each
 * interface. Validation and all interfaces read it.
 */
public final class DataDictionary {
    private static final String KIND = "kind";
    private static final String ROLE = "role";
    private static final String RULES = "rules";

    private static final WireSchema SCHEMA = WireSchema.orderEntry();
    private static final Map<String, WireField> ENTERED = SCHEMA.parts("orderEntry");
    private static final Map<String, WireField> REPORTED = SCHEMA.parts("orderTerms");
    private static final List<FieldDefinition> FIELDS = ROWS.stream()
            .filter(row -> row.containsKey(FIELD))
            .map(DataDictionary::toField)
            .toList();
    private static final List<FieldDefinition> TAGGED =
            FIELDS.stream().filter(FieldDefinition::isTagged).toList();
    private static final List<CommandDefinition> COMMANDS = ROWS.stream()
            .filter(row -> row.containsKey(COMMAND))
            .map(DataDictionary::toCommand)
            .toList();
    private static final CommandDefinition[] BY_TEMPLATE = byTemplate();

    private DataDictionary() {}

    /** All fields of an order, in the order of the table. */
    public static List<FieldDefinition> fields() {
        return FIELDS;
    }

    /** The fields that travel as tagged order attributes. */
    public static List<FieldDefinition> taggedFields() {
        return TAGGED;
    }

    /** The field that has this name in the schemas, or null. */
    public static FieldDefinition field(String name) {
        return FIELDS.stream()
                .filter(field -> field.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** The field that a rejection names, or null. */
    public static FieldDefinition field(OrderField named) {
        return FIELDS.stream()
                .filter(field -> WireSchema.snake(field.name()).equalsIgnoreCase(named.name()))
                .findFirst()
                .orElse(null);
    }

    /** All messages that clients send, in the order of the table. */
    public static List<CommandDefinition> commands() {
        return COMMANDS;
    }

    /** The command of a template, or null where clients send no such message. */
    public static CommandDefinition command(int templateId) {
        return templateId >= 0 && templateId < BY_TEMPLATE.length ? BY_TEMPLATE[templateId] : null;
    }

    /** The commands that the interfaces offer without code of their own, in the order of the table. */
    public static List<CommandDefinition> operatorCommands() {
        return COMMANDS.stream()
                .filter(command -> command.description() != null)
                .toList();
    }

    /** The operator command that has this name in the schema; an {@link IllegalArgumentException} if there is none. */
    public static CommandDefinition operatorCommand(String message) {
        return operatorCommands().stream()
                .filter(command -> command.message().name().equals(message))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no operator command " + message));
    }

    private static CommandDefinition[] byTemplate() {
        CommandDefinition[] commands = new CommandDefinition[SCHEMA.templates()];
        for (CommandDefinition command : COMMANDS) {
            commands[command.message().templateId()] = command;
        }
        return commands;
    }

    private static FieldDefinition toField(Map<String, String> row) {
        String name = row.get(FIELD);
        WireField entered = ENTERED.get(name);
        WireField reported = REPORTED.get(name);
        WireField fixed = entered == null ? reported : entered;
        if (fixed != null && !fixed.typeName().replace("Optional", "").equals(row.get(KIND))) {
            throw new IllegalStateException(FILE + ": the schema gives " + name + " the kind " + fixed.typeName());
        }
        return new FieldDefinition(
                fixed == null ? SCHEMA.taggedValue(name, row.get(KIND)) : fixed,
                reported,
                fixed == null ? constant(OrderField.class, WireSchema.snake(name)) : null,
                constant(FieldDefinition.Role.class, row.get(ROLE)),
                Integer.parseInt(row.get(RULES)),
                row.get("fix"),
                row.get("flow"),
                row.get("terminal"),
                row.get("json"),
                row.get("http"),
                row.get("export"),
                row.get("noun"),
                row.get("description"));
    }

    private static CommandDefinition toCommand(Map<String, String> row) {
        WireMessage message = SCHEMA.message(row.get(COMMAND));
        String description = row.get("description");
        return new CommandDefinition(
                message,
                constant(CommandDefinition.Kind.class, row.get(KIND)),
                roles(row.get(ROLE)),
                Integer.parseInt(row.get(RULES)),
                row.get("flow"),
                row.get("terminal"),
                row.get("http"),
                description,
                description == null ? List.of() : CommandParameters.of(message, DictionaryRows::parameter));
    }

    private static int roles(String words) {
        if (words == null) {
            return 0;
        }
        return "any".equals(words)
                ? KeyRole.KNOWN
                : KeyRole.bits(Stream.of(words.split(" "))
                        .map(word -> constant(KeyRole.class, word))
                        .toList());
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String word) {
        String name = word.toUpperCase(Locale.ROOT);
        return Stream.of(type.getEnumConstants())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(FILE + ": " + type.getSimpleName() + " has no " + name));
    }
}

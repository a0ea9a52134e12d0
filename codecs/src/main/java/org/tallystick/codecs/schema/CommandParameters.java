package org.tallystick.codecs.schema;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Makes the parameters of an operator command from the fields of its message. */
final class CommandParameters {
    private CommandParameters() {}

    /** {@code rows} gives the cells of a row of the dictionary's parameters, or none. */
    static List<CommandParameter> of(WireMessage message, Function<String, Map<String, String>> rows) {
        return message.fields().stream()
                .filter(field -> !"commandHeader".equals(field.typeName()))
                .map(field -> parameter(message, field, rows))
                .toList();
    }

    private static CommandParameter parameter(
            WireMessage message, WireField field, Function<String, Map<String, String>> rows) {
        String path = message.name() + '.' + field.name();
        FieldKind kind = field.kind();
        if (kind == FieldKind.GROUP || kind == FieldKind.COMPOSITE) {
            throw new IllegalStateException(path + " is a group or a composite, which no operator command may have");
        }
        Map<String, String> names = new HashMap<>(rows.apply(field.name()));
        names.putAll(rows.apply(path));
        String snake = WireSchema.snake(field.name());
        WireSchema schema = WireSchema.orderEntry();
        String description = schema.description(field);
        CommandParameter parameter = new CommandParameter(
                field,
                schema.isOptional(field) || field.mayBeEmpty(),
                names.getOrDefault("flow", snake),
                names.getOrDefault("terminal", snake.replace('_', '-')),
                names.getOrDefault("http", field.name()),
                description.isEmpty()
                        ? names.getOrDefault("description", "The " + snake.replace('_', ' '))
                        : description);
        WireField instrument = message.field(message.field("assetId") == null ? "instrumentId" : "assetId");
        if (parameter.isAmount() && (instrument == null || instrument.offset() > field.offset())) {
            throw new IllegalStateException(
                    path + " needs an instrumentId or an assetId before it, which gives its decimals");
        }
        return parameter;
    }
}

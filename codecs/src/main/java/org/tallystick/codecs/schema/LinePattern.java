package org.tallystick.codecs.schema;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.tallystick.codecs.schema.internal.Resources;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.Topic;

/**
 * The form of a message's line, as {@code message-lines.txt} has it. Others are fields that it does not name. The entry is the
 * form of its group's entries, and null where the file has none.
 */
record LinePattern(Scale.Source scale, List<Part> parts, List<Part> others, List<Tagged> tagged, LinePattern entry) {
    private static final String FILE = "/sbe/message-lines.txt";
    private static final String VALUE = "value ";
    private static final String TOPIC = "topic ";
    private static final String COMMANDS = "{operatorCommands}";
    private static final String LEFT_OUT = " - ";
    private static final String BOUND = "badFieldBound";

    enum How {
        /** As its kind says. */
        PLAIN,
        /** Not at all: it has to have the operand's value. */
        TEST,
        /** Only where another field has another value. */
        OTHER,
        /** With as many decimals as another field says. */
        DIGITS,
        /** As the field for which a command was refused. */
        BOUND
    }

    /** A piece of a line: text, a field, a choice of the first whole one, or the parts of a group's entry. */
    record Part(
            byte[] text,
            WireField field,
            FieldKind kind,
            byte[][] names,
            How how,
            long operand,
            WireField other,
            List<List<Part>> choices) {}

    /** A tagged term that an order of the message may have. */
    record Tagged(int leg, OrderField tag, Part part) {}

    private static final Map<String, String> LINES = new HashMap<>();
    private static final Map<String, String> VALUES = new HashMap<>();
    private static final Map<String, Topic> TOPICS = new HashMap<>();

    static {
        for (String line : Resources.text(LinePattern.class, FILE).lines().toList()) {
            if (line.startsWith(VALUE)) {
                int name = line.lastIndexOf(' ');
                VALUES.put(line.substring(VALUE.length(), name), line.substring(name + 1));
            } else if (line.startsWith(TOPIC)) {
                String[] words = line.substring(TOPIC.length()).split(" ");
                for (int i = 1; i < words.length; i++) {
                    TOPICS.put(words[i], Topic.valueOf(words[0]));
                }
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                int name = line.indexOf(' ');
                LINES.put(line.substring(0, name), line.substring(name + 1));
            }
        }
    }

    /** Topic of a client's message; null where the file does not say it. */
    static Topic topic(String message) {
        return TOPICS.get(message);
    }

    static LinePattern[] of(WireSchema schema) {
        LinePattern[] patterns = new LinePattern[schema.templates()];
        for (WireMessage message : schema.messages()) {
            String line = LINES.getOrDefault(
                    message.name(), WireSchema.snake(message.name()).toUpperCase(Locale.ROOT));
            patterns[message.templateId()] = new Parser(message, line).pattern();
        }
        return patterns;
    }

    /** The parts that show one field, or a composite as the line of its type says. */
    static List<Part> field(WireMessage message, String name) {
        Parser parser = new Parser(message, '{' + name + '}');
        return parser.sequence(parser.line.length());
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static final class Parser {
        private final WireMessage message;
        private final String line;
        private final Set<WireField> named = new HashSet<>();
        private int at;

        Parser(WireMessage message, String line) {
            this.message = message;
            this.line = withComposites(message, line.contains(COMMANDS) ? line.replace(COMMANDS, refusals()) : line);
        }

        private static String refusals() {
            StringJoiner choices = new StringJoiner("|");
            for (CommandDefinition command : DataDictionary.operatorCommands()) {
                String name = command.message().name();
                String word = command.flow() == null ? WireSchema.snake(name).toUpperCase(Locale.ROOT) : command.flow();
                FieldKind kind = command.parameters().isEmpty()
                        ? FieldKind.NUMBER
                        : command.parameters().get(0).kind();
                String entity = kind == FieldKind.INSTRUMENT ? "{entityId:instrument}" : kind.label() + "{entityId}";
                choices.add("{refTemplateId=" + name + "}" + word + "_REJECTED[ " + entity + "]");
            }
            return choices.toString();
        }

        /** Puts the line of its type in the place of each composite. */
        private static String withComposites(WireMessage message, String line) {
            String whole = line;
            for (WireField field : message.fields()) {
                if (field.kind() == FieldKind.COMPOSITE && LINES.containsKey(field.typeName())) {
                    String parts = LINES.get(field.typeName()).replace("{.", "{" + field.name() + ".");
                    whole = whole.replace("{" + field.name() + "}", parts);
                }
            }
            return whole;
        }

        private static long valueOf(WireField field, String text) {
            return switch (field.kind()) {
                case TEMPLATE -> WireSchema.orderEntry().message(text).templateId();
                case ENUM -> field.names().indexOf(text);
                default -> Long.parseLong(text);
            };
        }

        LinePattern pattern() {
            int leftOut = line.lastIndexOf(LEFT_OUT);
            int end = leftOut < 0 ? line.length() : leftOut;
            List<Part> parts = sequence(end);
            if (leftOut >= 0) {
                for (String name : line.substring(leftOut + LEFT_OUT.length()).split(" ")) {
                    WireField field = field(name);
                    named.add(field);
                    named.addAll(field.parts());
                }
            }
            List<Part> others = new ArrayList<>();
            for (WireField field : message.fields()) {
                boolean isHeader = field.typeName().endsWith("Header");
                for (WireField each : field.kind() == FieldKind.COMPOSITE ? field.parts() : List.of(field)) {
                    if (!isHeader && each.kind() != FieldKind.TOKEN && !named.contains(each)) {
                        others.add(
                                part(each, " " + WireSchema.snake(each.name()) + "=", each.kind(), How.PLAIN, 0, null));
                    }
                }
            }
            return new LinePattern(
                    new Scale.Source(message),
                    parts,
                    List.copyOf(others),
                    message.hasTaggedTerms() ? tagged() : List.of(),
                    entry());
        }

        private LinePattern entry() {
            WireMessage entry = message.entry();
            return entry == null || !LINES.containsKey(entry.name())
                    ? null
                    : new Parser(entry, LINES.get(entry.name())).pattern();
        }

        /** Those of a pair or bracket are named behind their order. */
        private List<Tagged> tagged() {
            List<WireField> orders = message.orderEntries();
            List<Tagged> tagged = new ArrayList<>();
            for (int leg = 0; leg < Math.max(1, orders.size()); leg++) {
                String order = orders.size() > 1 ? orders.get(leg).name() + '.' : "";
                for (FieldDefinition field : DataDictionary.taggedFields()) {
                    String text = " " + WireSchema.snake(order + field.name()) + "=";
                    tagged.add(new Tagged(
                            leg,
                            field.tag(),
                            part(field.wire(), text, field.wire().kind(), How.PLAIN, 0, null)));
                }
            }
            return List.copyOf(tagged);
        }

        private List<Part> sequence(int end) {
            List<Part> parts = new ArrayList<>();
            while (at < end && line.charAt(at) != '|' && line.charAt(at) != ']') {
                int begin = at;
                if (line.charAt(at) == '[') {
                    parts.add(choice(end));
                } else if (line.charAt(at) == '{') {
                    at = line.indexOf('}', at) + 1;
                    parts.add(reference(line.substring(begin + 1, at - 1)));
                } else {
                    while (at < end && "[]|{".indexOf(line.charAt(at)) < 0) {
                        at++;
                    }
                    parts.add(new Part(
                            ascii(line.substring(begin, at)), null, null, null, How.PLAIN, 0, null, List.of()));
                }
            }
            return List.copyOf(parts);
        }

        private Part choice(int end) {
            List<List<Part>> choices = new ArrayList<>();
            do {
                at++;
                choices.add(sequence(end));
            } while (line.charAt(at) == '|');
            at++;
            return new Part(null, null, null, null, How.PLAIN, 0, null, choices);
        }

        private Part reference(String text) {
            String[] words = text.split("(?=[:=!*])", 2);
            WireField field = field(words[0]);
            named.add(field);
            if (words.length == 1) {
                return part(field, "", field.kind(), BOUND.equals(field.name()) ? How.BOUND : How.PLAIN, 0, null);
            }
            String operand = words[1].substring(1);
            return switch (words[1].charAt(0)) {
                case '=' -> part(field, "", field.kind(), How.TEST, valueOf(field, operand), null);
                case '!' -> part(field, "", field.kind(), How.OTHER, 0, field(operand));
                case '*' -> part(field, "", field.kind(), How.DIGITS, 0, field(operand));
                default -> shownAs(field, operand);
            };
        }

        private Part shownAs(WireField field, String how) {
            Part plain = part(field, "", field.kind(), How.PLAIN, 0, null);
            byte[][] names = plain.names();
            FieldKind kind = switch (how) {
                case "number" -> FieldKind.NUMBER;
                case "id" -> FieldKind.ORDER;
                case "instrument" -> FieldKind.INSTRUMENT;
                case "participant" -> FieldKind.PARTICIPANT;
                default -> FieldKind.ENUM;
            };
            if (how.equals("message")) {
                names = new byte[WireSchema.orderEntry().templates()][];
                for (WireMessage each : WireSchema.orderEntry().messages()) {
                    names[each.templateId()] = ascii(each.name());
                }
            } else if (how.equals("lower")) {
                for (int i = 0; i < names.length; i++) {
                    names[i] = names[i] == null
                            ? null
                            : ascii(new String(names[i], StandardCharsets.US_ASCII).toLowerCase(Locale.ROOT));
                }
            } else if (kind == FieldKind.ENUM) {
                String[] words = how.split("/");
                names = new byte[][] {ascii(words[0]), ascii(words[1])};
            }
            return new Part(null, field, kind, names, How.PLAIN, 0, null, List.of());
        }

        private Part part(WireField field, String text, FieldKind kind, How how, long operand, WireField other) {
            byte[][] names = new byte[field.names().size()][];
            for (int i = 0; i < names.length; i++) {
                String name = field.names().get(i);
                if (name != null) {
                    String plain =
                            kind == FieldKind.SET ? WireSchema.snake(name).toUpperCase(Locale.ROOT) : name;
                    String shown = VALUES.getOrDefault(field.typeName() + " " + name, plain);
                    names[i] = shown.equals("-") ? new byte[0] : ascii(shown);
                }
            }
            List<List<Part>> entry = kind == FieldKind.GROUP
                    ? List.of(field.parts().stream()
                            .map(each -> part(each, "", each.kind(), How.PLAIN, 0, null))
                            .toList())
                    : List.of();
            return new Part(ascii(text), field, kind, names, how, operand, other, entry);
        }

        /** A field by its name, or by that of a composite and of its part. */
        private WireField field(String name) {
            int dot = name.indexOf('.');
            List<WireField> fields = new ArrayList<>(message.fields());
            if (dot < 0) {
                fields.addAll(message.flatFields());
            } else {
                fields = field(name.substring(0, dot)).parts();
            }
            for (WireField each : fields) {
                if (each.name().equals(name.substring(dot + 1))) {
                    return each;
                }
            }
            throw new IllegalStateException(message.name() + " has no field " + name + ", which " + FILE + " names");
        }
    }
}

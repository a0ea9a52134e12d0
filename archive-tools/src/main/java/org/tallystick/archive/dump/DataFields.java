package org.tallystick.archive.dump;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.ByteText;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.Scale;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.OrderField;

/**
 * Writes the fields of messages as members of a JSON object, or as columns of CSV that all wanted messages share.
 *
 * <p>It copies prepared keys, which takes 0.7 µs for a row of 600 bytes. Jackson's generator takes 1.2 µs, also with
 * prepared names. A whole row of {@code log dump} takes 1.5 µs, so the generator would slow it by a third.
 */
final class DataFields {
    private static final String ID = "Id";

    /** The first order of a pair or a bracket has the columns of a single order. */
    private static final List<String> ORDER_PREFIXES = List.of("", "second_", "third_");

    /** The composites whose JSON objects also have the tagged terms. */
    private static final Set<String> TERMS_TYPES = Set.of("orderEntry", "orderTerms");

    private enum What {
        VALUE,
        /** What its number stands for. */
        NAME,
        NANOSECONDS
    }

    /** A tagged term of one order of a message. */
    private record Term(OrderField tag, int leg) {}

    /** A value of a message: its name in JSON and its column in CSV. The term is null for a field of the block. */
    private record Value(String name, String column, WireField field, What what, Term term) {}

    /** A value with the text in front of it, the names of its enumeration or set, and the values of a group's entry. */
    private record Cell(byte[] before, WireField field, What what, Term term, byte[][] names, Layout entry) {}

    private record Layout(WireMessage message, Scale.Source scale, Cell[] cells, byte[] end) {}

    private final DumpFormat format;
    private final boolean isJson;
    private final Names names;
    private final Scale scale;
    private final MessageLines lines;
    private final byte[][] templates;
    private final List<String> columns = new ArrayList<>();

    /** By version of the schema and template: a message shows the fields of its own version. */
    private final Layout[][] layouts;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    DataFields(DumpFormat format, WireSchema schema, Names names, DumpFilter filter) {
        this.format = format;
        this.isJson = format == DumpFormat.JSONL;
        this.names = names;
        this.scale = new Scale(names);
        this.lines = new MessageLines(schema, names);
        this.templates = new byte[WireSchema.orderEntry().templates()][];
        WireSchema.orderEntry().messages().forEach(each -> templates[each.templateId()] = quoted(each.name()));
        this.layouts = new Layout
                [1
                        + schema.messages().stream()
                                .flatMap(message -> message.sinceVersions().values().stream())
                                .reduce(0, Math::max)]
                [schema.templates()];
        List<WireMessage> wanted = schema.messages().stream()
                .filter(message -> schema.topicOf(message) != null)
                .filter(message -> filter.mayWant(schema.topicOf(message), message.name()))
                .toList();
        columns.addAll(columnsOf(wanted, layouts.length));
        for (int version = 0; version < layouts.length; version++) {
            for (WireMessage message : wanted) {
                int least = message.sinceVersions().values().stream()
                        .reduce(Math::min)
                        .orElse(0);
                layouts[version][message.templateId()] =
                        layout(message, values(message, Math.max(version, least)), false);
            }
        }
    }

    /** Columns keep their places for ever: those of a later version come behind, and each version begins with its tagged terms. */
    private static Set<String> columnsOf(List<WireMessage> messages, int versions) {
        Set<String> found = new LinkedHashSet<>();
        for (int version = 0; version < versions; version++) {
            List<Value> values = new ArrayList<>();
            for (WireMessage message : messages) {
                values.addAll(values(message, version));
            }

            BitSet tags = WireSchema.orderEntry().valuesIn("OrderField", version);
            for (FieldDefinition field : DataDictionary.taggedFields()) {
                if (version == versions - 1 || tags.get(field.tag().value())) {
                    values.stream()
                            .filter(value -> value.term != null && value.term.tag == field.tag())
                            .forEach(value -> found.add(value.column));
                }
            }
            values.stream().filter(value -> value.term == null).forEach(value -> found.add(value.column));
        }
        return found;
    }

    private static List<Value> values(WireMessage message, int version) {
        List<Value> values = new ArrayList<>();

        boolean hasSymbol = message.field("symbol") != null;
        for (WireField field : message.fields()) {
            if (message.since(field) > version) {
                break;
            }
            if (field.kind() == FieldKind.COMPOSITE) {
                String prefix = prefix(message, field);
                field.parts().forEach(part -> add(values, field.name() + '.', prefix, part, hasSymbol, null));
                if (version >= TaggedTerms.VERSION
                        && message.hasTaggedTerms()
                        && TERMS_TYPES.contains(field.typeName())) {
                    int leg = Math.max(0, message.orderEntries().indexOf(field));
                    for (FieldDefinition term : DataDictionary.taggedFields()) {
                        add(values, field.name() + '.', prefix, term.wire(), hasSymbol, new Term(term.tag(), leg));
                    }
                }
            } else {
                add(values, "", "", field, hasSymbol, null);
            }
        }
        return values;
    }

    private static String prefix(WireMessage message, WireField composite) {
        List<WireField> alike = message.fields().stream()
                .filter(field -> field.typeName().equals(composite.typeName()))
                .toList();
        if (composite.typeName().equals("orderEntry")) {
            return ORDER_PREFIXES.get(alike.indexOf(composite));
        }
        return alike.size() > 1 ? composite.name() + '_' : "";
    }

    private static void add(
            List<Value> values, String inner, String prefix, WireField field, boolean hasSymbol, Term term) {
        String name = field.name();
        values.add(new Value(inner + name, WireSchema.snake(prefix + name), field, What.VALUE, term));
        String second = switch (field.kind()) {
            case TIME -> name + "Ns";
            case INSTRUMENT -> nameOfSymbol(name, hasSymbol);
            case ACCOUNT, SESSION, PARTICIPANT, TEMPLATE -> name.substring(0, name.length() - ID.length());
            default -> null;
        };
        if (second != null) {
            What what = field.kind() == FieldKind.TIME ? What.NANOSECONDS : What.NAME;
            values.add(new Value(inner + second, WireSchema.snake(prefix + second), field, what, term));
        }
    }

    /** The name of the value that has the symbol behind an id; null where the message defines that symbol itself. */
    private static String nameOfSymbol(String id, boolean hasSymbol) {
        return switch (id) {
            case "instrumentId" -> hasSymbol ? null : "symbol";
            case "assetId" -> hasSymbol ? null : "asset";
            default -> id.substring(0, id.length() - ID.length());
        };
    }

    private Layout layout(WireMessage message, List<Value> values, boolean isEntry) {
        List<Value> inOrder = new ArrayList<>(values);
        byte[][] before;
        if (isJson) {
            before = RowHead.keys(values.stream().map(Value::name).toList(), isEntry);
        } else {
            before = isEntry ? new byte[2][0] : commas(inOrder);
        }
        Cell[] cells = new Cell[before.length - 1];
        for (int i = 0; i < cells.length; i++) {
            Value value = inOrder.get(i);
            cells[i] = new Cell(
                    before[i], value.field, value.what, value.term, names(value.field), entry(message, value.field));
        }
        return new Layout(message, new Scale.Source(message), cells, before[cells.length]);
    }

    /** Puts values in the order of the columns; gives the commas in front of each, and behind the last one. */
    private byte[][] commas(List<Value> values) {
        // A refusal has a stop price of its own, in front of the empty one of its terms.
        Set<String> taken = new HashSet<>();
        values.removeIf(value -> !taken.add(value.column));
        values.sort(Comparator.comparingInt(value -> columns.indexOf(value.column)));
        byte[][] commas = new byte[values.size() + 1][];
        int last = -1;
        for (int i = 0; i < values.size(); i++) {
            int column = columns.indexOf(values.get(i).column);
            commas[i] = RowHead.ascii(",".repeat(column - last));
            last = column;
        }
        commas[values.size()] = RowHead.ascii(",".repeat(columns.size() - 1 - last));
        return commas;
    }

    private byte[][] names(WireField field) {
        return field.names().stream().map(this::quoted).toArray(byte[][]::new);
    }

    private byte[] quoted(String name) {
        return name == null ? null : RowHead.ascii(isJson ? '"' + name + '"' : name);
    }

    private Layout entry(WireMessage message, WireField group) {
        if (group.kind() != FieldKind.GROUP) {
            return null;
        }
        List<Value> values = new ArrayList<>();
        group.parts().forEach(part -> add(values, "", "", part, false, null));
        return layout(message.entry(), values, true);
    }

    void appendHead(ByteText out, String first) {
        if (!isJson) {
            out.put(first);
            columns.forEach(column -> out.put(',').put(column));
            out.put('\n');
        }
    }

    /** Writes the fields of a message that {@link WireMessage#fits}; null for no message. */
    void append(ByteText out, WireMessage message, DirectBuffer buffer, int offset) {
        if (message == null) {
            for (int i = 0; i < columns.size() && !isJson; i++) {
                out.put(',');
            }
            return;
        }
        int version = Math.min(header.wrap(buffer, offset).version(), layouts.length - 1);
        Layout layout = layouts[version][message.templateId()];
        int blockLength = WireMessage.blockLength(buffer, offset);
        int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        scale.of(layout.scale, buffer, body, blockLength);
        append(out, layout, buffer, body, blockLength);
    }

    private void append(ByteText out, Layout layout, DirectBuffer buffer, int base, int blockLength) {
        for (Cell cell : layout.cells) {
            if (cell.term != null) {
                tagged(out, cell, buffer, base - MessageHeaderDecoder.ENCODED_LENGTH);
                continue;
            }
            out.put(cell.before);
            if (cell.entry != null && !isJson && cell.field.parts().size() > 1) {
                entriesAsText(out, layout.message, buffer, base - MessageHeaderDecoder.ENCODED_LENGTH);
            } else if (cell.entry != null) {
                group(out, cell, buffer, base + blockLength);
            } else if (Scale.isThere(cell.field, blockLength)) {
                value(out, cell, buffer, base);
            } else {
                out.put(format.nothing);
            }
        }
        out.put(layout.end);
    }

    /** JSON has the key of a tagged term only where the message has the term. */
    private void tagged(ByteText out, Cell cell, DirectBuffer buffer, int offset) {
        long number = TaggedTerms.find(buffer, offset, cell.term.leg, cell.term.tag);
        if (!isJson || number != TaggedTerms.ABSENT) {
            value(out.put(cell.before), cell, number);
        }
    }

    private void value(ByteText out, Cell cell, DirectBuffer buffer, int base) {
        WireField field = cell.field;
        if (field.kind() == FieldKind.TEXT) {
            int length = field.textLength(buffer, base);
            if (length == 0 && (field.isTextId() || "OptionalName".equals(field.typeName()))) {
                out.put(format.nothing);
            } else {
                text(out, buffer, base + field.offset(), length);
            }
            return;
        }
        if (field.kind().isWide()) {
            int decimals = scale.decimals(field.kind());
            out.put(format.quote)
                    .put(new BigDecimal(field.wide(buffer, base), Math.max(0, decimals)).toPlainString())
                    .put(format.quote);
            return;
        }
        value(out, cell, field.number(buffer, base));
    }

    private void value(ByteText out, Cell cell, long number) {
        WireField field = cell.field;
        if (field.isAbsent(number)) {
            out.put(format.nothing);
        } else if (cell.what == What.VALUE) {
            number(out, cell, number);
        } else if (cell.what == What.NANOSECONDS) {
            out.number(number);
        } else if (field.kind() == FieldKind.TEMPLATE) {
            byte[] template = number < templates.length ? templates[(int) number] : null;
            out.put(template == null ? format.nothing : template);
        } else {
            Name name = names.of(field.kind(), (int) number);
            out.put(isJson ? name.json() : name.csv());
        }
    }

    void text(ByteText out, DirectBuffer buffer, int offset, int length) {
        if (isJson) {
            out.json(buffer, offset, length);
        } else {
            out.csvText(buffer, offset, length);
        }
    }

    private void number(ByteText out, Cell cell, long number) {
        switch (cell.field.kind()) {
            case PRICE, QUANTITY, AMOUNT -> {
                int decimals = scale.decimals(cell.field.kind());
                if (decimals < 0) {
                    out.number(number);
                } else {
                    out.put(format.quote).decimal(number, decimals).put(format.quote);
                }
            }
            case DECIMAL, RATE -> {
                int decimals = cell.field.kind() == FieldKind.RATE ? FieldKind.RATE_DECIMALS : FieldKind.DECIMALS;
                out.put(format.quote)
                        .put(DecimalText.toShortString(number, decimals))
                        .put(format.quote);
            }
            case TIME -> out.put(format.quote).time(number).put(format.quote);
            case HASH -> out.put(format.quote).hex(number).put(format.quote);
            case TOKEN -> out.put(format.quote).put("***").put(format.quote);
            case ENUM -> name(out, cell, number);
            case SET -> set(out, cell, number);
            default -> out.number(number);
        }
    }

    private static void name(ByteText out, Cell cell, long number) {
        byte[] name = number >= 0 && number < cell.names.length ? cell.names[(int) number] : null;
        if (name == null) {
            out.number(number);
        } else {
            out.put(name);
        }
    }

    private void set(ByteText out, Cell cell, long bits) {
        out.put(isJson ? "[" : "");
        boolean isFirst = true;
        for (int bit = 0; bit < cell.field.length() * Byte.SIZE; bit++) {
            if ((bits >>> bit & 1) != 0) {
                separate(out, isFirst);
                isFirst = false;
                name(out, cell, bit);
            }
        }
        out.put(isJson ? "]" : "");
    }

    private void separate(ByteText out, boolean isFirst) {
        if (!isFirst) {
            out.put(isJson ? ',' : '+');
        }
    }

    /** A column of CSV has no room for entries of several values, so it has them as a line of text does. */
    private void entriesAsText(ByteText out, WireMessage message, DirectBuffer buffer, int offset) {
        String entries = lines.value(message, buffer, offset, message.group().name());
        if (entries != null) {
            text(out, new UnsafeBuffer(RowHead.ascii(entries)), 0, entries.length());
        }
    }

    private void group(ByteText out, Cell cell, DirectBuffer buffer, int group) {
        int count = WireMessage.groupCount(buffer, group);
        int entryLength = WireMessage.groupEntryLength(buffer, group);
        out.put(isJson ? "[" : "");
        for (int i = 0; i < count; i++) {
            separate(out, i == 0);
            out.put(isJson ? "{" : "");
            int entry = group + WireMessage.GROUP_HEADER_LENGTH + i * entryLength;
            scale.ofEntry(cell.entry.scale, buffer, entry, entryLength);
            append(out, cell.entry, buffer, entry, entryLength);
            out.put(isJson ? "}" : "");
        }
        out.put(isJson ? "]" : "");
    }
}

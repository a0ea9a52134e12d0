package org.tallystick.archive.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;

/** Columns of a table, filled from the event's field of that name or a listed one; empty where an event has none. */
final class Columns {
    /** How each event fills the columns, behind those that all tables begin with. */
    final Map<WireMessage, List<Cell>> cells = new LinkedHashMap<>();

    final List<Column> columns = new ArrayList<>();
    final List<String> indexes = new ArrayList<>();
    String id;

    private Columns(Stream<WireMessage> events) {
        plain(ColumnKind.NUMBER, "seq", false, "number of the event in the stream, from 1");
        plain(ColumnKind.NUMBER, "log_position", false, "position of the Raft log after the command that caused it");
        plain(ColumnKind.TIME, "engine_time_ns", false, "engine time, ns since the epoch");
        plain(
                ColumnKind.ID,
                "cause_session_id",
                true,
                "session whose message caused it; none for the timer, a connection, an election");
        plain(ColumnKind.NUMBER, "cause_client_seq", true, "number of that message in its session");
        events.forEach(event -> cells.put(event, new ArrayList<>()));
    }

    /** Columns of the table of this name, which has the events that {@link EventTables} finds for it. */
    static Columns of(String table) {
        return new Columns(
                WireSchema.events().messages().stream().filter(event -> table.equals(EventTables.tableOf(event))));
    }

    Columns column(String name, String meaning, String... fields) {
        return add(null, name, false, meaning, fields);
    }

    Columns optional(String name, String meaning, String... fields) {
        return add(null, name, true, meaning, fields);
    }

    /** Yes or no, from a number. */
    Columns optionalFlag(String name, String meaning) {
        return add(ColumnKind.FLAG, name, true, meaning);
    }

    Columns flag(String name, String meaning) {
        return add(ColumnKind.FLAG, name, false, meaning);
    }

    private Columns add(ColumnKind wanted, String name, boolean isOptional, String meaning, String... fields) {
        WireField any = cells.keySet().stream()
                .map(event -> field(event, name, fields))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no event has a field for the column " + name));
        ColumnKind kind = wanted == null ? ColumnKind.of(any) : wanted;
        return add(new Column(name, kind, isOptional, words(any), meaning), event -> {
            WireField field = field(event, name, fields);
            return field != null && kind.isText() ? (row, of) -> row.text(of.text(field)) : new FieldCells(field);
        });
    }

    private Columns add(Column column, Function<WireMessage, Cell> filling) {
        columns.add(column);
        cells.forEach((event, ofEvent) -> FieldCells.append(ofEvent, filling.apply(event)));
        return this;
    }

    Columns plain(ColumnKind kind, String name, boolean isOptional, String meaning, String... words) {
        columns.add(new Column(name, kind, isOptional, List.of(words), meaning));
        return this;
    }

    /** A word for each event: those of its field {@code kind}, or one made of the event's name. */
    Columns kind(String meaning) {
        List<String> words = new ArrayList<>();
        return add(new Column("kind", ColumnKind.WORD, false, words, meaning), event -> {
            WireField own = EventTables.kindField(event);
            int first = words.size();
            if (own != null) {
                words.addAll(own.names());
                return (row, of) -> row.number(first + of.number(own));
            }
            words.add(EventTables.kindOf(event));
            return (row, of) -> row.number(first);
        });
    }

    /** The participant that owns the account or the session in a field. */
    Columns owner(String name, String meaning, String path) {
        return add(new Column(name, ColumnKind.ID, true, List.of(), meaning), event -> {
            WireField field = field(event, name, path);
            return field == null ? new FieldCells(null) : (row, of) -> row.number(of.owner(field));
        });
    }

    /** What a change added to the open quantity: events state what they took off, or what was open before. */
    Columns openChange(String name, String meaning) {
        return add(new Column(name, ColumnKind.QUANTITY, false, List.of(), meaning), event -> {
            WireField leaves = event.field("leavesQty");
            WireField stated = event.fields().stream()
                    .filter(field -> field.kind() == FieldKind.QUANTITY)
                    .findFirst()
                    .orElseThrow();
            return stated.name().startsWith("previous")
                    ? (row, of) -> row.number(of.number(leaves) - of.number(stated))
                    : (row, of) -> row.number(-of.number(stated));
        });
    }

    /** The quantity of a liquidation. An event that states no part of the position took all of it. */
    Columns closedPart(String name, String meaning) {
        return add(new Column(name, ColumnKind.WIDE_QUANTITY, false, List.of(), meaning), event -> {
            WireField part = event.field("closed");
            WireField whole = event.field("position");
            return (row, of) -> row.text(of.text(of.has(part) ? part : whole));
        });
    }

    /** The position before a liquidation that states a part. Older stores lack the column, so other rows leave it empty. */
    Columns wholePosition(String name, String meaning) {
        return add(new Column(name, ColumnKind.WIDE_QUANTITY, true, List.of(), meaning), event -> {
            WireField part = event.field("closed");
            WireField whole = event.field("position");
            return (row, of) -> row.text(of.has(part) ? of.text(whole) : null);
        });
    }

    /** The fields of an event that have no column yet, as {@code name=value}. */
    Columns optionalRest(String name, String meaning, String ofEvent) {
        List<String> taken = columns.stream().map(Column::name).toList();
        return add(new Column(name, ColumnKind.TEXT, true, List.of(), meaning), event -> {
            List<WireField> rest = event.flatFields().stream()
                    .filter(field -> !taken.contains(WireSchema.snake(field.name())))
                    .toList();
            return (row, of) -> row.text(
                    event.name().equals(ofEvent)
                            ? rest.stream()
                                    .map(field -> field.name() + "=" + of.number(field))
                                    .collect(Collectors.joining(" "))
                            : null);
        });
    }

    /** An id that later events may have, though none has it yet. */
    Columns futureId(String name, String meaning) {
        return add(
                new Column(name, ColumnKind.ID, true, List.of(), meaning), event -> new FieldCells(field(event, name)));
    }

    /** The fields that have no column of their own, as JSON. */
    Columns details(String name, String meaning) {
        List<String> taken = columns.stream()
                .map(Column::name)
                .filter(each -> !"kind".equals(each))
                .toList();
        return add(new Column(name, ColumnKind.TEXT, true, List.of(), meaning), event -> new DetailsCell(event, taken));
    }

    /** The order of one side of a trade, as it stands after the trade. */
    Columns side(String side) {
        return column(side + "_order_id", "its order", side + ".orderId")
                .column(side + "_cl_ord_id", "client order id of that order", side + ".clOrdId")
                .column(side + "_account_id", "account of that order", side + ".accountId")
                .owner(side + "_participant_id", "participant whose account it is", side + ".accountId")
                .column(side + "_session_id", "session that entered that order", side + ".sessionId")
                .optional(side + "_limit", "limit of that order; none for a market order", side + ".price")
                .column(side + "_leaves_qty", "open quantity of that order after the trade", side + ".leavesQty")
                .column(side + "_cum_qty", "filled quantity of that order after the trade", side + ".cumQty");
    }

    /** The order of one side of a busted trade. */
    Columns bustedSide(String side) {
        return column(side + "_order_id", "its order")
                .column(side + "_cl_ord_id", "client order id that this order had in the trade")
                .column(side + "_account_id", "account of that order")
                .owner(side + "_participant_id", "participant whose account it is", side + "AccountId");
    }

    /** Whom a limit or a block applies to. */
    Columns trader() {
        return column("participant_id", "participant (FIX 453)")
                .optional("account_id", "only this account of it")
                .optional("session_id", "only this session of it", "targetSessionId");
    }

    /** The terms that a refused order has like an accepted one. */
    Columns terms() {
        return fields(
                "clOrdText expireTime minQty trailOffset trailUnit pegType pegOffset selfTradePrevention selfTradeGroup");
    }

    /** The terms that change while an order lives. */
    Columns liveTerms() {
        return fields("standing stopPx displayedQty pegLimit ocoOrderId bracketOrderId");
    }

    /** Optional columns for fields of the {@link DataDictionary}, whose names are separated by blanks. */
    Columns fields(String names) {
        Stream.of(names.split(" ")).map(DataDictionary::field).forEach(this::addField);
        return this;
    }

    /**
     * A column for each tagged term that has none yet. It is the last call that adds columns. A column keeps its place for
     * ever, so whoever adds another column first names the released tagged terms in {@link #fields}.
     */
    Columns taggedTerms() {
        for (FieldDefinition field : DataDictionary.taggedFields()) {
            if (field.export() != null
                    && columns.stream().noneMatch(each -> each.name().equals(field.export()))) {
                addField(field);
            }
        }
        return this;
    }

    private void addField(FieldDefinition field) {
        String meaning = field.description().substring(0, 1).toLowerCase(Locale.ROOT)
                + field.description().substring(1)
                + (field.fix() == null ? "" : " (FIX " + field.fix() + ")")
                + (field.kind() == FieldKind.TIME ? ", ns since the epoch" : "");
        if (field.isTagged()) {
            ColumnKind kind = field.range().fitsInt() ? ColumnKind.ID : ColumnKind.of(field.wire());
            add(
                    new Column(field.export(), kind, true, field.wire().names(), meaning),
                    event -> event.hasTaggedTerms() ? (row, of) -> row.number(of.tagged(field)) : new FieldCells(null));
        } else {
            optional(field.export(), meaning, field.name());
        }
    }

    /** Columns, separated by commas, by which users search rows. */
    Columns searchedBy(String names) {
        indexes.add(names);
        return this;
    }

    /** Columns by which users search rows of some time. */
    Columns searchedByTimeAnd(String... names) {
        Arrays.stream(names).forEach(name -> indexes.add(name + ", engine_time_ns"));
        return this;
    }

    /** A column that is different in every row. */
    Columns foundBy(String name) {
        id = name;
        return this;
    }

    /** The event's field for a column; null if it has none. A path may begin with the name of a composite or an event. */
    private static WireField field(WireMessage event, String column, String... paths) {
        return event.flatFields().stream()
                .filter(field -> paths.length == 0
                        ? WireSchema.snake(field.name()).equals(column)
                        : Stream.of(field.name(), event.path(field), event.name() + '.' + field.name())
                                .anyMatch(List.of(paths)::contains))
                .findFirst()
                .orElse(null);
    }

    /** Of a set, the words of every number that its bits make, separated by blanks. */
    private static List<String> words(WireField field) {
        return field.kind() != FieldKind.SET
                ? field.names()
                : IntStream.range(0, 1 << field.names().size())
                        .mapToObj(bits -> IntStream.range(0, field.names().size())
                                .filter(bit -> (bits >> bit & 1) != 0)
                                .mapToObj(bit ->
                                        WireSchema.snake(field.nameOf(bit)).toUpperCase(Locale.ROOT))
                                .collect(Collectors.joining(" ")))
                        .toList();
    }
}

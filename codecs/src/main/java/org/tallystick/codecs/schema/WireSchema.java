package org.tallystick.codecs.schema;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.tallystick.codecs.types.TaggedTermDecoder;
import org.tallystick.codecs.types.Topic;

/** The messages of a schema, read from the file that their codecs are made from, so that no field is left out. */
public final class WireSchema {
    /** Template ids of events stand together by topic, ten for each in every hundred: orders have 10 to 19, 110 to 119. */
    private static final Topic[] EVENT_TOPICS = {
        null,
        Topic.ORDERS,
        Topic.TRADES,
        Topic.BOOKS,
        Topic.INSTRUMENTS,
        Topic.ACCOUNTS,
        Topic.SESSIONS,
        Topic.CONTROLS,
        Topic.BLOCKS,
        Topic.MONEY
    };

    private static final int EVENTS_PER_TOPIC = 10;
    private static final Pattern WORD_BEGIN = Pattern.compile("(?<=[a-z0-9])([A-Z])");

    private static final String COMMON = "/sbe/common-types.xml";
    private static final String EVENTS = "/sbe/events.xml";

    private final boolean isOfEvents;

    private final SchemaXml types = new SchemaXml();
    private final WireMessage[] byTemplate;
    private final List<WireMessage> messages;

    private WireSchema(String resource) {
        isOfEvents = EVENTS.equals(resource);
        TreeMap<Integer, WireMessage> found = new TreeMap<>();
        types.read(COMMON, found);
        types.read(resource, found);
        byTemplate = new WireMessage[found.lastKey() + 1];
        found.forEach((templateId, message) -> byTemplate[templateId] = message);
        messages = List.copyOf(found.values());
    }

    public static WireSchema events() {
        return Events.SCHEMA;
    }

    /** The schema of order entry, which is what clients send and are sent. */
    public static WireSchema orderEntry() {
        return OrderEntry.SCHEMA;
    }

    public static WireSchema snapshot() {
        return Snapshot.SCHEMA;
    }

    /** Each schema is read when it is first needed. */
    private static final class Events {
        private static final WireSchema SCHEMA = new WireSchema(EVENTS);
    }

    private static final class OrderEntry {
        private static final WireSchema SCHEMA = new WireSchema("/sbe/order-entry.xml");
    }

    private static final class Snapshot {
        private static final WireSchema SCHEMA = new WireSchema("/sbe/snapshot.xml");
    }

    public int templates() {
        return byTemplate.length;
    }

    /** A message; null where the schema has none of that template. */
    public WireMessage message(int templateId) {
        return templateId >= 0 && templateId < byTemplate.length ? byTemplate[templateId] : null;
    }

    /** The message of that name; an {@link IllegalStateException} if the schema has none. */
    public WireMessage message(String name) {
        return messages.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the schema has no message " + name));
    }

    /** A name in lower case with underscores: {@code clOrdId} as {@code cl_ord_id}. */
    public static String snake(String name) {
        return WORD_BEGIN.matcher(name).replaceAll("_$1").toLowerCase(Locale.ROOT);
    }

    /** Name of a message; {@code template 99} where the schema has none. */
    public String nameOf(int templateId) {
        WireMessage message = message(templateId);
        return message == null ? "template " + templateId : message.name();
    }

    /** What an event is about, or the events that a client's message mostly leads to; null for other messages. */
    public Topic topicOf(WireMessage message) {
        if (isOfEvents) {
            int topic = message.templateId() / EVENTS_PER_TOPIC % EVENTS_PER_TOPIC;
            return topic < EVENT_TOPICS.length ? EVENT_TOPICS[topic] : null;
        }
        Topic topic = LinePattern.topic(message.name());
        boolean isSequenced = message.field("clientSeq") != null && message.field("token") != null;
        if (topic != null || !isSequenced) {
            return topic;
        }
        CommandDefinition command = DataDictionary.command(message.templateId());
        return command != null && command.kind() == CommandDefinition.Kind.ORDER ? Topic.ORDERS : Topic.CONTROLS;
    }

    public List<WireMessage> messages() {
        return messages;
    }

    /** Names of an enumeration's values; an {@link IllegalArgumentException} if there is no such type. */
    public Collection<String> valuesOf(String typeName) {
        List<String> names = new ArrayList<>(names(typeName));
        names.removeIf(name -> name == null);
        return names;
    }

    private List<String> names(String typeName) {
        List<String> names = types.names.get(typeName);
        if (names == null) {
            throw new IllegalArgumentException("the schema has no enumeration " + typeName);
        }
        return names;
    }

    /** Name of an enumeration's value; its number where it has none. */
    public String valueName(String typeName, int value) {
        List<String> names = names(typeName);
        String name = value >= 0 && value < names.size() ? names.get(value) : null;
        return name == null ? Integer.toString(value) : name;
    }

    /** The values of an enumeration, or the bits of a set, that a version of the schema has. */
    public BitSet valuesIn(String typeName, int version) {
        List<String> names = names(typeName);
        BitSet values = new BitSet();
        for (int i = 0; i < names.size(); i++) {
            values.set(i, names.get(i) != null && types.valueVersions.get(typeName + '.' + names.get(i)) <= version);
        }
        return values;
    }

    /** What the schema says of a value of an enumeration; empty where it says nothing. */
    public String meaningOf(String typeName, String valueName) {
        return types.valueDescriptions.getOrDefault(typeName + '.' + valueName, "");
    }

    /** Whether a field of one of its messages may be absent. */
    public boolean isOptional(WireField field) {
        return field.kind() == FieldKind.ENUM ? types.optionalEnums.contains(field) : field.hasAbsent();
    }

    /** What the schema says of a field of one of its messages; empty where it says nothing. */
    String description(WireField field) {
        return types.descriptions.get(field);
    }

    /** The parts of a composite that begins at offset 0, by their names. */
    Map<String, WireField> parts(String composite) {
        Map<String, WireField> parts = new HashMap<>();
        for (WireField part : types.ofType(composite, composite).parts()) {
            parts.put(part.name(), part);
        }
        return parts;
    }

    /** The value of a tagged term: 64 bits that mean what a type of the schema means. */
    WireField taggedValue(String name, String typeName) {
        WireField plain = types.ofType(name, typeName);
        if (EnumSet.of(FieldKind.TEXT, FieldKind.SET, FieldKind.COMPOSITE).contains(plain.kind())) {
            throw new IllegalStateException("the tagged attribute " + name + " must be a number or an enumeration");
        }
        return new WireField(
                name,
                typeName,
                plain.kind(),
                TaggedTermDecoder.valueEncodingOffset(),
                Long.BYTES,
                false,
                true,
                Long.MIN_VALUE,
                plain.names(),
                List.of());
    }
}

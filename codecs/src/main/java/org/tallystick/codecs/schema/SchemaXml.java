package org.tallystick.codecs.schema;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Reads the XML files of a schema: its types, and the messages that are made of them. */
final class SchemaXml {
    private static final String NAME = "name";
    private static final String LENGTH = "length";
    private static final String CHARACTER = "char";
    private static final int UINT8_NULL = 255;
    private static final Map<String, Integer> LENGTHS =
            Map.of(CHARACTER, 1, "int8", 1, "uint8", 1, "int16", 2, "uint16", 2, "int32", 4, "uint32", 4, "int64", 8);
    private static final Map<String, FieldKind> BY_TYPE = Map.of(
            "Price",
            FieldKind.PRICE,
            "Quantity",
            FieldKind.QUANTITY,
            "TimeNs",
            FieldKind.TIME,
            "Decimal",
            FieldKind.DECIMAL,
            "Percent",
            FieldKind.DECIMAL,
            "Hash64",
            FieldKind.HASH,
            "Amount",
            FieldKind.AMOUNT,
            "Rate",
            FieldKind.RATE,
            "WideAmount",
            FieldKind.WIDE_AMOUNT,
            "WideQuantity",
            FieldKind.WIDE_QUANTITY);

    /** Parts of composites have primitive types; what they mean stands in their names. */
    private static final Map<String, FieldKind> BY_NAME = Map.ofEntries(
            Map.entry("token", FieldKind.TOKEN),
            Map.entry("instrumentId", FieldKind.INSTRUMENT),
            Map.entry("assetId", FieldKind.INSTRUMENT),
            Map.entry("quoteAssetId", FieldKind.INSTRUMENT),
            Map.entry("baseAssetId", FieldKind.INSTRUMENT),
            Map.entry("accountId", FieldKind.ACCOUNT),
            Map.entry("fromAccountId", FieldKind.ACCOUNT),
            Map.entry("toAccountId", FieldKind.ACCOUNT),
            Map.entry("sessionId", FieldKind.SESSION),
            Map.entry("targetSessionId", FieldKind.SESSION),
            Map.entry("buyAccountId", FieldKind.ACCOUNT),
            Map.entry("sellAccountId", FieldKind.ACCOUNT),
            Map.entry("buyOrderId", FieldKind.ORDER),
            Map.entry("sellOrderId", FieldKind.ORDER),
            Map.entry("participantId", FieldKind.PARTICIPANT),
            Map.entry("representedId", FieldKind.PARTICIPANT),
            Map.entry("orderId", FieldKind.ORDER),
            Map.entry("clOrdId", FieldKind.CL_ORD_ID),
            Map.entry("buyClOrdId", FieldKind.CL_ORD_ID),
            Map.entry("sellClOrdId", FieldKind.CL_ORD_ID),
            Map.entry("origClOrdId", FieldKind.CL_ORD_ID),
            Map.entry("previousClOrdId", FieldKind.CL_ORD_ID),
            Map.entry("refTemplateId", FieldKind.TEMPLATE),
            Map.entry("price", FieldKind.PRICE),
            Map.entry("leavesQty", FieldKind.QUANTITY),
            Map.entry("cumQty", FieldKind.QUANTITY),
            Map.entry("transactTime", FieldKind.TIME));

    /** Names of enumerations' values, and of sets' bits; those that are not there are null. */
    final Map<String, List<String>> names = new HashMap<>();

    /** The version that brought each value or bit, by its type, a point and its name. */
    final Map<String, Integer> valueVersions = new HashMap<>();

    /** What the schema says of each value, by the same key; empty where it says nothing. */
    final Map<String, String> valueDescriptions = new HashMap<>();

    /** The very fields: one that is equal in all else may be required in another message. */
    final Set<WireField> optionalEnums = Collections.newSetFromMap(new IdentityHashMap<>());

    /** What the schema says of a field, by the very field; empty where it says nothing. */
    final Map<WireField, String> descriptions = new IdentityHashMap<>();

    private final Map<String, Element> types = new HashMap<>();

    /** Reads a file of the codecs' jar, and adds its messages by their template ids. */
    void read(String resource, Map<Integer, WireMessage> messages) {
        try (InputStream in = WireSchema.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("there is no schema " + resource + " beside the codecs");
            }
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            // Every node is visited, so deferring them only adds work.
            factory.setFeature("http://apache.org/xml/features/dom/defer-node-expansion", false);
            read(factory.newDocumentBuilder().parse(in).getDocumentElement(), messages);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ParserConfigurationException | SAXException e) {
            throw new IllegalStateException("the schema " + resource + " cannot be read: " + e.getMessage(), e);
        }
    }

    private void read(Element parent, Map<Integer, WireMessage> messages) {
        for (Element each : children(parent)) {
            String name = each.getAttribute(NAME);
            switch (each.getLocalName()) {
                case "types" -> read(each, messages);
                case "message" -> {
                    int templateId = Integer.parseInt(each.getAttribute("id"));
                    messages.put(templateId, new WireMessage(name, templateId, fields(each, 0), versionsOf(each)));
                }
                case "enum", "set" -> {
                    types.put(name, each);
                    names.put(name, names(each));
                    for (Element value : children(each)) {
                        valueVersions.put(name + '.' + value.getAttribute(NAME), since(value));
                        valueDescriptions.put(name + '.' + value.getAttribute(NAME), value.getAttribute("description"));
                    }
                }
                default -> types.put(name, each);
            }
        }
    }

    private static List<Element> children(Element parent) {
        List<Element> found = new ArrayList<>();
        for (Node each = parent.getFirstChild(); each != null; each = each.getNextSibling()) {
            if (each instanceof Element element) {
                found.add(element);
            }
        }
        return found;
    }

    /** A value of an enumeration is a character or a number, that of a set the number of a bit. */
    private static List<String> names(Element type) {
        boolean isCharacter = type.getAttribute("encodingType").equals(CHARACTER);
        List<String> names = new ArrayList<>();
        for (Element each : children(type)) {
            String value = each.getTextContent();
            int number = isCharacter ? value.charAt(0) : Integer.parseInt(value);
            while (names.size() <= number) {
                names.add(null);
            }
            names.set(number, each.getAttribute(NAME));
        }
        return names;
    }

    /** The fields of a message, of a group's entry or of a composite that begins at an offset. */
    private List<WireField> fields(Element parent, int offset) {
        List<WireField> fields = new ArrayList<>();
        int end = offset;
        for (Element each : children(parent)) {
            if (WireMessage.TAGGED_TERMS.equals(each.getAttribute(NAME))) {
                continue;
            }
            if (each.getLocalName().equals("group")) {
                List<WireField> entry = fields(each, 0);
                fields.add(new WireField(
                        each.getAttribute(NAME),
                        "",
                        FieldKind.GROUP,
                        end,
                        length(entry),
                        false,
                        false,
                        0,
                        List.of(),
                        entry));
            } else if (!each.getLocalName().equals("data")) {
                WireField field = field(each, end);
                fields.add(field);
                descriptions.put(field, each.getAttribute("description"));
                end += field.length();
                if (field.kind() == FieldKind.ENUM && isOptional(each)) {
                    optionalEnums.add(field);
                }
            }
        }
        return List.copyOf(fields);
    }

    private static int length(List<WireField> fields) {
        return fields.stream().mapToInt(WireField::length).sum();
    }

    /** A field of one of the schema's types, at offset 0. */
    WireField ofType(String name, String typeName) {
        Element type = types.getOrDefault(typeName, types.get("Optional" + typeName));
        if (type == null) {
            throw new IllegalStateException("the schema has no type " + typeName + ", which " + name + " needs");
        }
        return field(name, type.getAttribute(NAME), type, 0);
    }

    private WireField field(Element field, int offset) {
        String typeName = field.getAttribute(field.hasAttribute("type") ? "type" : "primitiveType");
        return field(nameOf(field), typeName, field, offset);
    }

    /** A field's name without the final underscore that only C and C# need. */
    private static String nameOf(Element field) {
        String name = field.getAttribute(NAME);
        return name.endsWith("_") ? name.substring(0, name.length() - 1) : name;
    }

    private WireField field(String name, String typeName, Element field, int offset) {
        // A field without a type of the schema has a primitive one, and says the rest itself.
        Element type = types.getOrDefault(typeName, field);
        if (type.getLocalName().equals("composite")) {
            List<WireField> parts = fields(type, offset);
            return new WireField(
                    name, typeName, FieldKind.COMPOSITE, offset, length(parts), false, false, 0, List.of(), parts);
        }
        boolean isEnum = type.getLocalName().equals("enum");
        boolean isNamed = names.containsKey(typeName);
        String primitive =
                !types.containsKey(typeName) ? typeName : type.getAttribute(isNamed ? "encodingType" : "primitiveType");
        int count = type.hasAttribute(LENGTH) ? Integer.parseInt(type.getAttribute(LENGTH)) : 1;
        int length = LENGTHS.get(primitive) * count;
        boolean isCharacter = primitive.equals(CHARACTER);
        boolean isOptional = !isNamed && count == 1 && (isOptional(field) || isOptional(type));
        FieldKind kind =
                BY_TYPE.getOrDefault(typeName.replace("Optional", ""), count == 1 ? FieldKind.NUMBER : FieldKind.TEXT);
        if (isNamed) {
            kind = isEnum ? FieldKind.ENUM : FieldKind.SET;
        } else if (count == 1) {
            kind = BY_NAME.getOrDefault(name, kind);
        }
        long absent = length == Long.BYTES ? Long.MIN_VALUE : Integer.MIN_VALUE;
        return new WireField(
                name,
                typeName,
                kind,
                offset,
                length,
                isCharacter || primitive.startsWith("u"),
                isEnum || isOptional,
                isEnum ? isCharacter ? 0 : UINT8_NULL : absent,
                names.getOrDefault(typeName, List.of()),
                List.of());
    }

    private static boolean isOptional(Element element) {
        return element.getAttribute("presence").equals("optional");
    }

    /** Of each field, and of those that were appended to the entries of a group. */
    private Map<String, Integer> versionsOf(Element message) {
        Map<String, Integer> versions = new HashMap<>();
        for (Element field : children(message)) {
            int since = Math.max(since(message), since(field));
            versions.put(nameOf(field), since);
            for (Element part : children(field)) {
                if (since(part) > since) {
                    versions.putIfAbsent(nameOf(part), since(part));
                }
            }
        }
        return Map.copyOf(versions);
    }

    private static int since(Element element) {
        return element.hasAttribute("sinceVersion") ? Integer.parseInt(element.getAttribute("sinceVersion")) : 0;
    }
}

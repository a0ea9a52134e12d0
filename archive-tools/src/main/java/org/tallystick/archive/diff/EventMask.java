package org.tallystick.archive.diff;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Scale;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.node.storage.Frames;

/** Compares events of two runs without the ids and hashes that each run counts for itself. */
final class EventMask {
    private static final int ANY_TOPIC = -1;
    private static final Set<String> OWN_TO_A_RUN = Set.of(
            "orderId",
            "ocoOrderId",
            "bracketOrderId",
            "buyOrderId",
            "sellOrderId",
            "targetSessionId",
            "tradeId",
            "causeId",
            "sessionId",
            "connectionId",
            "attachId",
            "nextReportSeq",
            "stateHash",
            "runningHash",
            "lastUsed",
            "eventSeq");

    private final Map<Integer, List<WireField>> compared = new HashMap<>();
    private final Map<Integer, Map<WireField, WireField>> owners = new HashMap<>();

    /** Whether both transactions say the same. */
    boolean isSame(RunTransaction a, RunTransaction b) {
        return isSame(a, b, ANY_TOPIC);
    }

    /** Whether both transactions have the same events of one topic. */
    boolean isSame(RunTransaction a, RunTransaction b, int topic) {
        EventFrame left = a.events();
        EventFrame right = b.events();
        while (true) {
            boolean hasLeft = next(left, topic);
            if (hasLeft != next(right, topic)) {
                return false;
            }
            if (!hasLeft || !isSameEvent(left, right)) {
                return !hasLeft;
            }
        }
    }

    private static boolean next(EventFrame frame, int topic) {
        boolean hasNext = frame.next();
        while (hasNext && topic != ANY_TOPIC && frame.topic() != topic) {
            hasNext = frame.next();
        }
        return hasNext;
    }

    private boolean isSameEvent(EventFrame a, EventFrame b) {
        if (a.templateId() != b.templateId()) {
            return false;
        }
        // Another release may have more fields; of the known ones, both events need the same.
        int known = Math.min(a.blockLength(), b.blockLength());
        int longer = Math.max(a.blockLength(), b.blockLength());
        for (WireField field : compared.computeIfAbsent(a.templateId(), EventMask::fields)) {
            int length = field.length();
            int at = field.offset();
            if (at + length <= longer
                    && !isOrderOfHouse(a, field)
                    && (at + length > known
                            || Frames.mismatch(a.buffer(), a.block() + at, b.buffer(), b.block() + at, length)
                                    < length)) {
                return false;
            }
        }
        return hasSameTaggedTerms(a, b) && hasSameGroup(a, b);
    }

    /** The house's client order id is the id of its order. */
    private boolean isOrderOfHouse(EventFrame event, WireField field) {
        if (field.kind() != FieldKind.CL_ORD_ID) {
            return false;
        }
        WireField account = owners.computeIfAbsent(event.templateId(), EventMask::accountsOfOrders)
                .get(field);
        return account != null
                && Scale.isThere(account, event.blockLength())
                && account.number(event.buffer(), event.block()) == Contract.HOUSE;
    }

    /** For the client order id of each order that an event states, the account of that order. */
    private static Map<WireField, WireField> accountsOfOrders(int templateId) {
        Map<WireField, WireField> accounts = new HashMap<>();
        for (WireField order : WireSchema.events().message(templateId).fields()) {
            Map<FieldKind, WireField> parts = new EnumMap<>(FieldKind.class);
            order.parts().forEach(part -> parts.put(part.kind(), part));
            accounts.put(parts.get(FieldKind.CL_ORD_ID), parts.get(FieldKind.ACCOUNT));
        }
        return accounts;
    }

    private static boolean hasSameGroup(EventFrame a, EventFrame b) {
        WireMessage message = WireSchema.events().message(a.templateId());
        if (message == null || message.group() == null) {
            return true;
        }
        int length = a.length() - a.blockLength() - MessageHeaderDecoder.ENCODED_LENGTH;
        return length == b.length() - b.blockLength() - MessageHeaderDecoder.ENCODED_LENGTH
                && Frames.mismatch(
                                a.buffer(),
                                a.block() + a.blockLength(),
                                b.buffer(),
                                b.block() + b.blockLength(),
                                length)
                        >= length;
    }

    private static boolean hasSameTaggedTerms(EventFrame a, EventFrame b) {
        WireMessage message = WireSchema.events().message(a.templateId());
        return message == null
                || !message.hasTaggedTerms()
                || DataDictionary.taggedFields().stream()
                        .allMatch(field -> term(message, a, field) == term(message, b, field));
    }

    private static long term(WireMessage message, EventFrame event, FieldDefinition field) {
        return message.fits(event.buffer(), event.offset(), event.length())
                ? TaggedTerms.find(event.buffer(), event.offset(), 0, field.tag())
                : TaggedTerms.ABSENT;
    }

    private static List<WireField> fields(int templateId) {
        WireMessage message = WireSchema.events().message(templateId);
        return message == null
                ? List.of()
                : message.flatFields().stream()
                        .filter(field -> field.kind() != FieldKind.GROUP && !OWN_TO_A_RUN.contains(field.name()))
                        .toList();
    }
}

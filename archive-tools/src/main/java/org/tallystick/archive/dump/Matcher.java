package org.tallystick.archive.dump;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.Scale;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Topic;
import org.tallystick.codecs.types.TransferKind;

/** Tells whether a message concerns what a filter asks for. The schema says which fields name an order, an account and so on. */
final class Matcher {
    private static final String REFUSED_ENTITY = "entityId";
    private static final Set<FieldKind> IDS = EnumSet.of(
            FieldKind.INSTRUMENT,
            FieldKind.ACCOUNT,
            FieldKind.SESSION,
            FieldKind.PARTICIPANT,
            FieldKind.ORDER,
            FieldKind.CL_ORD_ID);

    private final DumpFilter filter;
    private final Names names;
    private final WireField[][] fields;
    private final WireField[] reasonFields;
    private final NamedSubject[] symbols;
    private final String[] sessions;
    private final NamedSubject[] participants;
    private final LongHashSet orders = new LongHashSet();
    private final LongHashSet clOrdIds = new LongHashSet();
    private final boolean[] reasons = new boolean[256];
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();
    private final boolean[] mayWant;
    private final boolean asksForSubjects;

    Matcher(DumpFilter filter, WireSchema schema, Names names) {
        this.filter = filter;
        this.names = names;
        symbols = subjects(FieldKind.INSTRUMENT, filter.symbols);
        sessions = filter.sessions.toArray(String[]::new);
        participants = subjects(FieldKind.PARTICIPANT, filter.participants);
        orders.addAll(filter.orders);
        clOrdIds.addAll(filter.clOrdIds);
        asksForSubjects = symbols.length
                        + sessions.length
                        + participants.length
                        + orders.size()
                        + clOrdIds.size()
                        + filter.clOrdTexts.size()
                > 0;
        for (RejectReason reason : RejectReason.values()) {
            reasons[reason.value()] = reason != RejectReason.NONE
                    && (filter.reasons.contains(DumpFilter.ANY) || filter.reasons.contains(reason.name()));
        }
        fields = new WireField[schema.templates()][];
        reasonFields = new WireField[schema.templates()];
        mayWant = new boolean[schema.templates()];
        for (WireMessage message : schema.messages()) {
            mayWant[message.templateId()] = filter.mayWant(schema.topicOf(message), message.name());
            fields[message.templateId()] = message.flatFields().stream()
                    .filter(field -> IDS.contains(field.kind())
                            || field.isTextId()
                            || field.name().equals(REFUSED_ENTITY))
                    .toArray(WireField[]::new);
            reasonFields[message.templateId()] = message.flatFields().stream()
                    .filter(field -> field.typeName().equals("RejectReason"))
                    .findFirst()
                    .orElse(null);
        }
    }

    private NamedSubject[] subjects(FieldKind kind, Set<String> texts) {
        return texts.stream().map(text -> new NamedSubject(kind, text, names)).toArray(NamedSubject[]::new);
    }

    /** An {@link IllegalArgumentException} lists the holders of a symbol or a name that the rows so far have reused. */
    void checkUnambiguous() {
        List.of(symbols).forEach(NamedSubject::checkUnambiguous);
        List.of(participants).forEach(NamedSubject::checkUnambiguous);
    }

    /** Whether bytes that are no message are wanted, or an entry that has none. */
    boolean wantsOther(Topic topic, String name, int reason) {
        return !asksForSubjects && filter.mayWant(topic, name) && isWantedReason(reason);
    }

    /** Whether a message is wanted; {@code hasOrder} if it led to an event that names a wanted order. */
    boolean wants(
            WireMessage message, DirectBuffer buffer, int offset, int causeSession, int reason, boolean hasOrder) {
        return mayWant[message.templateId()]
                && isWantedReason(reason)
                && (orders.isEmpty() || hasOrder || namesOrder(message, buffer, offset))
                && (!asksForSubjects || concerns(message, buffer, offset, causeSession));
    }

    private boolean isWantedReason(int reason) {
        return filter.reasons.isEmpty() || reasons[reason];
    }

    /** The reason for which a message says that something was refused; that of {@code NONE} where nothing was. */
    int reason(WireMessage message, DirectBuffer buffer, int offset) {
        WireField field = reasonFields[message.templateId()];
        return field != null && Scale.isThere(field, WireMessage.blockLength(buffer, offset))
                ? (int) field.number(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH)
                : RejectReason.NONE.value();
    }

    boolean namesOrder(WireMessage message, DirectBuffer buffer, int offset) {
        int blockLength = WireMessage.blockLength(buffer, offset);
        for (WireField field : fields[message.templateId()]) {
            if (field.kind() == FieldKind.ORDER
                    && Scale.isThere(field, blockLength)
                    && orders.contains(field.number(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH))) {
                return true;
            }
        }
        return "TransferBooked".equals(message.name()) && isHoldOfOrder(buffer, offset);
    }

    private boolean isHoldOfOrder(DirectBuffer buffer, int offset) {
        transfer.wrap(
                buffer,
                offset + MessageHeaderDecoder.ENCODED_LENGTH,
                WireMessage.blockLength(buffer, offset),
                TransferBookedDecoder.SCHEMA_VERSION);
        short kind = transfer.transferKindRaw();
        return (kind == TransferKind.HOLD.value() || kind == TransferKind.RELEASE.value())
                && orders.contains(transfer.causeId());
    }

    private boolean concerns(WireMessage message, DirectBuffer buffer, int offset, int causeSession) {
        int blockLength = WireMessage.blockLength(buffer, offset);
        int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        boolean hasClOrdId = clOrdIds.isEmpty();
        boolean hasText = filter.clOrdTexts.isEmpty();
        boolean hasSymbol = symbols.length == 0 || isQuoted(message, buffer, body + blockLength);
        boolean hasSession = sessions.length == 0 || isCalled(FieldKind.SESSION, causeSession, sessions);
        boolean hasOwner = participants.length == 0 || isOwner(FieldKind.SESSION, causeSession);
        for (WireField field : fields[message.templateId()]) {
            if (Scale.isThere(field, blockLength)) {
                long id = field.number(buffer, body);
                FieldKind kind = field.kind() == FieldKind.NUMBER ? refused(message, buffer, body) : field.kind();
                switch (kind) {
                    case CL_ORD_ID -> hasClOrdId |= clOrdIds.contains(id);
                    case TEXT -> hasText = hasText || filter.clOrdTexts.contains(field.text(buffer, body));
                    case INSTRUMENT -> hasSymbol = hasSymbol || isAmong((int) id, symbols);
                    case SESSION -> {
                        hasSession = hasSession || isCalled(kind, (int) id, sessions);
                        hasOwner = hasOwner || isOwner(kind, (int) id);
                    }
                    case ACCOUNT, PARTICIPANT -> hasOwner = hasOwner || isOwner(kind, (int) id);
                    default -> {
                        // Names nothing that is asked for here.
                    }
                }
            }
        }
        return hasClOrdId && hasText && hasSymbol && hasSession && hasOwner;
    }

    /** Whether an entry of the message's group names a wanted instrument. */
    private boolean isQuoted(WireMessage message, DirectBuffer buffer, int group) {
        WireField instrument = message.group() == null ? null : message.entry().field("instrumentId");
        for (int i = 0; instrument != null && i < WireMessage.groupCount(buffer, group); i++) {
            int entry = group + WireMessage.GROUP_HEADER_LENGTH + i * WireMessage.groupEntryLength(buffer, group);
            if (isAmong((int) instrument.number(buffer, entry), symbols)) {
                return true;
            }
        }
        return false;
    }

    /** What the entity of a refused command is: what the command names first. */
    private static FieldKind refused(WireMessage message, DirectBuffer buffer, int body) {
        long template = message.field("refTemplateId").number(buffer, body);
        WireMessage command = WireSchema.orderEntry().message((int) template);
        return command == null
                ? FieldKind.NUMBER
                : command.flatFields().stream()
                        .map(WireField::kind)
                        .filter(kind -> kind == FieldKind.INSTRUMENT
                                || kind == FieldKind.ACCOUNT
                                || kind == FieldKind.PARTICIPANT)
                        .findFirst()
                        .orElse(FieldKind.NUMBER);
    }

    private boolean isOwner(FieldKind kind, int id) {
        return isAmong(kind == FieldKind.PARTICIPANT ? id : names.of(kind, id).participantId(), participants);
    }

    private boolean isCalled(FieldKind kind, int id, String[] wanted) {
        for (String each : wanted) {
            if (names.isCalled(kind, id, each)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAmong(int id, NamedSubject... wanted) {
        boolean isFound = false;
        for (NamedSubject each : wanted) {
            isFound |= each.hasId(id);
        }
        return isFound;
    }
}

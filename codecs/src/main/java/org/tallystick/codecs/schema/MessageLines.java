package org.tallystick.codecs.schema;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.events.MessageHeaderDecoder;

/**
 * Writes any message of a schema as one line of text, for example
 *
 * <pre>{@code
 * NEW ABC B 100 @ 10.00 LIMIT DAY cl=12
 * TRADE #3 ABC 100 @ 10.05 buy=12 sell=7(ALICE) aggressor=S open=0/250
 * }</pre>
 *
 * <p>The file {@code sbe/message-lines.txt} has the form of each line. An instrument, account, session or participant that is
 * not known is shown by its number, {@code instrument:7}, and its prices in their smallest unit. For one thread.
 */
public final class MessageLines {
    private static final int LINE_LENGTH = 256;
    private static final byte FIX_DELIMITER = 1;
    private static final byte[] ABSENT = "none".getBytes(StandardCharsets.US_ASCII);
    private static final String REPLACEMENT = "\uFFFD";

    /** The patterns of a schema never change, so they are parsed once. */
    private static final Map<WireSchema, LinePattern[]> PATTERNS = new ConcurrentHashMap<>();

    private final Names names;
    private final Scale scale;
    private final LinePattern[] patterns;
    private WireMessage shown;
    private LinePattern pattern;
    private DirectBuffer buffer;
    private int body;
    private int blockLength;

    public MessageLines(WireSchema schema, Names names) {
        this.names = names;
        this.scale = new Scale(names);
        this.patterns = PATTERNS.computeIfAbsent(schema, LinePattern::of);
    }

    /** Appends a message that {@link WireMessage#fits}, without a line end. Its SBE header is at the offset. */
    public void append(ByteText out, WireMessage message, DirectBuffer source, int offset) {
        look(message, source, offset);
        appendFields(out);
        appendTagged(out, offset);
    }

    private void appendFields(ByteText out) {
        for (LinePattern.Part part : pattern.parts()) {
            if (!append(out, part)) {
                out.put(ABSENT);
            }
        }
        for (LinePattern.Part part : pattern.others()) {
            int begin = out.length();
            out.put(part.text());
            if (!append(out, part)) {
                out.length(begin);
            }
        }
    }

    /** What the tagged terms of a message show, each with a blank in front. */
    public String taggedTerms(WireMessage message, DirectBuffer source, int offset) {
        ByteText out = new ByteText(LINE_LENGTH);
        look(message, source, offset);
        appendTagged(out, offset);
        return out.toString();
    }

    private void appendTagged(ByteText out, int offset) {
        for (LinePattern.Tagged term : pattern.tagged()) {
            long value = TaggedTerms.find(buffer, offset, term.leg(), term.tag());
            if (value != TaggedTerms.ABSENT) {
                value(out.put(term.part().text()), term.part(), value);
            }
        }
    }

    private void look(WireMessage message, DirectBuffer source, int offset) {
        shown = message;
        buffer = source;
        look(
                patterns[message.templateId()],
                offset + MessageHeaderDecoder.ENCODED_LENGTH,
                WireMessage.blockLength(source, offset));
    }

    /** Turns to a message's block. */
    private void look(LinePattern form, int begin, int length) {
        pattern = form;
        body = begin;
        blockLength = length;
        scale.of(form.scale(), buffer, begin, length);
    }

    public String line(WireMessage message, DirectBuffer source, int offset) {
        ByteText out = new ByteText(LINE_LENGTH);
        append(out, message, source, offset);
        return out.toString();
    }

    /** What one field of a message shows; null if the message does not have it. */
    public String value(WireMessage message, DirectBuffer source, int offset, String field) {
        look(message, source, offset);
        ByteText out = new ByteText(LINE_LENGTH);
        return LinePattern.field(message, field).stream().allMatch(part -> append(out, part)) ? out.toString() : null;
    }

    /** Whether the message has what the part shows. */
    private boolean append(ByteText out, LinePattern.Part part) {
        if (part.field() != null) {
            return field(out, part);
        }
        if (part.choices().isEmpty()) {
            out.put(part.text());
            return true;
        }
        int begin = out.length();
        for (List<LinePattern.Part> choice : part.choices()) {
            boolean isWhole = true;
            for (int i = 0; isWhole && i < choice.size(); i++) {
                isWhole = append(out, choice.get(i));
            }
            if (isWhole) {
                return true;
            }
            out.length(begin);
        }
        return true;
    }

    private boolean field(ByteText out, LinePattern.Part part) {
        WireField field = part.field();
        if (field.kind() == FieldKind.GROUP) {
            return group(out, part);
        }
        if (!Scale.isThere(field, blockLength)) {
            return false;
        }
        if (field.kind() == FieldKind.TEXT) {
            return text(out, field);
        }
        if (field.kind().isWide()) {
            return exact(out, new BigDecimal(field.wide(buffer, body), Math.max(0, scale.decimals(field.kind()))));
        }
        long value = field.number(buffer, body);
        return switch (part.how()) {
            case TEST -> value == part.operand();
            case OTHER ->
                !field.isAbsent(value) && value != part.other().number(buffer, body) && value(out, part, value);
            case DIGITS ->
                Scale.isThere(part.other(), blockLength)
                        && exact(out, BigDecimal.valueOf(value, (int)
                                part.other().number(buffer, body)));
            case BOUND -> !field.isAbsent(value) && exact(out, BigDecimal.valueOf(value, boundDecimals()));
            default -> !field.isAbsent(value) && value(out, part, value);
        };
    }

    private static boolean exact(ByteText out, BigDecimal value) {
        out.put(value.toPlainString());
        return true;
    }

    /** The decimals of the field for which a command was refused, as the command's asset or instrument has them. */
    private int boundDecimals() {
        WireMessage command = WireSchema.orderEntry()
                .message((int) shown.field("refTemplateId").number(buffer, body));
        WireField refused =
                command == null ? null : command.field(shown.field("badField").text(buffer, body));
        int entity = (int) shown.field("entityId").number(buffer, body);
        return Math.max(
                0,
                switch (refused == null ? FieldKind.NUMBER : refused.kind()) {
                    case PRICE -> names.instrument(entity).priceDecimals();
                    case AMOUNT -> names.asset(entity).qtyDecimals();
                    case RATE -> FieldKind.RATE_DECIMALS;
                    default -> 0;
                });
    }

    private boolean value(ByteText out, LinePattern.Part part, long value) {
        switch (part.kind()) {
            case PRICE, QUANTITY, AMOUNT -> out.decimal(value, Math.max(0, scale.decimals(part.kind())));
            case DECIMAL -> out.put(DecimalText.toShortString(value, FieldKind.DECIMALS));
            case RATE -> out.put(DecimalText.toShortString(value, FieldKind.RATE_DECIMALS));
            case TIME -> out.time(value);
            case HASH -> out.hex(value);
            case TOKEN -> out.put("***");
            case ORDER -> OrderNumber.append(out, value);
            case ENUM -> {
                int last = part.names().length - 1;
                boolean isNumber = part.field().kind() == FieldKind.NUMBER;
                byte[] name =
                        value >= 0 && (value <= last || isNumber) ? part.names()[(int) Math.min(value, last)] : null;
                if (name == null) {
                    out.number(value);
                } else {
                    out.put(name);
                    return name.length > 0;
                }
            }
            case SET -> {
                return set(out, part, value);
            }
            case INSTRUMENT, ACCOUNT, SESSION, PARTICIPANT -> {
                return name(out, names.of(part.kind(), (int) value), part.kind(), value);
            }
            default -> out.number(value);
        }
        return true;
    }

    /** An anonymous account has no name to be shown. */
    private static boolean name(ByteText out, Name name, FieldKind kind, long id) {
        if (name == Name.UNKNOWN) {
            out.put(kind.label()).number(id);
            return true;
        }
        out.put(withoutControls(name.text()));
        return !name.text().isEmpty();
    }

    /** The exchange accepts no control character in a name, but a forged recording could add lines with one. */
    private static String withoutControls(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (Character.isISOControl(name.charAt(i))) {
                return name.replaceAll("\\p{Cc}", REPLACEMENT);
            }
        }
        return name;
    }

    private static boolean set(ByteText out, LinePattern.Part part, long bits) {
        int begin = out.length();
        for (int bit = 0; bit < Long.SIZE - Long.numberOfLeadingZeros(bits); bit++) {
            if ((bits >>> bit & 1) != 0) {
                out.put(out.length() == begin ? "" : "+");
                if (bit < part.names().length && part.names()[bit] != null) {
                    out.put(part.names()[bit]);
                } else {
                    out.number(bit);
                }
            }
        }
        return bits != 0;
    }

    private boolean text(ByteText out, WireField field) {
        int length = field.textLength(buffer, body);
        for (int i = 0; i < length; i++) {
            character(out, buffer.getByte(body + field.offset() + i));
        }
        return length > 0;
    }

    /** A text that is sent in parts. A gateway keeps FIX fields there, whose delimiter is usually shown as a bar. */
    private boolean longText(ByteText out, int begin, int length) {
        int end = begin + length;
        while (end > begin && buffer.getByte(end - 1) == 0) {
            end--;
        }
        for (int at = begin; at < end; at++) {
            character(out, buffer.getByte(at) == FIX_DELIMITER ? '|' : buffer.getByte(at));
        }
        return end > begin;
    }

    private static void character(ByteText out, int code) {
        if (code >= ' ' && code < 0x7F) {
            out.put((char) code);
        } else {
            out.put(REPLACEMENT);
        }
    }

    /** Entries as their own line says, or else their values with a plus sign between. */
    private boolean group(ByteText out, LinePattern.Part part) {
        int group = body + blockLength;
        int count = WireMessage.groupCount(buffer, group);
        int entryLength = WireMessage.groupEntryLength(buffer, group);
        if (pattern.entry() != null) {
            entries(out, group + WireMessage.GROUP_HEADER_LENGTH, count, entryLength);
            return count > 0;
        }
        if (part.choices().get(0).get(0).field().kind() == FieldKind.TEXT) {
            return longText(out, group + WireMessage.GROUP_HEADER_LENGTH, count * entryLength);
        }
        for (int i = 0; i < count; i++) {
            out.put(i == 0 ? "" : "+");
            int entry = group + WireMessage.GROUP_HEADER_LENGTH + i * entryLength;
            for (LinePattern.Part each : part.choices().get(0)) {
                value(out, each, each.field().number(buffer, entry));
            }
        }
        return count > 0;
    }

    /** An entry that names an instrument has the decimals of that one, and any other those of its message. */
    private void entries(ByteText out, int first, int count, int entryLength) {
        LinePattern message = pattern;
        int block = body;
        int length = blockLength;
        for (int i = 0; i < count; i++) {
            pattern = message.entry();
            body = first + i * entryLength;
            blockLength = entryLength;
            scale.ofEntry(pattern.scale(), buffer, body, blockLength);
            appendFields(out.put(i == 0 ? "" : ", "));
        }
        look(message, block, length);
    }
}

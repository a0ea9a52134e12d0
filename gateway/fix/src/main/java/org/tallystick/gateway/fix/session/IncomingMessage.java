package org.tallystick.gateway.fix.session;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import quickfix.DataDictionary;
import quickfix.Field;
import quickfix.FieldException;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.FieldType;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.field.ApplVerID;
import quickfix.field.GapFillFlag;
import quickfix.field.SendingTime;
import quickfix.field.SessionRejectReason;
import quickfix.field.Signature;
import quickfix.field.SignatureLength;

/**
 * A client's message. Unlike that of QuickFIX/J, it takes times with any number of decimals, and is garbled only if its
 * first three fields are. Any other fault fails its validation, so it gets a Reject and consumes its number.
 */
final class IncomingMessage extends Message {
    private static final long serialVersionUID = 1;

    private static final Pattern BEGIN = Pattern.compile("8=[^\\x01]*\\x019=[0-9]+\\x0135=[^\\x01]+\\x01");
    private static final Pattern FIELD = Pattern.compile("(?<=\\x01)(?:([0-9]{1,9})=)?([^\\x01]*)\\x01");
    private static final int POINT = "00000000-00:00:00".length();
    private static final int MILLIS_LENGTH = POINT + 4;
    private static final int NANOS_LENGTH = POINT + 10;

    /** QuickFIX/J asks for {@link #getException} only once its own parser has found a fault, such as this one. */
    private static final String REPEATED_TAG = "58=x\u000158=x\u0001";

    private FieldException fault;
    private String statedTime;

    /** Null during parsing, and for a faulty message. */
    private transient FieldIndex index;

    /** Parses a message whose length and checksum are right. The result is indexed, so its fields must not be changed. */
    static IncomingMessage of(String text, DataDictionary dictionary) throws InvalidMessage {
        IncomingMessage message = new IncomingMessage();
        try {
            message.fromString(text, dictionary, true, false);
            message.statedTime = FixFields.get(message.header, SendingTime.FIELD);
            mend(message.header, dictionary);
            mend(message, dictionary);
        } catch (InvalidMessage e) {
            return faulty(text, dictionary, faultOf(text, dictionary));
        } catch (FieldException e) {
            return faulty(text, dictionary, e);
        }
        if (message.getException() != null) {
            FieldException found = message.getException();
            boolean isOfLength = found.getSessionRejectReason() == SessionRejectReason.INCORRECT_DATA_FORMAT_FOR_VALUE;
            return faulty(text, dictionary, isOfLength ? faultOf(text, dictionary) : found);
        }
        // FIX 4.4 has no such tag, yet QuickFIX/J would load the dictionary that it names.
        if (message.header.isSetField(ApplVerID.FIELD)) {
            message.header.setString(ApplVerID.FIELD, ApplVerID.FIX44);
        }
        message.index = new FieldIndex(message.fields.values());
        ((IncomingHeader) message.header).index();
        return message;
    }

    private static void mend(FieldMap fields, DataDictionary dictionary) {
        for (Iterator<Field<?>> all = fields.iterator(); all.hasNext(); ) {
            Field<?> field = all.next();
            String value = field.getObject().toString();
            int tag = field.getTag();
            if (value.indexOf(FixBody.SOH) >= 0) {
                // QuickFIX/J would take the next fields for data, and the order would lack them.
                if (FixFields.number(fields, lengthTagOf(tag)) != value.length()) {
                    throw wrongLength(tag);
                }
            } else if (hasOtherDecimals(value) && dictionary.getFieldType(tag) == FieldType.UTCTIMESTAMP) {
                fields.setString(tag, (value + "000000000").substring(0, NANOS_LENGTH));
            }
        }
        for (Iterator<Integer> counts = fields.groupKeyIterator(); counts.hasNext(); ) {
            fields.getGroups(counts.next()).forEach(group -> mend(group, dictionary));
        }
    }

    private static boolean hasOtherDecimals(String value) {
        boolean fits = value.length() > POINT && value.length() != MILLIS_LENGTH && value.charAt(POINT) == '.';
        for (int i = POINT + 1; fits && i < value.length(); i++) {
            fits = value.charAt(i) >= '0' && value.charAt(i) <= '9';
        }
        return fits;
    }

    private static int lengthTagOf(int dataTag) {
        return dataTag == Signature.FIELD ? SignatureLength.FIELD : dataTag - 1;
    }

    private static FieldException wrongLength(int dataTag) {
        return new FieldException(
                SessionRejectReason.VALUE_IS_INCORRECT,
                "tag " + lengthTagOf(dataTag) + " must come before tag " + dataTag + ", and state its length in bytes",
                lengthTagOf(dataTag));
    }

    /** Finds the field at which QuickFIX/J gave up. Its own text repeats the whole message, with any password. */
    private static FieldException faultOf(String text, DataDictionary dictionary) {
        Matcher field = FIELD.matcher(text);
        int previous = 0;
        long number = 0;
        int at = 0;
        while (field.find(at) && field.group(1) != null) {
            int tag = Integer.parseInt(field.group(1));
            at = field.end();
            if (dictionary.isDataField(tag)) {
                long end = field.start(2) + number;
                if (previous != lengthTagOf(tag)
                        || number < 0
                        || end >= text.length()
                        || text.charAt((int) end) != FixBody.SOH) {
                    return wrongLength(tag);
                }
                at = (int) end + 1;
            }
            number = field.group(2).matches("[0-9]{1,9}") ? Long.parseLong(field.group(2)) : -1;
            if (number < 0 && dictionary.getFieldType(tag) == FieldType.NUMINGROUP) {
                return new FieldException(SessionRejectReason.INCORRECT_DATA_FORMAT_FOR_VALUE, tag);
            }
            previous = tag;
        }
        return new FieldException(
                SessionRejectReason.INVALID_TAG_NUMBER, "the field after tag " + previous + " is not tag=value", 0);
    }

    /** Keeps what the Reject needs, also from behind the fault. */
    private static IncomingMessage faulty(String text, DataDictionary dictionary, FieldException fault)
            throws InvalidMessage {
        Matcher begin = BEGIN.matcher(text);
        if (!begin.lookingAt()) {
            throw new InvalidMessage("MsgType(35) must be the third field");
        }
        IncomingMessage message = new IncomingMessage();
        message.fromString(begin.group() + REPEATED_TAG, dictionary, true, false);
        message.fault = fault;
        Matcher field = FIELD.matcher(text);
        while (field.find()) {
            int tag = field.group(1) == null ? 0 : Integer.parseInt(field.group(1));
            if (tag == GapFillFlag.FIELD) {
                message.setString(tag, field.group(2));
            } else if (dictionary.isHeaderField(tag) && !message.header.isSetField(tag)) {
                message.header.setString(tag, field.group(2));
            }
        }
        return message;
    }

    @Override
    public boolean isSetField(int tag) {
        return index == null ? super.isSetField(tag) : index.get(tag) != null;
    }

    @Override
    public Optional<String> getOptionalString(int tag) {
        return index == null ? super.getOptionalString(tag) : Optional.ofNullable(index.get(tag));
    }

    @Override
    public FieldException getException() {
        return fault == null ? super.getException() : fault;
    }

    /** SendingTime(52) as the client wrote and signed it. */
    String statedTime() {
        return statedTime;
    }

    @Override
    protected Header newHeader() {
        return new IncomingHeader();
    }

    /** Reads SendingTime(52) quickly. QuickFIX/J takes a general parser for it, in every message. */
    private static final class IncomingHeader extends Header {
        private static final long serialVersionUID = 1;
        private static final String FORM = "00000000-00:00:00.000";

        private transient FieldIndex index;

        void index() {
            index = new FieldIndex(fields.values());
        }

        @Override
        public boolean isSetField(int tag) {
            return index == null ? super.isSetField(tag) : index.get(tag) != null;
        }

        @Override
        public Optional<String> getOptionalString(int tag) {
            return index == null ? super.getOptionalString(tag) : Optional.ofNullable(index.get(tag));
        }

        @Override
        public LocalDateTime getUtcTimeStamp(int tag) throws FieldNotFound {
            String text = getString(tag);
            if (!hasForm(text)) {
                return super.getUtcTimeStamp(tag);
            }
            try {
                return LocalDateTime.of(
                        number(text, 0, 4),
                        number(text, 4, 6),
                        number(text, 6, 8),
                        number(text, 9, 11),
                        number(text, 12, 14),
                        number(text, 15, 17),
                        (int) TimeUnit.MILLISECONDS.toNanos(number(text, 18, 21)));
            } catch (DateTimeException e) {
                return super.getUtcTimeStamp(tag);
            }
        }

        private static boolean hasForm(String text) {
            boolean fits = text.length() == FORM.length();
            for (int i = 0; fits && i < FORM.length(); i++) {
                char next = text.charAt(i);
                fits = FORM.charAt(i) == (next >= '0' && next <= '9' ? '0' : next);
            }
            return fits;
        }

        private static int number(String text, int begin, int end) {
            return Integer.parseInt(text, begin, end, 10);
        }
    }
}

package org.tallystick.gateway.feed;

import static org.tallystick.codecs.internal.LittleEndian.getInt;
import static org.tallystick.codecs.internal.LittleEndian.getLong;
import static org.tallystick.codecs.internal.LittleEndian.getUint16;
import static org.tallystick.codecs.internal.LittleEndian.putInt;
import static org.tallystick.codecs.internal.LittleEndian.putLong;

import java.io.ByteArrayOutputStream;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.ObjLongConsumer;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.market.DropCopy;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.ReportHeaderEncoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.events.ReportsCountedDecoder;
import org.tallystick.codecs.events.SessionAttachedDecoder;
import org.tallystick.codecs.feed.OwnRecordDecoder;
import org.tallystick.codecs.feed.OwnRecordEncoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.Topic;

/** Writes and reads the {@code OwnRecord}s that hold a participant's reports and events. One thread at a time. */
final class Records {
    static final int MESSAGE = OwnRecordDecoder.BLOCK_LENGTH;
    static final int MAX_LENGTH = MESSAGE + EventStreamFormat.MAX_FRAME_LENGTH;

    /** For an offset, and for a key that a record does not have. */
    static final int NONE = -1;

    /** The topic of a record that serves only to recover a session's reports. No view and no drop copy has it. */
    static final int OF_SESSION = Topic.SESSIONS.value();

    /** In the topic of a report: under its rules, a {@code ReportsCounted} precedes the next report that no history has. */
    static final int COUNTED = 0x80;

    private static final int CHECKED = OwnRecordDecoder.eventSeqEncodingOffset();
    private static final int BODY = MESSAGE + MessageHeaderDecoder.ENCODED_LENGTH;

    private final OwnRecordEncoder encoder = new OwnRecordEncoder();
    private final OwnRecordDecoder decoder = new OwnRecordDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReportHeaderDecoder reportHeader = new ReportHeaderDecoder();
    private final ExecutionReportDecoder execution = new ExecutionReportDecoder();
    private final SessionAttachedDecoder attached = new SessionAttachedDecoder();
    private final ReportsCountedDecoder counted = new ReportsCountedDecoder();
    private final TradeBustReportDecoder bust = new TradeBustReportDecoder();
    private final CRC32C crc = new CRC32C();
    private final long[] keys = new long[Chain.values().length];
    private DirectBuffer buffer;
    private byte[] array;
    private int offset;

    /** The names by which a report is found. Each has a chain through uncompressed records, from the newest back. */
    enum Chain {
        ORDER_ID,
        CL_ORD_ID,
        TEXT;

        int offset() {
            return OwnRecordDecoder.previousEncodingOffset() + ordinal() * Integer.BYTES;
        }

        /** The salt keeps a participant from choosing ids that collide. */
        long key(long value, long salt) {
            long mixed = (value + salt + ordinal() * 0x9E37_79B9_7F4A_7C15L) * 0xBF58_476D_1CE4_E5B9L;
            mixed = (mixed ^ mixed >>> 29 ^ salt) * 0x94D0_49BB_1331_11EBL;
            return (mixed ^ mixed >>> 32) & Long.MAX_VALUE | 1;
        }

        /** Of the events that state a session's report number. No request for an order has this key. */
        static long keyOfSession(int sessionId, long salt) {
            return TEXT.key(sessionId, salt);
        }

        static long keyOfText(DirectBuffer buffer, int offset, long salt) {
            return TEXT.key(Xxh64.hash(buffer, offset, OrderTermsDecoder.clOrdTextLength(), salt), salt);
        }
    }

    /** Returns the record's length. */
    int write(MutableDirectBuffer to, int at, long seq, long timeNs, int topic, DirectBuffer message) {
        int length = MESSAGE + message.capacity();
        to.putBytes(at + MESSAGE, message, 0, message.capacity());
        encoder.wrap(to, at)
                .length(length)
                .checksum(0)
                .eventSeq(seq)
                .engineTime(timeNs)
                .topic((short) topic);
        encoder.previous(NONE).previousOfClOrdId(NONE).previousOfText(NONE);
        return length;
    }

    /** As {@link #write}, over the record that it looks at. */
    void overwrite(long seq, long timeNs, int topic, DirectBuffer message) {
        int length = message.capacity();
        putInt(array, offset + OwnRecordEncoder.lengthEncodingOffset(), MESSAGE + length);
        putLong(array, offset + OwnRecordEncoder.eventSeqEncodingOffset(), seq);
        putLong(array, offset + OwnRecordEncoder.engineTimeEncodingOffset(), timeNs);
        array[offset + OwnRecordEncoder.topicEncodingOffset()] = (byte) topic;
        message.getBytes(0, array, offset + MESSAGE, length);
    }

    /** Looks at a record in a buffer that wraps a whole array. */
    Records wrap(DirectBuffer in, int at) {
        buffer = in;
        array = in.byteArray();
        offset = at;
        decoder.wrap(in, at, MESSAGE, 0);
        header.wrap(in, at + MESSAGE);
        return this;
    }

    /** Whether it ends before the limit and matches its checksum. */
    boolean isWhole(int limit) {
        return limit - offset >= BODY
                && length() >= BODY
                && length() <= limit - offset
                && decoder.checksum() == checksum();
    }

    int checksum() {
        crc.reset();
        crc.update(array, offset + CHECKED, length() - CHECKED);
        return (int) crc.getValue();
    }

    int length() {
        return getInt(array, offset + OwnRecordDecoder.lengthEncodingOffset());
    }

    void copyTo(ByteArrayOutputStream out) {
        out.write(array, offset, length());
    }

    void copyTo(BlockWriter out) {
        out.add(
                seq(),
                decoder.engineTime(),
                decoder.topic(),
                new UnsafeBuffer(buffer, offset + MESSAGE, length() - MESSAGE));
    }

    byte[] bytes() {
        return Arrays.copyOfRange(array, offset, offset + length());
    }

    long seq() {
        return getLong(array, offset + OwnRecordDecoder.eventSeqEncodingOffset());
    }

    int previous(Chain chain) {
        return buffer.getInt(offset + chain.offset(), ByteOrder.LITTLE_ENDIAN);
    }

    /** The drop copy number; 0 for an event, and for a report that takes none. */
    long reportSeq() {
        return isUnnumbered() ? 0 : statedReportSeq();
    }

    /** Whether a drop copy that resumes at this number has it; 0 also asks for events. */
    boolean isFrom(long fromReportSeq) {
        return !isOfSession() && statedReportSeq() + (isUnnumbered() ? 1 : 0) >= fromReportSeq;
    }

    private boolean isUnnumbered() {
        return isReport() && !DropCopy.isNumbered(inHeader(MessageHeaderDecoder.templateIdEncodingOffset()));
    }

    private long statedReportSeq() {
        return isOfSession() || !isReport() ? 0 : longAt(ReportHeaderDecoder.reportSeqEncodingOffset());
    }

    private boolean isOfSession() {
        return (array[offset + OwnRecordDecoder.topicEncodingOffset()] & 0xFF & ~COUNTED) == OF_SESSION;
    }

    boolean isCounted() {
        return (decoder.topic() & COUNTED) != 0;
    }

    /** Null for an event. */
    ReportHeaderDecoder reportHeader() {
        return isReport() ? reportHeader.wrap(buffer, offset + BODY) : null;
    }

    /** Wraps the decoder around the message, if that is of its kind. */
    boolean holds(MessageDecoderFlyweight message) {
        boolean isSame = header.schemaId() == message.sbeSchemaId() && header.templateId() == message.sbeTemplateId();
        if (isSame) {
            message.wrap(buffer, offset + BODY, header.blockLength(), header.version());
        }
        return isSame;
    }

    /** Whether it is an event that states a session's next report number. */
    boolean isCount() {
        return holds(attached) || holds(counted);
    }

    int countedSessionId() {
        return holds(attached) ? attached.sessionId() : counted.sessionId();
    }

    long nextReportSeq() {
        return holds(attached) ? attached.nextReportSeq() : longAt(ReportsCountedDecoder.nextReportSeqEncodingOffset());
    }

    /** Copies a report as its session got it. */
    void copyTo(ByteArrayOutputStream out, int sessionId, long reportSeq) {
        UnsafeBuffer copy = new UnsafeBuffer(bytes());
        new ReportHeaderEncoder().wrap(copy, BODY).sessionId(sessionId).reportSeq(reportSeq);
        out.writeBytes(copy.byteArray());
    }

    /** Null where it holds anything else. */
    ExecutionReportDecoder execution() {
        return isReport(ExecutionReportDecoder.TEMPLATE_ID)
                ? execution.wrap(buffer, offset + BODY, header.blockLength(), header.version())
                : null;
    }

    WireMessage message() {
        return (isReport() ? WireSchema.orderEntry() : WireSchema.events()).message(header.templateId());
    }

    /** Visits the instruments and accounts that it names. */
    void forEachId(ObjLongConsumer<FieldKind> visitor) {
        for (WireField field : message().flatFields()) {
            if ((field.kind() == FieldKind.INSTRUMENT || field.kind() == FieldKind.ACCOUNT)
                    && field.offset() < header.blockLength()) {
                visitor.accept(field.kind(), field.number(buffer, offset + BODY));
            }
        }
    }

    private boolean isReport(int templateId) {
        return isReport() && inHeader(MessageHeaderDecoder.templateIdEncodingOffset()) == templateId;
    }

    private boolean isReport() {
        return inHeader(MessageHeaderDecoder.schemaIdEncodingOffset()) == MessageHeaderDecoder.SCHEMA_ID;
    }

    private int inHeader(int field) {
        return getUint16(array, offset + MESSAGE + field);
    }

    private long longAt(int field) {
        return getLong(array, offset + BODY + field);
    }

    /** {@link #NONE} where the record is not found by that name. */
    long key(Chain chain, long salt) {
        return keys(salt)[chain.ordinal()];
    }

    /** Its key for each chain, valid until the next call. */
    long[] keys(long salt) {
        if (isOfSession()) {
            return keys(NONE, NONE, isCount() ? Chain.keyOfSession(countedSessionId(), salt) : NONE);
        }
        if (!isReport(ExecutionReportDecoder.TEMPLATE_ID)) {
            return keys(holds(bust) ? Chain.ORDER_ID.key(bust.orderId(), salt) : NONE, NONE, NONE);
        }
        byte type = array[offset + BODY + ExecutionReportDecoder.execTypeEncodingOffset()];
        long ofOrderId = type == ExecType.REJECTED.value()
                ? NONE
                : Chain.ORDER_ID.key(longAt(ExecutionReportDecoder.orderIdEncodingOffset()), salt);
        // An order takes its name again when it ends, so an order that was rejected for that name meanwhile does not
        // count.
        if (longAt(ExecutionReportDecoder.leavesQtyEncodingOffset()) > 0
                && type != ExecType.NEW.value()
                && type != ExecType.REPLACED.value()) {
            return keys(ofOrderId, NONE, NONE);
        }
        OrderTermsDecoder terms = inHeader(MessageHeaderDecoder.versionEncodingOffset()) == 0
                ? null
                : execution().terms();
        long ofText = terms == null || terms.clOrdText(0) == 0
                ? NONE
                : Chain.keyOfText(buffer, terms.offset() + OrderTermsDecoder.clOrdTextEncodingOffset(), salt);
        return keys(
                ofOrderId, Chain.CL_ORD_ID.key(longAt(ExecutionReportDecoder.clOrdIdEncodingOffset()), salt), ofText);
    }

    private long[] keys(long ofOrderId, long ofClOrdId, long ofText) {
        keys[0] = ofOrderId;
        keys[1] = ofClOrdId;
        keys[2] = ofText;
        return keys;
    }
}

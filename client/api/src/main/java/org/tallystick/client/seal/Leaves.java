package org.tallystick.client.seal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;

/**
 * Builds the leaves of a seal's Merkle tree from events. Every leaf depends on a secret salt, because a proof holds
 * hashes of other events, whose few unknown fields could otherwise be guessed. A trade's leaf holds the public facts,
 * and salted hashes of each side and of the whole event. Hashing allocates nothing. Not thread-safe. To verify a proof,
 * use {@link InclusionProof#verify}, which needs no secret.
 */
public final class Leaves {
    /** The length in bytes of the secret from which all salts are derived. */
    public static final int SECRET_LENGTH = 32;

    private static final int HASH = TreeHasher.LENGTH;
    private static final int SALT = 16;
    private static final int SBE_HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final byte VERSION = 1;
    private static final byte PLAIN = 0;
    private static final byte TRADE = 1;

    /** Version and kind. */
    private static final int HEAD = 2;

    // In the salted body of an event.
    private static final int SEQ = SALT;
    private static final int ENGINE_TIME = SEQ + 8;
    private static final int LOG_TIME = ENGINE_TIME + 8;
    private static final int LOG_POSITION = LOG_TIME + 8;
    private static final int CLIENT_SEQ = LOG_POSITION + 8;
    private static final int SESSION = CLIENT_SEQ + 8;
    private static final int RULES = SESSION + 4;
    private static final int CAUSE_KIND = RULES + 2;
    private static final int TOPIC = CAUSE_KIND + 1;
    private static final int MESSAGE = TOPIC + 1;

    // In the leaf of a trade, after its number and engine time.
    private static final int TRADE_ID = HEAD + 16;
    private static final int PRICE = TRADE_ID + 8;
    private static final int QUANTITY = PRICE + 8;
    private static final int INSTRUMENT = QUANTITY + 8;
    private static final int PARTS = INSTRUMENT + 4 + 1;
    private static final int TRADE_LEAF = PARTS + 3 * HASH;

    // In a salted side.
    private static final int TEXT = SALT + TradeSideDecoder.ENCODED_LENGTH;
    private static final int FEE = TEXT + TradeDecoder.buyClOrdTextEncodingLength();
    private static final int SIDE = FEE + 8;

    /** The part of an event that an {@link InclusionProof} discloses. */
    public enum Part {
        /** The whole event and the event's cause. For a trade, this discloses both sides. */
        WHOLE,
        /** The public facts of a trade, and the buyer's account, order and fee. */
        BUY,
        /** The public facts of a trade, and the seller's account, order and fee. */
        SELL
    }

    private final TreeHasher hasher = new TreeHasher();
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
    private final UnsafeBuffer saltInput = heap(SECRET_LENGTH + 8 + 1);
    private final UnsafeBuffer side = heap(SIDE);
    private final Leaf leaf = new Leaf();

    // Both begin with the zero that RFC 6962 hashes before a leaf.
    private final UnsafeBuffer plain = heap(1 + HEAD + MESSAGE + (1 << 16));
    private final UnsafeBuffer trade = heap(1 + TRADE_LEAF);

    /**
     * Creates a builder of leaves for one seal.
     *
     * @param secret the seal's secret of {@link #SECRET_LENGTH} bytes, which is copied
     */
    public Leaves(byte[] secret) {
        saltInput.putBytes(0, secret, 0, SECRET_LENGTH);
        plain.putBytes(1, new byte[] {VERSION, PLAIN});
        trade.putBytes(1, new byte[] {VERSION, TRADE});
    }

    private static UnsafeBuffer heap(int length) {
        return new UnsafeBuffer(new byte[length]);
    }

    /**
     * Builds the leaf of an event, from the arguments that an {@link org.tallystick.client.EventHandler} receives.
     *
     * @param seq    the event's sequence number
     * @param topic  the event's topic
     * @param frame  the event's whole frame from index 0; the frame header supplies the times and the cause
     * @param offset the index of the event's SBE header in {@code frame}
     * @param length the event's length in bytes, SBE header included
     * @return the leaf, a reused object that is valid until the next call
     */
    public Leaf of(long seq, int topic, DirectBuffer frame, int offset, int length) {
        header.wrap(frame, SBE_HEADER, FrameHeaderDecoder.BLOCK_LENGTH, FrameHeaderDecoder.SCHEMA_VERSION);
        int body = 1 + HEAD;
        saltInput.putLong(SECRET_LENGTH, seq, LITTLE_ENDIAN);
        salt(Part.WHOLE, plain, body);
        plain.putLong(body + SEQ, seq, LITTLE_ENDIAN);
        plain.putLong(body + ENGINE_TIME, header.engineTime(), LITTLE_ENDIAN);
        plain.putLong(body + LOG_TIME, header.logTime(), LITTLE_ENDIAN);
        plain.putLong(body + LOG_POSITION, header.logPosition(), LITTLE_ENDIAN);
        plain.putLong(body + CLIENT_SEQ, header.causeClientSeq(), LITTLE_ENDIAN);
        plain.putInt(body + SESSION, header.causeSessionId(), LITTLE_ENDIAN);
        plain.putShort(body + RULES, (short) header.rulesVersion(), LITTLE_ENDIAN);
        plain.putByte(body + CAUSE_KIND, (byte) header.causeKindRaw());
        plain.putByte(body + TOPIC, (byte) topic);
        plain.putBytes(body + MESSAGE, frame, offset, length);
        leaf.messageLength = length;
        return leaf;
    }

    /** Writes a whole hash, of which the bytes after the salt are to be overwritten. */
    private void salt(Part part, UnsafeBuffer into, int offset) {
        saltInput.putByte(SECRET_LENGTH + 8, (byte) part.ordinal());
        hasher.sha256(saltInput.byteArray(), 0, saltInput.capacity(), into.byteArray(), offset);
    }

    /** The leaf of the event last passed to {@link Leaves#of}. */
    public final class Leaf {
        private static final int BODY = 1 + HEAD;
        private static final int FIELDS = BODY + MESSAGE + SBE_HEADER;

        private int messageLength;

        private Leaf() {}

        /** {@return whether the event is a trade, so that each side can be proved separately} */
        public boolean isTrade() {
            return plain.getShort(BODY + MESSAGE + MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN)
                            == TradeDecoder.TEMPLATE_ID
                    && has(TradeDecoder.aggressorEncodingOffset(), 1);
        }

        private boolean has(int field, int length) {
            return SBE_HEADER + field + length <= messageLength;
        }

        /**
         * Writes the leaf's RFC 6962 hash into an array.
         *
         * @param into   receives {@link TreeHasher#LENGTH} bytes
         * @param offset the index in {@code into} of the first byte
         */
        public void hash(byte[] into, int offset) {
            if (isTrade()) {
                writeTrade();
                hasher.sha256(trade.byteArray(), 0, trade.capacity(), into, offset);
            } else {
                hasher.sha256(plain.byteArray(), 0, BODY + MESSAGE + messageLength, into, offset);
            }
        }

        /**
         * {@return a new array with the {@link InclusionProof#extra} that discloses a part of the event}
         *
         * @param part the part to disclose
         * @throws IllegalArgumentException if {@code part} is a side, and the event is not a trade
         */
        public byte[] extra(Part part) {
            int end = BODY + MESSAGE + messageLength;
            if (!isTrade()) {
                if (part != Part.WHOLE) {
                    throw new IllegalArgumentException("only a trade has sides");
                }
                return Arrays.copyOfRange(plain.byteArray(), 1, end);
            }
            writeTrade();
            byte[] opened = part == Part.WHOLE ? Arrays.copyOfRange(plain.byteArray(), BODY, end) : writeSide(part);
            return ByteBuffer.allocate(TRADE_LEAF + 1 + opened.length)
                    .put(trade.byteArray(), 1, TRADE_LEAF)
                    .put((byte) part.ordinal())
                    .put(opened)
                    .array();
        }

        private void writeTrade() {
            byte[] bytes = trade.byteArray();
            trade.putBytes(1 + HEAD, plain, BODY + SEQ, TRADE_ID - HEAD);
            trade.putBytes(1 + TRADE_ID, plain, FIELDS + TradeDecoder.tradeIdEncodingOffset(), INSTRUMENT - TRADE_ID);
            trade.putBytes(
                    1 + INSTRUMENT, plain, FIELDS + TradeDecoder.instrumentIdEncodingOffset(), PARTS - INSTRUMENT);
            hasher.sha256(plain.byteArray(), BODY, MESSAGE + messageLength, bytes, 1 + PARTS);
            hasher.sha256(writeSide(Part.BUY), 0, SIDE, bytes, 1 + PARTS + HASH);
            hasher.sha256(writeSide(Part.SELL), 0, SIDE, bytes, 1 + PARTS + 2 * HASH);
        }

        /** Absent fields become zeros: their presence would reveal that the other side has a text id or a fee. */
        private byte[] writeSide(Part part) {
            boolean isBuy = part == Part.BUY;
            int order = isBuy ? TradeDecoder.buyEncodingOffset() : TradeDecoder.sellEncodingOffset();
            int text = isBuy ? TradeDecoder.buyClOrdTextEncodingOffset() : TradeDecoder.sellClOrdTextEncodingOffset();
            int fee = isBuy ? TradeDecoder.buyFeeEncodingOffset() : TradeDecoder.sellFeeEncodingOffset();
            salt(part, side, 0);
            side.putBytes(SALT, plain, FIELDS + order, TEXT - SALT);
            if (has(text, FEE - TEXT)) {
                side.putBytes(TEXT, plain, FIELDS + text, FEE - TEXT);
            } else {
                side.setMemory(TEXT, FEE - TEXT, (byte) 0);
            }
            long paid = has(fee, 8) ? plain.getLong(FIELDS + fee, LITTLE_ENDIAN) : 0;
            side.putLong(FEE, paid == TradeDecoder.buyFeeNullValue() ? 0 : paid, LITTLE_ENDIAN);
            return side.byteArray();
        }
    }

    /** The leaf with which the extra of a proof begins. */
    static byte[] leafOf(byte[] extra) {
        if (extra.length < HEAD || extra[0] != VERSION || extra[1] != PLAIN && extra[1] != TRADE) {
            throw new SealException("the leaf is damaged, or of a format that only a newer release knows");
        }
        return extra[1] == TRADE ? Arrays.copyOf(extra, TRADE_LEAF) : extra;
    }

    /** What an extra shows, whose leaf is known to be sealed. */
    static Proven open(byte[] extra, TreeHasher hasher) {
        if (extra[1] == PLAIN) {
            return event(Arrays.copyOfRange(extra, HEAD, extra.length));
        }
        int part = extra.length > TRADE_LEAF ? extra[TRADE_LEAF] : -1;
        if (part < 0 || part >= Part.values().length) {
            throw new SealException("the proof opens no part of its trade");
        }
        byte[] opened = Arrays.copyOfRange(extra, TRADE_LEAF + 1, extra.length);
        int sealed = PARTS + part * HASH;
        if (!Arrays.equals(hasher.sha256(opened), Arrays.copyOfRange(extra, sealed, sealed + HASH))
                || part != Part.WHOLE.ordinal() && opened.length != SIDE) {
            throw new SealException("the trade was sealed with other details: the proof is damaged or forged");
        }
        return part == Part.WHOLE.ordinal() ? event(opened) : fill(extra, opened, part == Part.BUY.ordinal());
    }

    private static Proven event(byte[] body) {
        if (body.length < MESSAGE + SBE_HEADER) {
            throw new SealException("the leaf is too short for an event");
        }
        ByteBuffer fields = ByteBuffer.wrap(body).order(LITTLE_ENDIAN);
        return new Proven.Event(
                fields.getLong(SEQ),
                fields.getLong(ENGINE_TIME),
                fields.getLong(LOG_POSITION),
                Arrays.copyOfRange(body, MESSAGE, body.length));
    }

    private static Proven fill(byte[] leaf, byte[] side, boolean isBuy) {
        ByteBuffer facts = ByteBuffer.wrap(leaf).order(LITTLE_ENDIAN);
        UnsafeBuffer own = new UnsafeBuffer(side);
        TradeSideDecoder order = new TradeSideDecoder().wrap(own, SALT);
        return new Proven.Fill(
                facts.getLong(HEAD),
                facts.getLong(HEAD + 8),
                facts.getLong(TRADE_ID),
                facts.getInt(INSTRUMENT),
                facts.getLong(PRICE),
                facts.getLong(QUANTITY),
                isBuy,
                order.accountId(),
                order.orderId(),
                order.clOrdId(),
                own.getStringWithoutLengthAscii(TEXT, FEE - TEXT).replace("\0", ""),
                order.leavesQty(),
                own.getLong(FEE, LITTLE_ENDIAN));
    }
}

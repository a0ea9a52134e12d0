package org.tallystick.client.market;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.PhaseChangedEncoder;
import org.tallystick.codecs.events.PriceHeldDecoder;
import org.tallystick.codecs.events.ReferencePriceSetEncoder;
import org.tallystick.codecs.events.RulesUpgradedEncoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.feed.BandsEncoder;
import org.tallystick.codecs.feed.BookChecksumEncoder;
import org.tallystick.codecs.feed.BookStateEncoder;
import org.tallystick.codecs.feed.DayRankEncoder;
import org.tallystick.codecs.feed.DayStateEncoder;
import org.tallystick.codecs.feed.EntryChangedEncoder;
import org.tallystick.codecs.feed.EventTimeEncoder;
import org.tallystick.codecs.feed.FeedPacketEncoder;
import org.tallystick.codecs.feed.MessageHeaderEncoder;
import org.tallystick.codecs.feed.NewerEventEncoder;
import org.tallystick.codecs.feed.PublicBustEncoder;
import org.tallystick.codecs.feed.PublicTradeEncoder;
import org.tallystick.codecs.feed.RecentTradeEncoder;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/**
 * The items of one transaction or one snapshot of the public feed, and the packets that they fill.
 *
 * <p>Readers skip the substitute that follows a {@code NewerEvent}. Updates still have those of release 0.5.0, because their
 * lengths decide the packets' numbers. A saved snapshot holds such a number, and all publishers must continue it alike.
 */
final class PublicItems {
    static final int FIRST_ITEM = MessageHeaderEncoder.ENCODED_LENGTH + FeedPacketEncoder.BLOCK_LENGTH;

    /** With Aeron's header it fits a datagram of 1,408 bytes. It decides the packets' numbers, so it is part of the format. */
    private static final int MAX_PACKET_LENGTH = 1344;

    // The schema versions that a NewerEvent states.
    private static final int SCHEMA_3 = 3;
    private static final int SCHEMA_4 = 4;

    private final ExpandableArrayBuffer items = new ExpandableArrayBuffer();
    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[EventStreamFormat.MAX_FRAME_LENGTH + FIRST_ITEM]);
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FeedPacketEncoder packetHeader = new FeedPacketEncoder().wrapAndApplyHeader(packet, 0, header);
    private final EntryChangedEncoder entry = new EntryChangedEncoder();
    private final PublicTradeEncoder trade = new PublicTradeEncoder();
    private final BandsEncoder bands = new BandsEncoder();
    private final ReferencePriceSetEncoder reference = new ReferencePriceSetEncoder();
    private final BookChecksumEncoder checksum = new BookChecksumEncoder();
    private final NewerEventEncoder newer = new NewerEventEncoder();
    private final Checksum checksums = new Checksum();
    private int end;
    private int packed;
    private int part;

    /** The checksum of a book's best levels. */
    static final class Checksum {
        private static final int LEVELS = 10;

        private final ByteBuffer levels =
                ByteBuffer.allocate(2 * LEVELS * 3 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        private final CRC32 crc = new CRC32();

        long of(ReplicaBook book) {
            levels.clear();
            add(book.bestBid());
            add(book.bestAsk());
            crc.reset();
            crc.update(levels.flip());
            return crc.getValue();
        }

        private void add(ReplicaLevel best) {
            ReplicaLevel each = best;
            for (int i = 0; i < LEVELS && each != null; i++) {
                levels.putLong(each.price).putLong(each.quantity()).putLong(each.count);
                each = each.next;
            }
        }
    }

    void clear() {
        end = 0;
        packed = 0;
        part = 0;
    }

    int length() {
        return end;
    }

    /** A view of the items between two lengths. */
    DirectBuffer between(int from, int to) {
        view.wrap(items.byteArray(), from, to - from);
        return view;
    }

    private <E extends MessageEncoderFlyweight> E add(E item) {
        int length = MessageHeaderEncoder.ENCODED_LENGTH + item.sbeBlockLength();
        items.putShort(end, (short) length, ByteOrder.LITTLE_ENDIAN);
        begin(item, header.wrap(items, end + Short.BYTES));
        end += Short.BYTES + length;
        return item;
    }

    /** Takes the space of an item that nobody will read. */
    void skip(int blockLength) {
        int length = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        items.putShort(end, (short) length, ByteOrder.LITTLE_ENDIAN);
        end += Short.BYTES + length;
    }

    /** Writes a message's header, and puts its encoder after it. */
    static <E extends MessageEncoderFlyweight> E begin(E message, MessageHeaderEncoder header) {
        header.blockLength(message.sbeBlockLength())
                .templateId(message.sbeTemplateId())
                .schemaId(message.sbeSchemaId())
                .version(message.sbeSchemaVersion());
        message.wrap(header.buffer(), header.offset() + MessageHeaderEncoder.ENCODED_LENGTH);
        return message;
    }

    void event(DirectBuffer buffer, int offset, int length) {
        items.putShort(end, (short) length, ByteOrder.LITTLE_ENDIAN);
        items.putBytes(end + Short.BYTES, buffer, offset, length);
        end += Short.BYTES + length;
    }

    /** Adds a {@code MarkSet} to an update. */
    void mark(DirectBuffer buffer, int offset, int length) {
        int kindOffset = MessageHeaderEncoder.ENCODED_LENGTH + MarkSetDecoder.markKindEncodingOffset();
        switch (MarkKind.decode(buffer.getByte(offset + kindOffset))) {
            case INDEX, TERMS, UPGRADE ->
                withSubstitute(SCHEMA_3, buffer, offset, length, kindOffset, MarkKind.COMPUTED.value());
            case PRE_FUNDING -> withSubstitute(SCHEMA_4, buffer, offset, length, kindOffset, MarkKind.COMPUTED.value());
            default -> event(buffer, offset, length);
        }
    }

    /** Adds a {@code PriceHeld} to an update. */
    void heldPrice(DirectBuffer buffer, int offset, int length) {
        int kindOffset = MessageHeaderEncoder.ENCODED_LENGTH + PriceHeldDecoder.heldKindEncodingOffset();
        if (buffer.getByte(offset + kindOffset) == OutsidePrice.FINAL.value()) {
            withSubstitute(SCHEMA_4, buffer, offset, length, kindOffset, OutsidePrice.MARK.value());
        } else {
            event(buffer, offset, length);
        }
    }

    /** Adds an event within a {@code NewerEvent}, and then a copy with another kind. */
    private void withSubstitute(int since, DirectBuffer buffer, int offset, int length, int kindOffset, short kind) {
        int begin = end;
        add(newer).sinceVersion(since);
        items.putBytes(end, buffer, offset, length);
        end += length;
        items.putShort(begin, (short) (end - begin - Short.BYTES), ByteOrder.LITTLE_ENDIAN);
        event(buffer, offset, length);
        items.putByte(end - length + kindOffset, (byte) kind);
    }

    /** The substitutes that follow a rename. */
    void renameSubstitutes(ReplicaBook book) {
        add(newer).sinceVersion(SCHEMA_3);
        add(new PhaseChangedEncoder())
                .instrumentId(book.instrumentId)
                .phase(TradingPhase.CLOSED)
                .previousPhase(book.phase)
                .triggerPrice(PhaseChangedEncoder.triggerPriceNullValue())
                .phaseReason(PhaseReason.NULL_VAL);
        add(newer).sinceVersion(SCHEMA_3);
        add(checksum).checksum(checksums.of(book) ^ 1).instrumentId(book.instrumentId);
    }

    /** The substitute that follows the entries of a trade within anchored bands. */
    void anchorSubstitute(ReplicaBook book) {
        add(newer).sinceVersion(SCHEMA_4);
        add(reference)
                .instrumentId(book.instrumentId)
                .price(book.referencePrice())
                .anchored((short) 1);
    }

    void rules(int version, int previous) {
        add(new RulesUpgradedEncoder()).rulesVersion(version).previousRulesVersion(previous);
    }

    void time(long timeNs) {
        add(new EventTimeEncoder()).engineTime(timeNs);
    }

    void entry(ReplicaBook book, long entryId, Side side, long price, long quantity) {
        add(entry)
                .entryId(entryId)
                .price(price)
                .quantity(quantity)
                .instrumentId(book.instrumentId)
                .side(side);
    }

    void trade(TradeDecoder event) {
        add(trade).tradeId(event.tradeId()).price(event.price()).quantity(event.quantity());
        trade.instrumentId(event.instrumentId()).aggressor(event.aggressor());
    }

    void bust(TradeBustedDecoder event) {
        add(new PublicBustEncoder())
                .tradeId(event.tradeId())
                .price(event.price())
                .quantity(event.quantity())
                .instrumentId(event.instrumentId());
    }

    void bands(ReplicaBook book) {
        add(bands).lowerBand(book.lowerBand()).upperBand(book.upperBand()).instrumentId(book.instrumentId);
        bands.lowerCollar(book.lowerCollar()).upperCollar(book.upperCollar());
    }

    void checksum(ReplicaBook book) {
        add(checksum).checksum(checksums.of(book)).instrumentId(book.instrumentId);
    }

    /** All that a snapshot says of a book. */
    void book(ReplicaBook book) {
        BookStateEncoder state = add(new BookStateEncoder());
        state.instrumentId(book.instrumentId)
                .phase(book.phase)
                .lastPrice(book.lastPrice)
                .trades(book.trades);
        state.indicativePrice(book.indicativePrice).indicativeVolume(book.indicativeVolume);
        state.indicativeSurplus(book.indicativeSurplus);
        state.referencePrice(book.referencePrice()).staticReferencePrice(book.staticReferencePrice());
        book.tradedQty.write(items, state.offset() + BookStateEncoder.tradedQtyEncodingOffset());
        book.tradedNotional.write(items, state.offset() + BookStateEncoder.tradedNotionalEncodingOffset());
        book.forEachResting(order -> entry(book, order.entryId, order.side, order.price, order.displayedQty));
        RecentTradeEncoder recent = new RecentTradeEncoder();
        for (LastTrade last : book.recent.all()) {
            add(recent).tradeId(last.tradeId()).price(last.price()).quantity(last.quantity());
            recent.engineTime(last.timeNs()).instrumentId(book.instrumentId).aggressor(last.aggressor());
            recent.busted((short) (last.isBusted() ? 1 : 0));
        }
        day(book);
        if (book.isProtected()) {
            bands(book);
        }
        checksum(book);
    }

    /** The daily statistics of a book that its recent trades do not show. */
    void day(ReplicaBook book) {
        if (book.recent.isFull() && book.day().isWorthSaving()) {
            DayTrades day = book.day();
            day.write(add(new DayStateEncoder()).instrumentId(book.instrumentId));
            DayRankEncoder item = new DayRankEncoder();
            for (PriceRanking ranking : day.rankings) {
                short number = (short) day.rankings.indexOf(ranking);
                ranking.forEach((rank, price, trades) -> add(item)
                        .rank(rank)
                        .price(price)
                        .trades(trades)
                        .instrumentId(book.instrumentId)
                        .ranking(number));
            }
        }
    }

    /** Whether a packet is still to be made. Without items there is one, which is empty. */
    boolean hasPacket() {
        return packed < end || part == 0;
    }

    /** Moves past the items of the next packet. */
    void skipPacket() {
        int from = packed;
        while (packed < end) {
            int length = Short.BYTES + items.getChar(packed, ByteOrder.LITTLE_ENDIAN);
            if (packed > from && FIRST_ITEM + packed - from + length > MAX_PACKET_LENGTH) {
                break;
            }
            packed += length;
        }
        part++;
    }

    /** The next packet, valid until the next call of this object. */
    DirectBuffer nextPacket(long packetSeq, long timeNs, long clusterId) {
        int from = packed;
        skipPacket();
        packetHeader.packetSeq(packetSeq).engineTime(timeNs).clusterId(clusterId);
        packetHeader.part(part - 1).last((short) (packed == end ? 1 : 0));
        packet.putBytes(FIRST_ITEM, items, from, packed - from);
        view.wrap(packet, 0, FIRST_ITEM + packed - from);
        return view;
    }
}

package org.tallystick.client.market;

import java.io.ByteArrayOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.protection.NextPhase;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;

/** The bytes of a feed's state: a mark with the format, its place, definitions, books, positions, counts, protections, ledger and a CRC-32. */
final class SavedFeed {
    /** {@code TSFEED01} in ASCII. */
    private static final long MARK = 0x5453_4645_4544_3031L;

    /** Stands for the instrument of a protection, and says that the ledger follows. */
    private static final int LEDGER = 0;

    // What follows the fixed fields of an order.
    private static final int WITH_TERMS = 1;
    private static final int WITH_TAGGED_TERMS = 2;

    private SavedFeed() {}

    static byte[] write(FeedState state) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CRC32 crc = new CRC32();
        try (DataOutputStream out = new DataOutputStream(new CheckedOutputStream(bytes, crc))) {
            put(out, MARK, state.seq, state.runningHash, state.timeNs, state.logPosition, state.position);
            out.writeInt(state.definitions.size());
            for (byte[] event : state.definitions) {
                out.writeInt(event.length);
                out.write(event);
            }
            for (ReplicaBook book : state.market.books()) {
                write(out, book);
            }
            List<AccountPosition> positions = state.positions.all();
            out.writeInt(positions.size());
            for (AccountPosition each : positions) {
                out.writeInt(each.accountId());
                out.writeInt(each.book().instrumentId);
                put(out, each.quantity, each.cash, each.basisCost, each.basisQty);
            }
            out.writeInt(state.dropCopy.lastReportSeqs.size());
            for (long participantId : new TreeSet<>(state.dropCopy.lastReportSeqs.keySet())) {
                put(out, participantId, state.dropCopy.lastReportSeqs.get(participantId));
            }
            for (ReplicaBook book : state.market.books()) {
                if (book.isProtected() || book.nextPhase != null) {
                    writeProtection(out, book);
                }
            }
            if (!state.market.ledger().isEmpty()) {
                out.writeLong(LEDGER);
                state.market.ledger().save(out);
            }
            out.writeInt((int) crc.getValue());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static FeedState read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (bytes.length < Long.BYTES || in.getLong() != MARK) {
            throw new IllegalArgumentException("this is no saved feed, or one of another release");
        }
        CRC32 crc = new CRC32();
        crc.update(bytes, 0, bytes.length - Integer.BYTES);
        if (in.getInt(bytes.length - Integer.BYTES) != (int) crc.getValue()) {
            throw new IllegalArgumentException("the saved feed does not match its checksum");
        }
        FeedState state = new FeedState();
        state.seq = in.getLong();
        state.runningHash = in.getLong();
        state.timeNs = in.getLong();
        state.logPosition = in.getLong();
        state.position = in.getLong();
        for (int left = in.getInt(); left > 0; left--) {
            DirectBuffer event = take(in, in.getInt());
            state.apply(event, 0, event.capacity());
        }
        for (ReplicaBook book : state.market.books()) {
            read(in, book, state);
        }
        for (int left = in.getInt(); left > 0; left--) {
            AccountPosition each = state.positions.open(in.getInt(), state.market.book(in.getInt()));
            get(in, each.quantity, each.cash, each.basisCost, each.basisQty);
        }
        for (int left = in.getInt(); left > 0; left--) {
            state.dropCopy.lastReportSeqs.put(in.getLong(), in.getLong());
        }
        // They have no count before them, so a state without any is as older releases wrote it.
        while (in.remaining() > Integer.BYTES) {
            int instrumentId = (int) in.getLong();
            if (instrumentId == LEDGER) {
                state.market.ledger().restore(in);
            } else {
                readProtection(in, state.market.book(instrumentId));
            }
        }
        return state;
    }

    private static void writeProtection(DataOutput out, ReplicaBook book) throws IOException {
        PriceProtection.Settings settings = book.protection();
        put(out, book.instrumentId, settings.collar(), settings.dynamicBand(), settings.staticBand());
        put(out, settings.minTicks(), settings.auctionSeconds(), settings.randomEndSeconds());
        put(out, book.referencePrice(), book.staticReferencePrice());
        NextPhase next = book.nextPhase;
        out.writeBoolean(next != null);
        if (next != null) {
            put(
                    out,
                    next.phase().value(),
                    next.timeNs(),
                    next.latestTimeNs(),
                    next.reason().value());
        }
    }

    private static void readProtection(ByteBuffer in, ReplicaBook book) {
        book.protect(new PriceProtection.Settings(
                in.getLong(), in.getLong(), in.getLong(), (int) in.getLong(), (int) in.getLong(), (int) in.getLong()));
        book.protection.references(in.getLong(), in.getLong());
        if (in.get() != 0) {
            book.nextPhase = new NextPhase(
                    TradingPhase.get((short) in.getLong()), in.getLong(), in.getLong(), PhaseReason.get((short)
                            in.getLong()));
        }
    }

    private static void write(DataOutput out, ReplicaBook book) throws IOException {
        List<ReplicaOrder> orders = book.waitingOrders();
        for (Iterable<ReplicaLevel> side : List.of(book.bidsFromBest(), book.asksFromBest())) {
            for (ReplicaLevel level : side) {
                for (ReplicaOrder order = level.first; order != null; order = order.next) {
                    orders.add(order);
                }
            }
        }
        out.writeInt(orders.size());
        for (ReplicaOrder order : orders) {
            write(out, order);
        }
        out.writeShort(book.phase.value());
        put(out, book.lastPrice, book.trades, book.changes);
        put(out, book.indicativePrice, book.indicativeVolume, book.indicativeSurplus);
        put(out, book.tradedQty, book.tradedNotional);
    }

    private static void read(ByteBuffer in, ReplicaBook book, FeedState state) {
        for (int left = in.getInt(); left > 0; left--) {
            state.market.restore(readOrder(in, book));
            state.changes.publish(state.subscribers);
        }
        book.phase = TradingPhase.get(in.getShort());
        book.lastPrice = in.getLong();
        book.trades = in.getLong();
        book.changes = in.getLong();
        book.indicate(in.getLong(), in.getLong(), in.getLong());
        get(in, book.tradedQty, book.tradedNotional);
    }

    private static void write(DataOutput out, ReplicaOrder order) throws IOException {
        put(out, order.orderId, order.clOrdId, order.price, order.leavesQty, order.displayedQty, order.cumQty);
        out.writeInt(order.accountId);
        out.writeInt(order.sessionId);
        out.writeByte(order.flags);
        out.writeByte(order.side.value());
        out.writeByte(order.ordType.value());
        out.writeByte(order.timeInForce.value());
        TaggedTerms tagged = order.taggedTerms();
        out.writeByte(tagged != null ? WITH_TAGGED_TERMS : order.terms() != null ? WITH_TERMS : 0);
        if (order.terms() != null) {
            out.write(order.terms().buffer().byteArray());
        }
        if (tagged != null) {
            byte[] group = new byte[tagged.length()];
            tagged.write(new UnsafeBuffer(group), 0);
            out.writeInt(group.length);
            out.write(group);
        }
    }

    private static ReplicaOrder readOrder(ByteBuffer in, ReplicaBook book) {
        ReplicaOrder order = new ReplicaOrder();
        order.book = book;
        order.orderId = in.getLong();
        order.clOrdId = in.getLong();
        order.price = in.getLong();
        order.leavesQty = in.getLong();
        order.displayedQty = in.getLong();
        order.cumQty = in.getLong();
        order.accountId = in.getInt();
        order.sessionId = in.getInt();
        order.flags = in.get();
        order.side = Side.get(in.get());
        order.ordType = OrdType.get(in.get());
        order.timeInForce = TimeInForce.get(in.get());
        int follows = in.get();
        if (follows != 0) {
            order.terms(new OrderTermsDecoder().wrap(take(in, OrderTermsDecoder.ENCODED_LENGTH), 0));
        }
        if (follows == WITH_TAGGED_TERMS) {
            order.taggedTerms(new TaggedTerms().readGroup(take(in, in.getInt()), 0, 0));
        }
        return order;
    }

    private static DirectBuffer take(ByteBuffer in, int length) {
        in.position(in.position() + length);
        return new UnsafeBuffer(in.array(), in.position() - length, length);
    }

    private static void put(DataOutput out, long... values) throws IOException {
        for (long value : values) {
            out.writeLong(value);
        }
    }

    private static void put(DataOutput out, WideNumber... numbers) throws IOException {
        for (WideNumber number : numbers) {
            put(out, number.words);
        }
    }

    private static void get(ByteBuffer in, WideNumber... numbers) {
        for (WideNumber number : numbers) {
            Arrays.setAll(number.words, i -> in.getLong());
        }
    }
}

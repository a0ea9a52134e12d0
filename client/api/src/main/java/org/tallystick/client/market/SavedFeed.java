package org.tallystick.client.market;

import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.zip.CRC32;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.protection.NextPhase;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;

/**
 * The bytes of a feed's state: a mark with the format, its place, definitions, books, positions, counts, protections, ledger and
 * a CRC-32. A participant's view has the same form. It lacks all that is another's, and the running hash, which covers that.
 */
final class SavedFeed {
    /** {@code TSFEED01} in ASCII. */
    private static final long FIRST_MARK = 0x5453_4645_4544_3031L;

    /** The second format also has the viewer, the number of books, entry ids and last trades. */
    private static final long MARK = FIRST_MARK + 1;

    /** Stands for the instrument of a protection, and says that the ledger follows. */
    private static final int LEDGER = 0;

    /** Stands for a participant among the drop copy numbers. Its number is the event of the upgrade to entry ids. */
    private static final long FIRST_ENTRY_ID = -1;

    // What follows the fixed fields of an order.
    private static final int WITH_TERMS = 1;
    private static final int WITH_TAGGED_TERMS = 2;

    private SavedFeed() {}

    /** Writes the whole state, or what a participant may see of it. */
    static byte[] write(FeedState state, int viewer) {
        return collect(state, viewer).toArray();
    }

    static SavedBytes collect(FeedState state, int viewer) {
        boolean isWhole = viewer == FeedState.WHOLE_MARKET;
        IntPredicate isOwn =
                accountId -> isWhole || state.names.account(accountId).participantId() == viewer;
        SavedBytes bytes = new SavedBytes(null);
        try (DataOutputStream out = bytes.asData()) {
            put(out, MARK, state.seq, isWhole ? state.runningHash : 0, state.timeNs, state.logPosition);
            put(out, isWhole ? state.position : 0, viewer);
            List<byte[]> definitions = state.definitions.all().stream()
                    .filter(event -> isWhole || isFor(viewer, event))
                    .toList();
            out.writeInt(definitions.size());
            for (byte[] event : definitions) {
                out.writeInt(event.length);
                out.write(event);
            }
            out.writeInt(state.market.books().size());
            for (ReplicaBook book : state.market.books()) {
                write(out, book, isOwn, isWhole);
            }
            List<AccountPosition> positions = state.positions.all().stream()
                    .filter(each -> isOwn.test(each.accountId()))
                    .toList();
            out.writeInt(positions.size());
            for (AccountPosition each : positions) {
                out.writeInt(each.accountId());
                out.writeInt(each.book().instrumentId);
                put(out, each.quantity, each.cash, each.basisCost, each.basisQty);
            }
            List<Long> counted = state.dropCopy.lastReportSeqs.keySet().stream()
                    .filter(id -> isWhole || id == viewer)
                    .sorted()
                    .toList();
            long firstEntryId = state.dropCopy.execution.firstEntryId;
            boolean isUpgraded = firstEntryId > 1;
            out.writeInt(counted.size() + (isUpgraded ? 1 : 0));
            if (isUpgraded) {
                put(out, FIRST_ENTRY_ID, firstEntryId);
            }
            for (long participantId : counted) {
                put(out, participantId, state.dropCopy.lastReportSeqs.get(participantId));
            }
            for (ReplicaBook book : state.market.books()) {
                if (book.isProtected() || book.nextPhase != null) {
                    writeProtection(out, book);
                }
            }
            if (!state.market.ledger().isEmpty() || state.market.ledger().hasSafeguards()) {
                out.writeLong(LEDGER);
                state.market.ledger().save(out, viewer);
            }
            bytes.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes;
    }

    private static boolean isFor(int participantId, byte[] definition) {
        DirectBuffer event = new UnsafeBuffer(definition);
        int templateId = new MessageHeaderDecoder().wrap(event, 0).templateId();
        WireField owner = WireSchema.events().message(templateId).field("participantId");
        return owner == null || owner.number(event, MessageHeaderDecoder.ENCODED_LENGTH) == participantId;
    }

    /** Whether bytes end with the CRC-32 of the rest. */
    static boolean matchesChecksum(ByteBuffer bytes) {
        int end = bytes.limit() - Integer.BYTES;
        CRC32 crc = new CRC32();
        crc.update(bytes.slice(0, end));
        return bytes.getInt(end) == (int) crc.getValue();
    }

    private static boolean hasMark(byte[] bytes) {
        long mark = bytes.length < Long.BYTES ? 0 : ByteBuffer.wrap(bytes).getLong();
        return mark == MARK || mark == FIRST_MARK;
    }

    /** Where a reader goes on after a saved state of the whole market; null for none, or one that is damaged. */
    static Checkpoint checkpointOf(byte[] bytes) {
        if (bytes == null || !hasMark(bytes) || !matchesChecksum(ByteBuffer.wrap(bytes))) {
            return null;
        }
        LongBuffer place = ByteBuffer.wrap(bytes).position(Long.BYTES).asLongBuffer();
        return new Checkpoint(place.get(4), place.get(0) + 1, place.get(1));
    }

    private static ByteBuffer checked(byte[] bytes) {
        if (!hasMark(bytes)) {
            throw new IllegalArgumentException("this is not a saved feed, or one of another release");
        }
        if (!matchesChecksum(ByteBuffer.wrap(bytes))) {
            throw new IllegalArgumentException("the saved feed does not match its checksum");
        }
        return ByteBuffer.wrap(bytes);
    }

    /** The head of a participant's view. */
    record ViewHead(long seq, List<DirectBuffer> definitions) {
        private static final int DEFINITIONS_OFFSET = 7 * Long.BYTES;

        static ViewHead of(byte[] bytes) {
            ByteBuffer in = checked(bytes);
            return new ViewHead(in.getLong(Long.BYTES), readDefinitions(in.position(DEFINITIONS_OFFSET)));
        }
    }

    private static List<DirectBuffer> readDefinitions(ByteBuffer in) {
        List<DirectBuffer> definitions = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            definitions.add(take(in, in.getInt()));
        }
        return definitions;
    }

    /** Reads into a state that is new, or is an earlier one of the same exchange. */
    static void read(byte[] bytes, FeedState state) {
        ByteBuffer in = checked(bytes);
        boolean isFirstFormat = in.getLong() == FIRST_MARK;
        state.seq = in.getLong();
        state.runningHash = in.getLong();
        state.timeNs = in.getLong();
        state.logPosition = in.getLong();
        state.position = in.getLong();
        int viewer = isFirstFormat ? FeedState.WHOLE_MARKET : (int) in.getLong();
        long clusterId = state.names.clusterId();
        List<DirectBuffer> definitions = readDefinitions(in);
        boolean hasOtherInstruments = state.beginLoad(viewer, definitions);
        definitions.forEach(event -> state.apply(event, 0, event.capacity()));
        if (!isFirstFormat && in.getInt() != state.market.books().size()
                || clusterId != 0 && clusterId != state.names.clusterId()) {
            throw contradiction(state);
        }
        for (ReplicaBook book : state.market.books()) {
            read(in, book, state, isFirstFormat);
        }
        Set<AccountPosition> positions = new HashSet<>();
        for (int left = in.getInt(); left > 0; left--) {
            AccountPosition each = state.positions.open(in.getInt(), state.market.book(in.getInt()));
            get(in, each.quantity, each.cash, each.basisCost, each.basisQty);
            positions.add(each);
        }
        state.positions.retain(positions::contains);
        state.dropCopy.lastReportSeqs.clear();
        for (int left = in.getInt(); left > 0; left--) {
            state.dropCopy.lastReportSeqs.put(in.getLong(), in.getLong());
        }
        if (state.dropCopy.lastReportSeqs.containsKey(FIRST_ENTRY_ID)) {
            state.dropCopy.execution.firstEntryId = state.dropCopy.lastReportSeqs.remove(FIRST_ENTRY_ID);
        }
        // They have no count before them: the first release wrote none.
        while (in.remaining() > Integer.BYTES) {
            int instrumentId = (int) in.getLong();
            if (instrumentId == LEDGER) {
                state.market.ledger().restore(in);
            } else {
                readProtection(in, state.market.book(instrumentId));
            }
        }
        // Before version 4 of the rules, only a diverged history changes an instrument.
        if (hasOtherInstruments && !state.market.ledger().hasSafeguards()) {
            throw contradiction(state);
        }
    }

    private static ContradictingNodesException contradiction(FeedState state) {
        return new ContradictingNodesException(
                "the state at event " + state.seq + " has another cluster or other instruments");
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

    private static void write(DataOutput out, ReplicaBook book, IntPredicate isOwn, boolean isWhole)
            throws IOException {
        List<ReplicaOrder> orders = book.waitingOrders();
        orders.removeIf(order -> !isOwn.test(order.accountId));
        book.forEachResting(orders::add);
        out.writeInt(orders.size());
        ReplicaOrder other = new ReplicaOrder();
        for (ReplicaOrder order : orders) {
            write(
                    out,
                    isOwn.test(order.accountId)
                            ? order
                            : other.anonymous(book, order.entryId, order.side, order.price, order.displayedQty));
            out.writeLong(order.entryId);
        }
        out.writeShort(book.phase.value());
        // The count of changes includes those of hidden quantities.
        put(out, book.lastPrice, book.trades, isWhole ? book.changes : 0);
        put(out, book.indicativePrice, book.indicativeVolume, book.indicativeSurplus);
        put(out, book.tradedQty, book.tradedNotional);
        List<LastTrade> trades = book.recent.all();
        out.writeInt(trades.size());
        for (LastTrade trade : trades) {
            put(out, trade.tradeId(), trade.timeNs(), trade.price(), trade.quantity());
            out.writeByte(trade.aggressor().value());
            out.writeInt(isOwn.test(trade.buyAccountId()) ? trade.buyAccountId() : ReplicaOrder.ANONYMOUS);
            out.writeInt(isOwn.test(trade.sellAccountId()) ? trade.sellAccountId() : ReplicaOrder.ANONYMOUS);
            out.writeBoolean(trade.isBusted());
        }
    }

    private static void read(ByteBuffer in, ReplicaBook book, FeedState state, boolean isFirstFormat) {
        for (int left = in.getInt(); left > 0; left--) {
            ReplicaOrder order = readOrder(in, book);
            order.entryId = isFirstFormat ? 0 : in.getLong();
            state.market.restore(order);
            if (state.subscribers.isEmpty()) {
                // Otherwise the journal of changes would grow as large as the market.
                state.changes.publish(state.subscribers);
            }
        }
        TradingPhase phase = TradingPhase.get(in.getShort());
        book.lastPrice = in.getLong();
        book.trades = in.getLong();
        book.changes = Math.max(book.changes, in.getLong());
        book.indicate(in.getLong(), in.getLong(), in.getLong());
        get(in, book.tradedQty, book.tradedNotional);
        for (int left = isFirstFormat ? 0 : in.getInt(); left > 0; left--) {
            long tradeId = in.getLong();
            book.load(tradeId, in.getLong(), in.getLong(), in.getLong(), AggressorSide.get(in.get()));
            book.recent.name(in.getInt(), in.getInt());
            if (in.get() != 0) {
                book.recent.bust(tradeId);
            }
        }
        state.loadPhase(book, phase);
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

package org.tallystick.client.market;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.transport.FeedQuestion;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.schema.OrderView;

/**
 * All that a server needs to resume from an event without the events before it: a {@link MarketFeed} of the whole
 * market, the {@link KeptEvents}, and the number of the public feed. Programs that trade need only the feed. One thread
 * at a time.
 */
@InternalApi
public final class ReaderState {
    /** {@code TSREAD01} in ASCII. */
    private static final long MARK = 0x5453_5245_4144_3031L;

    private static final int FEED_OFFSET = Long.BYTES + Integer.BYTES;

    final FeedState state;
    final PublicPackets packets;
    private final MarketFeed feed;
    private final KeptEvents kept;

    /** The state before the first event. */
    public ReaderState() {
        this(new MarketFeed());
    }

    private ReaderState(MarketFeed feed) {
        this.feed = feed;
        state = feed.state();
        kept = new KeptEvents(state);
        packets = new PublicPackets(state);
        state.changes.entryListener = packets;
        feed.tap(new Tap());
    }

    /** One handler for both parts, because the compiler cannot inline the calls of a list of handlers. */
    private final class Tap implements EventHandler {
        @Override
        public void onBegin(FrameHeaderDecoder frame) {
            packets.onBegin(frame);
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            if (!OrderView.isIn(templateId)) {
                packets.onEvent(seq, topic, templateId, buffer, offset, length);
            }
            kept.onEvent(state.transaction, seq, topic, templateId, buffer, offset, length);
        }

        @Override
        public void onCommit(FrameHeaderDecoder frame) {
            packets.onCommit(frame);
        }

        @Override
        public void onCheckpointAt(long position, long nextSeq, long runningHash) {
            // The default allocates.
        }
    }

    /**
     * Restores the state from a snapshot. A reader that connects it checks it against the exchange's running hash.
     *
     * @param saved what {@link #save} returned
     * @return the state, whose feed is not connected
     * @throws IllegalArgumentException where the bytes are damaged
     */
    public static ReaderState restore(byte[] saved) {
        return restoreFrom(ByteBuffer.wrap(saved));
    }

    /**
     * {@return the same from a buffer, such as a mapped file} The state keeps no reference to the buffer.
     *
     * @param saved has the snapshot from index 0 to its limit
     */
    public static ReaderState restoreFrom(ByteBuffer saved) {
        ReaderState restored = new ReaderState(MarketFeed.restore(feedIn(saved)));
        ByteBuffer in = saved.duplicate().position(FEED_OFFSET + saved.getInt(Long.BYTES));
        restored.packets.packetSeq = in.getLong();
        restored.packets.timeNs = in.getLong();
        restored.kept.read(in);
        new ViewUpdates(restored.state)
                .applyItems(new UnsafeBuffer(saved), in.position(), saved.limit() - Integer.BYTES);
        // Only these events have the version of the rules in a snapshot that an older release saved after an upgrade.
        restored.kept.replay((seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == RulesUpgradedDecoder.TEMPLATE_ID) {
                restored.feed.ledger().onEvent(templateId, buffer, offset);
                restored.state.dropCopy.onEvent(seq, templateId, buffer, offset);
            }
        });
        restored.feed.ledger().onCommit();
        return restored;
    }

    /**
     * The part of a snapshot that is a saved feed.
     *
     * @param saved what {@link #save} returned
     * @return bytes for {@link MarketFeed#restore}
     * @throws IllegalArgumentException where the bytes are damaged
     */
    public static byte[] feedOf(byte[] saved) {
        return feedIn(ByteBuffer.wrap(saved));
    }

    /**
     * {@return the same from a buffer}
     *
     * @param saved has the snapshot from index 0 to its limit
     */
    public static byte[] feedIn(ByteBuffer saved) {
        if (saved.limit() < FEED_OFFSET || saved.getLong(0) != MARK) {
            throw new IllegalArgumentException("this is not a saved snapshot, or one of another release");
        }
        if (!SavedFeed.matchesChecksum(saved)) {
            throw new IllegalArgumentException("the saved snapshot does not match its checksum");
        }
        byte[] feed = new byte[saved.getInt(Long.BYTES)];
        saved.get(FEED_OFFSET, feed);
        return feed;
    }

    /**
     * {@return the number of the last event in a saved feed}
     *
     * @param savedFeed as {@link #feedOf} returns it
     */
    public static long seqOf(byte[] savedFeed) {
        return ByteBuffer.wrap(savedFeed).getLong(Long.BYTES);
    }

    /**
     * Reads only the head of a snapshot, and checks nothing.
     *
     * @param saved begins with what {@link #save} returned
     * @return the number of its last event
     * @throws IOException where it cannot be read, or is too short
     */
    public static long peekSeq(InputStream saved) throws IOException {
        saved.skipNBytes(FEED_OFFSET + Long.BYTES);
        return new DataInputStream(saved).readLong();
    }

    /**
     * Asks each feed process of an exchange for its oldest snapshot. The events after that snapshot must stay.
     *
     * @param config names the feed processes, and has a key with the role {@code view}
     * @return the last event of the oldest snapshot of all; empty if no feed process responds
     */
    public static OptionalLong oldestSeq(EventStreamConfig config) {
        return config.feeds().stream()
                .map(feed -> askForOldest(config.feeds(List.of(feed))))
                .filter(Objects::nonNull)
                .mapToLong(answer ->
                        ByteBuffer.wrap(answer).order(ByteOrder.LITTLE_ENDIAN).getLong())
                .min();
    }

    private static byte[] askForOldest(EventStreamConfig config) {
        try (FeedQuestion question = new FeedQuestion(config, ReaderLink.request(ReaderRequestKind.OLDEST_STATE))) {
            return question.await();
        }
    }

    /**
     * Asks the feed processes of an exchange for their newest snapshot, and waits for it.
     *
     * @param config names the feed processes, and has a key with the role {@code view}
     * @param log    receives the reason if there is none
     * @return bytes for {@link #restore}; null where no feed process gives any
     */
    public static byte[] fetch(EventStreamConfig config, Consumer<String> log) {
        try (FeedQuestion question = new FeedQuestion(config, ReaderLink.request(ReaderRequestKind.READER_STATE))) {
            if (question.await() == null && !config.feeds().isEmpty()) {
                log.accept("no feed process provides a snapshot: "
                        + (question.refusal() == null
                                ? question.failures()
                                : question.refusal().getMessage()));
            }
            return question.answer();
        }
    }

    /**
     * Whether all participants get an event as it is.
     *
     * @param templateId of its message in the schema of events
     * @return false also for trades, which are public only without their orders
     */
    public static boolean isPublic(int templateId) {
        return PublicPackets.isPublic(templateId);
    }

    /**
     * {@return whether an event is a trade or has the state of an order} Nearly all are, and they define and set nothing.
     *
     * @param templateId of its message in the schema of events
     */
    public static boolean isOfOrders(int templateId) {
        return OrderView.isIn(templateId) || templateId == TradeDecoder.TEMPLATE_ID;
    }

    /** {@return the feed; connect it, or give its input the events} */
    public MarketFeed feed() {
        return feed;
    }

    /** {@return the past events that still hold} */
    public KeptEvents kept() {
        return kept;
    }

    /** {@return whether the last amendment allows prices or quantities that were off the tick or lot before it} */
    public boolean hasFinerUnits() {
        return state.hasFinerUnits;
    }

    /** {@return the number of the last packet of the public feed} */
    public long packetSeq() {
        return packets.packetSeq;
    }

    /**
     * Hands over the packets of the public feed from now on.
     *
     * @param sink takes each packet, which is valid during the call
     */
    public void onPacket(Consumer<DirectBuffer> sink) {
        packets.sink = sink;
    }

    /**
     * Says, between two transactions, whether anybody needs the packets or the {@link #changedEntries}. At first somebody does.
     *
     * @param areWanted false to only count the packets
     */
    public void wantPackets(boolean areWanted) {
        packets.hasReaders = areWanted;
    }

    /** {@return the public feed's items for the entries that a transaction has changed, during a tap's commit} */
    public DirectBuffer changedEntries() {
        return changedEntries(Rules.NEWEST.schemaVersion());
    }

    /**
     * {@return the same, with any substitutes that an older reader needs after them} It is valid until the next call.
     *
     * @param schemaVersion that the reader knows
     */
    public DirectBuffer changedEntries(int schemaVersion) {
        return packets.entries(schemaVersion);
    }

    /**
     * Saves the feed as a participant may see it: its own things, and what the books display.
     *
     * @param participantId number of the participant
     * @return bytes for {@link MarketFeed#restore}
     */
    public byte[] saveViewOf(int participantId) {
        return saveViewOf(participantId, Rules.NEWEST.schemaVersion());
    }

    /**
     * {@return the same for a reader that may be of an older release}
     *
     * @param participantId whose view it is
     * @param schemaVersion that the reader knows, 2 or more
     */
    public byte[] saveViewOf(int participantId, int schemaVersion) {
        state.checkBetweenTransactions();
        return SavedFeed.write(state, participantId, schemaVersion);
    }

    /** {@return bytes for {@link #restore}} It takes time in proportion to the live state. */
    public byte[] save() {
        return write(new SavedBytes(null)).toArray();
    }

    /**
     * Writes the same bytes to a stream, without holding them all.
     *
     * @param out stays open
     * @throws UncheckedIOException if the stream fails
     */
    public void save(OutputStream out) {
        write(new SavedBytes(out));
    }

    private SavedBytes write(SavedBytes bytes) {
        state.checkBetweenTransactions();
        SavedBytes savedFeed = SavedFeed.collect(state, FeedState.WHOLE_MARKET, Rules.NEWEST.schemaVersion());
        try (DataOutputStream out = bytes.asData()) {
            out.writeLong(MARK);
            out.writeInt(savedFeed.length());
            savedFeed.moveTo(out);
            out.writeLong(packets.packetSeq);
            out.writeLong(packets.timeNs);
            kept.write(out);
            // They come last, where older releases do not look.
            PublicItems days = new PublicItems();
            state.market.books().forEach(days::day);
            out.write(days.between(0, days.length()).byteArray(), 0, days.length());
            bytes.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes;
    }
}

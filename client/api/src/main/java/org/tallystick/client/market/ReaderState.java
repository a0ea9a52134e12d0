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
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.schema.OrderView;

/**
 * Everything that a server needs to resume from an event without reading the earlier ones: a {@link MarketFeed} of the
 * whole market, the {@link KeptEvents}, and the public feed's packet number. Trading programs need only the
 * {@code MarketFeed}. Not thread-safe.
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

    /** Creates the empty state that precedes the first event. */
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
     * Restores a state from a snapshot. Once connected, the state is checked against the exchange's running hash.
     *
     * @param saved the result of {@link #save()}
     * @return the state, whose {@link #feed()} is not connected
     * @throws IllegalArgumentException if the bytes are damaged
     */
    public static ReaderState restore(byte[] saved) {
        return restoreFrom(ByteBuffer.wrap(saved));
    }

    /**
     * {@return the state restored from a snapshot in a buffer, such as a mapped file} Works like {@link #restore}, and
     * keeps no reference to the buffer.
     *
     * @param saved has the snapshot from index 0 to the limit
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
     * Extracts the saved {@link MarketFeed} from a snapshot.
     *
     * @param saved has the result of {@link #save()} from index 0 to the limit
     * @return bytes for {@link MarketFeed#restore}
     * @throws IllegalArgumentException if the bytes are damaged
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
     * {@return the sequence number of the last event in a saved {@link MarketFeed}}
     *
     * @param savedFeed the result of {@link #feedIn}
     */
    public static long seqOf(byte[] savedFeed) {
        return ByteBuffer.wrap(savedFeed).getLong(Long.BYTES);
    }

    /**
     * Reads only the head of a snapshot, and checks nothing.
     *
     * @param saved a stream that begins with the result of {@link #save()}
     * @return the sequence number of the snapshot's last event
     * @throws IOException if the stream cannot be read, or is too short
     */
    public static long peekSeq(InputStream saved) throws IOException {
        saved.skipNBytes(FEED_OFFSET + Long.BYTES);
        return new DataInputStream(saved).readLong();
    }

    /**
     * Asks each feed process for its oldest snapshot, and blocks meanwhile. Later events must not be purged.
     *
     * @param config names the feed processes, and has a key with the role {@code view}
     * @return the sequence number of the last event in the oldest snapshot of all; empty if no feed process responds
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
     * Fetches the newest snapshot from the first feed process that provides one, and blocks meanwhile.
     *
     * @param config names the feed processes, and has a key with the role {@code view}
     * @param log    receives the reason if feed processes are configured, but none provides a snapshot
     * @return bytes for {@link #restore}; null if no feed process provides a snapshot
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
     * {@return whether all participants receive events of a type unchanged} False for trades, which are public only
     * without the orders involved.
     *
     * @param templateId the event's SBE template id
     */
    public static boolean isPublic(int templateId) {
        return PublicPackets.isPublic(templateId);
    }

    /**
     * {@return whether events of a type are trades or carry an order's state} Nearly all events do, and such events
     * hold no definition or setting.
     *
     * @param templateId the event's SBE template id
     */
    public static boolean isOfOrders(int templateId) {
        return OrderView.isIn(templateId) || templateId == TradeDecoder.TEMPLATE_ID;
    }

    /**
     * {@return the {@link MarketFeed} that updates this state, once connected or fed through {@link MarketFeed#input}}
     */
    public MarketFeed feed() {
        return feed;
    }

    /** {@return the past events that still describe the current state} */
    public KeptEvents kept() {
        return kept;
    }

    /** {@return the number of the last packet of the public feed} */
    public long packetSeq() {
        return packets.packetSeq;
    }

    /**
     * Sets the receiver of the public feed's future packets, in place of any earlier receiver.
     *
     * @param sink receives each packet, which is valid only during the call
     */
    public void onPacket(Consumer<DirectBuffer> sink) {
        packets.sink = sink;
    }

    /**
     * Sets whether the public feed's packets and the {@link #changedEntries()} are built. Call between transactions.
     *
     * @param areWanted true, the default, to build both; false to only count the packets
     */
    public void wantPackets(boolean areWanted) {
        packets.hasReaders = areWanted;
    }

    /** {@return the public feed's items for the book entries that a transaction changed} Call in a tap's commit. */
    public DirectBuffer changedEntries() {
        return packets.entries();
    }

    /**
     * Saves one participant's view of the {@link MarketFeed}: that participant's own data, and what the books display.
     *
     * @param participantId whose view is saved
     * @return bytes for {@link MarketFeed#restore}
     */
    public byte[] saveViewOf(int participantId) {
        state.checkBetweenTransactions();
        return SavedFeed.write(state, participantId);
    }

    /** {@return a snapshot for {@link #restore}} Takes time in proportion to the live state. */
    public byte[] save() {
        return write(new SavedBytes(null)).toArray();
    }

    /**
     * Writes a snapshot for {@link #restore} to a stream, without holding the whole snapshot in memory.
     *
     * @param out stays open
     * @throws UncheckedIOException if the stream fails
     */
    public void save(OutputStream out) {
        write(new SavedBytes(out));
    }

    private SavedBytes write(SavedBytes bytes) {
        state.checkBetweenTransactions();
        SavedBytes savedFeed = SavedFeed.collect(state, FeedState.WHOLE_MARKET);
        try (DataOutputStream out = bytes.asData()) {
            out.writeLong(MARK);
            out.writeInt(savedFeed.length());
            savedFeed.moveTo(out);
            out.writeLong(packets.packetSeq);
            out.writeLong(packets.timeNs);
            kept.write(out);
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

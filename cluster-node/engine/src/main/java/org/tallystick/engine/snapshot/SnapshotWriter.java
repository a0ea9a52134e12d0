package org.tallystick.engine.snapshot;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.SnapshotFooterEncoder;
import org.tallystick.codecs.snapshot.SnapshotHeaderEncoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.block.Blocks;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.session.Connections;

/**
 * Writes the complete state of an engine in canonical order, so that equal states give equal bytes: a header, the
 * {@link SnapshotParts}, and a footer with counts and hash.
 */
public final class SnapshotWriter {
    private final TradingVenue venue;
    private final List<SnapshotPart> parts;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SnapshotHeaderEncoder snapshotHeader = new SnapshotHeaderEncoder();
    private final SnapshotSink sink;
    private final SnapshotSink hashing = this::emit;

    private long hash;

    /** For one snapshot. */
    public SnapshotWriter(
            Connections connections, TradingVenue venue, Orders orders, Blocks blocks, SnapshotSink sink) {
        this.venue = venue;
        this.sink = sink;
        parts = SnapshotParts.of(venue, connections, orders, blocks);
    }

    /** Writes everything; answers the hash over all messages but the footer. */
    public long write(Consumer<SnapshotHeaderEncoder> state) {
        writeHeader(state, hashing);
        parts.forEach(part -> part.write(hashing));
        writeFooter();
        return hash;
    }

    /** Only copies the state. Each call of the result writes a little of the same bytes, and is false with the footer. */
    public BooleanSupplier copy(Consumer<SnapshotHeaderEncoder> state, StateCopy copy) {
        copy.clear();
        List<SnapshotPart.Remainder> left = new ArrayList<>();
        left.add(copy.keepMessages(to -> writeHeader(state, to))::test);
        parts.forEach(part -> left.add(part.copy(copy)));
        SnapshotPart.Remainder all = SnapshotPart.Remainder.inTurn(left);
        return () -> {
            boolean hasMore = all.writeNext(hashing);
            if (!hasMore) {
                writeFooter();
            }
            return hasMore;
        };
    }

    private void writeHeader(Consumer<SnapshotHeaderEncoder> state, SnapshotSink to) {
        Genesis genesis = venue.genesis();
        state.accept(snapshotHeader.wrapAndApplyHeader(buffer, 0, header));
        snapshotHeader
                .clusterId(genesis.clusterId())
                .maxOpenOrders(genesis.maxOpenOrders())
                .maxFillsPerCommand(genesis.maxFillsPerCommand())
                .maxAuctionOrders(genesis.maxAuctionOrders())
                .maxWorkPerStep(genesis.maxWorkPerStep())
                .ringBytesPerSession(genesis.ringBytesPerSession())
                .ringBytesTotal(genesis.ringBytesTotal())
                .maxInstruments(genesis.maxInstruments())
                .maxParticipants(genesis.maxParticipants())
                .maxAccounts(genesis.maxAccounts())
                .maxSessions(genesis.maxSessions())
                .maxConnections(genesis.maxConnections())
                .shard(genesis.shard())
                .rulesVersion(genesis.rulesVersion())
                .clockMode(genesis.clockMode() == null ? ClockMode.NULL_VAL : genesis.clockMode())
                .hasGenesis((short) (genesis == Genesis.NOT_YET ? 0 : 1))
                .operator(genesis.operator());
        to.onMessage(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + snapshotHeader.encodedLength());
    }

    private void writeFooter() {
        SnapshotFooterEncoder footer = new SnapshotFooterEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .hash(hash);
        parts.forEach(part -> part.count(footer));
        SnapshotParts.emit(footer, sink);
    }

    private void emit(DirectBuffer record, int offset, int length) {
        hash = Xxh64.hash(record, offset, length, hash);
        sink.onMessage(record, offset, length);
    }
}

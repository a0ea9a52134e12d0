package org.tallystick.engine.snapshot;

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
import org.tallystick.engine.event.TermsCodec;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.session.Connections;
import org.tallystick.engine.session.KeySnapshot;
import org.tallystick.engine.session.SessionCounts;
import org.tallystick.engine.session.SessionSnapshotWriter;

/**
 * Writes the complete state of an engine in canonical order, so that equal states give equal bytes: header, connections,
 * participants, accounts, sessions with their reports, instruments, orders, old names, pending work, alerts, request keys,
 * blocks, members, footer with counts and hash.
 */
public final class SnapshotWriter {
    private final Connections connections;
    private final TradingVenue venue;
    private final SessionSnapshotWriter sessions = new SessionSnapshotWriter();
    private final MarketSnapshotWriter market;
    private final BlockSnapshotWriter blocks;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SnapshotHeaderEncoder snapshotHeader = new SnapshotHeaderEncoder();
    private final SnapshotFooterEncoder footer = new SnapshotFooterEncoder();

    private final OrderSource.Live live;
    private final SnapshotSink sink;
    private final SnapshotSink hashing = this::emit;
    private OrderChunks chunks;
    private SessionCounts counts;
    private long hash;

    /** For one snapshot. */
    public SnapshotWriter(
            Connections connections, TradingVenue venue, Orders orders, Blocks blocks, SnapshotSink sink) {
        this.connections = connections;
        this.venue = venue;
        this.blocks = new BlockSnapshotWriter(blocks);
        this.sink = sink;
        market = new MarketSnapshotWriter(venue);
        live = new OrderSource.Live(orders, new ExchangeState(venue.exchange()), new TermsCodec(orders));
    }

    /** Writes everything; answers the hash over all messages but the footer. */
    public long write(Consumer<SnapshotHeaderEncoder> state) {
        chunks = new OrderChunks(live, live, hashing);
        writeBeforeOrders(state, hashing);
        while (chunks.writeNext()) {
            // A chunk in each turn.
        }
        writeBehindOrders(hashing);
        writeFooter();
        return hash;
    }

    /** Only copies the state. Each call of the result writes a little of the same bytes, and is false with the footer. */
    public BooleanSupplier copy(Consumer<SnapshotHeaderEncoder> state, StateCopy copy) {
        copy.take(live);
        chunks = new OrderChunks(live, copy, hashing);
        SnapshotSink keeping = copy::addMessage;
        writeBeforeOrders(state, keeping);
        long ordersAt = copy.end();
        writeBehindOrders(keeping);
        return () -> {
            boolean isMore =
                    copy.nextMessage(ordersAt, hashing) || chunks.writeNext() || copy.nextMessage(copy.end(), hashing);
            if (!isMore) {
                writeFooter();
            }
            return isMore;
        };
    }

    private void writeBeforeOrders(Consumer<SnapshotHeaderEncoder> state, SnapshotSink to) {
        writeHeader(state, to);
        counts = sessions.write(venue.participants(), venue.accounts(), connections, venue.sessions(), to);
        new KeySnapshot(venue.participants(), connections, venue.sessions()).write(to);
        market.writeInstruments(to);
    }

    private void writeBehindOrders(SnapshotSink to) {
        market.writeRest(to);
        new AlertAndRequestRecords(venue).write(to);
        blocks.write(to);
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
        footer.wrapAndApplyHeader(buffer, 0, header)
                .participants(counts.participants())
                .accounts(counts.accounts())
                .connections(counts.connections())
                .sessions(counts.sessions())
                .reports(counts.reports())
                .instruments(market.instrumentCount)
                .orders(chunks.orderCount)
                .aliases(chunks.aliasCount)
                .works(market.workCount)
                .blocks(blocks.blockCount)
                .members(blocks.memberCount)
                .hash(hash);
        sink.onMessage(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + footer.encodedLength());
    }

    private void emit(DirectBuffer record, int offset, int length) {
        hash = Xxh64.hash(record, offset, length, hash);
        sink.onMessage(record, offset, length);
    }
}

package org.tallystick.engine.snapshot;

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

    private SnapshotSink sink;
    private long hash;

    public SnapshotWriter(Connections connections, TradingVenue venue, Orders orders, Blocks blocks) {
        this.connections = connections;
        this.venue = venue;
        this.blocks = new BlockSnapshotWriter(blocks);
        market = new MarketSnapshotWriter(venue, orders);
    }

    /** Writes everything; answers the hash over all messages but the footer. */
    public long write(Consumer<SnapshotHeaderEncoder> state, SnapshotSink target) {
        sink = target;
        hash = 0;
        writeHeader(state);
        SessionCounts counts =
                sessions.write(venue.participants(), venue.accounts(), connections, venue.sessions(), this::emit);
        new KeySnapshot(venue.participants(), connections, venue.sessions()).write(this::emit);
        market.write(this::emit);
        new AlertAndRequestRecords(venue).write(this::emit);
        blocks.write(this::emit);
        long result = hash;
        writeFooter(counts, result);
        return result;
    }

    private void writeHeader(Consumer<SnapshotHeaderEncoder> state) {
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
        emit(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + snapshotHeader.encodedLength());
    }

    private void writeFooter(SessionCounts counts, long finalHash) {
        footer.wrapAndApplyHeader(buffer, 0, header)
                .participants(counts.participants())
                .accounts(counts.accounts())
                .connections(counts.connections())
                .sessions(counts.sessions())
                .reports(counts.reports())
                .instruments(market.instrumentCount)
                .orders(market.orderCount)
                .aliases(market.aliasCount)
                .works(market.workCount)
                .blocks(blocks.blockCount)
                .members(blocks.memberCount)
                .hash(finalHash);
        sink.onMessage(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + footer.encodedLength());
    }

    private void emit(DirectBuffer record, int offset, int length) {
        hash = Xxh64.hash(record, offset, length, hash);
        sink.onMessage(record, offset, length);
    }
}

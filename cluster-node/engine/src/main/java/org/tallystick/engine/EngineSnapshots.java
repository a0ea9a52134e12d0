package org.tallystick.engine;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.snapshot.SnapshotHeaderDecoder;
import org.tallystick.codecs.snapshot.SnapshotHeaderEncoder;
import org.tallystick.engine.block.Blocks;
import org.tallystick.engine.event.FrameEncoder;
import org.tallystick.engine.snapshot.SnapshotException;
import org.tallystick.engine.snapshot.SnapshotReader;
import org.tallystick.engine.snapshot.SnapshotWriter;
import org.tallystick.engine.snapshot.StateCopy;

/** Writes, hashes and loads the engine's whole state. It handles the header itself, and delegates the other records. */
final class EngineSnapshots {
    private final EngineParts parts;
    private final Transaction transaction;
    private final FrameEncoder events;
    private final Blocks blocks;
    private final Consumer<TradingVenue> successor;

    private SnapshotReader reader;
    private SnapshotSink hashed = (buffer, offset, length) -> {};

    /** {@code successor} receives the venue of a snapshot as soon as the header is loaded. */
    EngineSnapshots(EngineParts parts, Consumer<TradingVenue> successor) {
        this.parts = parts;
        this.successor = successor;
        transaction = parts.transaction();
        events = parts.events();
        blocks = parts.blocks();
    }

    void whileHashing(SnapshotSink sink) {
        hashed = sink;
    }

    long hash(TradingVenue venue) {
        return write(venue, hashed);
    }

    /** Returns the state hash. */
    long write(TradingVenue venue, SnapshotSink sink) {
        return writer(venue, sink).write(header -> writeHeader(venue, header));
    }

    BooleanSupplier copy(TradingVenue venue, StateCopy copy, SnapshotSink sink) {
        return writer(venue, sink).copy(header -> writeHeader(venue, header), copy);
    }

    private SnapshotWriter writer(TradingVenue venue, SnapshotSink sink) {
        return new SnapshotWriter(parts.connections(), venue, parts.orders(), blocks, sink);
    }

    private void writeHeader(TradingVenue venue, SnapshotHeaderEncoder to) {
        to.logPosition(transaction.inputPosition)
                .engineTime(transaction.engineTimeNs)
                .eventSeq(events.eventSeq())
                .runningHash(events.runningHash())
                .nextOrderId(venue.exchange().nextOrderId())
                .nextTradeId(venue.exchange().nextTradeId())
                .timerFirings(transaction.timerFirings)
                .block(blocks.lastBlock())
                .blockHash(blocks.lastHash())
                .judgedBlock(blocks.judgedBlock())
                .disputedBlock(blocks.disputedBlock())
                .patienceNs(venue.sessions().clock().patienceNs())
                .patienceTime(venue.sessions().clock().seenTimeNs());
    }

    /** Loads the next record; true after the last. {@code venue} is the one in force, which the header replaces. */
    boolean load(TradingVenue venue, DirectBuffer buffer, int offset, int length) {
        if (reader == null) {
            if (venue.hasGenesis() || parts.connections().count() > 0) {
                throw new IllegalStateException("an engine with a past cannot take another's");
            }
            reader = new SnapshotReader(parts.connections(), parts.orders(), blocks, this::restore);
        }
        boolean isComplete = reader.onRecord(buffer, offset, length);
        if (isComplete) {
            reader.checkRestored(hash(venue));
            transaction.countClockResets(venue.sessions().clock().resets());
        }
        return isComplete;
    }

    /** Restores the snapshot's header, and returns the empty venue that its other records fill. */
    private TradingVenue restore(Genesis genesis, SnapshotHeaderDecoder state) {
        transaction.inputPosition = state.logPosition();
        transaction.engineTimeNs = state.engineTime();
        transaction.timerFirings = state.timerFirings();
        boolean canBe = blocks.restore(state.block(), state.blockHash(), state.judgedBlock(), state.disputedBlock());
        if (!canBe) {
            throw new SnapshotException("blocks " + state.judgedBlock() + " and " + state.disputedBlock()
                    + " cannot have been judged, and block " + state.block() + " be the last");
        }
        events.restore(state.eventSeq(), state.runningHash(), genesis.rulesVersion());
        TradingVenue venue = parts.newVenue(genesis);
        successor.accept(venue);
        if (!venue.sessions().clock().restore(state.patienceNs(), state.patienceTime())) {
            throw new SnapshotException("cancel-on-disconnect windows cannot have counted " + state.patienceNs()
                    + " ns until " + state.patienceTime());
        }
        return venue;
    }
}

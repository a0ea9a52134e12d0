package org.tallystick.engine.snapshot;

import java.util.List;
import java.util.function.BiFunction;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.SnapshotFooterDecoder;
import org.tallystick.codecs.snapshot.SnapshotFooterEncoder;
import org.tallystick.codecs.snapshot.SnapshotHeaderDecoder;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.block.Blocks;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.IdCounter;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.session.Connections;

/** Reads a snapshot back, message by message, and checks everything, in the end the hash over all bytes. */
public final class SnapshotReader {
    private final Connections connections;
    private final Orders orders;
    private final Blocks blocks;
    private final BiFunction<Genesis, SnapshotHeaderDecoder, TradingVenue> restorer;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SnapshotHeaderDecoder snapshotHeader = new SnapshotHeaderDecoder();
    private final SnapshotFooterDecoder footer = new SnapshotFooterDecoder();

    private List<SnapshotPart> parts;
    private long messages;
    private long hash;
    private boolean finished;

    /** The restorer takes over the header, gives the blocks their numbers, and answers what the rest goes into. */
    public SnapshotReader(
            Connections connections,
            Orders orders,
            Blocks blocks,
            BiFunction<Genesis, SnapshotHeaderDecoder, TradingVenue> restorer) {
        this.connections = connections;
        this.orders = orders;
        this.blocks = blocks;
        this.restorer = restorer;
    }

    /** Reads one message; true when it was the last and all is right. Throws where it does not belong there. */
    public boolean onRecord(DirectBuffer buffer, int offset, int length) {
        try {
            return read(buffer, offset, length);
        } catch (IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException e) {
            SnapshotException failure = new SnapshotException("message " + messages + ": " + e.getMessage());
            failure.initCause(e);
            throw failure;
        }
    }

    private boolean read(DirectBuffer buffer, int offset, int length) {
        messages++;
        require(!finished, "nothing after the footer");
        require(length >= MessageHeaderDecoder.ENCODED_LENGTH, "an SBE header");
        require(length <= SnapshotSink.MAX_MESSAGE_LENGTH, "at most " + SnapshotSink.MAX_MESSAGE_LENGTH + " bytes");
        header.wrap(buffer, offset);
        require(header.schemaId() == MessageHeaderDecoder.SCHEMA_ID, "schema " + MessageHeaderDecoder.SCHEMA_ID);
        require(
                header.version() == MessageHeaderDecoder.SCHEMA_VERSION,
                "version " + MessageHeaderDecoder.SCHEMA_VERSION);
        int templateId = header.templateId();
        require(
                length == RecordLengths.expected(buffer, offset, length, templateId, header.blockLength()),
                "its length");
        require((messages == 1) == (templateId == SnapshotHeaderDecoder.TEMPLATE_ID), "the header, once and first");
        if (templateId == SnapshotFooterDecoder.TEMPLATE_ID) {
            readFooter(buffer, offset);
            finished = true;
            return true;
        }
        hash = Xxh64.hash(buffer, offset, length, hash);
        if (templateId == SnapshotHeaderDecoder.TEMPLATE_ID) {
            readHeader(buffer, offset);
        } else {
            boolean known = false;
            for (int i = 0; !known && i < parts.size(); i++) {
                known = parts.get(i).read(templateId, buffer, offset, length);
            }
            require(known, "a record of a snapshot, not template " + templateId);
        }
        return false;
    }

    private void readHeader(DirectBuffer buffer, int offset) {
        SnapshotHeaderDecoder from = snapshotHeader.wrapAndApplyHeader(buffer, offset, header);
        Genesis genesis = from.hasGenesis() == 0 ? Genesis.NOT_YET : Genesis.decode(from);
        require(
                genesis == Genesis.NOT_YET || Genesis.isKnownRulesVersion(genesis.rulesVersion()),
                "a known rules version");
        require(genesis == Genesis.NOT_YET || genesis.isPossible(), "a genesis within its limits");
        require(from.eventSeq() >= 0 && from.timerFirings() >= 0, "counters of 0 or more");
        require(from.block() == from.timerFirings() / Blocks.FIRINGS_PER_BLOCK, "a block for every ten firings");
        require(
                IdCounter.isNext(genesis.shard(), from.nextOrderId())
                        && IdCounter.isNext(genesis.shard(), from.nextTradeId()),
                "next ids of its shard");
        TradingVenue venue = restorer.apply(genesis, from);
        new ExchangeState(venue.exchange()).restoreCounters(from.nextOrderId(), from.nextTradeId());
        parts = SnapshotParts.of(venue, connections, orders, blocks);
    }

    /** Throws where the restored engine's hash is another than that of what was read. */
    public void checkRestored(long stateHash) {
        if (stateHash != hash) {
            throw new SnapshotException("the restored state has the hash " + Long.toHexString(stateHash)
                    + ", the snapshot " + Long.toHexString(hash));
        }
    }

    private void readFooter(DirectBuffer buffer, int offset) {
        SnapshotFooterDecoder expected = footer.wrapAndApplyHeader(buffer, offset, header);
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[SnapshotFooterEncoder.BLOCK_LENGTH]);
        SnapshotFooterEncoder counts = new SnapshotFooterEncoder().wrap(bytes, 0);
        for (SnapshotPart part : parts) {
            part.finish();
            part.count(counts);
        }
        SnapshotFooterDecoder found = new SnapshotFooterDecoder().wrap(bytes, 0, bytes.capacity(), 0);
        check("participants", expected.participants(), found.participants());
        check("accounts", expected.accounts(), found.accounts());
        check("connections", expected.connections(), found.connections());
        check("sessions", expected.sessions(), found.sessions());
        check("reports", expected.reports(), found.reports());
        check("instruments", expected.instruments(), found.instruments());
        check("orders", expected.orders(), found.orders());
        check("old names", expected.aliases(), found.aliases());
        check("pending works", expected.works(), found.works());
        check("blocks", expected.blocks(), found.blocks());
        check("members", expected.members(), found.members());
        if (expected.hash() != hash) {
            throw new SnapshotException("hash of the snapshot is " + Long.toHexString(hash) + ", its footer says "
                    + Long.toHexString(expected.hash()));
        }
    }

    private static void check(String what, long expected, long found) {
        if (expected != found) {
            throw new SnapshotException("snapshot has " + found + " " + what + ", its footer says " + expected);
        }
    }

    private void require(boolean condition, String expected) {
        if (!condition) {
            throw new SnapshotException("message " + messages + " of the snapshot: expected " + expected);
        }
    }
}

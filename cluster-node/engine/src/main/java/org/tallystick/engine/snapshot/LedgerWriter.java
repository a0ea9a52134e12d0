package org.tallystick.engine.snapshot;

import static org.tallystick.engine.ledger.ExactTable.NONE;
import static org.tallystick.engine.ledger.Positions.COST;
import static org.tallystick.engine.ledger.Positions.LOTS;
import static org.tallystick.engine.ledger.Positions.SESSION;
import static org.tallystick.engine.ledger.Positions.SETTLED_VALUE;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.IntArrayQueue;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.snapshot.AssetRecordEncoder;
import org.tallystick.codecs.snapshot.BalanceChunkEncoder;
import org.tallystick.codecs.snapshot.ClearingRecordEncoder;
import org.tallystick.codecs.snapshot.DebtRecordEncoder;
import org.tallystick.codecs.snapshot.FeeRatesRecordEncoder;
import org.tallystick.codecs.snapshot.GivenMarkRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.PositionChunkEncoder;
import org.tallystick.codecs.snapshot.PositionSessionChunkEncoder;
import org.tallystick.codecs.snapshot.SafeguardsRecordEncoder;
import org.tallystick.codecs.snapshot.SettlementTermsRecordEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Balances;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.ExactTable;
import org.tallystick.engine.ledger.FeeRates;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.ledger.PriceGuard;
import org.tallystick.engine.snapshot.SnapshotPart.Remainder;

/** Writes the {@link LedgerRecords} of one snapshot. It sorts and encodes balances and positions from copies of their tables. */
final class LedgerWriter {
    static final int POSITION_NUMBERS = PositionChunkEncoder.PositionsEncoder.lotsEncodingOffset();

    private static final int ENTRIES_PER_CHUNK = 64;

    private final TradingVenue venue;
    private final Ledger ledger;
    private final ExactTable.Copy balances;
    private final ExactTable.Copy positions;
    private final DebtRecordEncoder debtRecord = new DebtRecordEncoder();
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final BalanceChunkEncoder balanceChunk = new BalanceChunkEncoder();
    private final PositionChunkEncoder positionChunk = new PositionChunkEncoder();
    private final PositionSessionChunkEncoder sessionChunk = new PositionSessionChunkEncoder();
    private final ExactNumber number = new ExactNumber();

    /** The rows of the next chunk. */
    private final IntArrayQueue rows = new IntArrayQueue();

    /** The balances of the present asset whose debts are still to be written. */
    private final IntArrayQueue withDebt = new IntArrayQueue();

    /** The positions of the present instrument whose sessions are still to be written. */
    private final IntArrayQueue withSession = new IntArrayQueue();

    LedgerWriter(TradingVenue venue, ExactTable.Copier copier) {
        this.venue = venue;
        ledger = venue.exchange().clearing().ledger();
        balances = ledger.balances().copy(copier);
        positions = ledger.positions().copy(copier);
    }

    /** {@code keeper} gets the writers of all records that are read from the engine, and not from the copies. */
    Remainder records(Function<Consumer<SnapshotSink>, Remainder> keeper) {
        List<Remainder> parts = new ArrayList<>();
        parts.add(sink -> balances.sort() || positions.sort());
        for (Asset each : ledger.assets().values()) {
            parts.add(keeper.apply(sink -> writeAsset(each, sink)));
            parts.add(sink -> writeBalances(each.id(), sink));
            parts.add(this::writeDebt);
        }
        for (ClearedInstrument each : ledger.instruments().values()) {
            boolean keepsCover = each.keepsCover();
            parts.add(keeper.apply(sink -> writeTerms(each, sink)));
            parts.add(sink -> writePositions(each.id(), keepsCover, sink));
            if (keepsCover) {
                parts.add(keeper.apply(sink -> writeSafeguards(each, sink)));
                parts.add(this::writeSessions);
            }
        }
        parts.add(keeper.apply(this::writeFeeRates));
        return Remainder.inTurn(parts);
    }

    private void writeAsset(Asset asset, SnapshotSink sink) {
        SnapshotParts.emit(
                new AssetRecordEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .assetId(asset.id())
                        .decimals((short) asset.decimals())
                        .symbol(asset.symbol())
                        .total(asset.total())
                        .fees(asset.fees().cash())
                        .commonPool(asset.commonPool().cash()),
                sink);
    }

    /** Takes one more row; false after the last. */
    private boolean writeBalances(int assetId, SnapshotSink sink) {
        int next = balances.next(assetId);
        if (next != NONE) {
            rows.addInt(next);
        }
        if (balances.cell(next, Balances.DEBT) != 0) {
            withDebt.addInt(next);
        }
        if (isChunkComplete(next)) {
            BalanceChunkEncoder.BalancesEncoder group =
                    balanceChunk.wrapAndApplyHeader(buffer, 0, header).balancesCount(rows.size());
            while (!rows.isEmpty()) {
                int row = rows.pollInt();
                group.next()
                        .accountId(balances.accountId(row))
                        .balance(balances.cell(row, Balances.CASH) + balances.cell(row, Balances.HOLD));
            }
            SnapshotParts.emit(balanceChunk, sink);
        }
        return next != NONE;
    }

    /** False after the last. */
    private boolean writeDebt(SnapshotSink sink) {
        if (!withDebt.isEmpty()) {
            int row = withDebt.pollInt();
            SnapshotParts.emit(
                    debtRecord
                            .wrapAndApplyHeader(buffer, 0, header)
                            .accountId(balances.accountId(row))
                            .instrumentId(Balances.creditor(balances, row))
                            .debt(balances.cell(row, Balances.DEBT)),
                    sink);
        }
        return !withDebt.isEmpty();
    }

    private boolean isChunkComplete(int lastRead) {
        return lastRead == NONE ? !rows.isEmpty() : rows.size() == ENTRIES_PER_CHUNK;
    }

    private void writeTerms(ClearedInstrument of, SnapshotSink sink) {
        ClearedInstrument.Prices prices = of.prices();
        ClearingRecordEncoder record = new ClearingRecordEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .instrumentId(of.id())
                .markPrice(of.price(prices.mark))
                .indexPrice(of.price(prices.index))
                .lastPx(of.price(prices.lastTrade))
                .lastRunTime(prices.lastCycleNs)
                .fundingSince(of.funding().sinceNs)
                .premiumTime(of.funding().premiumNs)
                .pool(of.pool().cash())
                .expired((short) (prices.isExpired ? 1 : 0));
        of.funding().premium.write(buffer, record.offset() + ClearingRecordEncoder.premiumEncodingOffset());
        record.limit(of.contract().terms().write(record.clearing(), record.limit()));
        SnapshotParts.emit(record, sink);
    }

    /** Takes one more row; false after the last. A position that only has orders follows from those. */
    private boolean writePositions(int instrumentId, boolean keepsSessions, SnapshotSink sink) {
        int next = positions.next(instrumentId);
        boolean hasLots = positions.cell(next, LOTS) != 0;
        if (hasLots || positions.cell(next, SETTLED_VALUE) != 0) {
            rows.addInt(next);
        }
        if (hasLots && keepsSessions && positions.accountId(next) != Contract.HOUSE) {
            withSession.addInt(next);
        }
        if (isChunkComplete(next)) {
            PositionChunkEncoder.PositionsEncoder group =
                    positionChunk.wrapAndApplyHeader(buffer, 0, header).positionsCount(rows.size());
            while (!rows.isEmpty()) {
                int row = rows.pollInt();
                int at = positionChunk.limit() + POSITION_NUMBERS;
                group.next().accountId(positions.accountId(row));
                positions.get(row, LOTS, number).write(buffer, at);
                positions.get(row, SETTLED_VALUE, number).write(buffer, at + ExactNumber.ENCODED_LENGTH);
                positions.get(row, COST, number).write(buffer, at + 2 * ExactNumber.ENCODED_LENGTH);
            }
            SnapshotParts.emit(positionChunk, sink);
        }
        return next != NONE;
    }

    private void writeSafeguards(ClearedInstrument of, SnapshotSink sink) {
        PriceGuard guard = of.guard();
        SafeguardsRecordEncoder record = new SafeguardsRecordEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .anchorPrice(of.price(guard.anchor))
                .anchorTime(guard.anchorNs)
                .heldPrice(of.price(guard.held))
                .maxJump(guard.maxJump)
                .maxPriceAgeMs(guard.maxAgeMs)
                .heldKind(guard.heldKind)
                .budget(of.budget().amount)
                .spent(of.budget().spent)
                .spentDay(of.budget().day);
        of.funding().bookPremium.write(buffer, record.offset() + SafeguardsRecordEncoder.bookPremiumEncodingOffset());
        SnapshotParts.emit(record, sink);
        if (guard.isMarkGiven) {
            SnapshotParts.emit(
                    new GivenMarkRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .instrumentId(of.id()),
                    sink);
        }
        if (ledger.isFair()) {
            SettlementTerms terms = of.settlementTerms();
            SnapshotParts.emit(
                    new SettlementTermsRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .liquidationFeePpm(terms.liquidationFeePpm())
                            .fundingPeriodMs(terms.fundingPeriodMs())
                            .fundingIntervalMs(terms.fundingIntervalMs())
                            .basisPpm(terms.basisPpm())
                            .nextFundingTime(of.funding().nextNs())
                            .nextFundingRate(of.funding().nextRate()),
                    sink);
        }
    }

    private boolean writeSessions(SnapshotSink sink) {
        int count = Math.min(withSession.size(), ENTRIES_PER_CHUNK);
        if (count > 0) {
            PositionSessionChunkEncoder.SessionsEncoder group =
                    sessionChunk.wrapAndApplyHeader(buffer, 0, header).sessionsCount(count);
            for (int i = 0; i < count; i++) {
                int row = withSession.pollInt();
                group.next().accountId(positions.accountId(row)).sessionId((int) positions.cell(row, SESSION));
            }
            SnapshotParts.emit(sessionChunk, sink);
        }
        return count > 0;
    }

    private void writeFeeRates(SnapshotSink sink) {
        for (int id = venue.participants().next(0);
                id != 0;
                id = venue.participants().next(id)) {
            FeeRates.Own own = venue.exchange().clearing().feeRates().of(id);
            if (own != null) {
                SnapshotParts.emit(
                        new FeeRatesRecordEncoder()
                                .wrapAndApplyHeader(buffer, 0, header)
                                .participantId(id)
                                .makerFeePpm(own.makerFeePpm())
                                .takerFeePpm(own.takerFeePpm()),
                        sink);
            }
        }
    }
}

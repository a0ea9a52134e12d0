package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.snapshot.AssetRecordDecoder;
import org.tallystick.codecs.snapshot.AssetRecordEncoder;
import org.tallystick.codecs.snapshot.BalanceChunkDecoder;
import org.tallystick.codecs.snapshot.BalanceChunkEncoder;
import org.tallystick.codecs.snapshot.ClearingRecordDecoder;
import org.tallystick.codecs.snapshot.ClearingRecordEncoder;
import org.tallystick.codecs.snapshot.FeeRatesRecordDecoder;
import org.tallystick.codecs.snapshot.FeeRatesRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.PositionChunkDecoder;
import org.tallystick.codecs.snapshot.PositionChunkEncoder;
import org.tallystick.codecs.snapshot.PositionSessionChunkDecoder;
import org.tallystick.codecs.snapshot.PositionSessionChunkEncoder;
import org.tallystick.codecs.snapshot.SafeguardsRecordDecoder;
import org.tallystick.codecs.snapshot.SafeguardsRecordEncoder;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Balance;
import org.tallystick.engine.ledger.ByAccount;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.FeeRates;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.ledger.LiquidationBudget;
import org.tallystick.engine.ledger.Position;
import org.tallystick.engine.ledger.PriceGuard;
import org.tallystick.engine.market.Clearing;
import org.tallystick.engine.request.NewOrder;

/** Assets with their balances, cleared instruments with their positions, and own fee rates. Holds and margin follow from the orders. */
final class LedgerRecords implements SnapshotPart {
    private static final int ENTRIES_PER_CHUNK = 64;
    private static final int POSITION_NUMBERS = PositionChunkEncoder.PositionsEncoder.lotsEncodingOffset();

    private final TradingVenue venue;
    private final Clearing clearing;
    private final Ledger ledger;
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder readHeader = new MessageHeaderDecoder();

    // What the chunks that are being read belong to.
    private Asset asset;
    private ClearedInstrument instrument;

    // Over the positions of each instrument that was read.
    private final ExactNumber allLots = new ExactNumber();
    private final ExactNumber allValues = new ExactNumber();

    LedgerRecords(TradingVenue venue) {
        this.venue = venue;
        clearing = venue.exchange().clearing();
        ledger = clearing.ledger();
    }

    @Override
    public void write(SnapshotSink sink) {
        for (Asset each : ledger.assets().values()) {
            SnapshotParts.emit(
                    new AssetRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .assetId(each.id())
                            .decimals((short) each.decimals())
                            .symbol(each.symbol())
                            .total(each.total())
                            .fees(each.fees().cash())
                            .commonPool(each.commonPool().cash()),
                    sink);
            writeBalances(each.balances(), sink);
        }
        for (ClearedInstrument each : ledger.instruments().values()) {
            writeTerms(each, sink);
            writePositions(each, sink);
            if (each.keepsCover()) {
                writeSafeguards(each, sink);
                writeSessions(each.positions(), sink);
            }
        }
        for (int id = 1; id <= venue.participants().lastId(); id++) {
            FeeRates.Own own = clearing.feeRates().of(id);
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

    private void writeBalances(ByAccount<Balance> balances, SnapshotSink sink) {
        BalanceChunkEncoder chunk = new BalanceChunkEncoder();
        Balance next = balances.after(0);
        while (next != null) {
            BalanceChunkEncoder.BalancesEncoder group =
                    chunk.wrapAndApplyHeader(buffer, 0, header).balancesCount(ENTRIES_PER_CHUNK);
            for (int i = 0; i < ENTRIES_PER_CHUNK && next != null; i++) {
                group.next().accountId(next.accountId()).balance(next.cash() + next.hold());
                next = balances.after(next.accountId());
            }
            group.resetCountToIndex();
            SnapshotParts.emit(chunk, sink);
        }
    }

    private void writeTerms(ClearedInstrument of, SnapshotSink sink) {
        ClearedInstrument.Prices prices = of.prices();
        ClearingRecordEncoder record = new ClearingRecordEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .instrumentId(of.id())
                .markPrice(of.price(prices.mark))
                .indexPrice(of.price(prices.index))
                .lastPx(of.price(prices.lastTrade))
                .lastRunTime(prices.lastRunNs)
                .fundingSince(prices.fundingSinceNs)
                .premiumTime(prices.premiumNs)
                .pool(of.pool().cash())
                .expired((short) (prices.isExpired ? 1 : 0));
        prices.premium.write(buffer, record.offset() + ClearingRecordEncoder.premiumEncodingOffset());
        record.limit(of.contract().terms().write(record.clearing(), record.limit()));
        SnapshotParts.emit(record, sink);
    }

    private void writePositions(ClearedInstrument of, SnapshotSink sink) {
        PositionChunkEncoder chunk = new PositionChunkEncoder();
        Position next = skipFlat(of, of.house());
        while (next != null) {
            PositionChunkEncoder.PositionsEncoder group =
                    chunk.wrapAndApplyHeader(buffer, 0, header).positionsCount(ENTRIES_PER_CHUNK);
            for (int i = 0; i < ENTRIES_PER_CHUNK && next != null; i++) {
                int at = chunk.limit() + POSITION_NUMBERS;
                group.next().accountId(next.accountId());
                next.lots().write(buffer, at);
                next.settledValue().write(buffer, at + ExactNumber.ENCODED_LENGTH);
                next.cost().write(buffer, at + 2 * ExactNumber.ENCODED_LENGTH);
                next = skipFlat(of, of.positions().after(next.accountId()));
            }
            group.resetCountToIndex();
            SnapshotParts.emit(chunk, sink);
        }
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
        of.prices().bookPremium.write(buffer, record.offset() + SafeguardsRecordEncoder.bookPremiumEncodingOffset());
        SnapshotParts.emit(record, sink);
    }

    private void writeSessions(ByAccount<Position> positions, SnapshotSink sink) {
        PositionSessionChunkEncoder chunk = new PositionSessionChunkEncoder();
        Position next = nextWithQuantity(positions, Contract.HOUSE);
        while (next != null) {
            PositionSessionChunkEncoder.SessionsEncoder group =
                    chunk.wrapAndApplyHeader(buffer, 0, header).sessionsCount(ENTRIES_PER_CHUNK);
            for (int i = 0; i < ENTRIES_PER_CHUNK && next != null; i++) {
                group.next().accountId(next.accountId()).sessionId(next.sessionId());
                next = nextWithQuantity(positions, next.accountId());
            }
            group.resetCountToIndex();
            SnapshotParts.emit(chunk, sink);
        }
    }

    private static Position nextWithQuantity(ByAccount<Position> positions, int accountId) {
        Position position = positions.after(accountId);
        while (position != null && position.lots().signum() == 0) {
            position = positions.after(position.accountId());
        }
        return position;
    }

    private static Position skipFlat(ClearedInstrument of, Position from) {
        Position position = from;
        while (position != null && position.isFlat()) {
            position = of.positions().after(position.accountId());
        }
        return position;
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        switch (templateId) {
            case AssetRecordDecoder.TEMPLATE_ID -> {
                AssetRecordDecoder record = new AssetRecordDecoder().wrapAndApplyHeader(from, offset, readHeader);
                asset = clearing.restoreAsset(record.assetId(), record.symbol(), record.decimals());
                Ledger.restore(asset, record.total(), record.fees(), record.commonPool());
            }
            case BalanceChunkDecoder.TEMPLATE_ID -> {
                for (BalanceChunkDecoder.BalancesDecoder each : new BalanceChunkDecoder()
                        .wrapAndApplyHeader(from, offset, readHeader)
                        .balances()) {
                    require(
                            asset != null && venue.accounts().get(each.accountId()) != null && each.balance() >= 0,
                            "balance of account",
                            each.accountId());
                    ledger.restore(asset, each.accountId(), each.balance());
                }
            }
            case ClearingRecordDecoder.TEMPLATE_ID ->
                readTerms(new ClearingRecordDecoder().wrapAndApplyHeader(from, offset, readHeader));
            case PositionChunkDecoder.TEMPLATE_ID ->
                readPositions(new PositionChunkDecoder().wrapAndApplyHeader(from, offset, readHeader));
            case SafeguardsRecordDecoder.TEMPLATE_ID ->
                readSafeguards(new SafeguardsRecordDecoder().wrapAndApplyHeader(from, offset, readHeader));
            case PositionSessionChunkDecoder.TEMPLATE_ID ->
                readSessions(new PositionSessionChunkDecoder().wrapAndApplyHeader(from, offset, readHeader));
            case FeeRatesRecordDecoder.TEMPLATE_ID -> {
                FeeRatesRecordDecoder record = new FeeRatesRecordDecoder().wrapAndApplyHeader(from, offset, readHeader);
                int id = record.participantId();
                require(
                        venue.participants().get(id) != null
                                && clearing.feeRates().set(id, record.makerFeePpm(), record.takerFeePpm()) == null,
                        "fee rates of participant",
                        id);
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void readTerms(ClearingRecordDecoder record) {
        requireBalancedPositions();
        instrument =
                clearing.restoreTerms(record.instrumentId(), ClearingTerms.read(record.clearing(), record.limit()));
        ClearedInstrument.Prices prices = instrument.prices();
        prices.mark = ticksOf(record.markPrice());
        prices.index = ticksOf(record.indexPrice());
        prices.lastTrade = ticksOf(record.lastPx());
        prices.lastRunNs = record.lastRunTime();
        prices.fundingSinceNs = record.fundingSince();
        prices.premiumNs = record.premiumTime();
        prices.premium.read(record.buffer(), record.offset() + ClearingRecordDecoder.premiumEncodingOffset());
        prices.isExpired = record.expired() != 0;
        require(
                instrument.isDerivative() || record.pool() == 0 && !instrument.hasMark(),
                "pool or mark of instrument",
                instrument.id());
        Ledger.restore(instrument, record.pool());
    }

    private void readSafeguards(SafeguardsRecordDecoder record) {
        require(instrument != null && instrument.keepsCover(), "place of record", record.sbeTemplateId());
        PriceGuard guard = instrument.guard();
        guard.anchor = ticksOf(record.anchorPrice());
        guard.anchorNs = record.anchorTime();
        guard.hold(record.heldKind(), ticksOf(record.heldPrice()));
        guard.maxJump = record.maxJump();
        guard.maxAgeMs = record.maxPriceAgeMs();
        LiquidationBudget budget = instrument.budget();
        budget.amount = record.budget();
        budget.spent = record.spent();
        budget.day = record.spentDay();
        instrument
                .prices()
                .bookPremium
                .read(record.buffer(), record.offset() + SafeguardsRecordDecoder.bookPremiumEncodingOffset());
        require(
                (guard.hasAnchor() == instrument.hasMark() || instrument.prices().isExpired)
                        && guard.isHolding() == (guard.heldKind != OutsidePrice.NULL_VAL)
                        && (guard.maxJump == NewOrder.ABSENT
                                || guard.maxJump > 0 && guard.maxJump <= MessageLimits.HUNDRED_PERCENT)
                        && (budget.amount | budget.spent) >= 0
                        && instrument.house().lots().signum() == 0,
                "safeguards of instrument",
                instrument.id());
    }

    private void readSessions(PositionSessionChunkDecoder chunk) {
        for (PositionSessionChunkDecoder.SessionsDecoder each : chunk.sessions()) {
            Position position =
                    instrument == null ? null : instrument.positions().get(each.accountId());
            require(position != null, "session of the position of account", each.accountId());
            position.sessionId(each.sessionId());
        }
    }

    private long ticksOf(long price) {
        if (price == Orders.NO_PRICE) {
            return ClearedInstrument.NO_TICKS;
        }
        require(
                venue.exchange().instruments().get(instrument.id()).checkPrice(price) == RejectReason.NONE,
                "price of instrument",
                instrument.id());
        return instrument.ticks(price);
    }

    private void readPositions(PositionChunkDecoder chunk) {
        ExactNumber lots = new ExactNumber();
        ExactNumber settledValue = new ExactNumber();
        ExactNumber cost = new ExactNumber();
        for (PositionChunkDecoder.PositionsDecoder each : chunk.positions()) {
            int accountId = each.accountId();
            int at = chunk.limit() - PositionChunkDecoder.PositionsDecoder.sbeBlockLength() + POSITION_NUMBERS;
            require(
                    instrument != null
                            && instrument.hasMark()
                            && (accountId == Contract.HOUSE || venue.accounts().get(accountId) != null),
                    "position of account",
                    accountId);
            allLots.add(lots.read(chunk.buffer(), at));
            allValues.add(settledValue.read(chunk.buffer(), at + ExactNumber.ENCODED_LENGTH));
            ledger.restore(
                    instrument,
                    accountId,
                    lots,
                    settledValue,
                    cost.read(chunk.buffer(), at + 2 * ExactNumber.ENCODED_LENGTH));
        }
    }

    private void requireBalancedPositions() {
        if (instrument != null) {
            require(
                    allLots.signum() == 0 && allValues.signum() == 0,
                    "sum of the positions of instrument",
                    instrument.id());
        }
    }

    @Override
    public void finish() {
        requireBalancedPositions();
        clearing.finishRestore();
    }

    private static void require(boolean condition, String what, int id) {
        if (!condition) {
            throw new SnapshotException("bad " + what + " " + id);
        }
    }
}

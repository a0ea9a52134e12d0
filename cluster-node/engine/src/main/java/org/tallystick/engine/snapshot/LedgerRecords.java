package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.snapshot.AssetRecordDecoder;
import org.tallystick.codecs.snapshot.BalanceChunkDecoder;
import org.tallystick.codecs.snapshot.ClearingRecordDecoder;
import org.tallystick.codecs.snapshot.DebtRecordDecoder;
import org.tallystick.codecs.snapshot.FeeRatesRecordDecoder;
import org.tallystick.codecs.snapshot.GivenMarkRecordDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.PositionChunkDecoder;
import org.tallystick.codecs.snapshot.PositionSessionChunkDecoder;
import org.tallystick.codecs.snapshot.SafeguardsRecordDecoder;
import org.tallystick.codecs.snapshot.SettlementTermsRecordDecoder;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.ledger.LiquidationBudget;
import org.tallystick.engine.ledger.Position;
import org.tallystick.engine.ledger.PriceGuard;
import org.tallystick.engine.market.Clearing;
import org.tallystick.engine.request.NewOrder;

/** Assets with their balances, cleared instruments with their positions, and own fee rates. Holds and margin follow from the orders. */
final class LedgerRecords implements SnapshotPart {

    private final TradingVenue venue;
    private final Clearing clearing;
    private final Ledger ledger;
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
        new LedgerWriter(venue, (cells, count) -> cell -> cells[cell])
                .records(Remainder::atOnce)
                .writeAll(sink);
    }

    @Override
    public Remainder copy(StateCopy copy) {
        return new LedgerWriter(venue, copy::keepCells).records(writer -> copy.keepMessages(writer)::test);
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        switch (templateId) {
            case AssetRecordDecoder.TEMPLATE_ID -> {
                AssetRecordDecoder record = new AssetRecordDecoder().wrapAndApplyHeader(from, offset, readHeader);
                asset = clearing.restoreAsset(record.assetId(), record.symbol(), record.decimals());
                ledger.restore(asset, record.total(), record.fees(), record.commonPool());
            }
            case BalanceChunkDecoder.TEMPLATE_ID -> {
                for (BalanceChunkDecoder.BalancesDecoder each : new BalanceChunkDecoder()
                        .wrapAndApplyHeader(from, offset, readHeader)
                        .balances()) {
                    require(
                            asset != null && venue.accounts().has(each.accountId()) && each.balance() >= 0,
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
            case GivenMarkRecordDecoder.TEMPLATE_ID -> {
                int id = new GivenMarkRecordDecoder()
                        .wrapAndApplyHeader(from, offset, readHeader)
                        .instrumentId();
                require(ledger.keepsPricesLive() && instrument != null && instrument.id() == id, "given mark of", id);
                instrument.guard().isMarkGiven = true;
            }
            case SettlementTermsRecordDecoder.TEMPLATE_ID ->
                readSettlementTerms(new SettlementTermsRecordDecoder().wrapAndApplyHeader(from, offset, readHeader));
            case DebtRecordDecoder.TEMPLATE_ID ->
                readDebt(new DebtRecordDecoder().wrapAndApplyHeader(from, offset, readHeader));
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
        prices.lastCycleNs = record.lastRunTime();
        instrument.funding().sinceNs = record.fundingSince();
        instrument.funding().premiumNs = record.premiumTime();
        instrument
                .funding()
                .premium
                .read(record.buffer(), record.offset() + ClearingRecordDecoder.premiumEncodingOffset());
        prices.isExpired = record.expired() != 0;
        require(
                instrument.isDerivative() || record.pool() == 0 && !instrument.hasMark(),
                "pool or mark of instrument",
                instrument.id());
        ledger.restore(instrument, record.pool());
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
                .funding()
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

    private void readSettlementTerms(SettlementTermsRecordDecoder record) {
        require(
                instrument != null && instrument.keepsCover() && ledger.isFair(),
                "place of record",
                record.sbeTemplateId());
        SettlementTerms terms = new SettlementTerms(
                record.liquidationFeePpm(), record.fundingPeriodMs(), record.fundingIntervalMs(), record.basisPpm());
        boolean canBeScheduled = terms.fundingIntervalMs() > 0 && instrument.isProtected() && instrument.hasMark();
        require(
                terms.isValid(instrument.isPerpetual())
                        && (record.nextFundingTime() == NewOrder.ABSENT
                                || canBeScheduled && record.nextFundingTime() > 0),
                "settlement terms of instrument",
                instrument.id());
        instrument.restoreTerms(terms);
        instrument.funding().restore(record.nextFundingTime(), record.nextFundingRate());
    }

    private void readDebt(DebtRecordDecoder record) {
        require(
                asset != null
                        && asset.balances().get(record.accountId()) != null
                        && record.debt() > 0
                        && ledger.isFair(),
                "debt of account",
                record.accountId());
        ledger.debts().restore(asset, record.accountId(), record.instrumentId(), record.debt());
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
            int at = chunk.limit()
                    - PositionChunkDecoder.PositionsDecoder.sbeBlockLength()
                    + LedgerWriter.POSITION_NUMBERS;
            require(
                    instrument != null
                            && instrument.hasMark()
                            && (accountId == Contract.HOUSE || venue.accounts().has(accountId)),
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

package org.tallystick.engine.event;

import static org.tallystick.engine.event.OwnBytes.putByte;
import static org.tallystick.engine.event.OwnBytes.putInt;
import static org.tallystick.engine.event.OwnBytes.putLong;
import static org.tallystick.engine.ledger.Positions.COST;
import static org.tallystick.engine.ledger.Positions.LOTS;
import static org.tallystick.engine.ledger.Positions.MAINTENANCE;
import static org.tallystick.engine.ledger.Positions.SETTLED_VALUE;

import java.util.function.Consumer;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.entry.LiquidationReportEncoder;
import org.tallystick.codecs.events.AssetDefinedEncoder;
import org.tallystick.codecs.events.ClearingSetEncoder;
import org.tallystick.codecs.events.ClosedOutEncoder;
import org.tallystick.codecs.events.DebtChangedEncoder;
import org.tallystick.codecs.events.DeleveragedEncoder;
import org.tallystick.codecs.events.FeeRatesSetEncoder;
import org.tallystick.codecs.events.FundingForecastEncoder;
import org.tallystick.codecs.events.HaircutAppliedEncoder;
import org.tallystick.codecs.events.IndexSetEncoder;
import org.tallystick.codecs.events.LiquidationBudgetSetEncoder;
import org.tallystick.codecs.events.LiquidationEndedEncoder;
import org.tallystick.codecs.events.LossUnpaidEncoder;
import org.tallystick.codecs.events.MarginCalledEncoder;
import org.tallystick.codecs.events.MarginTermsSetEncoder;
import org.tallystick.codecs.events.MarkSetEncoder;
import org.tallystick.codecs.events.MoneyHoldChangedEncoder;
import org.tallystick.codecs.events.PositionChangedEncoder;
import org.tallystick.codecs.events.PositionExpiredEncoder;
import org.tallystick.codecs.events.PriceGuardSetEncoder;
import org.tallystick.codecs.events.PriceHeldEncoder;
import org.tallystick.codecs.events.ReferencesForgottenEncoder;
import org.tallystick.codecs.events.RunSettledEncoder;
import org.tallystick.codecs.events.SettlementTermsSetEncoder;
import org.tallystick.codecs.events.ShardDifferenceChangedEncoder;
import org.tallystick.codecs.events.ShardLinkedEncoder;
import org.tallystick.codecs.events.ShardTransferEndedEncoder;
import org.tallystick.codecs.events.ShardTransferSentEncoder;
import org.tallystick.codecs.events.ShardTransferTakenEncoder;
import org.tallystick.codecs.events.ShardTransfersResetEncoder;
import org.tallystick.codecs.events.TransferBookedEncoder;
import org.tallystick.codecs.types.DebtCause;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.ShardTransferStatus;
import org.tallystick.codecs.types.Topic;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Balances;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.Funding;
import org.tallystick.engine.ledger.ShardDifference;
import org.tallystick.engine.ledger.ShardLink;
import org.tallystick.engine.ledger.ShardTransfer;

/** The part of {@link FrameEncoder} for the rules of {@code docs/reference/clearing.md}. Only liquidation, deleveraging and expiry have a report. */
abstract class LedgerEventEncoder extends ControlEventEncoder {
    private final PositionChangedEncoder positionChanged = new PositionChangedEncoder();
    private final MarkSetEncoder markSet = new MarkSetEncoder();
    private final IndexSetEncoder indexSet = new IndexSetEncoder();
    private final LossUnpaidEncoder lossUnpaid = new LossUnpaidEncoder();
    private final HaircutAppliedEncoder haircutApplied = new HaircutAppliedEncoder();
    private final RunSettledEncoder runSettled = new RunSettledEncoder();
    private final ClosedOutEncoder closedOut = new ClosedOutEncoder();
    private final DeleveragedEncoder deleveraged = new DeleveragedEncoder();
    private final LiquidationEndedEncoder liquidationEnded = new LiquidationEndedEncoder();
    private final LiquidationReportEncoder liquidationReport = new LiquidationReportEncoder();
    private final MarginCalledEncoder marginCalled = new MarginCalledEncoder();
    private final FundingForecastEncoder fundingForecast = new FundingForecastEncoder();
    private final DebtChangedEncoder debtChanged = new DebtChangedEncoder();
    private final PositionExpiredEncoder positionExpired = new PositionExpiredEncoder();
    private final ExactNumber quantity = new ExactNumber();

    LedgerEventEncoder(FrameSink sink, Orders orders, ReportEncoder reports, Consumer<RejectReason> rejects) {
        super(sink, orders, reports, rejects);
    }

    @Override
    public void assetDefined(Asset asset) {
        begin(Topic.INSTRUMENTS, new AssetDefinedEncoder())
                .assetId(asset.id())
                .decimals((short) asset.decimals())
                .symbol(asset.symbol());
    }

    @Override
    public void clearingSet(ClearedInstrument instrument) {
        ClearingTerms terms = instrument.contract().terms();
        int body = writer.claim(
                Topic.INSTRUMENTS,
                ClearingSetEncoder.TEMPLATE_ID,
                0,
                ClearingSetEncoder.BLOCK_LENGTH,
                terms.groupLength());
        terms.write(
                new ClearingSetEncoder()
                        .wrap(buffer, body)
                        .instrumentId(instrument.id())
                        .clearing(),
                body + ClearingSetEncoder.BLOCK_LENGTH);
    }

    @Override
    public void marginTermsSet(ClearedInstrument instrument) {
        ClearingTerms terms = instrument.contract().terms();
        int body = writer.claim(
                Topic.INSTRUMENTS,
                MarginTermsSetEncoder.TEMPLATE_ID,
                0,
                MarginTermsSetEncoder.BLOCK_LENGTH,
                terms.groupLength());
        MarginTerms.of(terms, instrument.guard().maxAgeMs)
                .write(new MarginTermsSetEncoder().wrap(buffer, body).instrumentId(instrument.id()));
    }

    @Override
    public void priceGuardSet(ClearedInstrument instrument) {
        begin(Topic.INSTRUMENTS, new PriceGuardSetEncoder())
                .instrumentId(instrument.id())
                .maxJump(instrument.guard().maxJump);
    }

    @Override
    public void liquidationBudgetSet(ClearedInstrument instrument) {
        begin(Topic.INSTRUMENTS, new LiquidationBudgetSetEncoder())
                .instrumentId(instrument.id())
                .amount(instrument.budget().amount);
    }

    @Override
    public void priceHeld(ClearedInstrument instrument) {
        begin(Topic.BOOKS, new PriceHeldEncoder())
                .instrumentId(instrument.id())
                .price(instrument.price(instrument.guard().held))
                .anchorPrice(instrument.price(instrument.guard().anchor))
                .heldKind(instrument.guard().heldKind);
    }

    @Override
    public void feeRatesSet(int participantId, int makerFeePpm, int takerFeePpm) {
        begin(Topic.ACCOUNTS, new FeeRatesSetEncoder())
                .participantId(participantId)
                .makerFeePpm(makerFeePpm)
                .takerFeePpm(takerFeePpm);
    }

    @Override
    public void referencesForgotten(int participantId, long first, long last, long lastUsedNs) {
        begin(Topic.MONEY, new ReferencesForgottenEncoder())
                .participantId(participantId)
                .firstReference(first)
                .lastReference(last)
                .lastUsed(lastUsedNs);
    }

    @Override
    public void transferBooked(Balances table, int from, int to, long amount, TransferKind kind, Cause cause) {
        int body = beginTransfer(table.assetId(from), amount, kind, cause.instrumentId, cause.causeId);
        putFrom(body, table.kindValue(from), table.accountId(from), table.cash(from));
        putTo(body, table.kindValue(to), table.accountId(to), table.cash(to));
    }

    @Override
    public void holdChanged(Balances table, int balance, long change, int instrumentId, long orderId) {
        int accountId = table.accountId(balance);
        if (change > 0) {
            int body = beginTransfer(table.assetId(balance), change, TransferKind.HOLD, instrumentId, orderId);
            putFrom(body, LedgerAccount.CASH.value(), accountId, table.cash(balance));
            putTo(body, LedgerAccount.HOLD.value(), accountId, table.hold(balance));
        } else {
            int body = beginTransfer(table.assetId(balance), -change, TransferKind.RELEASE, instrumentId, orderId);
            putFrom(body, LedgerAccount.HOLD.value(), accountId, table.hold(balance));
            putTo(body, LedgerAccount.CASH.value(), accountId, table.cash(balance));
        }
    }

    /** Every spot order causes transfers, so they are written without the generated encoder. */
    private int beginTransfer(int assetId, long amount, TransferKind kind, int instrumentId, long causeId) {
        int body =
                writer.claim(Topic.MONEY, TransferBookedEncoder.TEMPLATE_ID, 0, TransferBookedEncoder.BLOCK_LENGTH, 0);
        byte[] bytes = writer.bytes();
        putLong(bytes, body + TransferBookedEncoder.amountEncodingOffset(), amount);
        putLong(bytes, body + TransferBookedEncoder.causeIdEncodingOffset(), causeId);
        putInt(bytes, body + TransferBookedEncoder.assetIdEncodingOffset(), assetId);
        putInt(bytes, body + TransferBookedEncoder.instrumentIdEncodingOffset(), instrumentId);
        putByte(bytes, body + TransferBookedEncoder.transferKindEncodingOffset(), kind.value());
        return body;
    }

    private void putFrom(int body, short ledger, int accountId, long balance) {
        putLong(writer.bytes(), body + TransferBookedEncoder.fromBalanceEncodingOffset(), balance);
        putInt(writer.bytes(), body + TransferBookedEncoder.fromAccountIdEncodingOffset(), accountId);
        putByte(writer.bytes(), body + TransferBookedEncoder.fromLedgerEncodingOffset(), ledger);
    }

    private void putTo(int body, short ledger, int accountId, long balance) {
        putLong(writer.bytes(), body + TransferBookedEncoder.toBalanceEncodingOffset(), balance);
        putInt(writer.bytes(), body + TransferBookedEncoder.toAccountIdEncodingOffset(), accountId);
        putByte(writer.bytes(), body + TransferBookedEncoder.toLedgerEncodingOffset(), ledger);
    }

    private ExactNumber quantityOf(ClearedInstrument instrument, ExactNumber lots) {
        return quantity.set(lots).multiply(instrument.contract().units().lotSize());
    }

    private ExactNumber numberOf(ClearedInstrument instrument, int position, int column) {
        return instrument.table().get(position, column, quantity);
    }

    private static long markOf(ClearedInstrument instrument) {
        return instrument.price(instrument.prices().mark);
    }

    @Override
    public void positionChanged(
            ClearedInstrument instrument,
            int position,
            ExactNumber change,
            long price,
            PositionCause cause,
            long tradeId) {
        int body = begin(Topic.MONEY, positionChanged)
                .instrumentId(instrument.id())
                .accountId(instrument.table().accountId(position))
                .price(price)
                .tradeId(tradeId)
                .positionCause(cause)
                .offset();
        quantityOf(instrument, change).write(buffer, body + PositionChangedEncoder.changeEncodingOffset());
        quantityOf(instrument, numberOf(instrument, position, LOTS))
                .write(buffer, body + PositionChangedEncoder.positionEncodingOffset());
        numberOf(instrument, position, SETTLED_VALUE)
                .write(buffer, body + PositionChangedEncoder.settledValueEncodingOffset());
        numberOf(instrument, position, COST).write(buffer, body + PositionChangedEncoder.costEncodingOffset());
    }

    @Override
    public void markSet(ClearedInstrument instrument, MarkKind kind, Funding.Payment funding) {
        if (funding.fraction == MarkSetEncoder.fundingFractionNullValue()) {
            beginAs(Topic.BOOKS, markSet, 0, MarkSetEncoder.fundingFractionEncodingOffset());
        } else {
            beginAs(Topic.BOOKS, markSet, MarkSetEncoder.fundingFractionSinceVersion(), MarkSetEncoder.BLOCK_LENGTH)
                    .fundingFraction(funding.fraction)
                    .scheduledTime(funding.scheduledNs);
        }
        markSet.instrumentId(instrument.id())
                .price(markOf(instrument))
                .markKind(kind)
                .rate(funding.rate);
        funding.perLot.write(buffer, markSet.offset() + MarkSetEncoder.fundingPerLotEncodingOffset());
    }

    @Override
    public void settlementTermsSet(ClearedInstrument instrument) {
        SettlementTerms terms = instrument.settlementTerms();
        begin(Topic.INSTRUMENTS, new SettlementTermsSetEncoder())
                .instrumentId(instrument.id())
                .liquidationFeePpm(terms.liquidationFeePpm())
                .fundingPeriodMs(terms.fundingPeriodMs())
                .fundingIntervalMs(terms.fundingIntervalMs())
                .basisPpm(terms.basisPpm());
    }

    @Override
    public void fundingForecast(ClearedInstrument instrument) {
        begin(Topic.BOOKS, fundingForecast)
                .instrumentId(instrument.id())
                .nextFundingTime(instrument.funding().nextNs())
                .nextFundingRate(instrument.funding().nextRate());
    }

    @Override
    public void debtChanged(int assetId, int accountId, int instrumentId, long debt, DebtCause cause) {
        begin(Topic.MONEY, debtChanged)
                .assetId(assetId)
                .accountId(accountId)
                .instrumentId(instrumentId)
                .debt(debt)
                .debtCause(cause);
    }

    @Override
    public void positionExpired(ClearedInstrument instrument, int position, Closing closing) {
        int body = begin(Topic.MONEY, positionExpired)
                .instrumentId(instrument.id())
                .accountId(instrument.table().accountId(position))
                .price(instrument.price(closing.ticks))
                .sessionId(closing.sessionId)
                .offset();
        quantityOf(instrument, closing.lots).write(buffer, body + PositionExpiredEncoder.positionEncodingOffset());
        report(instrument, position, closing, PositionCause.EXPIRY);
    }

    @Override
    public void indexSet(ClearedInstrument instrument) {
        begin(Topic.BOOKS, indexSet).instrumentId(instrument.id()).price(instrument.price(instrument.prices().index));
    }

    @Override
    public void lossUnpaid(ClearedInstrument instrument, int accountId, ExactNumber due, long paid) {
        int body = begin(Topic.MONEY, lossUnpaid)
                .instrumentId(instrument.id())
                .accountId(accountId)
                .paid(paid)
                .offset();
        due.write(buffer, body + LossUnpaidEncoder.dueEncodingOffset());
    }

    @Override
    public void haircutApplied(ClearedInstrument instrument, int accountId, ExactNumber due, long paid) {
        int body = begin(Topic.MONEY, haircutApplied)
                .instrumentId(instrument.id())
                .accountId(accountId)
                .paid(paid)
                .offset();
        due.write(buffer, body + HaircutAppliedEncoder.dueEncodingOffset());
    }

    @Override
    public void runSettled(ClearedInstrument instrument, CycleTotals sums) {
        int body = begin(Topic.MONEY, runSettled)
                .instrumentId(instrument.id())
                .price(markOf(instrument))
                .positions(sums.positions)
                .collected(sums.collected)
                .fromPool(sums.fromPool)
                .fromCommonPool(sums.fromCommonPool)
                .paid(sums.paid)
                .pool(instrument.pool().cash())
                .offset();
        sums.losses.write(buffer, body + RunSettledEncoder.lossesEncodingOffset());
        sums.gains.write(buffer, body + RunSettledEncoder.gainsEncodingOffset());
    }

    @Override
    public void closedOut(ClearedInstrument instrument, int position, long cash, Closing closing) {
        boolean isExtended = instrument.keepsCover();
        int body = writer.claim(
                Topic.MONEY,
                ClosedOutEncoder.TEMPLATE_ID,
                isExtended ? ClosedOutEncoder.closedSinceVersion() : 0,
                isExtended ? ClosedOutEncoder.BLOCK_LENGTH : ClosedOutEncoder.closedEncodingOffset(),
                0);
        closedOut
                .wrap(buffer, body)
                .instrumentId(instrument.id())
                .accountId(instrument.table().accountId(position))
                .price(markOf(instrument))
                .cash(cash);
        quantityOf(instrument, numberOf(instrument, position, LOTS))
                .write(buffer, body + ClosedOutEncoder.positionEncodingOffset());
        closing.money.write(buffer, body + ClosedOutEncoder.backingEncodingOffset());
        numberOf(instrument, position, MAINTENANCE).write(buffer, body + ClosedOutEncoder.maintenanceEncodingOffset());
        if (isExtended) {
            closedOut.charge(closing.charge).sessionId(closing.sessionId);
            quantityOf(instrument, closing.lots).write(buffer, body + ClosedOutEncoder.closedEncodingOffset());
            report(instrument, position, closing, PositionCause.CLOSE_OUT);
        }
    }

    @Override
    public void deleveraged(ClearedInstrument instrument, int position, Closing closing) {
        int body = begin(Topic.MONEY, deleveraged)
                .instrumentId(instrument.id())
                .accountId(instrument.table().accountId(position))
                .price(instrument.price(closing.ticks))
                .markPrice(markOf(instrument))
                .sessionId(closing.sessionId)
                .offset();
        quantityOf(instrument, numberOf(instrument, position, LOTS))
                .write(buffer, body + DeleveragedEncoder.positionEncodingOffset());
        quantityOf(instrument, closing.lots).write(buffer, body + DeleveragedEncoder.closedEncodingOffset());
        closing.money.write(buffer, body + DeleveragedEncoder.spareEncodingOffset());
        report(instrument, position, closing, PositionCause.DELEVERAGING);
    }

    private void report(ClearedInstrument instrument, int position, Closing closing, PositionCause cause) {
        int body = reports.wrap(liquidationReport)
                .instrumentId(instrument.id())
                .accountId(instrument.table().accountId(position))
                .eventSeq(writer.eventSeq())
                .price(instrument.price(closing.ticks))
                .charge(closing.charge)
                .positionCause(cause)
                .offset();
        quantityOf(instrument, closing.lots)
                .negate()
                .write(liquidationReport.buffer(), body + LiquidationReportEncoder.changeEncodingOffset());
        quantityOf(instrument, numberOf(instrument, position, LOTS).subtract(closing.lots))
                .write(liquidationReport.buffer(), body + LiquidationReportEncoder.positionEncodingOffset());
        reports.append(closing.sessionId, liquidationReport);
    }

    @Override
    public void liquidationEnded(ClearedInstrument instrument, HouseSums sums) {
        int body = begin(Topic.MONEY, liquidationEnded)
                .instrumentId(instrument.id())
                .price(instrument.price(sums.ticks))
                .charges(sums.charges)
                .spent(sums.spent)
                .spentToday(instrument.budget().spent)
                .offset();
        quantityOf(instrument, sums.lots).write(buffer, body + LiquidationEndedEncoder.positionEncodingOffset());
        quantityOf(instrument, sums.deleveraged)
                .write(buffer, body + LiquidationEndedEncoder.deleveragedEncodingOffset());
    }

    @Override
    public void marginCalled(ClearedInstrument instrument, int accountId, ExactNumber available, int orders) {
        int body = begin(Topic.MONEY, marginCalled)
                .instrumentId(instrument.id())
                .accountId(accountId)
                .orders(orders)
                .offset();
        available.write(buffer, body + MarginCalledEncoder.availableEncodingOffset());
    }

    @Override
    public void shardLinked(ShardLink link) {
        begin(Topic.MONEY, new ShardLinkedEncoder()).otherShard(link.shard()).otherClusterId(link.clusterId());
    }

    @Override
    public void shardTransferSent(ShardTransfer transfer) {
        begin(Topic.MONEY, new ShardTransferSentEncoder())
                .assetId(transfer.asset().id())
                .accountId(transfer.accountId())
                .toAccountId(transfer.toAccountId())
                .amount(transfer.amount())
                .toShard(transfer.toShard())
                .transferNumber(transfer.number())
                .reference(transfer.reference());
    }

    @Override
    public void moneyHoldChanged(boolean isHeld) {
        begin(Topic.MONEY, new MoneyHoldChangedEncoder()).held((short) (isHeld ? 1 : 0));
    }

    @Override
    public void shardDifferenceChanged(ShardDifference difference) {
        ShardDifferenceChangedEncoder event = begin(Topic.MONEY, new ShardDifferenceChangedEncoder())
                .assetId(difference.asset().id())
                .accountId(difference.accountId())
                .differenceId(difference.id())
                .ownerName(difference.ownerName());
        difference.excess().write(buffer, event.offset() + ShardDifferenceChangedEncoder.excessEncodingOffset());
    }

    @Override
    public void shardTransferTaken(
            ShardLink link, int assetId, int payerId, int accountId, long amount, long reference) {
        boolean hasPayer = payerId > 0 && payerId != accountId;
        int body = writer.claim(
                Topic.MONEY,
                ShardTransferTakenEncoder.TEMPLATE_ID,
                hasPayer ? ShardTransferTakenEncoder.accountIdSinceVersion() : 0,
                hasPayer ? ShardTransferTakenEncoder.BLOCK_LENGTH : ShardTransferTakenEncoder.accountIdEncodingOffset(),
                0);
        ShardTransferTakenEncoder event = new ShardTransferTakenEncoder().wrap(buffer, body);
        if (hasPayer) {
            event.accountId(payerId);
        }
        event.assetId(assetId)
                .toAccountId(accountId)
                .amount(amount)
                .fromShard(link.shard())
                .transferNumber(link.taken().number())
                .reference(reference)
                .transferStatus(link.taken().status());
    }

    @Override
    public void shardTransferEnded(ShardTransfer transfer, ShardTransferStatus status) {
        begin(Topic.MONEY, new ShardTransferEndedEncoder())
                .assetId(transfer.asset().id())
                .accountId(transfer.accountId())
                .toAccountId(transfer.toAccountId())
                .amount(transfer.amount())
                .toShard(transfer.toShard())
                .transferNumber(transfer.number())
                .reference(transfer.reference())
                .transferStatus(status);
    }

    @Override
    public void shardTransfersReset(int fromShard, int toShard, long otherClusterId, long endedNumber) {
        begin(Topic.MONEY, new ShardTransfersResetEncoder())
                .fromShard(fromShard)
                .toShard(toShard)
                .otherClusterId(otherClusterId)
                .endedNumber(endedNumber);
    }
}

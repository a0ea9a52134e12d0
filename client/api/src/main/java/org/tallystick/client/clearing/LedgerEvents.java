package org.tallystick.client.clearing;

import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.AssetDefinedDecoder;
import org.tallystick.codecs.events.ClearingSetDecoder;
import org.tallystick.codecs.events.ClockResetDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.DebtChangedDecoder;
import org.tallystick.codecs.events.DeleveragedDecoder;
import org.tallystick.codecs.events.FeeRatesSetDecoder;
import org.tallystick.codecs.events.FreezeChangedDecoder;
import org.tallystick.codecs.events.FundingForecastDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.IndexSetDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.LiquidationBudgetSetDecoder;
import org.tallystick.codecs.events.LiquidationEndedDecoder;
import org.tallystick.codecs.events.MarginTermsSetDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.OrderExpiredDecoder;
import org.tallystick.codecs.events.OrderReducedDecoder;
import org.tallystick.codecs.events.OrderReplacedDecoder;
import org.tallystick.codecs.events.OrderRestatedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.events.PositionExpiredDecoder;
import org.tallystick.codecs.events.PriceGuardSetDecoder;
import org.tallystick.codecs.events.PriceHeldDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.SettlementTermsSetDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TransferKind;

/** How each event changes a {@link LedgerState}. */
final class LedgerEvents {
    private final LedgerState state;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderView orders = new OrderView();
    private final TradeDecoder trade = new TradeDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();
    private final PositionChangedDecoder change = new PositionChangedDecoder();
    private final MarkSetDecoder mark = new MarkSetDecoder();
    private final IndexSetDecoder index = new IndexSetDecoder();
    private final FundingForecastDecoder forecast = new FundingForecastDecoder();

    /** The instruments that have had no clearing parameters. */
    private final Int2ObjectHashMap<Definition> definitions = new Int2ObjectHashMap<>();

    private record Definition(String symbol, long tickSize, long lotSize, int priceDecimals, int qtyDecimals) {}

    LedgerEvents(LedgerState state) {
        this.state = state;
    }

    void apply(int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case OrderAcceptedDecoder.TEMPLATE_ID,
                    OrderReplacedDecoder.TEMPLATE_ID,
                    OrderReducedDecoder.TEMPLATE_ID,
                    OrderRestatedDecoder.TEMPLATE_ID,
                    OrderCancelledDecoder.TEMPLATE_ID,
                    OrderExpiredDecoder.TEMPLATE_ID -> {
                if (!state.instruments.isEmpty()) {
                    onOrder(orders.of(templateId, buffer, offset), orders.terms(templateId, buffer, offset));
                }
            }
            case TradeDecoder.TEMPLATE_ID -> {
                if (!state.instruments.isEmpty()) {
                    trade.wrapAndApplyHeader(buffer, offset, header);
                    state.lower(trade.buy().orderId(), trade.buy().leavesQty());
                    state.lower(trade.sell().orderId(), trade.sell().leavesQty());
                }
            }
            case TransferBookedDecoder.TEMPLATE_ID -> {
                transfer.wrapAndApplyHeader(buffer, offset, header);
                onBalance(transfer.fromLedger(), transfer.fromAccountId(), transfer.fromBalance());
                onBalance(transfer.toLedger(), transfer.toAccountId(), transfer.toBalance());
                if (transfer.transferKindRaw() == TransferKind.REFUND.value()) {
                    state.refund(transfer.toAccountId(), transfer.instrumentId(), transfer.amount());
                }
            }
            case PositionChangedDecoder.TEMPLATE_ID -> onPosition(change.wrapAndApplyHeader(buffer, offset, header));
            case MarkSetDecoder.TEMPLATE_ID -> onMark(mark.wrapAndApplyHeader(buffer, offset, header));
            case IndexSetDecoder.TEMPLATE_ID -> {
                ReplicaInstrument instrument =
                        changed(index.wrapAndApplyHeader(buffer, offset, header).instrumentId());
                if (instrument != null) {
                    instrument.index = index.price();
                    anchor(instrument, instrument.indexWithBasis());
                }
            }
            default -> define(templateId, buffer, offset);
        }
    }

    private void define(int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case AssetDefinedDecoder.TEMPLATE_ID -> {
                AssetDefinedDecoder event = new AssetDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
                state.assets.put(event.assetId(), new Asset(event.assetId(), event.symbol(), event.decimals()));
                state.changedAssets.add(event.assetId());
            }
            case InstrumentDefinedDecoder.TEMPLATE_ID -> {
                InstrumentDefinedDecoder event =
                        new InstrumentDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
                definitions.put(
                        event.instrumentId(),
                        new Definition(
                                event.symbol(),
                                event.tickSize(),
                                event.lotSize(),
                                event.priceDecimals(),
                                event.qtyDecimals()));
            }
            case ClearingSetDecoder.TEMPLATE_ID ->
                onClearing(new ClearingSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case AccountDefinedDecoder.TEMPLATE_ID -> {
                AccountDefinedDecoder event = new AccountDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
                state.owners.put(event.accountId(), event.participantId());
            }
            case FeeRatesSetDecoder.TEMPLATE_ID -> {
                FeeRatesSetDecoder event = new FeeRatesSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                state.makerFeesPpm.put(event.participantId(), event.makerFeePpm());
                state.takerFeesPpm.put(event.participantId(), event.takerFeePpm());
            }
            case GenesisAppliedDecoder.TEMPLATE_ID ->
                onRules(new GenesisAppliedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .rulesVersion());
            case RulesUpgradedDecoder.TEMPLATE_ID ->
                onRules(new RulesUpgradedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .rulesVersion());
            default -> safeguard(templateId, buffer, offset);
        }
    }

    private void safeguard(int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case MarginTermsSetDecoder.TEMPLATE_ID -> {
                MarginTermsSetDecoder event = new MarginTermsSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                update(event.instrumentId(), each -> each.replace(MarginTerms.read(event)));
            }
            case PriceGuardSetDecoder.TEMPLATE_ID -> {
                PriceGuardSetDecoder event = new PriceGuardSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                update(event.instrumentId(), each -> each.safeguards.onGuard(event.maxJump()));
            }
            case LiquidationBudgetSetDecoder.TEMPLATE_ID -> {
                LiquidationBudgetSetDecoder event =
                        new LiquidationBudgetSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                update(event.instrumentId(), each -> each.safeguards.onBudget(event.amount()));
            }
            case ClockResetDecoder.TEMPLATE_ID ->
                onClockReset(new ClockResetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case PriceHeldDecoder.TEMPLATE_ID -> {
                PriceHeldDecoder event = new PriceHeldDecoder().wrapAndApplyHeader(buffer, offset, header);
                update(event.instrumentId(), each -> each.safeguards.onHeld(event.price(), event.heldKind()));
            }
            case LiquidationEndedDecoder.TEMPLATE_ID -> {
                LiquidationEndedDecoder event =
                        new LiquidationEndedDecoder().wrapAndApplyHeader(buffer, offset, header);
                update(event.instrumentId(), each -> each.safeguards.onSpent(event.spentToday(), state.timeNs));
            }
            case ClosedOutDecoder.TEMPLATE_ID -> {
                ClosedOutDecoder event = new ClosedOutDecoder().wrapAndApplyHeader(buffer, offset, header);
                update(event.instrumentId(), each -> state.liquidations.add(Liquidation.of(event, each.symbol)));
            }
            case DeleveragedDecoder.TEMPLATE_ID -> {
                DeleveragedDecoder event = new DeleveragedDecoder().wrapAndApplyHeader(buffer, offset, header);
                update(event.instrumentId(), each -> state.liquidations.add(Liquidation.of(event, each.symbol)));
            }
            default -> settle(templateId, buffer, offset);
        }
    }

    private void settle(int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case SettlementTermsSetDecoder.TEMPLATE_ID -> {
                SettlementTermsSetDecoder event =
                        new SettlementTermsSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                update(event.instrumentId(), each -> {
                    each.settlementTerms = SettlementTerms.read(event);
                });
            }
            case FundingForecastDecoder.TEMPLATE_ID -> {
                ReplicaInstrument instrument = changed(
                        forecast.wrapAndApplyHeader(buffer, offset, header).instrumentId());
                if (instrument != null) {
                    instrument.forecast(forecast.nextFundingTime(), forecast.nextFundingRate());
                }
            }
            case DebtChangedDecoder.TEMPLATE_ID ->
                onDebt(new DebtChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case PositionExpiredDecoder.TEMPLATE_ID -> {
                PositionExpiredDecoder event = new PositionExpiredDecoder().wrapAndApplyHeader(buffer, offset, header);
                update(event.instrumentId(), each -> state.liquidations.add(Liquidation.of(event, each.symbol)));
            }
            default -> redefine(templateId, buffer, offset);
        }
    }

    private void onDebt(DebtChangedDecoder event) {
        if (state.assets.containsKey(event.assetId())) {
            state.account(event.accountId()).setDebt(event.assetId(), event.debt());
        } else {
            state.isComplete = false;
        }
    }

    private void redefine(int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case InstrumentAmendedDecoder.TEMPLATE_ID -> {
                InstrumentAmendedDecoder event =
                        new InstrumentAmendedDecoder().wrapAndApplyHeader(buffer, offset, header);
                ReplicaInstrument instrument = state.instruments.get(event.instrumentId());
                if (instrument != null) {
                    state.amend(instrument, event);
                }
            }
            case InstrumentDelistedDecoder.TEMPLATE_ID -> {
                int id = new InstrumentDelistedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .instrumentId();
                definitions.remove(id);
                state.delist(id);
            }
            case AccountClosedDecoder.TEMPLATE_ID ->
                state.closeAccount(new AccountClosedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .accountId());
            case ParticipantClosedDecoder.TEMPLATE_ID ->
                state.closeParticipant(new ParticipantClosedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .participantId());
            case FreezeChangedDecoder.TEMPLATE_ID -> {
                FreezeChangedDecoder event = new FreezeChangedDecoder().wrapAndApplyHeader(buffer, offset, header);
                state.freeze(event.participantId(), Math.max(0, event.accountId()), event.frozen() != 0);
            }
            default -> {
                // Not about money.
            }
        }
    }

    private void onRules(int version) {
        state.isFair |= new Rules(version).has(Rules.Feature.FAIR_CLEARING);
        state.follow(version);
        if (new Rules(version).has(Rules.Feature.SOLVENCY)) {
            state.hasSafeguards = true;
            state.changedInstruments.addAll(state.instruments.keySet());
        }
    }

    private void onClockReset(ClockResetDecoder event) {
        for (int id : state.instruments.keySet()) {
            update(id, each -> each.safeguards.onClockReset(event.previousTime(), event.newTime()));
        }
    }

    private void anchor(ReplicaInstrument instrument, long price) {
        if (state.hasSafeguards) {
            instrument.safeguards.onAnchor(price, state.timeNs);
        }
    }

    private void update(int instrumentId, Consumer<ReplicaInstrument> action) {
        ReplicaInstrument instrument = changed(instrumentId);
        if (instrument != null) {
            action.accept(instrument);
        }
    }

    private void onClearing(ClearingSetDecoder event) {
        ClearingTerms terms = ClearingTerms.read(event.clearing(), event.limit());
        int id = event.instrumentId();
        if (state.instruments.containsKey(id)) {
            // A later snapshot repeats the definition with the present fees.
            changed(id).setFees(terms.makerFeePpm(), terms.takerFeePpm());
            return;
        }
        Definition definition = definitions.remove(id);
        Asset quote = state.assets.get(terms.quoteAssetId());
        Asset base = state.assets.get(terms.baseAssetId());
        if (definition == null || quote == null || base == null && !terms.isDerivative()) {
            state.isComplete = false;
            return;
        }
        Contract.Units units = new Contract.Units(
                definition.tickSize,
                definition.lotSize,
                definition.priceDecimals,
                definition.qtyDecimals,
                quote.decimals(),
                base == null ? 0 : base.decimals());
        state.instruments.put(
                id, new ReplicaInstrument(id, definition.symbol, new Contract(terms, units), quote, base));
        state.changedInstruments.add(id);
    }

    /** What spot orders hold comes as transfers. */
    private void onOrder(OrderStateDecoder order, OrderTermsDecoder terms) {
        ReplicaInstrument instrument = state.instruments.get(order.instrumentId());
        if (instrument == null || !instrument.contract.terms().isDerivative() || order.accountId() == Contract.HOUSE) {
            return;
        }
        state.lower(order.orderId(), 0);
        long limit = terms == null || terms.pegLimit() == ReplicaInstrument.ABSENT ? order.price() : terms.pegLimit();
        if (order.leavesQty() > 0 && limit != ReplicaInstrument.ABSENT && (terms == null || counts(terms.standing()))) {
            state.count(
                    state.position(order.accountId(), instrument),
                    order.orderId(),
                    order.side() == Side.BUY,
                    order.flags().reduceOnly(),
                    limit / instrument.tickSize(),
                    order.leavesQty() / instrument.lotSize());
        }
    }

    private static boolean counts(Standing standing) {
        return standing != Standing.SLEEPING
                && standing != Standing.ELECTED
                && standing != Standing.HELD
                && standing != Standing.AT_BAND;
    }

    private void onBalance(LedgerAccount ledger, int accountId, long balance) {
        int assetId = transfer.assetId();
        if (!state.assets.containsKey(assetId)) {
            state.isComplete = false;
            return;
        }
        switch (ledger) {
            case CASH -> ReplicaAccount.put(state.account(accountId).amounts, assetId, balance);
            case HOLD -> ReplicaAccount.put(state.account(accountId).amounts, -assetId, balance);
            case FEES, COMMON_POOL -> {
                ReplicaAccount.put(ledger == LedgerAccount.FEES ? state.fees : state.commonPools, assetId, balance);
                state.changedAssets.add(assetId);
            }
            case POOL -> {
                ReplicaInstrument instrument = changed(transfer.instrumentId());
                if (instrument != null) {
                    instrument.pool = balance;
                }
            }
            default -> {
                // Settlement is empty between transactions, and outside is the sum of all others.
            }
        }
    }

    private void onPosition(PositionChangedDecoder event) {
        ReplicaInstrument instrument = known(event.instrumentId());
        if (instrument != null) {
            ReplicaPosition position = state.position(event.accountId(), instrument);
            position.leaveOpenInterest();
            position.lots
                    .read(event.buffer(), event.offset() + PositionChangedDecoder.positionEncodingOffset())
                    .divide(instrument.lotSize());
            position.joinOpenInterest();
            position.settledValue.read(
                    event.buffer(), event.offset() + PositionChangedDecoder.settledValueEncodingOffset());
            position.cost.read(event.buffer(), event.offset() + PositionChangedDecoder.costEncodingOffset());
            state.dropIfEmpty(position);
        }
    }

    private void onMark(MarkSetDecoder event) {
        ReplicaInstrument instrument = changed(event.instrumentId());
        if (instrument != null) {
            instrument.mark = event.price();
            if (event.markKind() == MarkKind.GIVEN || event.markKind() == MarkKind.UPGRADE) {
                anchor(instrument, event.price());
            }
            instrument.isExpired = event.markKind() == MarkKind.FINAL;
            if (instrument.isExpired && state.isFair) {
                instrument.forecast(ReplicaInstrument.ABSENT, ReplicaInstrument.ABSENT);
                instrument.safeguards.onHeld(ReplicaInstrument.ABSENT, OutsidePrice.NULL_VAL);
            }
            state.run(instrument);
        }
    }

    private ReplicaInstrument changed(int instrumentId) {
        ReplicaInstrument instrument = known(instrumentId);
        if (instrument != null) {
            state.changedInstruments.add(instrumentId);
        }
        return instrument;
    }

    private ReplicaInstrument known(int instrumentId) {
        ReplicaInstrument instrument = state.instruments.get(instrumentId);
        state.isComplete &= instrument != null;
        return instrument;
    }
}

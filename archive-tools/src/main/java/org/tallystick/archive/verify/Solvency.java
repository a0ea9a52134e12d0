package org.tallystick.archive.verify;

import java.math.BigInteger;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.events.ClockResetDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.DebtChangedDecoder;
import org.tallystick.codecs.events.DeleveragedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.FundingForecastDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.IndexSetDecoder;
import org.tallystick.codecs.events.LiquidationBudgetSetDecoder;
import org.tallystick.codecs.events.LiquidationEndedDecoder;
import org.tallystick.codecs.events.LossUnpaidDecoder;
import org.tallystick.codecs.events.MarginTermsSetDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.OrderRestatedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.events.PositionExpiredDecoder;
import org.tallystick.codecs.events.PriceGuardSetDecoder;
import org.tallystick.codecs.events.PriceHeldDecoder;
import org.tallystick.codecs.events.ReferencesForgottenDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.RunSettledDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.codecs.events.SettlementTermsSetDecoder;
import org.tallystick.codecs.events.ShardDifferenceChangedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TransferKind;

/**
 * Checks from the events alone what versions 4 to 7 of {@code docs/reference/clearing.md} add, and throws an {@link Imbalance} where one breaks
 * a rule. It sees each event after the ledger has booked it.
 */
final class Solvency {
    final BookedReferences references;
    private final SiteRules site;

    private final Names names;
    private final Int2ObjectHashMap<Cover> covers = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<DerivativeRules> derivatives = new Int2ObjectHashMap<>();
    private final Set<DerivativeRules> changedDerivatives = new LinkedHashSet<>();
    private final Set<Cover> changedCovers = new LinkedHashSet<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderView view = new OrderView();
    private final TradeDecoder trade = new TradeDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();
    private Rules rules = new Rules(MessageLimits.MIN_RULES_VERSION);
    private boolean isInForce;
    private int previousTemplateId;

    Solvency(Names names, SiteRules site) {
        this.site = site;
        this.names = names;
        references = new BookedReferences(names);
    }

    /** Whether an event that defines nothing matters even before the first asset. */
    static boolean isAlwaysNeeded(int templateId) {
        return templateId == GenesisAppliedDecoder.TEMPLATE_ID
                || templateId == RulesUpgradedDecoder.TEMPLATE_ID
                || templateId == SessionRemovedDecoder.TEMPLATE_ID;
    }

    void defineAsset(int assetId, AssetBooks asset) {
        covers.put(
                assetId, new Cover(asset, names, id -> derivatives.containsKey(id) && !derivatives.get(id).isExpired));
    }

    /** That of an asset, which this transaction changes. */
    Cover cover(int assetId) {
        Cover cover = covers.get(assetId);
        if (cover == null) {
            throw new Imbalance("it names the asset " + assetId, "one that was defined");
        }
        changedCovers.add(cover);
        return cover;
    }

    void define(int id, Contract contract) {
        Cover cover = cover(contract.terms().quoteAssetId());
        derivatives.put(id, new DerivativeRules(new Valuation(id, names.symbol(id), contract), cover, this::isInForce));
    }

    boolean isInForce(Rules.Feature feature) {
        return rules.has(feature);
    }

    /** Returns what the derivative leaves behind. */
    Exposures delist(int id) {
        return derivatives.remove(id).exposures;
    }

    void close(int accountId) {
        if (!covers.values().stream().allMatch(cover -> cover.isFlat(accountId))) {
            throw Imbalance.ofTerms(
                    names.ownedAccount(accountId) + " is closed with a position or an order", "neither");
        }
    }

    /** The rules of a derivative, which this transaction changes. */
    DerivativeRules derivative(int id) {
        DerivativeRules derivative = derivatives.get(id);
        if (derivative == null) {
            throw new Imbalance("it names the derivative " + id, "one that was defined");
        }
        changedDerivatives.add(derivative);
        changedCovers.add(derivative.exposures.cover);
        return derivative;
    }

    private DerivativeRules derivative(EventFields event) {
        return derivative((int) event.number("instrumentId"));
    }

    void onEvent(EventFields event, FrameHeaderDecoder frame) {
        int templateId = event.message().templateId();
        switch (templateId) {
            case GenesisAppliedDecoder.TEMPLATE_ID, RulesUpgradedDecoder.TEMPLATE_ID -> {
                rules = new Rules((int) event.number("rulesVersion"));
                isInForce = rules.has(Rules.Feature.SOLVENCY);
                derivatives.keySet().forEach(id -> derivative(id).exposures.touchAll());
            }
            case SessionCreatedDecoder.TEMPLATE_ID -> references.onSessionCreated(event);
            case SessionRemovedDecoder.TEMPLATE_ID -> references.onSessionRemoved(event);
            case IndexSetDecoder.TEMPLATE_ID -> derivative(event).onIndex(event.number("price"), frame.engineTime());
            case MarkSetDecoder.TEMPLATE_ID -> derivative(event).onMark(event, frame.engineTime());
            case PositionChangedDecoder.TEMPLATE_ID -> derivative(event).onPosition(event);
            case PhaseChangedDecoder.TEMPLATE_ID -> {
                if (derivatives.containsKey((int) event.number("instrumentId"))) {
                    derivative(event).onPhase(TradingPhase.get((short) event.number("phase")), frame.engineTime());
                }
            }
            case TradeDecoder.TEMPLATE_ID -> {
                if (derivatives.containsKey(trade.wrapAndApplyHeader(event.buffer(), event.offset(), header)
                        .instrumentId())) {
                    derivative(trade.instrumentId()).onTrade(trade);
                }
            }
            default -> {
                if (OrderView.isIn(templateId)) {
                    onOrder(event, frame.engineTime());
                } else if (isInForce) {
                    check(event, frame);
                }
            }
        }
        previousTemplateId = templateId;
    }

    private void check(EventFields event, FrameHeaderDecoder frame) {
        DirectBuffer buffer = event.buffer();
        int offset = event.offset();
        switch (event.message().templateId()) {
            case TransferBookedDecoder.TEMPLATE_ID -> {
                references.onTransfer(transfer.wrapAndApplyHeader(buffer, offset, header), frame);
                onTransfer();
                checkLock(frame.engineTime());
            }
            case ShardDifferenceChangedDecoder.TEMPLATE_ID -> references.onDifference(frame.logPosition());
            case ClockResetDecoder.TEMPLATE_ID ->
                derivatives.values().forEach(each -> {
                    each.prices.onClockReset(event.number("previousTime"), event.number("newTime"));
                    each.runs.budget.onClockReset(event.number("newTime"));
                    each.funding.onClockReset(event.number("newTime"));
                    changedDerivatives.add(each);
                });
            case RunSettledDecoder.TEMPLATE_ID -> derivative(event).runs.onSettled(frame.engineTime());
            case ClosedOutDecoder.TEMPLATE_ID -> derivative(event).runs.onClosedOut(event);
            case DeleveragedDecoder.TEMPLATE_ID -> derivative(event).runs.onDeleveraged(event);
            case LiquidationEndedDecoder.TEMPLATE_ID -> derivative(event).runs.onLiquidationEnded(event);
            case PositionExpiredDecoder.TEMPLATE_ID -> derivative(event).runs.onExpired(event);
            case LossUnpaidDecoder.TEMPLATE_ID -> derivative(event).onUnpaid(event);
            case DebtChangedDecoder.TEMPLATE_ID ->
                cover((int) event.number("assetId")).debts.onChanged(event);
            case FundingForecastDecoder.TEMPLATE_ID -> derivative(event).funding.onForecast(event);
            case SettlementTermsSetDecoder.TEMPLATE_ID ->
                derivative(event).onTerms(event.settlementTerms(), frame.engineTime());
            case LiquidationBudgetSetDecoder.TEMPLATE_ID ->
                derivative(event).runs.budget.set(event.number("amount"));
            case PriceGuardSetDecoder.TEMPLATE_ID -> derivative(event).prices.guard(event.number("maxJump"));
            case PriceHeldDecoder.TEMPLATE_ID ->
                derivative(event).prices.onHeld(new PriceHeldDecoder().wrapAndApplyHeader(buffer, offset, header));
            case MarginTermsSetDecoder.TEMPLATE_ID ->
                derivative(event)
                        .onTerms(MarginTerms.read(
                                new MarginTermsSetDecoder().wrapAndApplyHeader(buffer, offset, header)));
            case ReferencesForgottenDecoder.TEMPLATE_ID ->
                references.forget(
                        (int) event.number("participantId"),
                        event.number("firstReference"),
                        event.number("lastReference"));
            default -> {
                // No rule of solvency is about it.
            }
        }
    }

    private void onTransfer() {
        Cover cover = cover(transfer.assetId());
        if (cover.debts.isDebtor(transfer.toAccountId())) {
            cover.touch(transfer.toAccountId());
        }
        if (transfer.transferKind() == TransferKind.DEBT) {
            cover.debts.onRepayment(transfer);
        } else if (transfer.fromLedger() == LedgerAccount.POOL && transfer.toLedger() == LedgerAccount.CASH) {
            derivative(transfer.instrumentId()).runs.refunds.onRefund(transfer.toAccountId(), transfer.amount());
        } else if (transfer.fromLedger() == LedgerAccount.CASH) {
            cover.touch(transfer.fromAccountId());
            if (transfer.toLedger() == LedgerAccount.SETTLEMENT || transfer.toLedger() == LedgerAccount.POOL) {
                derivative(transfer.instrumentId()).runs.onPayment(transfer.fromAccountId(), transfer.amount());
            }
        } else if (transfer.transferKind() == TransferKind.BUDGET) {
            derivative(transfer.instrumentId()).runs.onTopUp();
        } else if (transfer.fromLedger() == LedgerAccount.POOL) {
            // The end of the transaction checks that the liquidation account's loss is still there.
            derivative(transfer.instrumentId());
        }
    }

    /** A lost transfer or payment has happened already, so no lock stops its booking. */
    private void checkLock(long nowNs) {
        TransferKind kind = transfer.transferKind();
        boolean isPayment = kind == TransferKind.WITHDRAWAL
                || kind == TransferKind.TRANSFER
                || kind == TransferKind.TO_SHARD && previousTemplateId != ShardDifferenceChangedDecoder.TEMPLATE_ID;
        if (isPayment && site.state == SiteState.OPEN) {
            Cover cover = cover(transfer.assetId());
            int accountId = transfer.fromAccountId();
            if (isWhollyLocked(cover, accountId, nowNs)) {
                throw Imbalance.ofRule(
                        names.ownedAccount(accountId) + " pays money away while the prices of its position are stale",
                        "a rejection");
            }
            checkLockedAmount(cover, accountId, "a payment", nowNs);
        }
    }

    /** Quotes beyond the band of a future may lock more, which only the replay checks. */
    private void checkLockedAmount(Cover cover, int accountId, String action, long nowNs) {
        if (!rules.has(Rules.Feature.MEASURED_GUARDS)) {
            return;
        }
        BigInteger locked = stalePositions(cover, accountId, nowNs)
                .map(each -> each.staleRisk(pricesOf(each).held()))
                .reduce(BigInteger.ZERO, BigInteger::add);
        if (locked.signum() > 0 && cover.available(accountId).compareTo(locked) < 0) {
            throw Imbalance.ofRule(
                    action + " leaves " + names.ownedAccount(accountId) + " with "
                            + cover.asset.amount(cover.available(accountId)) + " available",
                    "at least the " + cover.asset.amount(locked) + " that stale prices lock");
        }
    }

    private boolean isWhollyLocked(Cover cover, int accountId, long nowNs) {
        return rules.has(Rules.Feature.FAIR_CLEARING)
                && !rules.has(Rules.Feature.MEASURED_GUARDS)
                && stalePositions(cover, accountId, nowNs).findAny().isPresent();
    }

    private Stream<Exposure> stalePositions(Cover cover, int accountId, long nowNs) {
        boolean countsOrders = rules.has(Rules.Feature.RISK_LOCKS);
        return cover.of(accountId).stream()
                .filter(each -> (countsOrders || each.lots.signum() != 0)
                        && pricesOf(each).isStale(nowNs));
    }

    private PriceRules pricesOf(Exposure exposure) {
        return derivatives.get(exposure.valuation.instrumentId).prices;
    }

    private void onOrder(EventFields event, long nowNs) {
        int templateId = event.message().templateId();
        OrderStateDecoder order = view.of(templateId, event.buffer(), event.offset());
        if (!derivatives.containsKey(order.instrumentId())) {
            return;
        }
        OrderTermsDecoder terms = view.terms(templateId, event.buffer(), event.offset());
        DerivativeRules derivative = derivative(order.instrumentId());
        if (templateId == OrderCancelledDecoder.TEMPLATE_ID) {
            derivative.checkCancelled(CancelReason.get((short) event.number("reason")), order);
        }
        derivative.onOrder(order, terms);
        if (isInForce && templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
            Cover cover = derivative.exposures.cover;
            derivative.checkAccepted(
                    order, terms, derivative.prices.isStale(nowNs) || isWhollyLocked(cover, order.accountId(), nowNs));
            if (derivative.addsMargin(order, terms)) {
                checkLockedAmount(cover, order.accountId(), "an order", nowNs);
            }
        } else if (isInForce && templateId == OrderRestatedDecoder.TEMPLATE_ID) {
            derivative.checkRestated(RestateReason.get((short) event.number("reason")), order, terms);
        }
    }

    void checkAtEndOfTransaction() {
        changedDerivatives.forEach(DerivativeRules::endTransaction);
        changedCovers.forEach(cover -> cover.endTransaction(isInForce));
        changedDerivatives.clear();
        changedCovers.clear();
    }
}

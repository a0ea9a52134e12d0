package org.tallystick.engine.collusion;

import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.AuctionUncrossedDecoder;
import org.tallystick.codecs.events.CapacitySetDecoder;
import org.tallystick.codecs.events.ClearingSetDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.CommandRejectedDecoder;
import org.tallystick.codecs.events.DebtChangedDecoder;
import org.tallystick.codecs.events.DeleveragedDecoder;
import org.tallystick.codecs.events.FeeRatesSetDecoder;
import org.tallystick.codecs.events.FreezeChangedDecoder;
import org.tallystick.codecs.events.IndexSetDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.LiquidationBudgetSetDecoder;
import org.tallystick.codecs.events.LiquidationEndedDecoder;
import org.tallystick.codecs.events.MarginTermsSetDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MessageRefusedDecoder;
import org.tallystick.codecs.events.MmpTriggeredDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.OrderChangeRejectedDecoder;
import org.tallystick.codecs.events.OrderExpiredDecoder;
import org.tallystick.codecs.events.OrderReducedDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.OrderReplacedDecoder;
import org.tallystick.codecs.events.OrderRestatedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.ParticipantChangedDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.events.PriceGuardSetDecoder;
import org.tallystick.codecs.events.PriceHeldDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.events.ReferencePriceSetDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.RunSettledDecoder;
import org.tallystick.codecs.events.SettlementTermsSetDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.DebtCause;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.reference.VenueAccess;

/** Decodes an engine's frames for an {@link Oracle}. */
final class OracleFeed implements FrameSink {
    private static final Set<OrdType> MARKETS = EnumSet.of(OrdType.MARKET, OrdType.STOP, OrdType.TRAILING_STOP);
    private static final Set<OrdType> STOPS = EnumSet.of(OrdType.STOP, OrdType.STOP_LIMIT, OrdType.TRAILING_STOP);

    private final Oracle oracle;
    private final Books books;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** Takes effect after the settlement cycle that new margin terms start, which is judged by the previous step. */
    private long newRatePpm;

    /** What made the last trade. */
    private String taker;

    private long lastMovedOrderId;

    // What a client learns of its last request.
    RejectReason rejection;
    long shortfall;
    long bound;
    long acceptedId;

    /** The trades, changes of orders and changes of phase so far. */
    long marketEvents;

    long acceptedOrders;

    OracleFeed(Oracle oracle) {
        this.oracle = oracle;
        books = oracle.books;
    }

    void beginRequest() {
        rejection = null;
        shortfall = 0;
        bound = 0;
        acceptedId = 0;
    }

    @Override
    public void onFrame(DirectBuffer buffer, int offset, int length) {
        int at = offset
                + MessageHeaderDecoder.ENCODED_LENGTH
                + header.wrap(buffer, offset).blockLength();
        while (at < offset + length) {
            header.wrap(buffer, at + EventStreamFormat.EVENT_PREFIX_LENGTH);
            oracle.count(WireSchema.events().message(header.templateId()).name(), 1);
            if (header.templateId() != TransferBookedDecoder.TEMPLATE_ID
                    && header.templateId() != PositionChangedDecoder.TEMPLATE_ID) {
                oracle.locks.endBust();
            }
            oracle.makers.onEvent(books.nowNs, buffer, header.offset());
            onOrderEvent();
            at += buffer.getShort(at + EventStreamFormat.EVENT_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
        }
    }

    private <D extends MessageDecoderFlyweight> D as(D decoder) {
        decoder.wrap(
                header.buffer(),
                header.offset() + MessageHeaderDecoder.ENCODED_LENGTH,
                header.blockLength(),
                header.version());
        return decoder;
    }

    /** A number of 256 bits, of which a play needs only the lowest. */
    private long wide(int fieldOffset) {
        return header.buffer()
                .getLong(header.offset() + MessageHeaderDecoder.ENCODED_LENGTH + fieldOffset, ByteOrder.LITTLE_ENDIAN);
    }

    private void onOrderEvent() {
        switch (header.templateId()) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> {
                OrderAcceptedDecoder event = as(new OrderAcceptedDecoder());
                acceptedOrders++;
                oracle.auction(event.order().instrumentId()).conclude();
                oracle.changes.onOrder(event.order().accountId());
                if (event.order().accountId() == VenueAccess.HOUSE) {
                    oracle.onLiquidationOrder();
                } else {
                    acceptedId = event.order().orderId();
                }
                oracle.count(event.order().ordType(), 1);
                oracle.count(event.order().timeInForce(), 1);
                oracle.count("quotes", event.order().flags().quote() ? 1 : 0);
                put(event.order(), event.terms());
            }
            case OrderRestatedDecoder.TEMPLATE_ID -> {
                OrderRestatedDecoder event = as(new OrderRestatedDecoder());
                oracle.count(event.reason(), 1);
                if (event.reason() == RestateReason.PRICE_BAND) {
                    oracle.prices.onStopped(books.orders.get(event.order().orderId()));
                }
                // An uncross parks the pegs that the budget has left in the book, and only then chooses its price.
                if (event.reason() == RestateReason.PARKED) {
                    oracle.onChangeIn(0);
                }
                if (event.reason() == RestateReason.ACTIVATED || event.reason() == RestateReason.REPEGGED) {
                    lastMovedOrderId = event.order().orderId();
                    oracle.prices.onMoved(lastMovedOrderId);
                }
                oracle.count(
                        "stops triggered by the mark",
                        event.reason() == RestateReason.TRIGGERED
                                        && event.order().flags().onMark()
                                ? 1
                                : 0);
                put(event.order(), event.terms());
            }
            case OrderReplacedDecoder.TEMPLATE_ID -> {
                OrderReplacedDecoder event = as(new OrderReplacedDecoder());
                oracle.auction(event.order().instrumentId()).conclude();
                put(event.order(), event.terms());
            }
            case OrderReducedDecoder.TEMPLATE_ID -> {
                OrderReducedDecoder event = as(new OrderReducedDecoder());
                put(event.order(), event.terms());
            }
            case OrderCancelledDecoder.TEMPLATE_ID -> onCancel(as(new OrderCancelledDecoder()));
            case OrderExpiredDecoder.TEMPLATE_ID -> {
                marketEvents++;
                oracle.onChangeIn(0);
                books.orders.remove(as(new OrderExpiredDecoder()).order().orderId());
            }
            case AuctionUncrossedDecoder.TEMPLATE_ID -> {
                AuctionUncrossedDecoder event = as(new AuctionUncrossedDecoder());
                oracle.auction(event.instrumentId()).onPart(event.price());
            }
            case OrderRejectedDecoder.TEMPLATE_ID -> {
                OrderRejectedDecoder event = as(new OrderRejectedDecoder());
                reject(event.reason());
                shortfall = Math.max(
                        shortfall,
                        event.reason() == RejectReason.INSUFFICIENT_FUNDS
                                ? event.refusal().shortfall()
                                : 0);
            }
            case OrderChangeRejectedDecoder.TEMPLATE_ID ->
                reject(as(new OrderChangeRejectedDecoder()).reason());
            case CommandRejectedDecoder.TEMPLATE_ID -> {
                CommandRejectedDecoder event = as(new CommandRejectedDecoder());
                reject(event.reason());
                bound = Math.max(0, event.badFieldBound());
            }
            case MessageRefusedDecoder.TEMPLATE_ID ->
                throw new AssertionError(as(new MessageRefusedDecoder()).toString());
            default -> onMoneyEvent();
        }
    }

    private void onMoneyEvent() {
        switch (header.templateId()) {
            case TradeDecoder.TEMPLATE_ID -> onTrade(as(new TradeDecoder()));
            case TradeBustedDecoder.TEMPLATE_ID -> onBust(as(new TradeBustedDecoder()));
            case TransferBookedDecoder.TEMPLATE_ID -> onTransfer(as(new TransferBookedDecoder()));
            case MarginTermsSetDecoder.TEMPLATE_ID -> onTerms(as(new MarginTermsSetDecoder()));
            case MarkSetDecoder.TEMPLATE_ID -> onMark(as(new MarkSetDecoder()));
            case RunSettledDecoder.TEMPLATE_ID -> oracle.onSettled();
            case IndexSetDecoder.TEMPLATE_ID -> {
                IndexSetDecoder event = as(new IndexSetDecoder());
                Derivative of = books.derivative(event.instrumentId());
                of.index = event.price();
                long anchor = of.index + of.share(of.index, of.basisPpm);
                oracle.count("anchors with a basis", anchor == of.index ? 0 : 1);
                oracle.locks.onPrice(of, of.index, anchor, false);
                oracle.onOutsidePrice(of, anchor);
            }
            case ClosedOutDecoder.TEMPLATE_ID -> {
                ClosedOutDecoder event = as(new ClosedOutDecoder());
                Derivative of = books.derivative(event.instrumentId());
                boolean isWhole = header.version() < ClosedOutDecoder.closedSinceVersion();
                oracle.onLiquidation(
                        of,
                        event.accountId(),
                        isWhole ? of.lots[event.accountId()] : wide(ClosedOutDecoder.closedEncodingOffset()));
            }
            case DeleveragedDecoder.TEMPLATE_ID -> {
                DeleveragedDecoder event = as(new DeleveragedDecoder());
                oracle.onDeleveraging(
                        books.derivative(event.instrumentId()),
                        event.accountId(),
                        wide(DeleveragedDecoder.closedEncodingOffset()),
                        event.price());
            }
            case LiquidationEndedDecoder.TEMPLATE_ID -> {
                if (oracle.endLiquidation() != as(new LiquidationEndedDecoder()).spent()) {
                    oracle.breaches.add("the fund's loss differs from what is reported as spent");
                }
            }
            case LiquidationBudgetSetDecoder.TEMPLATE_ID -> {
                LiquidationBudgetSetDecoder event = as(new LiquidationBudgetSetDecoder());
                books.derivative(event.instrumentId()).budget = event.amount();
            }
            case DebtChangedDecoder.TEMPLATE_ID -> {
                DebtChangedDecoder event = as(new DebtChangedDecoder());
                oracle.count(event.debtCause(), 1);
                oracle.debts.onStated(event.accountId(), event.debt(), event.debtCause() == DebtCause.WRITTEN_OFF);
            }
            default -> onControlEvent();
        }
    }

    private void onControlEvent() {
        switch (header.templateId()) {
            case PhaseChangedDecoder.TEMPLATE_ID -> {
                PhaseChangedDecoder event = as(new PhaseChangedDecoder());
                marketEvents++;
                oracle.count(event.phase(), 1);
                oracle.onChangeIn(0);
                oracle.auction(event.instrumentId()).onPhase(event.phase());
                oracle.protection.onPhase(books.derivative(event.instrumentId()), event.phase());
            }
            case SettlementTermsSetDecoder.TEMPLATE_ID -> {
                SettlementTermsSetDecoder event = as(new SettlementTermsSetDecoder());
                Derivative of = books.derivative(event.instrumentId());
                of.feePpm = event.liquidationFeePpm();
                of.basisPpm = event.basisPpm() == SettlementTermsSetDecoder.basisPpmNullValue() ? 0 : event.basisPpm();
                oracle.funding(of).onTerms(event.fundingPeriodMs(), event.fundingIntervalMs());
                oracle.changes.onChange();
            }
            case PriceGuardSetDecoder.TEMPLATE_ID -> {
                PriceGuardSetDecoder event = as(new PriceGuardSetDecoder());
                books.derivative(event.instrumentId()).maxJumpPpm = event.maxJump();
            }
            case PriceHeldDecoder.TEMPLATE_ID -> {
                PriceHeldDecoder event = as(new PriceHeldDecoder());
                oracle.count(event.heldKind(), 1);
                books.derivative(event.instrumentId()).held = event.price();
            }
            case ProtectionSetDecoder.TEMPLATE_ID -> onProtection(as(new ProtectionSetDecoder()));
            case ReferencePriceSetDecoder.TEMPLATE_ID -> {
                ReferencePriceSetDecoder event = as(new ReferencePriceSetDecoder());
                Derivative of = books.derivative(event.instrumentId());
                // Under version 6, the operator's price moves along with the anchor, until the anchor catches up.
                if (books.isFair && books.isGivingReference || books.isFirm && of.reference > 0) {
                    of.reference = event.price() == of.anchor ? 0 : event.price();
                }
            }
            case MmpTriggeredDecoder.TEMPLATE_ID -> oracle.count("protections triggered by " + taker, 1);
            case RulesUpgradedDecoder.TEMPLATE_ID ->
                oracle.onUpgrade(as(new RulesUpgradedDecoder()).previousRulesVersion());
            default -> onChangeEvent();
        }
    }

    private void onProtection(ProtectionSetDecoder event) {
        Derivative of = books.derivative(event.instrumentId());
        of.priceBandPpm = LongStream.of(event.dynamicBand(), event.staticBand())
                .filter(ppm -> ppm > 0)
                .min()
                .orElse(-1);
        of.collarPpm = event.collar();
        of.minTicks = event.minTicks();
        of.hasAuctions = event.auctionSeconds() > 0;
        if (of.id == Market.SPOT) {
            of.reference = Math.max(0, event.referencePrice());
        }
    }

    private void onChangeEvent() {
        switch (header.templateId()) {
            case InstrumentAmendedDecoder.TEMPLATE_ID -> {
                InstrumentAmendedDecoder event = as(new InstrumentAmendedDecoder());
                Derivative of = books.derivative(event.instrumentId());
                newRatePpm = of.lowestRatePpm;
                oracle.fees.onInstrumentRates(of.id, new FeeOracle.Rates(event.makerFeePpm(), event.takerFeePpm()));
                oracle.onAmended(of, event.tickSize(), event.lotSize());
            }
            case ClearingSetDecoder.TEMPLATE_ID -> {
                ClearingSetDecoder event = as(new ClearingSetDecoder());
                oracle.fees.onInstrumentRates(
                        event.instrumentId(),
                        new FeeOracle.Rates(
                                event.clearing().makerFeePpm(), event.clearing().takerFeePpm()));
            }
            case FeeRatesSetDecoder.TEMPLATE_ID -> {
                FeeRatesSetDecoder event = as(new FeeRatesSetDecoder());
                oracle.fees.onOwnRates(
                        event.participantId(), new FeeOracle.Rates(event.makerFeePpm(), event.takerFeePpm()));
            }
            case InstrumentDelistedDecoder.TEMPLATE_ID -> {
                int id = as(new InstrumentDelistedDecoder()).instrumentId();
                oracle.auction(id).abandon();
                oracle.changes.onDelisted(books.derivative(id));
            }
            case FreezeChangedDecoder.TEMPLATE_ID -> {
                FreezeChangedDecoder event = as(new FreezeChangedDecoder());
                oracle.changes.onFreeze(event.accountId(), event.frozen() == 1);
                oracle.auctions.forEach(AuctionOracle::excuse);
            }
            case AccountClosedDecoder.TEMPLATE_ID ->
                oracle.changes.onClosed(as(new AccountClosedDecoder()).accountId());
            case ParticipantClosedDecoder.TEMPLATE_ID -> oracle.changes.onCoalitionClosed();
            case ParticipantChangedDecoder.TEMPLATE_ID -> oracle.changes.onChange();
            case CapacitySetDecoder.TEMPLATE_ID -> {
                oracle.liquidity.workPerStep = 0;
                oracle.changes.onChange();
            }
            default -> {
                // The others move nothing, or state the engine's own figures.
            }
        }
    }

    private void reject(RejectReason reason) {
        rejection = reason;
        oracle.count(reason, 1);
    }

    private void put(OrderStateDecoder order, OrderTermsDecoder terms) {
        Standing standing = terms == null ? Standing.ACTIVE : terms.standing();
        long limit = order.ordType() == OrdType.PEGGED ? terms.pegLimit() : order.price();
        Books.Order old = books.orders.get(order.orderId());
        Books.Order next = new Books.Order(
                order.orderId(),
                order.accountId(),
                order.instrumentId(),
                order.side(),
                limit,
                Math.max(0, order.price()),
                order.leavesQty(),
                standing,
                featuresOf(order, terms),
                order.ordType() == OrdType.PEGGED ? new Books.Peg(terms.pegType(), terms.pegOffset()) : null);
        marketEvents++;
        oracle.onChangeIn(next.instrument());
        books.put(next);
        if (old == null || old.standing() != standing || old.price() != next.price() || old.open() < next.open()) {
            books.entering.add(next.id());
        }
        if (next.instrument() != Market.SPOT && next.risksMoreThan(old)) {
            oracle.locks.onRisk(next);
        }
    }

    private static Set<Books.Feature> featuresOf(OrderStateDecoder order, OrderTermsDecoder terms) {
        Set<Books.Feature> features = EnumSet.allOf(Books.Feature.class);
        features.removeIf(feature -> switch (feature) {
            case REDUCE_ONLY -> !order.flags().reduceOnly();
            case MARKET -> !MARKETS.contains(order.ordType());
            case LINKED -> terms == null || terms.ocoOrderId() <= 0 && terms.bracketOrderId() <= 0;
            case DATED -> order.timeInForce() != TimeInForce.GTD;
        });
        return features;
    }

    private void onCancel(OrderCancelledDecoder event) {
        OrderStateDecoder order = event.order();
        boolean isImmediate = order.timeInForce() == TimeInForce.IOC || order.timeInForce() == TimeInForce.FOK;
        oracle.count(event.reason(), 1);
        Books.Order known = books.orders.get(order.orderId());
        long minQty =
                event.terms() == null || order.cumQty() > 0 ? 0 : event.terms().minQty();
        marketEvents++;
        oracle.onChangeIn(known.instrument());
        oracle.protection.onCancel(known, event.reason(), STOPS.contains(order.ordType()) && !isImmediate);
        if (event.reason() == CancelReason.PRICE_BAND) {
            oracle.prices.onStopped(known);
        }
        oracle.auction(known.instrument()).onCancel(known, event.reason());
        oracle.liquidity.onCancel(
                known, event.reason(), order.timeInForce() == TimeInForce.FOK ? known.open() : Math.max(0, minQty));
        books.orders.remove(order.orderId());
    }

    private void onTrade(TradeDecoder event) {
        oracle.changes.excuse();
        Books.Order buy = books.orders.get(event.buy().orderId());
        Books.Order sell = books.orders.get(event.sell().orderId());
        books.put(buy.withOpen(buy.open() - event.quantity()));
        books.put(sell.withOpen(sell.open() - event.quantity()));
        if (!Market.BYSTANDERS.contains(buy.account()) && !Market.BYSTANDERS.contains(sell.account())) {
            books.trades.add(new Books.Trade(event.tradeId(), event.instrumentId()));
        }
        oracle.changes.onOrder(buy.account());
        oracle.changes.onOrder(sell.account());
        oracle.count(event.aggressor(), 1);
        boolean isBuy = event.aggressor() == AggressorSide.BUY;
        taker = event.aggressor() == AggressorSide.NONE ? "an uncross" : kindOf(isBuy ? buy : sell);
        books.lastTradeId = event.tradeId();
        marketEvents++;
        oracle.onChangeIn(event.instrumentId());
        if (event.aggressor() == AggressorSide.NONE) {
            oracle.auction(event.instrumentId()).onTrade(buy, sell, event.price(), event.quantity());
        } else {
            oracle.liquidity.onContinuousTrade(buy, sell);
            oracle.prices.onContinuousTrade(isBuy ? buy : sell, isBuy ? sell : buy, event.price());
        }
        if (event.instrumentId() == Market.SPOT) {
            books.spot.reference = event.price();
        }
        if (event.instrumentId() != Market.SPOT) {
            Derivative of = books.derivative(event.instrumentId());
            oracle.onFill(buy, event.quantity(), event.price());
            oracle.onFill(sell, event.quantity(), event.price());
            if (event.aggressor() != AggressorSide.NONE) {
                oracle.protection.onContinuousTrade(of, isBuy ? buy : sell, event.price());
            }
            of.trade(buy.account(), sell.account(), event.quantity(), event.price());
        } else if (buy.isMarket() && event.aggressor() == AggressorSide.NONE) {
            oracle.count("auction fills of spot stops", 1);
            if (!buy.counts()) {
                oracle.locks.onSpotSpending(buy.account(), event.quantity() * event.price());
            }
        }
        onFill(event, buy, event.buyFee());
        onFill(event, sell, event.sellFee());
    }

    private void onFill(TradeDecoder event, Books.Order order, long statedFee) {
        boolean isTaker = (event.aggressor() == AggressorSide.BUY) == (order.side() == Side.BUY);
        FeeOracle.Role role = event.aggressor() == AggressorSide.NONE
                ? FeeOracle.Role.AUCTION
                : isTaker ? FeeOracle.Role.TAKER : FeeOracle.Role.MAKER;
        long fee = statedFee == TradeDecoder.buyFeeNullValue() ? 0 : statedFee;
        books.resultOf(order.id()).add(event.quantity(), event.price(), fee, role == FeeOracle.Role.MAKER);
        oracle.fees.onFill(
                order,
                role,
                books.derivative(order.instrument()).value(event.quantity(), event.price()),
                fee,
                Math.max(0, event.buyFee()) + Math.max(0, event.sellFee()));
    }

    private String kindOf(Books.Order aggressor) {
        if (aggressor.account() == VenueAccess.HOUSE) {
            return "a liquidation";
        }
        return aggressor.id() == lastMovedOrderId ? "a cascade" : "a command";
    }

    private void onBust(TradeBustedDecoder event) {
        oracle.auction(event.instrumentId()).excuse();
        for (int account : List.of(event.buyAccountId(), event.sellAccountId())) {
            oracle.debts.onBust(event.instrumentId(), account, event.tradeId());
            oracle.locks.beginBust(account);
        }
        if (event.instrumentId() != Market.SPOT) {
            books.derivative(event.instrumentId())
                    .trade(event.sellAccountId(), event.buyAccountId(), event.quantity(), event.price());
        }
    }

    private void onTransfer(TransferBookedDecoder event) {
        oracle.changes.onTransfer(event.transferKind(), event.fromLedger(), event.fromAccountId(), -event.amount());
        oracle.changes.onTransfer(event.transferKind(), event.toLedger(), event.toAccountId(), event.amount());
        if (event.assetId() != Market.USD) {
            return;
        }
        beforeTransfer(event);
        LedgerAccount from = event.fromLedger();
        LedgerAccount to = event.toLedger();
        boolean isInside = from != LedgerAccount.OUTSIDE && to != LedgerAccount.OUTSIDE;
        books.book(from, event.fromAccountId(), -event.amount(), isInside);
        books.book(to, event.toAccountId(), event.amount(), isInside);
        oracle.count(event.transferKind(), 1);
        if (from == LedgerAccount.HOLD || to == LedgerAccount.HOLD) {
            books.resultOf(event.causeId()).hold += to == LedgerAccount.HOLD ? event.amount() : -event.amount();
        } else if (event.transferKind() == TransferKind.FUNDING && from == LedgerAccount.CASH) {
            books.funding[event.fromAccountId()] -= event.amount();
        } else if (event.transferKind() == TransferKind.FUNDING && to == LedgerAccount.CASH) {
            books.funding[event.toAccountId()] += event.amount();
        }
        if (from == LedgerAccount.POOL || to == LedgerAccount.POOL) {
            books.derivative(event.instrumentId()).pool += to == LedgerAccount.POOL ? event.amount() : -event.amount();
        }
        if (from == LedgerAccount.SETTLEMENT && to == LedgerAccount.CASH) {
            oracle.onSettlement(event.toAccountId(), event.amount());
        } else if (from == LedgerAccount.CASH && to == LedgerAccount.SETTLEMENT) {
            oracle.onSettlement(event.fromAccountId(), -event.amount());
        } else if (event.transferKind() == TransferKind.CLOSE_OUT) {
            oracle.onCharge(event.fromAccountId(), event.amount());
        } else if (event.transferKind() == TransferKind.DEPOSIT) {
            oracle.onDeposit(event.toAccountId(), event.amount(), event.causeId());
        }
    }

    private void beforeTransfer(TransferBookedDecoder event) {
        TransferKind kind = event.transferKind();
        if (kind == TransferKind.WITHDRAWAL || kind == TransferKind.TRANSFER) {
            oracle.debts.onPayment(event.fromAccountId());
            oracle.locks.onPayment(event.fromAccountId(), event.amount());
        } else if (kind == TransferKind.HOLD && !oracle.isAmending()) {
            oracle.locks.onSpotSpending(event.fromAccountId(), event.amount());
        } else if (kind == TransferKind.DEBT) {
            oracle.onRepayment(event.fromAccountId(), event.amount());
        } else if (kind == TransferKind.REFUND) {
            oracle.onRefund(event.toAccountId(), event.amount());
        }
    }

    private void onTerms(MarginTermsSetDecoder event) {
        Derivative of = books.derivative(event.instrumentId());
        of.rangePpm = event.houseRangePpm();
        of.maxAgeNs = TimeUnit.MILLISECONDS.toNanos(event.maxPriceAgeMs());
        of.tiers = new ArrayList<>();
        event.tiers()
                .forEach(tier ->
                        of.tiers.add(new Derivative.Tier(tier.fromValue(), tier.initialPpm(), tier.maintenancePpm())));
        newRatePpm = of.tiers.stream()
                .mapToLong(Derivative.Tier::maintenancePpm)
                .min()
                .orElseThrow();
    }

    private void onMark(MarkSetDecoder event) {
        Derivative of = books.derivative(event.instrumentId());
        MarkKind kind = event.markKind();
        long fraction =
                event.fundingFraction() == MarkSetDecoder.fundingFractionNullValue() ? 0 : event.fundingFraction();
        BigDecimal funding = BigDecimal.valueOf(wide(MarkSetDecoder.fundingPerLotEncodingOffset()))
                .add(BigDecimal.valueOf(fraction, FundingOracle.DECIMALS));
        oracle.count(kind, 1);
        oracle.onChangeIn(0);
        if (kind == MarkKind.GIVEN || kind == MarkKind.FINAL || kind == MarkKind.UPGRADE) {
            oracle.locks.onPrice(of, event.price(), event.price(), kind == MarkKind.FINAL);
            oracle.onOutsidePrice(of, event.price());
        } else if (kind == MarkKind.FUNDING) {
            oracle.funding(of).onFunding(event, funding);
            oracle.onFunding(of, funding, event.rate() != MarkSetDecoder.rateNullValue());
        }
        oracle.onCycle(of, event.price(), funding);
        if (kind == MarkKind.TERMS) {
            of.lowestRatePpm = newRatePpm;
        } else if (kind == MarkKind.FINAL) {
            oracle.auction(of.id).abandon();
            Arrays.fill(of.lots, 0);
            Arrays.fill(of.settled, 0);
        }
    }
}

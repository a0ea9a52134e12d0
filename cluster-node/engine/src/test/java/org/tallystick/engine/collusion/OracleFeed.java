package org.tallystick.engine.collusion;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.CapacitySetDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.CommandRejectedDecoder;
import org.tallystick.codecs.events.DeleveragedDecoder;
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
import org.tallystick.codecs.events.RunSettledDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.FrameSink;

/** Decodes an engine's frames for an {@link Oracle}. */
final class OracleFeed implements FrameSink {
    private final Oracle oracle;
    private final Books books;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** Takes effect after the settlement cycle that new margin terms start, which is judged by the previous step. */
    private long newRatePpm;

    // What a client learns of its last request.
    boolean isRejected;
    long shortfall;
    long bound;

    OracleFeed(Oracle oracle) {
        this.oracle = oracle;
        books = oracle.books;
    }

    void beginRequest() {
        isRejected = false;
        shortfall = 0;
        bound = 0;
    }

    @Override
    public void onFrame(DirectBuffer buffer, int offset, int length) {
        int at = offset
                + MessageHeaderDecoder.ENCODED_LENGTH
                + header.wrap(buffer, offset).blockLength();
        while (at < offset + length) {
            header.wrap(buffer, at + EventStreamFormat.EVENT_PREFIX_LENGTH);
            oracle.count(WireSchema.events().message(header.templateId()).name(), 1);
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
                oracle.changes.onOrder(event.order().accountId());
                oracle.count(event.order().ordType(), 1);
                oracle.count(event.order().timeInForce(), 1);
                oracle.count("quotes", event.order().flags().quote() ? 1 : 0);
                put(event.order(), event.terms());
            }
            case OrderRestatedDecoder.TEMPLATE_ID -> {
                OrderRestatedDecoder event = as(new OrderRestatedDecoder());
                oracle.count(event.reason(), 1);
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

                put(event.order(), event.terms());
            }
            case OrderReducedDecoder.TEMPLATE_ID -> {
                OrderReducedDecoder event = as(new OrderReducedDecoder());
                put(event.order(), event.terms());
            }
            case OrderCancelledDecoder.TEMPLATE_ID -> {
                OrderCancelledDecoder event = as(new OrderCancelledDecoder());
                oracle.count(event.reason(), 1);
                books.orders.remove(event.order().orderId());
            }
            case OrderExpiredDecoder.TEMPLATE_ID ->
                books.orders.remove(as(new OrderExpiredDecoder()).order().orderId());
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
            case PhaseChangedDecoder.TEMPLATE_ID ->
                oracle.count(as(new PhaseChangedDecoder()).phase(), 1);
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
                books.derivative(event.instrumentId()).index = event.price();
                oracle.onOutsidePrice(books.derivative(event.instrumentId()), event.price());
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
            default -> onChangeEvent();
        }
    }

    private void onChangeEvent() {
        switch (header.templateId()) {
            case InstrumentAmendedDecoder.TEMPLATE_ID -> {
                InstrumentAmendedDecoder event = as(new InstrumentAmendedDecoder());
                Derivative of = books.derivative(event.instrumentId());
                newRatePpm = of.lowestRatePpm;
                oracle.onAmended(of, event.tickSize(), event.lotSize());
            }
            case InstrumentDelistedDecoder.TEMPLATE_ID ->
                oracle.changes.onDelisted(
                        books.derivative(as(new InstrumentDelistedDecoder()).instrumentId()));
            case FreezeChangedDecoder.TEMPLATE_ID -> {
                FreezeChangedDecoder event = as(new FreezeChangedDecoder());
                oracle.changes.onFreeze(event.accountId(), event.frozen() == 1);
            }

            case AccountClosedDecoder.TEMPLATE_ID ->
                oracle.changes.onClosed(as(new AccountClosedDecoder()).accountId());
            case ParticipantClosedDecoder.TEMPLATE_ID -> oracle.changes.onCoalitionClosed();
            case ParticipantChangedDecoder.TEMPLATE_ID, CapacitySetDecoder.TEMPLATE_ID -> oracle.changes.onChange();
            default -> {
                // The others move nothing, or state the engine's own figures.
            }
        }
    }

    private void reject(RejectReason reason) {
        isRejected = true;
        oracle.count(reason, 1);
    }

    private void put(OrderStateDecoder order, OrderTermsDecoder terms) {
        Standing standing = terms == null ? Standing.ACTIVE : terms.standing();
        long limit = order.ordType() == OrdType.PEGGED ? terms.pegLimit() : order.price();
        boolean counts =
                limit > 0 && standing != Standing.SLEEPING && standing != Standing.ELECTED && standing != Standing.HELD;
        books.put(new Books.Order(
                order.orderId(),
                order.accountId(),
                order.instrumentId(),
                order.side(),
                limit,
                order.leavesQty(),
                counts,
                order.flags().reduceOnly()));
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
        if (event.instrumentId() != Market.SPOT) {
            Derivative of = books.derivative(event.instrumentId());
            oracle.onFill(of, buy, event.quantity());
            oracle.onFill(of, sell, event.quantity());
            of.trade(buy.account(), sell.account(), event.quantity(), event.price());
        }
    }

    private void onBust(TradeBustedDecoder event) {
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
        LedgerAccount from = event.fromLedger();
        LedgerAccount to = event.toLedger();
        boolean isInside = from != LedgerAccount.OUTSIDE && to != LedgerAccount.OUTSIDE;
        books.book(from, event.fromAccountId(), -event.amount(), isInside);
        books.book(to, event.toAccountId(), event.amount(), isInside);
        oracle.count(event.transferKind(), 1);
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

    private void onTerms(MarginTermsSetDecoder event) {
        Derivative of = books.derivative(event.instrumentId());
        of.rangePpm = event.houseRangePpm();
        List<Integer> rates = new ArrayList<>();
        event.tiers().forEach(tier -> rates.add(tier.maintenancePpm()));
        newRatePpm = Collections.min(rates);
    }

    private void onMark(MarkSetDecoder event) {
        Derivative of = books.derivative(event.instrumentId());
        MarkKind kind = event.markKind();
        long funding = wide(MarkSetDecoder.fundingPerLotEncodingOffset());
        oracle.count(kind, 1);
        if (kind == MarkKind.GIVEN || kind == MarkKind.FINAL) {
            oracle.onOutsidePrice(of, event.price());
        } else if (kind == MarkKind.FUNDING) {
            oracle.onFunding(of, funding, event.rate() != MarkSetDecoder.rateNullValue());
        }
        oracle.onCycle(of, event.price(), funding);
        if (kind == MarkKind.TERMS) {
            of.lowestRatePpm = newRatePpm;
        } else if (kind == MarkKind.FINAL) {
            Arrays.fill(of.lots, 0);
            Arrays.fill(of.settled, 0);
        }
    }
}

package org.tallystick.archive.verify;

import java.math.BigInteger;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.ReferenceData;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.HaircutAppliedDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.LossUnpaidDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.events.RunSettledDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClearingTermsDecoder;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.market.ExchangeState;

/**
 * Rebuilds the ledger from the events, and throws an {@link Imbalance} where an event states something else, or breaks
 * an invariant of {@code docs/reference/clearing.md}. It takes no balance and no position from an event. Its memory
 * follows the live state.
 */
final class Books {
    private final Names names = new Names();

    final Int2ObjectHashMap<AssetBooks> assets = new Int2ObjectHashMap<>();

    private final SiteRules site = new SiteRules();
    private final Solvency solvency = new Solvency(names, site);
    private final TicksAndLots sizes = new TicksAndLots(names);
    private final CustomerRules customers = new CustomerRules(names);
    private final Int2ObjectHashMap<Contract> spot = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<DerivativeBooks> derivatives = new Int2ObjectHashMap<>();
    final MarketRules market =
            new MarketRules(names, derivatives::containsKey, id -> sizes.of(id).tick());
    private final Long2ObjectHashMap<HoldingOrder> orders = new Long2ObjectHashMap<>();
    private final Set<AssetBooks> changedAssets = new LinkedHashSet<>();
    private final Set<DerivativeBooks> changedDerivatives = new LinkedHashSet<>();

    /** Fees that the trades of this transaction state, less those that were booked. They may be of several assets. */
    private final ExactNumber unbookedFees = new ExactNumber();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderView view = new OrderView();
    private final TradeDecoder trade = new TradeDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();
    private final PositionChangedDecoder position = new PositionChangedDecoder();

    /** The holds of orders with a lower id are rounded for each lot. */
    private long firstRoundedOnceId;

    /** A spot order that counts. A buy without a limit has 0. Rounding its fees may have prepaid part of a unit. */
    private record HoldingOrder(
            int instrumentId, int accountId, boolean isBuy, long limit, long leavesQty, int prepaid) {
        HoldingOrder with(long newLeavesQty, int newPrepaid) {
            return new HoldingOrder(instrumentId, accountId, isBuy, limit, newLeavesQty, newPrepaid);
        }
    }

    /** The ledger as an engine has loaded it from a snapshot. Throws {@link Imbalance} if it breaks an invariant. */
    static Books of(ExchangeEngine engine) {
        Books books = new Books();
        Consumer<EventFrame> events = event -> books.onEvent(WireSchema.events().message(event.templateId()), event);
        ReferenceData.of(engine, events);
        ReferenceData.clearedOrders(engine, events);
        Ledger ledger = engine.venue().exchange().clearing().ledger();
        ledger.assets().values().forEach(asset -> books.asset(asset.id()).restore(asset));
        ledger.instruments().values().stream()
                .filter(ClearedInstrument::isDerivative)
                .forEach(instrument -> {
                    books.derivative(instrument.id()).restore(instrument);
                    DerivativeRules rules = books.solvency.derivative(instrument.id());
                    rules.exposures.restore(instrument);
                    rules.restore(engine.venue().exchange().instruments().get(instrument.id()));
                });
        books.site.state = engine.venue().exchange().blocks().site();
        books.market.restore(engine);
        SavedSolvency saved = new SavedSolvency(books.solvency);
        engine.writeSnapshot((buffer, offset, length) -> {
            int templateId = books.header.wrap(buffer, offset).templateId();
            EventFields fields = new EventFields(WireSchema.snapshot().message(templateId), buffer, offset);
            saved.onRecord(fields);
            books.customers.learn(fields);
        });
        books.recountHolds(
                ledger.roundsPerOrder()
                        ? new ExchangeState(engine.venue().exchange()).firstUpgradedOrderId()
                        : engine.venue().exchange().nextOrderId());
        books.checkAtEndOfTransaction();
        return books;
    }

    /** Takes a frame's current event. */
    void onEvent(WireMessage message, EventFrame event) {
        checkTerms(event);
        book(message, event.buffer(), event.offset());
        EventFields fields = new EventFields(message, event.buffer(), event.offset());
        customers.learn(fields);
        if (Names.isChange(message.templateId())) {
            change(fields, event.header().engineTime());
        }
        solvency.onEvent(fields, event.header());
    }

    private boolean roundsOnce() {
        return solvency.isInForce(Rules.Feature.ORDER_FEES);
    }

    /** Works out the holds of a snapshot again, with what each order has prepaid. */
    private void recountHolds(long firstUpgradedId) {
        Map<Long, HoldingOrder> all = new TreeMap<>();
        orders.forEachLong(all::put);
        all.forEach((orderId, order) -> needHold(orderId, order, -1));
        orders.clear();
        firstRoundedOnceId = firstUpgradedId;
        all.forEach((orderId, order) -> put(orderId, order.with(order.leavesQty, prepaid(orderId)), Standing.ACTIVE));
    }

    private int prepaid(long orderId) {
        return customers.rounding.prepaid(orderId);
    }

    /** All that an order or a trade needs where the exchange has no assets. */
    void checkTerms(EventFrame event) {
        site.onEvent(event.templateId(), event.buffer(), event.offset());
        sizes.onEvent(event.templateId(), event.buffer(), event.offset());
        if (event.templateId() == OrderAcceptedDecoder.TEMPLATE_ID) {
            customers.onNewOrder(
                    view.of(event.templateId(), event.buffer(), event.offset()).accountId());
        }
    }

    private void change(EventFields event, long nowNs) {
        names.follow(event.message().templateId(), event.buffer(), event.offset());
        switch (event.message().templateId()) {
            case InstrumentAmendedDecoder.TEMPLATE_ID ->
                amend(new InstrumentAmendedDecoder().wrapAndApplyHeader(event.buffer(), event.offset(), header), nowNs);
            case InstrumentDelistedDecoder.TEMPLATE_ID -> delist((int) event.number("instrumentId"));
            case AccountClosedDecoder.TEMPLATE_ID -> {
                assets.values().forEach(asset -> asset.close(event.accountId()));
                solvency.close(event.accountId());
            }
            default -> solvency.references.forgetAll(event.participantId());
        }
    }

    private void amend(InstrumentAmendedDecoder event, long nowNs) {
        int id = event.instrumentId();
        sizes.of(id);
        sizes.set(id, event.tickSize(), event.lotSize());
        if (derivatives.containsKey(id)) {
            DerivativeBooks derivative = derivative(id);
            derivative.contract = derivative.contract.amended(event);
            solvency.derivative(id).onAmended(event, derivative.contract, sizes, nowNs);
        } else if (spot.containsKey(id)) {
            Map<Long, HoldingOrder> kept = ordersOf(id);
            kept.forEach((orderId, order) -> needHold(orderId, order, -1));
            spot.put(id, spot.get(id).amended(event));
            kept.forEach((orderId, order) -> {
                sizes.checkKept(orderId, id, order.limit, order.leavesQty);
                needHold(orderId, order, 1);
            });
        }
    }

    private Map<Long, HoldingOrder> ordersOf(int instrumentId) {
        Map<Long, HoldingOrder> found = new TreeMap<>();
        orders.forEachLong((orderId, order) -> {
            if (order.instrumentId == instrumentId) {
                found.put(orderId, order);
            }
        });
        return found;
    }

    private void delist(int id) {
        sizes.delist(id);
        if (spot.remove(id) != null && !ordersOf(id).isEmpty()
                || derivatives.remove(id) != null && !solvency.delist(id).isEmpty()) {
            throw Imbalance.ofTerms(
                    names.symbol(id) + " is delisted with an order, a position or an insurance fund", "none of them");
        }
    }

    private void book(WireMessage message, DirectBuffer buffer, int offset) {
        if (Names.isDefinition(message.templateId()) && message.templateId() != SessionCreatedDecoder.TEMPLATE_ID) {
            define(message, buffer, offset);
        }
        switch (message.templateId()) {
            case TradeDecoder.TEMPLATE_ID -> onTrade(trade.wrapAndApplyHeader(buffer, offset, header));
            case TransferBookedDecoder.TEMPLATE_ID -> onTransfer(transfer.wrapAndApplyHeader(buffer, offset, header));
            case PositionChangedDecoder.TEMPLATE_ID ->
                derivative(position.wrapAndApplyHeader(buffer, offset, header).instrumentId())
                        .onPosition(position);
            case MarkSetDecoder.TEMPLATE_ID -> {
                MarkSetDecoder mark = new MarkSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                derivative(mark.instrumentId())
                        .onMark(mark.price(), FundingRules.perLot(new EventFields(message, buffer, offset)));
            }
            case RunSettledDecoder.TEMPLATE_ID -> {
                RunSettledDecoder sums = new RunSettledDecoder().wrapAndApplyHeader(buffer, offset, header);
                derivative(sums.instrumentId()).onSettled(sums);
            }
            case LossUnpaidDecoder.TEMPLATE_ID, HaircutAppliedDecoder.TEMPLATE_ID ->
                onShortPayment(message, buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
            default -> onOrder(message.templateId(), buffer, offset);
        }
    }

    private void define(WireMessage message, DirectBuffer buffer, int offset) {
        names.learn(message, buffer, offset);
        int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        ToLongFunction<String> number = field -> message.field(field).number(buffer, body);
        if (message.field("tickSize") != null) {
            sizes.set(
                    (int) number.applyAsLong("instrumentId"),
                    number.applyAsLong("tickSize"),
                    number.applyAsLong("lotSize"));
        } else if (message.field("decimals") != null) {
            int id = (int) number.applyAsLong("assetId");
            assets.put(id, new AssetBooks(names.asset(id), names));
            solvency.defineAsset(id, assets.get(id));
        } else if (message.field("quoteAssetId") != null) {
            ClearingTermsDecoder terms = new ClearingTermsDecoder()
                    .wrap(buffer, body + message.field("multiplier").offset());
            defineClearing(
                    (int) number.applyAsLong("instrumentId"),
                    ClearingTerms.read(terms, body + WireMessage.blockLength(buffer, offset)));
        }
    }

    private void defineClearing(int id, ClearingTerms terms) {

        Name name = names.instrument(id);
        AssetBooks quote = asset(terms.quoteAssetId());
        int baseDecimals =
                terms.isDerivative() ? 0 : asset(terms.baseAssetId()).name.qtyDecimals();
        Contract contract = new Contract(
                terms,
                new Contract.Units(
                        sizes.of(id).tick(),
                        sizes.of(id).lot(),
                        name.priceDecimals(),
                        name.qtyDecimals(),
                        quote.name.qtyDecimals(),
                        baseDecimals));
        if (terms.isDerivative()) {
            derivatives.put(id, new DerivativeBooks(id, contract, quote, names));
            solvency.define(id, contract);
        } else {
            spot.put(id, contract);
        }
    }

    private static <T> T known(T found, String what, int id) {
        if (found == null) {
            throw new Imbalance("it names the " + what + " " + id, "one that was defined");
        }
        return found;
    }

    private AssetBooks asset(int id) {
        AssetBooks asset = known(assets.get(id), "asset", id);
        changedAssets.add(asset);
        return asset;
    }

    private DerivativeBooks derivative(int id) {
        DerivativeBooks derivative = known(derivatives.get(id), "derivative", id);
        changedDerivatives.add(derivative);
        return derivative;
    }

    private void onTransfer(TransferBookedDecoder event) {
        if (event.amount() <= 0) {
            throw new Imbalance("its amount is not above 0", "a positive amount");
        }
        AssetBooks asset = asset(event.assetId());
        asset.book(
                event.fromLedger(),
                owner(event.fromLedger(), event.fromAccountId()),
                -event.amount(),
                event.fromBalance());
        asset.book(event.toLedger(), owner(event.toLedger(), event.toAccountId()), event.amount(), event.toBalance());
        customers.onTransfer(event);
        if (event.fromLedger() == LedgerAccount.SETTLEMENT || event.toLedger() == LedgerAccount.SETTLEMENT) {
            derivative(event.instrumentId()).onSettlement(event);
        } else if (event.transferKind() == TransferKind.FEE && event.toLedger() == LedgerAccount.FEES) {
            unbookedFees.add(-event.amount());
        } else if (event.transferKind() == TransferKind.REBATE && event.fromLedger() == LedgerAccount.FEES) {
            unbookedFees.add(event.amount());
        }
    }

    private int owner(LedgerAccount ledger, int accountId) {
        return switch (ledger) {
            case CASH, HOLD -> accountId;
            case POOL -> transfer.instrumentId();
            case NULL_VAL -> throw new Imbalance("it lacks a ledger account", "two of them");
            default -> 0;
        };
    }

    private void onShortPayment(WireMessage message, DirectBuffer buffer, int body) {
        BigInteger missing = message.field("due")
                .wide(buffer, body)
                .subtract(BigInteger.valueOf(message.field("paid").number(buffer, body)));
        derivative((int) message.field("instrumentId").number(buffer, body))
                .onShortPayment(
                        (int) message.field("accountId").number(buffer, body),
                        message.templateId() == LossUnpaidDecoder.TEMPLATE_ID ? missing.negate() : missing);
    }

    private void onTrade(TradeDecoder event) {
        if (event.buyFee() != TradeDecoder.buyFeeNullValue()) {
            unbookedFees.add(event.buyFee()).add(event.sellFee());
        }
        DerivativeBooks derivative = derivatives.get(event.instrumentId());
        Contract contract = derivative == null ? spot.get(event.instrumentId()) : derivative.contract;
        if (contract != null) {
            customers.onTrade(event, contract, assets.get(contract.terms().quoteAssetId()), roundsOnce());
        }
        if (spot.containsKey(event.instrumentId())) {
            onFill(event.buy());
            onFill(event.sell());
        }
    }

    private void onFill(TradeSideDecoder side) {
        HoldingOrder order = orders.get(side.orderId());
        if (order == null) {
            throw new Imbalance(
                    "order " + OrderNumber.text(side.orderId()) + " trades without a hold", "a live order that counts");
        }
        put(side.orderId(), order.with(side.leavesQty(), prepaid(side.orderId())), Standing.ACTIVE);
    }

    private void onOrder(int templateId, DirectBuffer buffer, int offset) {
        OrderStateDecoder order = view.of(templateId, buffer, offset);
        if (order != null && order.leavesQty() == 0) {
            customers.rounding.forget(order.orderId());
        }
        if (order != null && spot.containsKey(order.instrumentId())) {
            OrderTermsDecoder terms = view.terms(templateId, buffer, offset);
            long limit = terms != null && order.ordType() == OrdType.PEGGED ? terms.pegLimit() : order.price();
            put(
                    order.orderId(),
                    new HoldingOrder(
                            order.instrumentId(),
                            order.accountId(),
                            order.side() == Side.BUY,
                            Math.max(0, limit),
                            order.leavesQty(),
                            prepaid(order.orderId())),
                    terms == null ? Standing.ACTIVE : terms.standing());
        }
    }

    /** Records a spot order's working state. */
    private void put(long orderId, HoldingOrder order, Standing standing) {
        if (!roundsOnce()) {
            firstRoundedOnceId = Math.max(firstRoundedOnceId, orderId + 1);
        }
        boolean counts = order.leavesQty > 0 && Exposure.counts(standing);
        HoldingOrder before = counts ? orders.put(orderId, order) : orders.remove(orderId);
        if (before != null) {
            needHold(orderId, before, -1);
        }
        if (counts) {
            needHold(orderId, order, 1);
        }
    }

    private void needHold(long orderId, HoldingOrder order, int sign) {
        Contract contract = spot.get(order.instrumentId);
        ExactNumber lots =
                new ExactNumber().set(order.leavesQty / contract.units().lotSize());
        long ticks = order.limit / contract.units().tickSize();
        ExactNumber hold = orderId >= firstRoundedOnceId
                ? contract.orderHold(lots, order.isBuy, ticks, order.prepaid)
                : contract.hold(lots, order.isBuy, ticks);
        asset(order.isBuy ? contract.terms().quoteAssetId() : contract.terms().baseAssetId())
                .needHold(order.accountId, hold.multiply(sign));
    }

    void checkAtEndOfTransaction() {
        sizes.checkAtEndOfTransaction();
        changedDerivatives.forEach(DerivativeBooks::checkAtEndOfTransaction);
        changedAssets.forEach(AssetBooks::checkAtEndOfTransaction);
        changedDerivatives.clear();
        changedAssets.clear();
        if (unbookedFees.signum() != 0) {
            throw new Imbalance(
                    "the fees of its trades differ by " + unbookedFees + " units from those that were booked",
                    "the same");
        }
        customers.checkAtEndOfTransaction();
        solvency.checkAtEndOfTransaction();
        market.checkAtEndOfTransaction();
    }
}

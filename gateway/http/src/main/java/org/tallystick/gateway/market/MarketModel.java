package org.tallystick.gateway.market;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.store.ResetTimes;
import org.tallystick.archive.store.StoreQueries;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.market.KeptCalendars;
import org.tallystick.client.market.KeptOrders;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.AssetDefinedDecoder;
import org.tallystick.codecs.events.CalendarSetDecoder;
import org.tallystick.codecs.events.ClearingSetDecoder;
import org.tallystick.codecs.events.ClockResetDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MmpTriggeredDecoder;
import org.tallystick.codecs.events.ParticipantDefinedDecoder;
import org.tallystick.codecs.events.ScheduleSetDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.gateway.http.ApiException;

/** All that follows from the events up to one. It is the same at every gateway, its windows included. */
final class MarketModel {
    // Measured heap for a live order, without and with a text id and an expiry.
    private static final int PLAIN_ORDER_BYTES = 700;
    private static final int FULL_ORDER_BYTES = 1_300;
    private static final int SAMPLED_ORDERS = 400;

    /** Takes each transaction before the rest of the model does. Null for a recorded day, which is never saved. */
    final ReaderState state;

    final TreeMap<Integer, AssetMarket> assets = new TreeMap<>();
    final Map<String, AssetMarket> byTicker = new HashMap<>();
    final TreeMap<Integer, Portfolio> portfolios = new TreeMap<>();
    final Map<String, Portfolio> byName = new HashMap<>();
    final ValueChannel<AssetMarket.Ticker> tickers =
            new ValueChannel<>("tickers", Integer.MAX_VALUE, AssetMarket.Ticker::json);
    final KnownOrders orders;
    final RecentSteps steps;
    final RecentTrades recentTrades = new RecentTrades();
    final Calendars calendars;
    final MoneyModel money;
    final VenueChanges changes = new VenueChanges(this);
    EventRow genesis;
    int rulesVersion;
    long seq;
    long logPosition;
    long timeNs;

    /** Where its past begins: candles, windows and ended orders. */
    HistoryStart start = HistoryStart.WHOLE;

    private final ResetTimes resets = new ResetTimes();
    private final MarketReplica replica;

    private final Recent.Room bookRoom;
    private final Recent.Room tradeRoom;
    private final Recent.Room reportRoom;
    private final Recent.Room fillRoom;
    private final Recent.Room marginRoom;
    private final Recent.Room mmpRoom;
    private final Recent.Room stepRoom;
    private final OrderModel orderModel;
    private final List<AssetMarket> touchedAssets = new ArrayList<>();
    private long definedSeq;

    MarketModel(int window, ReaderState state) {
        this.state = state;
        replica = state == null ? new MarketReplica(true) : state.feed().market();
        if (state != null) {
            state.wantPackets(false);
        }
        calendars = new Calendars(
                state == null ? KeptCalendars.none() : state.kept().calendars());
        bookRoom = new Recent.Room(2 * window);
        tradeRoom = new Recent.Room(window);
        reportRoom = new Recent.Room(window);
        fillRoom = new Recent.Room(window);
        marginRoom = new Recent.Room(window);
        mmpRoom = new Recent.Room(window);
        stepRoom = new Recent.Room(window);
        steps = new RecentSteps(stepRoom, window / 5);
        orders = new KnownOrders(window / 2);
        orderModel = new OrderModel(this, replica);
        money = new MoneyModel(this, replica.ledger());
        replica.ledger().subscribe(money);
    }

    /** Learns what an event defines, unless it has: a recorded day tells all definitions in advance. */
    void define(EventRow row, int templateId, DirectBuffer buffer, int offset) {
        if (!Names.isDefinition(templateId) || row.seq() <= definedSeq) {
            return;
        }
        definedSeq = row.seq();
        if (state == null) {
            replica.onEvent(templateId, buffer, offset);
        }
        switch (templateId) {
            case InstrumentDefinedDecoder.TEMPLATE_ID -> open(row, Asset.of(row));
            case ClearingSetDecoder.TEMPLATE_ID -> {
                AssetMarket market = assets.get(row.get(Id.INSTRUMENT_ID));
                market.clearingTerms = row;
                market.asset.amend(market.definition, money.clearing(market.asset.id()));
                money.follow(market);
            }
            case AssetDefinedDecoder.TEMPLATE_ID -> money.onCurrency(row);
            case ParticipantDefinedDecoder.TEMPLATE_ID -> {
                Portfolio portfolio =
                        new Portfolio(row, replica, reportRoom, fillRoom, marginRoom, mmpRoom, recentTrades);
                portfolios.put(row.get(Id.PARTICIPANT_ID), portfolio);
                byName.put(row.get(Text.NAME), portfolio);
            }
            case AccountDefinedDecoder.TEMPLATE_ID -> {
                Portfolio owner = portfolios.get(row.get(Id.PARTICIPANT_ID));
                owner.onAccount(row);
                money.onOwner(row.get(Id.ACCOUNT_ID), owner);
            }
            case GenesisAppliedDecoder.TEMPLATE_ID -> genesis = row;
            case SessionCreatedDecoder.TEMPLATE_ID -> {
                portfolios.get(row.get(Id.PARTICIPANT_ID)).sessions.put(row.get(Id.SESSION_ID), row.get(Text.NAME));
                steps.ofGateways.onSessionCreated(row);
            }
            default -> {
                // No other event defines anything.
            }
        }
    }

    private void open(EventRow definition, Asset asset) {
        PublicBook book = new PublicBook(asset, replica.book(asset.id()), bookRoom, id -> orders.get(id).order);
        AssetMarket market = new AssetMarket(definition, asset, book, tradeRoom, recentTrades, resets);
        assets.put(asset.id(), market);
        // A successor takes the ticker only with its own event, since a recorded day defines it in advance.
        byTicker.putIfAbsent(asset.ticker(), market);
        money.termsSeq = definition.seq();
    }

    /** Takes an event after the definitions of its transaction. */
    void onEvent(PendingEvent event) {
        if (state == null && !Names.isDefinition(event.templateId)) {
            replica.onTime(event.frame.engineTime());
            replica.onEvent(event.templateId, event.buffer, event.offset);
        }
        if (event.templateId == TransferBookedDecoder.TEMPLATE_ID) {
            money.onTransfer(event);
        } else if (event.row == null) {
            orderModel.onEvent(event);
        } else {
            onRow(event.row, event.templateId, event.buffer, event.offset);
        }
    }

    private void onRow(EventRow row, int templateId, DirectBuffer buffer, int offset) {
        if (templateId == MmpTriggeredDecoder.TEMPLATE_ID) {
            MmpTrigger.publish(this, row, buffer, offset);
        }
        if (StoreQueries.OF_ACCOUNTS.contains(row.table())) {
            // No answer to a command is made of these, and one run would push all other steps out.
            money.onRow(row);
            return;
        }
        changes.onEvent(row, templateId, buffer, offset);
        switch (row.table()) {
            case TRADES -> onTrade(row);
            case INSTRUMENTS -> {
                byTicker.put(assetOf(row).ticker(), touch(row));
                touch(row).onPhase(row);
            }
            case PHASES -> touch(row).onPhase(row);
            case ALERTS -> portfolios.get(row.get(Id.PARTICIPANT_ID)).onAlert(new AlertInfo(assetOf(row), row));
            case AUCTIONS -> touch(row).onAuction(row);
            case PROTECTIONS, AMENDMENTS -> touch(row);
            case MARKS -> touch(row).marks.onMark(row);
            case INDEX_PRICES -> touch(row).marks.onIndex(row);
            case TRADE_BUSTS ->
                onBust(row, new TradeBustedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()));
            case TRADER_STATUSES ->
                portfolios.get(row.get(Id.PARTICIPANT_ID)).blocks.onStatus(row);
            case SCHEDULES -> onSchedule(row, templateId, buffer, offset);
            case SESSION_EVENTS -> {
                if (templateId == SessionRemovedDecoder.TEMPLATE_ID) {
                    SessionRemovedDecoder event =
                            new SessionRemovedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
                    portfolios.get(event.participantId()).sessions.remove(event.sessionId());
                    steps.ofGateways.onSessionRemoved(event.sessionId());
                }
            }
            case CONTROLS -> onControl(row, templateId);
            default -> {
                if (OrderInfo.isRejection(row)) {
                    orders.noteName(row.get(Text.CL_ORD_TEXT));
                    portfolios.get(row.get(Id.PARTICIPANT_ID)).report(OrderInfo.entered(assetOf(row), row));
                }
            }
        }
        if (steps.lastSeq() < row.seq()) {
            steps.add(row, null, seq + 1, row.get(Id.CAUSE_SESSION_ID));
        }
    }

    private void onControl(EventRow row, int templateId) {
        rulesVersion = Math.max(rulesVersion, row.get(Id.RULES_VERSION));
        if (templateId == ClockResetDecoder.TEMPLATE_ID && row.seq() > seq) {
            resets.add(row.seq(), row.timeNs());
            start = new HistoryStart(start.afterSeq(), Math.min(start.afterNs(), row.timeNs()));
            for (AssetMarket market : assets.values()) {
                market.candles.values().forEach(channel -> channel.onClockReset(row));
                if (tickers.get(market.asset.id()) != null) {
                    touch(market);
                }
            }
        }
    }

    private void onTrade(EventRow trade) {
        touch(trade).onTrade(trade);
        EventRow oldest = recentTrades.add(trade);
        if (oldest != null) {
            onFinal(oldest);
        }
        orderModel.onTrade(assetOf(trade), trade);
    }

    void onFinal(EventRow oldest) {
        AssetMarket market = assets.get(oldest.get(Id.INSTRUMENT_ID));
        if (market != null) {
            market.onFinal(oldest);
            if (!market.asset.isDerivative()) {
                for (OwnFill fill : OwnFill.of(market.asset, oldest)) {
                    Portfolio owner = portfolios.get(fill.participantId());
                    if (owner != null) {
                        owner.onFinal(fill);
                    }
                }
            }
        }
    }

    private void onSchedule(EventRow row, int templateId, DirectBuffer buffer, int offset) {
        if (templateId == CalendarSetDecoder.TEMPLATE_ID) {
            if (state == null) {
                calendars
                        .kept()
                        .onSet(
                                new CalendarSetDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()),
                                row.timeNs());
            }
        } else if (templateId == ScheduleSetDecoder.TEMPLATE_ID) {
            touch(row).protection.follow(row.get(Text.CALENDAR));
        } else {
            touch(row);
        }
    }

    private void onBust(EventRow bust, TradeBustedDecoder event) {
        EventRow recent = recentTrades.bust(RecentTrades.idOf(bust));
        // A trade from before the model's history is known only by its bust.
        EventRow trade = recent == null && !start.isWhole() ? bust : recent;
        if (trade != null) {
            AssetMarket market = touch(trade);
            List<EventRow> standing = recentTrades.standing(market.asset);
            market.onBust(bust, trade, standing);
            List<OwnFill> fills = recent == null
                    ? List.of(
                            new OwnFill(market.asset, bust, true, event.buyFee()),
                            new OwnFill(market.asset, bust, false, event.sellFee()))
                    : OwnFill.of(market.asset, trade);
            fills.forEach(fill -> portfolios.get(fill.participantId()).onBust(bust, fill, standing));
        }
    }

    private AssetMarket touch(EventRow row) {
        return touch(assets.get(row.get(Id.INSTRUMENT_ID)));
    }

    AssetMarket touch(AssetMarket market) {
        if (touchedAssets.isEmpty() || touchedAssets.get(touchedAssets.size() - 1) != market) {
            touchedAssets.add(market);
        }
        return market;
    }

    /** Books are published between transactions only, when no aggressor is on its way. */
    void onCommit(PendingEvent last) {
        seq = last.seq;
        logPosition = last.frame.logPosition();
        timeNs = last.frame.engineTime();
        if (state == null) {
            replica.onCommit();
        }
        publish();
        changes.onCommit();
    }

    /** Shortens all windows. */
    void dropUpTo(long lastSeq) {
        rooms().forEach(room -> room.dropUpTo(lastSeq));
        mmpRoom.dropUpTo(lastSeq);
        orders.dropUpTo(lastSeq);
        steps.ofGateways.dropUpTo(lastSeq);
    }

    void endRound() {
        rooms().forEach(Recent.Room::endRound);
        mmpRoom.endRound();
    }

    private void publish() {
        money.onCommit();
        orderModel.onCommit();
        for (int i = 0; i < touchedAssets.size(); i++) {
            AssetMarket market = touchedAssets.get(i);
            ReplicaBook book = replica.book(market.asset.id());
            if (book == null) {
                // This transaction has delisted it.
                continue;
            }
            market.protection.onCommit(seq, book);
            AssetMarket.Ticker ticker = market.ticker();
            market.published = ticker;
            if (!ticker.equals(tickers.get(market.asset.id()))) {
                tickers.put(market.asset.id(), seq, ticker);
            }
        }
        touchedAssets.clear();
    }

    /** A model that has the definitions of a state, and stands at its event. */
    private static MarketModel defined(int window, ReaderState state) {
        MarketModel model = new MarketModel(window, state);
        model.seq = state.feed().seq();
        model.logPosition = state.feed().logPosition();
        model.timeNs = state.feed().timeNs();
        model.replayKept((row, templateId, buffer, offset) -> {
            model.define(row, templateId, buffer, offset);
            if (templateId == ClockResetDecoder.TEMPLATE_ID) {
                model.resets.add(row.seq(), row.timeNs());
            }
        });
        return model;
    }

    private void replayKept(PendingEvents.Taker taker) {
        PendingEvents kept = new PendingEvents(state.feed().names());
        state.kept().replay(kept);
        kept.forEach(taker);
    }

    /** The present of a feed process's state, without any past. A state before the first event gives a whole model. */
    static MarketModel of(int window, ReaderState state) {
        KeptOrders live = state.kept().takeOrders();
        if (live == null) {
            throw new IllegalArgumentException("it lacks the events of the live orders");
        }
        MarketModel model = defined(window, state);
        if (model.seq > 0) {
            model.beginWith(live);
        }
        return model;
    }

    private void beginWith(KeptOrders live) {
        start = new HistoryStart(seq, timeNs);
        replayKept(this::onRow);
        orderModel.beginWith(live, new PendingEvents(state.feed().names()));
        portfolios.forEach((id, portfolio) -> portfolio.beginAfter(live.events(id)));
        money.beginWith(state.feed().positions());
        for (AssetMarket market : assets.values()) {
            ReplicaBook book = replica.book(market.asset.id());
            book.lastTrades().forEach(trade -> recentTrades.forgetUpTo(trade.tradeId()));
            if (book.lastPrice() != TableRows.ABSENT) {
                market.beginAfter(timeNs, book.lastPrice());
            }
            touchedAssets.add(market);
        }
        publish();
        steps.beginAfter(seq);
        assets.values().forEach(market -> market.book.beginAfter(seq));
    }

    /** Takes time in proportion to the live state, and copies the references of the windows. */
    Capture save() {
        Capture out =
                new Capture().one(state.save(), Format.BYTES).numbers(start.afterSeq(), start.afterNs(), rulesVersion);
        recentTrades.save(out);
        orders.save(out);
        assets.values().forEach(market -> market.save(out));
        portfolios.values().forEach(portfolio -> portfolio.save(out));
        tickers.save(out, AssetMarket.Ticker.FORMAT);
        money.save(out);
        steps.save(out);
        rooms().forEach(room -> room.save(out));
        changes.save(out);
        money.savePayments(out);
        changes.saveFormerTickers(out);
        portfolios.values().forEach(portfolio -> portfolio.mmpTriggers.items.save(out, MmpTrigger.FORMAT));
        mmpRoom.save(out);
        return out;
    }

    static MarketModel load(int window, StateInput in) {
        MarketModel model = defined(window, ReaderState.restore(in.bytes()));
        model.replayKept(model.changes::onEvent);
        in.into(model);
        model.start = new HistoryStart(in.number(), in.number());
        model.rulesVersion = in.integer();
        model.recentTrades.load(in);
        model.orders.load(in).forEach(model.orderModel::reopen);
        model.assets.forEach((id, market) -> market.load(in, model.replica.book(id)));
        model.portfolios.values().forEach(portfolio -> portfolio.load(in));
        model.tickers.load(in, AssetMarket.Ticker.FORMAT);
        model.money.load(in);
        model.steps.load(in);
        model.rooms().forEach(room -> room.load(in));
        // The files of release 0.2 end here.
        if (in.hasMore()) {
            model.changes.load(in);
        }
        model.money.loadPayments(in);
        if (in.hasMore()) {
            model.changes.loadFormerTickers(in);
            model.portfolios.values().forEach(portfolio -> portfolio.mmpTriggers.items.load(in, MmpTrigger.FORMAT));
            model.mmpRoom.load(in);
        }
        return model;
    }

    /** Those that every saved market has. */
    private List<Recent.Room> rooms() {
        return List.of(bookRoom, tradeRoom, reportRoom, fillRoom, marginRoom, stepRoom);
    }

    /** Roughly the heap that the live orders take. A sample shows how many of them have optional attributes. */
    long orderBytes() {
        return (long) (replica.openOrders()
                * orders.sample(SAMPLED_ORDERS)
                        .mapToObj(replica::order)
                        .filter(Objects::nonNull)
                        .mapToInt(order -> order.terms() == null ? PLAIN_ORDER_BYTES : FULL_ORDER_BYTES)
                        .average()
                        .orElse(FULL_ORDER_BYTES));
    }

    ReplicaOrder liveOrder(long orderId) {
        return replica.order(orderId);
    }

    Asset assetOf(EventRow row) {
        return assetOf(row.get(Id.INSTRUMENT_ID));
    }

    Asset assetOf(int id) {
        AssetMarket market = assets.get(id);
        return market == null ? changes.delisted.getOrDefault(id, Asset.unknown(id)) : market.asset;
    }

    /** The instrument may have been delisted since a request named it. */
    AssetMarket listed(Asset asset) {
        AssetMarket market = assets.get(asset.id());
        if (market == null) {
            throw asset.gone("assetID");
        }
        return market;
    }

    /** The participant may have been closed since its request was admitted. */
    Portfolio user(int participantId) {
        Portfolio portfolio = portfolios.get(participantId);
        if (portfolio == null) {
            throw ApiException.accessEnded();
        }
        return portfolio;
    }
}

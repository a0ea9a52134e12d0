package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.StepAction;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.VenueAccess;

/**
 * Makes the random commands of {@code docs/reference/protection.md}, and mass quotes, for one flow. Each flow favours
 * some areas. Only a few commands are rejected, and each of those for one reason.
 */
final class ControlMaker {
    /** The clock mostly moves by multiples of it, so that times collide. */
    static final long BEAT_NS = 250_000_000L;

    private static final long SECOND_NS = 4 * BEAT_NS;
    private static final long HOUR_NS = 3_600 * SECOND_NS;
    private static final long ONE = 10_000;
    private static final List<String> CALENDARS = List.of("A", "A", "A", "B");
    private static final List<TradingPhase> SCHEDULED = List.of(
            TradingPhase.CONTINUOUS,
            TradingPhase.PRE_OPEN,
            TradingPhase.OPENING_AUCTION,
            TradingPhase.CLOSING_AUCTION,
            TradingPhase.CLOSED,
            TradingPhase.HALTED);

    private enum Area {
        LIMITS,
        BLOCKS,
        MASS_CANCELS,
        BANDS,
        SCHEDULES,
        QUOTES,
        SHARES
    }

    private final Dice dice;
    private final OrderMaker orders;
    private final MarketTerms terms;
    private final ReferenceExchange shadow;
    private final LimitMaker limits;
    private final QuoteMaker quotes;
    private final SequenceMaker sequences;
    private final Set<Area> favoured = EnumSet.noneOf(Area.class);
    private final List<Fields> blocked = new ArrayList<>();
    private final List<Event.Trade> trades = new ArrayList<>();

    ControlMaker(Dice dice, OrderMaker orders, MarketTerms terms, ReferenceExchange shadow) {
        this.dice = dice;
        this.orders = orders;
        this.terms = terms;
        this.shadow = shadow;
        limits = new LimitMaker(dice, orders, terms);
        quotes = new QuoteMaker(dice, orders, terms);
        sequences = new SequenceMaker(dice, orders, terms);
        for (Area area : Area.values()) {
            if (dice.percent(area == Area.LIMITS || area == Area.BANDS ? 55 : 35)) {
                favoured.add(area);
            }
        }
    }

    /** Learns what a request has led to. */
    void note(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Event.Trade trade) {
                trades.add(trade);
            } else if (event instanceof Event.Told told
                    && "TraderStatusChanged".equals(told.fields().message())) {
                Fields release = new Fields("ReleaseRequest", told.fields().values()).with("status", null);
                blocked.remove(release);
                if (told.fields().choice("status", TraderStatus.class) != TraderStatus.ACTIVE) {
                    blocked.add(release);
                }
            }
        }
    }

    /** Moves the clock on. */
    Request later() {
        orders.nowNs += waitNs();
        return new Request.Wait(orders.nowNs);
    }

    private long waitNs() {
        return switch (dice.weighted(60, 30, 5, favoured.contains(Area.LIMITS) ? 4 : 1)) {
            case 0 -> BEAT_NS;
            case 1 -> dice.between(2, 12) * BEAT_NS;
            case 2 -> dice.percent(50) ? BEAT_NS - 1 : dice.between(1, BEAT_NS);
            default ->
                dice.between(1, 24) * HOUR_NS
                        - orders.nowNs % HOUR_NS
                        - dice.between(0, 1) * Math.min(BEAT_NS, HOUR_NS - orders.nowNs % HOUR_NS);
        };
    }

    private int weight(Area area, int usual) {
        return favoured.contains(area) ? usual : dice.percent(10) ? 1 : 0;
    }

    /** One command, or a few that belong together. */
    List<Request> requests(MarketTerms.Listing listing) {
        if (dice.between(1, 150) == 1 && favoured.contains(Area.MASS_CANCELS)) {
            // More than a participant may have unfinished; none of them ends an order.
            Fields idle = Fields.of("MassCancelRequest")
                    .with("instrumentId", listing.id())
                    .with("side", Side.SELL);
            return Collections.nCopies(18, new Request.Command(VenueAccess.OPERATOR, idle));
        }
        if (favoured.contains(Area.BLOCKS) && !terms.flowClock() && terms.maxWorkPerStep() < 10 && dice.percent(5)) {
            return sequences.slowKill(listing, dice.oneOf(SCHEDULED));
        }
        if (CallPhases.include(shadow.phase(listing.id())) && dice.percent(5)) {
            return dice.percent(85) ? sequences.timePasses() : sequences.crossedPairs(listing);
        }
        if (shadow.phase(listing.id()) == TradingPhase.CONTINUOUS && dice.percent(3)) {
            return favoured.contains(Area.LIMITS) && dice.percent(60)
                    ? sequences.busyTrader(listing, limits)
                    : sequences.tradedBracket(listing);
        }
        return List.of(request(listing));
    }

    private Request request(MarketTerms.Listing listing) {
        TradingPhase phase = shadow.phase(listing.id());
        boolean isCall = CallPhases.include(phase);
        return switch (dice.weighted(
                weight(Area.LIMITS, 25),
                weight(Area.BLOCKS, 7),
                12 * blocked.size(),
                weight(Area.MASS_CANCELS, 10),
                weight(Area.BANDS, 8),
                weight(Area.BANDS, 3),
                weight(Area.SCHEDULES, 20),
                weight(Area.QUOTES, 50),
                weight(Area.SHARES, 3),
                isCall ? 12 : 1,
                2,
                phase == TradingPhase.HALTED ? 40 : 1,
                4,
                12,
                25)) {
            case 0 -> operator(limits.limit(listing));
            case 1 -> block();
            case 2 -> operator(dice.percent(90) ? dice.oneOf(blocked) : limits.owner("ReleaseRequest"));
            case 3 -> massCancel(listing);
            case 4 -> operator(protection(listing));
            case 5 -> operator(about("ReferencePriceRequest", listing).with("price", orders.price(listing)));
            case 6 -> operator(schedule(listing));
            case 7 -> quotes.massQuote();
            case 8 -> operator(quotas());
            case 9 -> operator(about("AuctionEndRequest", listing).with("phase", sometimes(20, dice.oneOf(SCHEDULED))));
            case 10 -> operator(dice.percent(25) ? Fields.of("HaltRequest") : about("HaltRequest", listing));
            case 11 ->
                operator((dice.percent(25) ? Fields.of("ResumeRequest") : about("ResumeRequest", listing))
                        .with("auctionSeconds", sometimes(70, dice.between(1, 2))));
            case 12 -> operator(bust(listing));
            case 13 ->
                new Request.Command(
                        VenueAccess.OPERATOR,
                        Fields.of("ListRequest")
                                .with(
                                        "list",
                                        dice.oneOf(List.of(
                                                ListKind.LIMITS,
                                                ListKind.LIMITS,
                                                ListKind.LIMITS,
                                                ListKind.BLOCKS,
                                                ListKind.PROTECTIONS))));
            default -> later();
        };
    }

    /** What the favoured areas need from the start. */
    List<Request> opening() {
        List<Fields> commands = new ArrayList<>();
        if (favoured.contains(Area.SCHEDULES)) {
            commands.add(calendar());
        }
        for (MarketTerms.Listing listing : terms.listings()) {
            if (favoured.contains(Area.LIMITS) && dice.percent(30)) {
                commands.add(limits.limit(listing));
            }
            if (favoured.contains(Area.BANDS) && dice.percent(80)) {
                commands.add(protection(listing));
            }
            if (favoured.contains(Area.SCHEDULES) && dice.percent(80)) {
                commands.add(about("ScheduleRequest", listing).with("calendar", "A"));
            }
        }
        if (favoured.contains(Area.SHARES)) {
            commands.add(quotas());
        }
        return commands.stream().map(this::operator).toList();
    }

    private Object sometimes(int percent, Object value) {
        return dice.percent(percent) ? value : null;
    }

    private Request operator(Fields command) {
        return new Request.Command(
                dice.percent(2) ? dice.between(2, VenueAccess.SESSIONS) : VenueAccess.OPERATOR, command);
    }

    private Fields about(String message, MarketTerms.Listing listing) {
        return Fields.of(message).with("instrumentId", dice.percent(2) ? 9 : listing.id());
    }

    private Request block() {
        Fields command = limits.owner(dice.percent(65) ? "KillRequest" : "BlockRequest");
        if (!blocked.isEmpty() && dice.percent(30)) {
            command = new Fields(command.message(), dice.oneOf(blocked).values());
        }
        return new Request.Command(
                dice.percent(70) ? VenueAccess.OPERATOR : dice.between(2, VenueAccess.SESSIONS), command);
    }

    private Request massCancel(MarketTerms.Listing listing) {
        int sender = dice.percent(55) ? VenueAccess.OPERATOR : dice.between(2, VenueAccess.SESSIONS);
        Fields command = dice.percent(25) ? Fields.of("MassCancelRequest") : limits.owner("MassCancelRequest");
        if (command.has("accountId") && dice.percent(20)) {
            command = command.with("targetSessionId", VenueAccess.sessionOf(command.id("accountId")));
        }
        command = command.with("participantId", sometimes(60, command.number("participantId")))
                .with("massCancelId", sometimes(70, dice.between(1, 1000)))
                .with("allParticipants", sometimes(command.values().isEmpty() ? 50 : 3, 1))
                .with("instrumentId", sometimes(50, about("", listing).id("instrumentId")))
                .with("side", sometimes(50, dice.percent(50) ? Side.BUY : Side.SELL));
        if (dice.percent(35) && shadow.liveCount() > 0) {
            boolean byName = dice.percent(command.has("accountId") ? 60 : 5);
            List<Fields> ids = new ArrayList<>();
            for (int i = dice.between(0, 6); i > 0; i--) {
                Event.OrderState order = shadow.live(dice.between(0, shadow.liveCount() - 1));
                ids.add(Fields.of("ids")
                        .with("listedId", (byName ? order.clOrdId() : order.orderId()) + dice.weighted(80, 20)));
            }
            command = command.with("ids", ids)
                    .with("idKind", sometimes(96, byName ? OrderIdKind.CL_ORD_ID : OrderIdKind.ORDER_ID));
        }
        return new Request.Command(sender, command);
    }

    private Fields protection(MarketTerms.Listing listing) {
        Fields command = about("ProtectionRequest", listing);
        if (dice.percent(8)) {
            return command;
        }
        return command.with("collar", sometimes(35, percent()))
                .with("dynamicBand", sometimes(70, percent()))
                .with("staticBand", sometimes(55, percent()))
                .with("minTicks", sometimes(30, dice.percent(95) ? dice.between(1, 3) : Integer.MAX_VALUE))
                .with("auctionSeconds", sometimes(65, dice.between(1, 2)))
                .with("randomEndSeconds", sometimes(40, dice.between(1, 2)));
    }

    private long percent() {
        return dice.percent(10)
                ? dice.oneOf(List.of(1L, 100 * ONE))
                : dice.percent(50) ? dice.between(1, 6) * 10 * ONE : dice.between(ONE, 70 * ONE);
    }

    private Fields quotas() {
        return Fields.of("SharesRequest")
                .with("reservePercent", dice.percent(70) ? dice.between(0, 5) * 10 * ONE : dice.between(0, 55 * ONE))
                .with("guaranteedPercent", dice.percent(50) ? 100 * ONE : dice.between(0, 110 * ONE));
    }

    private Fields bust(MarketTerms.Listing listing) {
        if (trades.isEmpty() || dice.percent(10)) {
            return about("TradeBustRequest", listing)
                    .with("tradeId", ReferenceExchange.firstId(terms.shard()) + dice.between(0, trades.size() + 1));
        }
        Event.Trade trade = trades.get(Math.max(0, trades.size() - dice.between(1, 6)));
        return Fields.of("TradeBustRequest")
                .with("instrumentId", trade.instrumentId())
                .with("tradeId", trade.tradeId());
    }

    private Fields schedule(MarketTerms.Listing listing) {
        return switch (dice.weighted(45, 20, 35)) {
            case 0 -> calendar();
            case 1 -> about("ScheduleRequest", listing).with("calendar", sometimes(85, dice.oneOf(CALENDARS)));
            default -> {
                boolean moves = dice.percent(65);
                yield about("StepRequest", listing)
                        .with("stepAction", moves ? StepAction.MOVE : StepAction.SKIP)
                        .with(
                                "movedTo",
                                sometimes(moves ? 96 : 4, Math.max(1, orders.nowNs + dice.between(-2, 20) * BEAT_NS)));
            }
        };
    }

    private Fields calendar() {
        long timeNs = Math.max(0, orders.nowNs + dice.between(-8, 8) * BEAT_NS);
        Fields command = Fields.of("CalendarRequest")
                .with("calendar", dice.oneOf(CALENDARS))
                .with("fromTime", sometimes(60, timeNs + BEAT_NS));
        List<Fields> steps = new ArrayList<>();
        boolean isOpen = dice.percent(50);
        long closeNs = 0;
        for (int i = dice.between(0, 8); i > 0; i--) {
            timeNs += dice.percent(2) ? 0 : dice.between(1, isOpen ? 16 : 4) * BEAT_NS;
            TradingPhase phase = !isOpen && dice.percent(65)
                    ? TradingPhase.CONTINUOUS
                    : SCHEDULED.get(dice.weighted(10, 20, 20, 25, 20, 5));
            isOpen = phase == TradingPhase.CONTINUOUS;
            Fields step = Fields.of("steps")
                    .with("stepTime", closeNs > 0 && i % 2 == 0 ? closeNs + 1 : timeNs)
                    .with("phase", dice.percent(1) ? TradingPhase.VOLATILITY_AUCTION : phase)
                    .with("randomEndSeconds", sometimes(isOpen ? 60 : 25, dice.between(1, 2)));
            timeNs += step.number("randomEndSeconds", 0) * SECOND_NS;
            closeNs = phase == TradingPhase.CLOSED ? timeNs : 0;
            steps.add(step);
        }
        if (dice.percent(4)) {
            steps.add(Fields.of("steps")
                    .with("stepTime", Long.MAX_VALUE - dice.between(0, 3) * SECOND_NS)
                    .with("randomEndSeconds", 2)
                    .with("phase", TradingPhase.CLOSED));
        }
        return command.with("steps", steps);
    }
}

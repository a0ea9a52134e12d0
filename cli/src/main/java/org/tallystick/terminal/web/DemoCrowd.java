package org.tallystick.terminal.web;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.Balance;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedBalanceDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedProtectionDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;

/**
 * The other side of the demo's market: it quotes around a price that wanders, and takes. The exchange runs on
 * the time in the crowd's commands, so the market can have a past of three weeks before it goes on in the present.
 */
final class DemoCrowd implements SessionListener, AutoCloseable {
    static final String OPERATOR = "OPERATOR";
    private static final List<String> PARTICIPANTS = List.of(OPERATOR, "ALICE", "BOB", "CROWD");
    private static final int MAKERS = 4;
    private static final int TAKERS = 5;
    private static final int BULL = 6;
    static final int BEAR = 7;
    private static final long GAMBLE_LOTS = 100;
    private static final long GAMBLE_INTERVAL_MS = 10_000;
    private static final int ROLE_TRADER = 1;
    private static final int QUOTES = 80;
    private static final List<String> VISITORS = List.of("ALICE", "BOB");
    private static final Map<LimitKind, Long> LIMITS = new EnumMap<>(Map.of(
            LimitKind.MESSAGE_RATE,
            20L,
            LimitKind.ORDER_VALUE,
            1_000_000L,
            LimitKind.OPEN_ORDERS,
            50L,
            LimitKind.OPEN_VALUE,
            2_000_000L,
            LimitKind.DAY_VALUE,
            100_000_000L));
    private static final Duration PAST = Duration.ofDays(21);

    /** The instruments without clearing come first. Each instrument has its turn in one of so many steps. */
    private static final int TURNS = 4;

    private static final class Stock {
        final int id;
        final long tick;
        final long lot;
        final long anchor;
        final Set<Long> quotes = new LinkedHashSet<>();
        double ticks;
        TradingPhase phase = TradingPhase.CONTINUOUS;

        // The instrument's current terms, which an operator may amend. The crowd still thinks in its own tick and lot.
        long tickSize;
        long lotSize = 1;
        long minQty = 1;
        long maxQty = Long.MAX_VALUE;

        Stock(int id, long tick, long lot, long price) {
            this.id = id;
            this.tick = tick;
            this.lot = lot;
            anchor = price / tick;
            ticks = anchor;
            tickSize = tick;
        }

        long price() {
            return tick * Math.round(ticks);
        }

        long validPrice(long price, boolean roundsUp) {
            return Math.max(1, roundsUp ? -Math.floorDiv(-price, tickSize) : price / tickSize) * tickSize;
        }

        long validQuantity(long quantity) {
            return Math.max(minQty, Math.min(maxQty, quantity / lotSize * lotSize));
        }

        boolean isCleared() {
            return id >= DemoMoney.SPOT;
        }
    }

    private final List<Stock> stocks = new ArrayList<>();
    private final Stock spot = new Stock(DemoMoney.SPOT, DemoMoney.TICK, 5, 2000_00);
    private final Stock perpetual = new Stock(DemoMoney.PERPETUAL, DemoMoney.TICK, 5, 2000_00);
    private final DemoMoney money;
    private final List<DemoCalendar> calendars = new ArrayList<>();
    private final Random random;
    private final IdleStrategy idle;
    private final BlockingClient<IllegalStateException> client;
    private final ExchangeSession operator;
    private final ExchangeSession crowd;
    private long nowMs = System.currentTimeMillis() - PAST.toMillis();
    private long lastId;
    private long steps;
    private long gambleMs;
    private long events;

    DemoCrowd(ExchangeEndpoint exchange, long seed) {
        random = new Random(seed);
        idle = exchange.idleStrategy();
        client = new BlockingClient<>(
                exchange.connect(OPERATOR, new ConnectionListener() {}),
                idle::idle,
                Duration.ofSeconds(30),
                why -> new IllegalStateException("the demo's exchange takes no more commands"));
        client.sendGenesis(GenesisParameters.of(System.currentTimeMillis(), ClockMode.FLOW, OPERATOR));
        operator = client.attach(SessionConfig.of(OPERATOR, "demo"), this);
        for (String name : PARTICIPANTS) {
            int id = PARTICIPANTS.indexOf(name) + 1;
            if (id > 1) {
                send(operator, session -> session.defineParticipant(id, name, ROLE_TRADER));
            }
            send(operator, session -> session.defineAccount(id, id, "main"));
        }
        send(operator, session -> session.defineAccount(TAKERS, MAKERS, "takers"));
        list("ABC", "ABC Industries", 0, new Stock(1, 1, 10, 50_00));
        list("XYZ", "A trading day every hour", 0, new Stock(2, 5, 5, 182_50));
        list("GOLD", "Gold, in ounces", 3, new Stock(3, 50, 125, 2400_00));
        list("AUCT", "An auction every minute", 0, new Stock(4, 1, 10, 25_00));
        money = new DemoMoney(message -> send(operator, message));
        openClearing();
        crowd = client.attach(SessionConfig.of("CROWD", "demo"), this);
        send(operator, session -> session.selfTradeDefault(MAKERS, SelfTradePrevention.NONE));
        tradeThePast();
        send(operator, session -> session.selfTradeDefault(MAKERS, SelfTradePrevention.CANCEL_RESTING));
        money.mark(perpetual.price());
        money.index(spot.price());
        for (int i = 0; i < QUOTES; i++) {
            stocks.forEach(this::quote);
        }
        protect();
        follow(stocks.get(1), DemoCalendar.ofHours());
        follow(stocks.get(3), DemoCalendar.ofMinutes(nowMs));
        client.awaitAnswers();
    }

    /** The crowd pays no fees, so its money only moves between its own accounts and those of the visitors. */
    private void openClearing() {
        money.define();
        money.waiveFees(MAKERS);
        money.fund(MAKERS, 1_000_000_000, 500_000);
        money.fund(TAKERS, 1_000_000_000, 500_000);
        send(operator, session -> session.defineAccount(BULL, MAKERS, "bull"));
        send(operator, session -> session.defineAccount(BEAR, MAKERS, "bear"));
        money.fund(PARTICIPANTS.indexOf(OPERATOR) + 1, 10_000, 5);
        for (String visitor : VISITORS) {
            int id = PARTICIPANTS.indexOf(visitor) + 1;
            money.fund(id, 10_000, 5);
            send(operator, session -> session.defineAccount(BEAR + id, id, "isolated"));
        }
        money.mark(perpetual.price());
        open(spot);
        open(perpetual);
    }

    /** Without clearing, the dynamic band is so narrow that one large market order reaches it. */
    private void protect() {
        for (Stock stock : stocks) {
            command(OperatorCommand.of("ProtectionRequest")
                    .set("instrumentId", stock.id)
                    .set("collar", "5")
                    .set("dynamicBand", stock.isCleared() ? "2" : "0.4")
                    .set("staticBand", "5")
                    .set("minTicks", 15)
                    .set("auctionSeconds", 10)
                    .set("randomEndSeconds", 3));
        }
        for (String visitor : VISITORS) {
            LIMITS.forEach((kind, value) -> command(OperatorCommand.of("LimitRequest")
                    .set("participantId", PARTICIPANTS.indexOf(visitor) + 1)
                    .set("limitKind", kind.name())
                    .set("limitValue", value.toString())));
        }
    }

    /** Lets a key trade for the participant that it names. */
    void register(ClientKey key) {
        send(
                operator,
                session -> session.registerKey(key.participant(), "demo", key.publicKey(), Set.of(KeyRole.TRADE)));
        client.awaitAnswers();
    }

    private void follow(Stock stock, DemoCalendar calendar) {
        calendars.add(calendar);
        extend(calendar);
        command(OperatorCommand.of("CalendarZoneRequest")
                .set("calendar", calendar.name)
                .set("zone", "UTC"));
        command(OperatorCommand.of("ScheduleRequest")
                .set("instrumentId", stock.id)
                .set("calendar", calendar.name));
    }

    private void extend(DemoCalendar calendar) {
        List<ScheduledStep> due = calendar.due(nowMs);
        if (!due.isEmpty()) {
            send(operator, session -> session.calendar(calendar.name, due.get(0).timeNs(), due));
        }
    }

    private void command(OperatorCommand command) {
        send(operator, session -> session.command(command));
    }

    private void list(String symbol, String name, int qtyDecimals, Stock stock) {
        send(
                operator,
                session -> session.defineInstrument(
                        stock.id, symbol, name, InstrumentKind.SPOT, 2, stock.tick, qtyDecimals, 1, 1, 1_000_000));
        open(stock);
    }

    private void open(Stock stock) {
        stocks.add(stock);
        send(operator, session -> session.tradingPhase(stock.id, TradingPhase.CONTINUOUS));
    }

    /** The older, the fewer trades: each size of candle has some in each of its last hundred. */
    private void tradeThePast() {
        for (long ageMs = PAST.toMillis(); ageMs > 0; ageMs = System.currentTimeMillis() - nowMs) {
            long pauseMs = Math.max(15_000, ageMs / 200);
            for (Stock stock : stocks) {
                wander(stock, pauseMs / 1000.0);
                long quantity = size(stock) * (pauseMs / 5_000);
                Side side = anySide();
                order(stock, MAKERS, side, 0, Math.min(quantity, 1_000_000));
                // A trade of an account with itself moves no money, so the past leaves no position behind.
                int taker = stock.isCleared() ? MAKERS : TAKERS;
                order(stock, taker, side == Side.BUY ? Side.SELL : Side.BUY, 0, Math.min(quantity, 1_000_000));
            }
            nowMs += pauseMs;
        }
        nowMs = System.currentTimeMillis();
    }

    /** Does a tenth of a second of trading. */
    void step() {
        while (client.connection().poll() > 0) {
            idle.reset();
        }
        nowMs = System.currentTimeMillis();
        for (int i = (int) (steps % TURNS); i < stocks.size(); i += TURNS) {
            trade(stocks.get(i));
        }
        money.step(nowMs, perpetual.validPrice(spot.price(), false));
        if (nowMs >= gambleMs && perpetual.phase == TradingPhase.CONTINUOUS) {
            gambleMs = nowMs + GAMBLE_INTERVAL_MS;
            gamble(BULL, Side.BUY);
            gamble(BEAR, Side.SELL);
        }
        calendars.forEach(this::extend);
        if (steps++ % 5 == 0) {
            send(
                    operator,
                    session -> session.listing().begin(ListKind.INSTRUMENTS).requestPage());
            send(
                    operator,
                    session -> session.listing().begin(ListKind.PROTECTIONS).requestPage());
        }
    }

    private void trade(Stock stock) {
        if (stock.phase != TradingPhase.HALTED && stock.phase != TradingPhase.CLOSED) {
            wander(stock, 0.4);
            do {
                quote(stock);
            } while (random.nextInt(QUOTES) > stock.quotes.size() + QUOTES / 4);
            if (stock.phase == TradingPhase.CONTINUOUS && random.nextInt(4) == 0) {
                order(stock, TAKERS, anySide(), -3, size(stock));
            }
        } else {
            // The clock must go on while nothing trades.
            send(crowd, session -> session.indicative(stock.id));
        }
    }

    /** A gambler keeps no more than its initial margin, so a move of half a percent closes it out. Then it begins again. */
    private void gamble(int account, Side side) {
        Optional<Balance> balance =
                client.list(crowd.listing().begin(ListKind.BALANCES), ListedBalanceDecoder::new).stream()
                        .filter(each -> each.accountId() == account && each.assetId() == DemoMoney.DOLLAR.id())
                        .map(each -> Balance.of(each, DemoMoney.DOLLAR))
                        .findAny();
        long available = balance.map(each -> each.available().movePointRight(2).longValueExact())
                .orElse(0L);
        if (balance.isPresent() && balance.get().margin().signum() > 0) {
            money.addCash(account, -Math.max(0, available));
            return;
        }
        // A lot is a tenth. The stake is the initial margin of 1%, and half as much for the way through the book.
        money.addCash(account, GAMBLE_LOTS * perpetual.price() / 10 * 15 / 1_000 - available);
        order(perpetual, account, side, -8, GAMBLE_LOTS);
    }

    long events() {
        return events;
    }

    private void wander(Stock stock, double seconds) {
        if (stock == perpetual) {
            stock.ticks += (spot.ticks + 2 * random.nextGaussian() - stock.ticks) * Math.min(1, seconds / 2);
        } else {
            double volatility = stock == spot ? 1 : 0.6;
            stock.ticks += volatility * random.nextGaussian() * Math.sqrt(seconds)
                    + (stock.anchor - stock.ticks) * seconds / 200_000;
        }
    }

    private void quote(Stock stock) {
        int nearest = stock.phase == TradingPhase.CONTINUOUS ? 1 : -4;
        // Some quotes lie beyond the band, so that a large order meets the band before the end of the book.
        int far = random.nextInt(8) == 0 ? 25 : 0;
        order(stock, MAKERS, anySide(), nearest + far + (int) Math.abs(9 * random.nextGaussian()), 2 * size(stock));
        stock.quotes.add(lastId);
        if (stock.quotes.size() > QUOTES) {
            long oldest = stock.quotes.iterator().next();
            stock.quotes.remove(oldest);
            send(crowd, session -> session.cancel(MAKERS, oldest, ExchangeCommands.ABSENT, stock.id));
        }
    }

    private void order(Stock stock, int account, Side side, int ticksAway, long quantity) {
        long price = stock.tick * (Math.round(stock.ticks) + (side == Side.BUY ? -ticksAway : ticksAway));
        // On a coarser tick, a quote stays passive and a taker still crosses.
        boolean roundsUp = side == Side.BUY ? ticksAway < 0 : ticksAway > 0;
        long id = ++lastId;
        send(
                crowd,
                session -> session.newOrder(
                        account,
                        id,
                        stock.id,
                        side,
                        OrdType.LIMIT,
                        account == MAKERS ? TimeInForce.DAY : TimeInForce.IOC,
                        stock.validPrice(price, roundsUp),
                        stock.validQuantity(quantity),
                        0));
    }

    private Side anySide() {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    private long size(Stock stock) {
        return stock.lot * (1 + (long) (4 * random.nextExponential()));
    }

    private void send(ExchangeSession session, ToLongFunction<ExchangeSession> message) {
        session.transactTimeNs(TimeUnit.MILLISECONDS.toNanos(nowMs));
        client.send(() -> message.applyAsLong(session));
    }

    /** Empty for an instrument that an operator has added: the crowd leaves it alone. */
    private Optional<Stock> stock(int instrumentId) {
        return stocks.stream().filter(stock -> stock.id == instrumentId).findAny();
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        if (report.leavesQty() == 0) {
            stock(report.instrumentId()).ifPresent(stock -> stock.quotes.remove(report.clOrdId()));
        }
    }

    @Override
    public void onListedInstrument(ListedInstrumentDecoder report) {
        stock(report.instrumentId()).ifPresent(stock -> {
            stock.phase = report.phase();
            stock.tickSize = report.tickSize();
            stock.lotSize = report.lotSize();
            stock.minQty = report.minQty();
            stock.maxQty = report.maxQty();
        });
    }

    /** A visitor may move the reference price far away. The crowd follows, or the collar would refuse one of its sides for ever. */
    @Override
    public void onListedProtection(ListedProtectionDecoder report) {
        if (report.lowerCollar() != ExchangeCommands.ABSENT) {
            stock(report.instrumentId()).ifPresent(stock -> {
                double reference = (double) report.referencePrice() / stock.tick;
                double reach = ((double) report.upperCollar() / stock.tick - reference) / 2;
                stock.ticks = Math.max(reference - reach, Math.min(reference + reach, stock.ticks));
            });
        }
    }

    @Override
    public void onListEnd(ListEndDecoder report) {
        events = report.eventSeq();
    }

    @Override
    public void close() {
        client.close();
    }
}

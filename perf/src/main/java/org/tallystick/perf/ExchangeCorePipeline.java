package org.tallystick.perf;

import exchange.core2.core.ExchangeApi;
import exchange.core2.core.ExchangeCore;
import exchange.core2.core.common.BalanceAdjustmentType;
import exchange.core2.core.common.CoreWaitStrategy;
import exchange.core2.core.common.MatcherEventType;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.api.ApiPersistState;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.config.ExchangeConfiguration;
import exchange.core2.core.common.config.OrdersProcessingConfiguration;
import exchange.core2.core.common.config.PerformanceConfiguration;
import exchange.core2.core.common.config.SerializationConfiguration;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The peer of the engine with clearing: all of exchange-core, with one risk engine and one matching engine, and without a
 * journal. It has the sizes of its own settings for throughput. Its threads are more than two cores, so none is pinned or spins
 * without yielding. Commands are published without futures.
 */
final class ExchangeCorePipeline implements BenchedBook, AutoCloseable {
    private static final int RING_SIZE = 64 * 1024;
    private static final int GROUP_SIZE = 4096;
    private static final int GROUP_NS = 4_000_000;
    private static final long DEPOSIT = Long.MAX_VALUE / 4;
    private static final long POLL_NS = 50_000;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);

    private final TradeDigest digest = new TradeDigest();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final AtomicLong answered = new AtomicLong();
    private final ExchangeCore core;
    private final ExchangeApi api;
    /** A bid may move only up to the price that it has reserved. */
    private final long highestMove;

    private long published;

    /** Starts its threads, lists the instruments and funds the accounts. */
    ExchangeCorePipeline(int instruments, int accounts, BookOperations operations, CoreWaitStrategy waiting) {
        highestMove = highestMove(operations);
        core = new ExchangeCore(this::onResult, configuration(instruments, waiting));
        core.startup();
        api = core.getApi();
        // One command for the risk engine, and one for the matching engine.
        api.submitCommand(ApiPersistState.builder().build());
        published += 2;
        for (int account = 1; account <= accounts; account++) {
            api.createUser(0, 0, 0, account);
            published++;
            for (int asset = PipelineListing.BASE; asset <= PipelineListing.QUOTE; asset++) {
                api.balanceAdjustment(0, 0, 0, account, asset, asset, DEPOSIT, BalanceAdjustmentType.ADJUSTMENT);
                published++;
            }
        }
    }

    private static long highestMove(BookOperations operations) {
        long highest = 0;
        for (int i = 0; i < operations.count(); i++) {
            if (operations.kind(i) == BookOperations.MOVE) {
                highest = Math.max(highest, operations.price(i));
            }
        }
        return highest;
    }

    private ExchangeConfiguration configuration(int instruments, CoreWaitStrategy waiting) {
        return ExchangeConfiguration.defaultBuilder()
                .performanceCfg(PerformanceConfiguration.baseBuilder()
                        .ringBufferSize(RING_SIZE)
                        .msgsInGroupLimit(GROUP_SIZE)
                        .maxGroupDurationNs(GROUP_NS)
                        .riskEnginesNum(1)
                        .matchingEnginesNum(1)
                        .waitStrategy(waiting)
                        .threadFactory(this::newThread)
                        .orderBookFactory(OrderBookDirectImpl::new)
                        // No command here is compressed, and the default would load a native library.
                        .binaryCommandsLz4CompressorFactory(() -> null)
                        .build())
                .ordersProcessingCfg(OrdersProcessingConfiguration.builder()
                        .riskProcessingMode(OrdersProcessingConfiguration.RiskProcessingMode.FULL_PER_CURRENCY)
                        .marginTradingMode(OrdersProcessingConfiguration.MarginTradingMode.MARGIN_TRADING_DISABLED)
                        .build())
                .serializationCfg(SerializationConfiguration.builder()
                        .enableJournaling(false)
                        .serializationProcessorFactory(all -> new PipelineListing(instruments))
                        .build())
                .build();
    }

    private Thread newThread(Runnable work) {
        Thread thread = new Thread(work, "exchange-core-" + threads.size());
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    private void onResult(OrderCommand command, long sequence) {
        for (MatcherTradeEvent event = command.matcherEvent; event != null; event = event.nextEvent) {
            if (event.eventType == MatcherEventType.TRADE) {
                digest.trade(event.matchedOrderId, command.orderId, event.price, event.size);
            }
        }
        answered.lazySet(sequence + 1);
    }

    /** Returns when the last operation has its result. */
    @Override
    public void apply(BookOperations operations, int from, int to) {
        for (int i = from; i < to; i++) {
            publish(operations, i);
        }
        published += to - from;
        await(() -> answered.get() >= published, "answer all commands");
    }

    private static void await(BooleanSupplier isDone, String task) {
        long began = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (System.nanoTime() - began > PATIENCE_NS) {
                throw new IllegalStateException("exchange-core did not " + task + " in time");
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private void publish(BookOperations operations, int index) {
        byte kind = operations.kind(index);
        long id = operations.id(index);
        long price = operations.price(index);
        long quantity = operations.quantity(index);
        int symbol = operations.instrument(index);
        int account = operations.account(index);
        if (BookOperations.isPlace(kind)) {
            OrderAction action = BookOperations.isBuy(kind) ? OrderAction.BID : OrderAction.ASK;
            OrderType type = BookOperations.isImmediate(kind) ? OrderType.IOC : OrderType.GTC;
            api.placeNewOrder(
                    0, 0, 0, id, 0, price, Math.max(price, highestMove), quantity, action, type, symbol, account);
        } else if (kind == BookOperations.CANCEL) {
            api.cancelOrder(0, 0, 0, id, symbol, account);
        } else if (kind == BookOperations.MOVE) {
            api.moveOrder(0, 0, 0, price, id, symbol, account);
        } else {
            api.reduceOrder(0, 0, 0, quantity, id, symbol, account);
        }
    }

    @Override
    public long otherThreadsCpuNs() {
        ThreadMXBean times = ManagementFactory.getThreadMXBean();
        // A thread that has ended has the time -1. Only those that set the pipeline up end early.
        return threads.stream()
                .mapToLong(each -> Math.max(0, times.getThreadCpuTime(each.getId())))
                .sum();
    }

    @Override
    public TradeDigest trades() {
        return digest;
    }

    /** Returns when its threads have ended, so that they take no time from the next measurement. */
    @Override
    public void close() {
        core.shutdown(PATIENCE_NS, TimeUnit.NANOSECONDS);
        await(() -> threads.stream().noneMatch(Thread::isAlive), "end its threads");
    }
}

package org.tallystick.terminal.flow;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.codecs.DecimalText;
import org.tallystick.flow.paper.BacktestConfig;
import org.tallystick.flow.paper.PaperFlow;
import org.tallystick.flow.paper.SimulatedMarket;
import org.tallystick.gateway.http.LocalDispatcher.Question;
import org.tallystick.terminal.console.Json;

/**
 * Serves a strategy's requests. Commands travel to the exchange and back, and reads see what has reached the strategy.
 */
final class BacktestSession implements AutoCloseable {
    private static final String PARTS = String.valueOf(BacktestPipe.PART);
    private static final String FIELDS = String.valueOf(BacktestPipe.FIELD);

    private final Setup setup;
    private final BacktestPipe pipe;
    private final PaperFlow flow;
    private final SimulatedMarket market;
    private final boolean isOnCluster;

    /** By instrument, the last event that changed its book. */
    private final Long2LongHashMap bookSeqs = new Long2LongHashMap(0);

    private BacktestRoutes routes;

    /** Null on a cluster, where the routes serve everything. */
    private PlainEntry entry;

    private PlainOrders reported;
    private BacktestRoutes.Reply received;
    private BacktestSteps steps;
    private boolean isClosed;

    /** Opens the flow again for each session. */
    @FunctionalInterface
    interface FlowSource {
        PaperFlow open() throws IOException;
    }

    /** The strategy has the first account. The currency may be null. */
    record Setup(FlowSource flow, BacktestConfig config, List<String> accounts, String currency, long fromNs) {}

    /** Without a cluster, it runs the engine alone. */
    BacktestSession(Setup setup, ExchangeEndpoint cluster, BacktestPipe pipe) throws IOException {
        this.setup = setup;
        this.pipe = pipe;
        isOnCluster = cluster != null;
        flow = setup.flow.open();
        market = SimulatedMarket.open(flow, setup.config, cluster);
    }

    /** {@code checkOpen} ends a step by throwing. */
    void begin(Runnable checkOpen) throws IOException {
        for (String account : setup.accounts) {
            market.account(account);
        }
        String name = setup.accounts.get(0);
        routes = new BacktestRoutes(market, name, pipe::warn);
        entry = isOnCluster ? null : new PlainEntry(market, name, routes);
        reported = isOnCluster || market.isResponseDelayed()
                ? new PlainOrders(market.reported(), market.account(name), isOnCluster ? -1 : entry.sessionId())
                : entry.orders;
        steps = new BacktestSteps(market, flow, name, setup.currency, pipe.reply());
        reported.onFill(steps::addNews);
        if (isOnCluster && market.hasLatency()) {
            pipe.warn("the gateway's page, streams and clients have no latency");
        }
        MarketFeed published = market.published();
        published.subscribe(new MarketListener() {
            @Override
            public void onBook(ReplicaBook book) {
                bookSeqs.put(book.instrumentId(), published.seq());
            }
        });
        market.onNews(() -> {
            checkOpen.run();
            routes.poll();
            pipe.showProgress(market);
        });
        market.playBefore(setup.fromNs);
    }

    /** Writes the reply to a line. A repetition skips the reads. */
    synchronized void answer(String line, boolean isRepetition) throws IOException {
        String[] parts = line.split(PARTS);
        pipe.reply().append(parts[0]);
        if (isOnCluster && !isRepetition) {
            market.sync();
        }
        for (int i = 1; i < parts.length; i++) {
            String[] fields = parts[i].split(FIELDS, -1);
            switch (fields[0]) {
                case "HELLO" -> steps.writeHello(isOnCluster);
                case "STEP" -> step(fields[1], Long.parseLong(fields[2]), Long.parseLong(fields[3]));
                case "BOOK" -> writeBook(market.published().book(fields[1]), Integer.parseInt(fields[2]));
                case "OPEN" ->
                    pipe.reply()
                            .append(BacktestPipe.PART)
                            .append(Objects.requireNonNullElse(reported.describeOpen(fields[1]), ""));
                case "PLAIN", "PLAIN_NOWAIT" -> {
                    PlainCommand command = PlainCommand.of(fields);
                    boolean isAwaited = "PLAIN".equals(fields[0]);
                    send(
                            () -> isOnCluster ? routes.command(command.question()) : entry.apply(command, isAwaited),
                            isAwaited);
                }
                case "GET", "POST", "POST_NOWAIT" -> {
                    Question question = BacktestRoutes.question(
                            "GET".equals(fields[0]) ? "GET" : "POST", fields[1], fields[2], fields[3]);
                    boolean isAwaited = !"POST_NOWAIT".equals(fields[0]);
                    if (!isAwaited || routes.isCommand(question)) {
                        send(() -> routes.command(question), isAwaited);
                    } else if (!isRepetition) {
                        write(routes.read(question));
                    }
                }
                default ->
                    throw new IOException("unknown request " + fields[0] + ": the Python package is newer than tally");
            }
        }
    }

    private void step(String kind, long value, long takenNews) throws IOException {
        switch (kind) {
            case "rows" -> market.play(value);
            case "until" -> market.playBefore(value);
            case "every" -> {
                if (!market.isEnded()) {
                    long beginNs = market.nextTimeNs() - Math.floorMod(market.nextTimeNs(), value);
                    market.playBefore(beginNs + Math.min(value, Long.MAX_VALUE - beginNs));
                }
            }
            // At the end, the result includes the commands that were still in flight.
            default -> market.playWhile(market::isEnded);
        }
        if (value != 0) {
            market.endStep();
        }
        steps.write(takenNews, "result".equals(kind));
    }

    private void send(Supplier<BacktestRoutes.Reply> command, boolean isAwaited) {
        received = null;
        market.send(() -> {
            BacktestRoutes.Reply reply = command.get();
            if (isAwaited) {
                market.respond(() -> {
                    received = reply;
                });
            } else if (reply.rejection() != null) {
                market.respond(() -> steps.addNews(reply.rejection()));
            }
        });
        if (isAwaited) {
            if (received == null) {
                market.playWhile(() -> received == null);
            }
            write(received);
        }
    }

    private void write(BacktestRoutes.Reply reply) {
        pipe.reply()
                .append(BacktestPipe.PART)
                .append(Json.array(reply.status(), new Json.Raw(reply.headers()), new Json.Raw(reply.body())));
    }

    /** An unknown ticker gets an empty response, and Python then asks the route. */
    private void writeBook(ReplicaBook book, int depth) {
        StringBuilder reply = pipe.reply().append(BacktestPipe.PART);
        if (book != null) {
            reply.append(bookSeqs.get(book.instrumentId()));
            writeLevels(book, book.bestBid(), depth);
            writeLevels(book, book.bestAsk(), depth);
        }
    }

    private void writeLevels(ReplicaBook book, ReplicaLevel best, int depth) {
        StringBuilder reply = pipe.reply().append(BacktestPipe.FIELD);
        ReplicaLevel level = best;
        for (int left = depth; left > 0 && level != null; left--) {
            String quantity = level.fitsLong()
                    ? DecimalText.toString(level.quantity(), book.qtyDecimals())
                    : new BigDecimal(level.wideQuantity(), book.qtyDecimals()).toPlainString();
            reply.append(DecimalText.toString(level.price(), book.priceDecimals()))
                    .append(',');
            reply.append(quantity).append(',').append(level.count()).append(' ');
            level = level.next();
        }
    }

    /** Equal for two sessions that have taken the same course. */
    Object fingerprint() {
        MarketReplica present = market.present().market();
        return List.of(
                market.rowsPlayed(),
                present.openOrders(),
                present.books().stream().map(ReplicaBook::tradedNotional).toList(),
                market.present().positions().all().toString());
    }

    /** Keeps the connections to a cluster alive while the strategy thinks. */
    synchronized void poll() {
        if (!isClosed) {
            market.poll();
            routes.poll();
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        CloseHelper.closeAll(routes, market);
    }
}

package org.tallystick.client.trading;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.client.order.MassCancelBuilder;
import org.tallystick.codecs.types.RejectReason;

/** Knows which shard of a {@link Router} has a symbol, and follows its mass cancels on several shards. */
final class ShardRoutes {
    /** A shard that has just died still counts as ready, so a search does not wait for it any longer. */
    private static final long SEARCH_NS = TimeUnit.SECONDS.toNanos(5);

    /** How long the other shards may take after one has the symbol, and how long a vain search counts. */
    private static final long MOMENT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int NAMES_IN_ERROR = 10;

    final SortedMap<Integer, VenueSession> byNumber = new TreeMap<>();

    private final Trader trader;
    private final Map<String, List<VenueSession>> bySymbol = new HashMap<>();
    private final Set<String> soughtInVain = new HashSet<>();
    private final List<Cancelling> cancels = new ArrayList<>();
    private long soughtNs;

    ShardRoutes(Trader trader) {
        this.trader = trader;
    }

    static TradingException away(String lead, VenueSession shard) {
        return new TradingException(
                lead + shard.catalogue.venue + " is unavailable: " + shard.state(),
                shard.failure() == null ? null : shard.failure().reason());
    }

    void add(String symbol, VenueSession shard) {
        List<VenueSession> shards = bySymbol.computeIfAbsent(symbol, any -> new ArrayList<>(1));
        // It may have moved from there.
        shards.forEach(other -> other.search.check());
        shards.add(shard);
    }

    void remove(String symbol, VenueSession shard) {
        bySymbol.get(symbol).remove(shard);
        bySymbol.remove(symbol, List.of());
    }

    VenueSession ofNumber(int number) {
        VenueSession shard = byNumber.get(number);
        if (shard == null) {
            throw new IllegalArgumentException("there is no shard " + number + ", only " + byNumber.keySet());
        }
        return shard;
    }

    VenueSession ofAccount(String name) {
        return byNumber.values().stream()
                .filter(shard -> shard.catalogue.hasAccount(name))
                .findFirst()
                .or(() -> byNumber.values().stream()
                        .filter(VenueSession::hasBeenReady)
                        .findFirst())
                .orElseThrow(() -> away("no shard has named the accounts; ", trader.venues[0]));
    }

    /** Allocates nothing for a symbol that is known. */
    VenueSession ofSymbol(String symbol) {
        List<VenueSession> shards = bySymbol.get(symbol);
        if (shards != null && shards.size() > 1 && !trader.loop.isInCallback()) {
            List<VenueSession> all = List.copyOf(shards);
            trader.loop.pollUntil(() -> hasListed(all), SEARCH_NS);
            shards = bySymbol.get(symbol);
        }
        if (shards == null) {
            shards = seek(symbol);
        }
        if (shards.size() > 1) {
            throw new TradingException(
                    "the symbol " + symbol + " is on "
                            + shards.stream()
                                    .map(shard -> shard.catalogue.venue)
                                    .sorted()
                                    .collect(Collectors.joining(" and "))
                            + ", so it is traded on none: see 'tally shards check'",
                    RejectReason.DUPLICATE_ID);
        }
        return shards.get(0);
    }

    /** The instrument may have been defined after the shards were last listed. */
    private List<VenueSession> seek(String symbol) {
        List<VenueSession> ready =
                Stream.of(trader.venues).filter(VenueSession::isReady).toList();
        if (System.nanoTime() - soughtNs > MOMENT_NS) {
            soughtInVain.clear();
        }
        // Orders for a shard that was never reached must not make the others list their instruments again and again.
        if (ready.size() == trader.venues.length || soughtInVain.add(symbol)) {
            ready.forEach(shard -> shard.search.begin());
            if (!trader.loop.isInCallback()) {
                trader.loop.pollUntil(() -> bySymbol.containsKey(symbol) || hasListed(ready), SEARCH_NS);
                trader.loop.pollUntil(() -> !bySymbol.containsKey(symbol) || hasListed(ready), MOMENT_NS);
            }
            soughtNs = System.nanoTime();
        }
        if (bySymbol.containsKey(symbol)) {
            return bySymbol.get(symbol);
        }
        for (VenueSession shard : trader.venues) {
            if (!shard.isReady() || shard.search.isRunning() && !trader.loop.isInCallback()) {
                throw away("no shard that answers has the symbol '" + symbol + "', and ", shard);
            }
        }
        throw new IllegalArgumentException("unknown symbol '" + symbol + "'; known: "
                + bySymbol.keySet().stream().sorted().limit(NAMES_IN_ERROR).toList()
                + (bySymbol.size() > NAMES_IN_ERROR ? " and more" : "")
                + (trader.loop.isInCallback()
                        ? ". The shards are being asked: if it is new, onInstrument reports it"
                        : ""));
    }

    private static boolean hasListed(List<VenueSession> shards) {
        return shards.stream().noneMatch(shard -> shard.isReady() && shard.search.isRunning());
    }

    /** Sends a mass cancel to each of these shards. */
    CompletableFuture<ShardCancels> cancel(Map<Integer, Consumer<MassCancelBuilder>> conditions) {
        Cancelling all = new Cancelling();
        conditions.keySet().forEach(this::ofNumber);
        conditions.forEach((number, condition) -> {
            MassCancelBuilder request = ofNumber(number).writer.cancelWhere();
            condition.accept(request);
            all.open.put(number, trader.cancel(request));
        });
        if (!all.takeAnswers()) {
            cancels.add(all);
        }
        return all.result;
    }

    void poll() {
        // A stage of a result may begin another.
        for (int i = cancels.size() - 1; i >= 0; i--) {
            if (cancels.get(i).takeAnswers()) {
                cancels.remove(i);
            }
        }
    }

    /** The mass cancels of one call. */
    private final class Cancelling {
        final Map<Integer, CompletableFuture<CancelCounts>> open = new TreeMap<>();
        final CompletableFuture<ShardCancels> result = trader.newFuture();
        private final SortedMap<Integer, CancelCounts> done = new TreeMap<>();
        private final SortedMap<Integer, TradingException> missed = new TreeMap<>();

        /** Returns whether each shard has responded or is unavailable. */
        boolean takeAnswers() {
            open.forEach((number, answer) -> {
                if (answer.isDone()) {
                    answer.whenComplete((counts, failure) -> take(number, counts, failure));
                } else if (!ofNumber(number).takesRequests()) {
                    missed.put(number, away("the mass cancel is held until the shard is back; ", ofNumber(number)));
                }
            });
            open.keySet().removeIf(number -> done.containsKey(number) || missed.containsKey(number));
            if (open.isEmpty()) {
                result.complete(new ShardCancels(
                        Collections.unmodifiableSortedMap(done), Collections.unmodifiableSortedMap(missed)));
            }
            return open.isEmpty();
        }

        private void take(int number, CancelCounts counts, Throwable failure) {
            if (failure == null) {
                done.put(number, counts);
            } else {
                missed.put(number, (TradingException) failure);
            }
        }
    }
}

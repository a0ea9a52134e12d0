package org.tallystick.terminal.desk;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.tallystick.admin.Definition;
import org.tallystick.admin.InstrumentMove;
import org.tallystick.admin.ShardException;
import org.tallystick.admin.ShardResults;
import org.tallystick.admin.ShardRules;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.ShardFile;
import org.tallystick.terminal.console.ConnectionOptions;

/** Asks all shards at once, for one command. A question runs on its shard's thread, so it may use only the desk that it gets. */
public final class ShardSearch {
    /** How much longer than the shard that has a symbol the others may take to say that they have it too. */
    private static final Duration FOR_DUPLICATES = Duration.ofSeconds(1);

    /** A list waits for a slower shard for this part of the time-out. An election is over by then. */
    private static final int LIST_PART = 5;

    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final Desks desks;
    private final ShardDesks shards;
    private final ConnectionOptions options;
    private final boolean givesGenesis;
    private final Map<String, Integer> bySymbol = new HashMap<>();

    /** The desks whose shard responded to the last request. */
    private final Map<Integer, TerminalSession> ready = new HashMap<>();

    /** A response with the desk that gave it. */
    private record Answer<T>(TerminalSession desk, T value) {}

    ShardSearch(Desks desks, ShardDesks shards, ConnectionOptions options, boolean givesGenesis) {
        this.desks = desks;
        this.shards = shards;
        this.options = options;
        this.givesGenesis = givesGenesis;
    }

    public ShardFile file() {
        return shards.file();
    }

    /** Waits for each shard until the time-out. */
    public <T> ShardAnswers<T> askAll(Function<TerminalSession, T> question) {
        return ask(question, any -> false, Duration.ZERO, false);
    }

    /** For what is only shown: once a shard has responded, the others have a part of the time-out. */
    public <T> ShardAnswers<T> askBriefly(Function<TerminalSession, T> question) {
        return ask(question, any -> true, options.timeout().dividedBy(LIST_PART), false);
    }

    /** Once a shard has what is sought, the others have a moment more; one that was unavailable before has none. */
    public <T> ShardAnswers<T> askUntil(Function<TerminalSession, T> question, Predicate<T> isFound) {
        return ask(question, isFound, FOR_DUPLICATES, true);
    }

    private <T> ShardAnswers<T> ask(
            Function<TerminalSession, T> question, Predicate<T> isEnough, Duration more, boolean skipsSilent) {
        AtomicBoolean isWanted = new AtomicBoolean(true);
        Set<Integer> skipped = new HashSet<>();
        Map<Integer, CompletableFuture<Answer<T>>> open = new TreeMap<>();
        for (int shard : file().numbers()) {
            if (skipsSilent && shards.isSilent(shard)) {
                skipped.add(shard);
            }
            open.put(shard, begin(shard, isWanted::get, question));
        }
        ShardAnswers<T> answers = new ShardAnswers<>();
        long beganNs = System.nanoTime();
        long limitNs = Long.MAX_VALUE;
        try {
            while (!open.isEmpty()) {
                take(open, answers);
                long waitedNs = System.nanoTime() - beganNs;
                if (limitNs == Long.MAX_VALUE
                        && answers.values().values().stream().anyMatch(isEnough)) {
                    // A machine that was slow for one shard is slow for the others.
                    limitNs = Math.min(waitedNs, more.toNanos()) + waitedNs + more.toNanos();
                }
                if (waitedNs > limitNs || limitNs < Long.MAX_VALUE && skipped.containsAll(open.keySet())) {
                    open.keySet()
                            .forEach(shard ->
                                    answers.failures().put(shard, ShardAnswers.late(Duration.ofNanos(waitedNs))));
                    break;
                }
                pause();
            }
        } finally {
            isWanted.set(false);
        }
        return answers;
    }

    private <T> CompletableFuture<Answer<T>> begin(
            int shard, BooleanSupplier isWanted, Function<TerminalSession, T> question) {
        ready.remove(shard);
        Integer chosen = options.shard();
        return shards.ask(
                shard,
                options,
                givesGenesis && (chosen == null || chosen == shard),
                isWanted,
                desk -> new Answer<>(desk, question.apply(desk)));
    }

    /** Moves completed requests from the pending ones to the results. */
    private <T> void take(Map<Integer, CompletableFuture<Answer<T>>> open, ShardAnswers<T> answers) {
        for (int shard : List.copyOf(open.keySet())) {
            if (open.get(shard).isDone()) {
                try {
                    Answer<T> answer = open.remove(shard).join();
                    ready.put(shard, answer.desk);
                    answers.values().put(shard, answer.value);
                } catch (CompletionException e) {
                    desks.checkInterrupt();
                    answers.failures().put(shard, failureOf(e));
                }
            }
        }
    }

    /** Wrong usage is that of the whole command. */
    private static CommandFailure failureOf(CompletionException e) {
        if (e.getCause() instanceof Error error) {
            throw error;
        }
        if (e.getCause() instanceof IllegalArgumentException usage) {
            throw usage;
        }
        return CommandFailure.of((Exception) e.getCause());
    }

    private void pause() {
        desks.checkInterrupt();
        if (desks.poll() == 0) {
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /** Gives each of these shards to a job on this thread, as soon as it responds. Returns those that did not. */
    Map<Integer, CommandFailure> asTheyAnswer(List<Integer> numbers, Consumer<TerminalSession> job) {
        Map<Integer, CompletableFuture<Answer<TerminalSession>>> open = new TreeMap<>();
        ShardAnswers<TerminalSession> answers = new ShardAnswers<>();
        for (int shard : numbers) {
            if (ready.containsKey(shard)) {
                answers.values().put(shard, ready.get(shard));
            } else {
                open.put(shard, begin(shard, () -> true, desk -> desk));
            }
        }
        while (!open.isEmpty() || !answers.values().isEmpty()) {
            if (answers.values().isEmpty()) {
                pause();
            } else {
                job.accept(answers.values().remove(answers.values().firstKey()));
            }
            take(open, answers);
        }
        return answers.failures();
    }

    /** The desk of one shard, for this thread. */
    TerminalSession desk(int shard) {
        if (!file().numbers().contains(shard)) {
            throw new IllegalArgumentException(file().path() + " has no shard " + shard + ", only " + file().numbers());
        }
        CommandFailure failure = asTheyAnswer(List.of(shard), desk -> {}).get(shard);
        if (failure != null) {
            throw failure.saying(ShardAnswers.line(shard, failure));
        }
        return ready.get(shard);
    }

    /** The shard and id of a new instrument. The quote asset may be null. */
    public ShardRules.Placement place(String symbol, String quote) {
        ShardAnswers<NameDirectory> all = askAll(desk -> desk.directory().read(Definition.Kind.INSTRUMENT.lists()));
        try {
            return ShardAnswers.rules(all, options.shard()).place(symbol, quote);
        } catch (ShardException e) {
            if (!e.is(RejectReason.DUPLICATE_ID)) {
                all.requireAll(e.getMessage());
            }
            throw e;
        }
    }

    /** The shard of an instrument, if no other has its new symbol. */
    public int ofRenamed(String symbol, String newSymbol) {
        int shard = options.shard() == null ? ofSymbol(symbol) : options.shard();
        ShardAnswers.rules(askAll(desk -> desk.directory().read(Definition.Kind.ASSET.lists())), null)
                .checkRename(shard, newSymbol);
        return shard;
    }

    /** Prepares the move of an instrument, which needs all shards. */
    public InstrumentMove move(String symbol, int target) {
        ShardAnswers<NameDirectory> all = askAll(desk -> desk.directory().read(Definition.Kind.INSTRUMENT.lists()));
        all.requireAll(symbol + " was not moved.");
        return new InstrumentMove(
                all.values(),
                shard -> writer -> {
                    TerminalSession desk = desk(shard);
                    return desk.request(
                            () -> writer.applyAsLong(desk.session()),
                            () -> "instrument move " + symbol + " --to " + target);
                },
                symbol,
                target);
    }

    /** The shard that has an instrument. */
    public int ofSymbol(String symbol) {
        if (bySymbol.containsKey(symbol)) {
            return bySymbol.get(symbol);
        }
        ShardAnswers<List<String>> symbols = askUntil(ShardSearch::symbols, each -> each.contains(symbol));
        List<Integer> found = symbols.where(each -> each.contains(symbol));
        if (found.size() > 1) {
            throw new CommandFailure(
                    RejectReason.DUPLICATE_ID,
                    symbol + " is on " + ShardResults.named(found)
                            + ". Nothing was sent. Say which with --shard, and see 'tally shards check'.");
        }
        if (found.isEmpty()) {
            symbols.requireAll("No shard that answers has the instrument '" + symbol + "'.");
            throw CommandFailure.unknown(
                    RejectReason.UNKNOWN_INSTRUMENT,
                    "instrument",
                    symbol,
                    symbols.requireAny().values().values().stream()
                            .flatMap(List::stream)
                            .toList());
        }
        bySymbol.put(symbol, found.get(0));
        return found.get(0);
    }

    private static List<String> symbols(TerminalSession desk) {
        return desk.directory().instruments().stream().map(Tradable::symbol).toList();
    }

    /** The one shard that has something whose id each shard gives by itself, such as an alert; empty if none has it. */
    public List<Integer> having(String what, Predicate<TerminalSession> hasIt) {
        ShardAnswers<Boolean> answers = askUntil(hasIt::test, Boolean::booleanValue);
        List<Integer> found = answers.where(Boolean::booleanValue);
        if (found.size() > 1) {
            throw new IllegalArgumentException(
                    "There is " + what + " on " + ShardResults.named(found) + ": say which with --shard");
        }
        if (found.isEmpty()) {
            answers.requireAll("No shard that answers has " + what + ".");
        }
        return found;
    }

    /** An available shard, for a command that turns to others later, or that any shard would reject. */
    public int any() {
        return askUntil(desk -> true, any -> true).requireAny().values().firstKey();
    }

    /**
     * Runs a job on the thread of each shard, until one of them ends or fails. A shard that is unavailable or empty
     * joins later. The other jobs must end by themselves then.
     */
    public void follow(Consumer<TerminalSession> job, Consumer<String> warn) {
        AtomicBoolean isWanted = new AtomicBoolean(true);
        Set<Integer> awaited = ConcurrentHashMap.newKeySet();
        Set<Integer> begun = ConcurrentHashMap.newKeySet();
        Function<TerminalSession, Boolean> work = desk -> {
            begun.add(desk.shard());
            if (awaited.remove(desk.shard())) {
                warn.accept("shard " + desk.shard() + " is back");
            }
            job.accept(desk);
            return true;
        };
        Map<Integer, CompletableFuture<Answer<Boolean>>> open = new TreeMap<>();
        ShardAnswers<Boolean> ends = new ShardAnswers<>();
        try {
            for (long triedNs = System.nanoTime() - RETRY_NS; ends.values().isEmpty(); pause()) {
                if (System.nanoTime() - triedNs >= RETRY_NS) {
                    triedNs = System.nanoTime();
                    file().numbers()
                            .forEach(shard -> open.computeIfAbsent(shard, any -> begin(shard, isWanted::get, work)));
                }
                take(open, ends);
                ends.failures().forEach((shard, failure) -> {
                    if (begun.contains(shard) || !failure.isUnavailable() && !failure.is(RejectReason.NO_GENESIS)) {
                        throw failure.saying(ShardAnswers.line(shard, failure));
                    }
                    if (awaited.add(shard)) {
                        warn.accept(ShardAnswers.line(shard, failure));
                    }
                });
                ends.failures().clear();
            }
        } finally {
            isWanted.set(false);
        }
    }
}

package org.tallystick.terminal.desk;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.admin.ShardException;
import org.tallystick.admin.ShardResults;
import org.tallystick.admin.ShardRules;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.types.RejectReason;

/**
 * The shards' responses to one request, by shard number.
 *
 * @param failures of the shards that are unavailable, are empty or rejected the request
 */
public record ShardAnswers<T>(SortedMap<Integer, T> values, SortedMap<Integer, CommandFailure> failures) {
    ShardAnswers() {
        this(new TreeMap<>(), new TreeMap<>());
    }

    /** The shards with such an result. */
    public List<Integer> where(Predicate<T> isMeant) {
        return values.entrySet().stream()
                .filter(each -> isMeant.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Ends the command unless each shard has responded, or is empty and so has nothing to say. */
    public void requireAll(String lead) {
        SortedMap<Integer, CommandFailure> unknown = unknown();
        if (!unknown.isEmpty()) {
            throw values.isEmpty() && isSame(failures) ? failures.get(failures.firstKey()) : together(lead, unknown);
        }
    }

    /** Ends the command if this shard has not responded. */
    void requireFrom(int shard) {
        if (failures.containsKey(shard)) {
            throw failures.get(shard).saying(line(shard, failures.get(shard)));
        }
    }

    /** Ends the command if no shard has responded. */
    public ShardAnswers<T> requireAny() {
        if (values.isEmpty()) {
            throw isSame(failures) ? failures.get(failures.firstKey()) : together("", failures);
        }
        return this;
    }

    /** Whether the exchange as a whole rejects the request, so that there is nothing to say about shards. */
    static boolean isSame(Map<Integer, CommandFailure> failures) {
        return failures.values().stream().noneMatch(CommandFailure::isUnavailable)
                && failures.values().stream()
                                .map(Throwable::getMessage)
                                .distinct()
                                .count()
                        == 1;
    }

    /** One failure with a line for each shard. */
    static CommandFailure together(String lead, SortedMap<Integer, CommandFailure> failures) {
        CommandFailure gravest = failures.get(results(failures).decisiveShard());
        String lines = failures.entrySet().stream()
                .map(each -> line(each.getKey(), each.getValue()))
                .collect(Collectors.joining("\n"));
        return gravest.saying(lead.isEmpty() ? lines : lead + "\n" + lines);
    }

    /** Why a shard gave no response. */
    public static String line(int shard, CommandFailure failure) {
        return "shard " + shard + (failure.isUnavailable() ? " is unavailable: " : ": ") + failure.getMessage();
    }

    static ShardResults<Void> results(Map<Integer, CommandFailure> failures) {
        ShardResults<Void> results = new ShardResults<>();
        failures.forEach((shard, it) -> results.failures().put(shard, new ShardException(it.code(), it.getMessage())));
        return results;
    }

    /** An empty shard is known to have nothing. */
    static ShardRules rules(ShardAnswers<NameDirectory> known, Integer chosen) {
        Map<Integer, NameDirectory> all = new TreeMap<>(known.values);
        known.failures.keySet().forEach(shard -> all.put(shard, new NameDirectory()));
        return new ShardRules(all, known.unknown().keySet(), chosen);
    }

    private SortedMap<Integer, CommandFailure> unknown() {
        SortedMap<Integer, CommandFailure> unknown = new TreeMap<>(failures);
        unknown.values().removeIf(failure -> failure.is(RejectReason.NO_GENESIS));
        return unknown;
    }

    static CommandFailure late(Duration waited) {
        return CommandFailure.unavailable(
                "it did not answer while the others did, within " + waited.toMillis() + " ms");
    }
}

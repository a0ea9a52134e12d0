package org.tallystick.admin;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tallystick.codecs.types.RejectReason;

/**
 * The result of a command on each shard. Shards share no transaction, so a command can succeed on only some.
 *
 * @param done     the responses of the shards that succeeded, by shard number
 * @param failures the failures of the other shards, by shard number
 * @param <T>      the type of a response
 */
public record ShardResults<T>(SortedMap<Integer, T> done, SortedMap<Integer, ShardException> failures) {
    /** The JSON keys whose values are added up when the shards' responses are merged. */
    public static final Set<String> COUNTS =
            Set.of("cancelled", "found", "tooLate", "removed", "kept", "earlierEntries");

    /** Creates empty results. */
    public ShardResults() {
        this(new TreeMap<>(), new TreeMap<>());
    }

    /** Returns shard numbers as text for a message, such as "shard 1" or "shards 0, 1". */
    public static String named(Collection<Integer> shards) {
        return shards.stream()
                .map(String::valueOf)
                .collect(Collectors.joining(", ", shards.size() == 1 ? "shard " : "shards ", ""));
    }

    /**
     * {@return the numbers of the shards that missed the command} These are the failed shards, except those that were
     * skipped because of another shard, or that merely lack the named order, session or market maker protection.
     */
    public List<Integer> missed() {
        return failures.entrySet().stream()
                .filter(each -> !each.getValue().code().equals(ShardException.SKIPPED)
                        && !each.getValue().is(RejectReason.UNKNOWN_SESSION)
                        && !each.getValue().is(RejectReason.UNKNOWN_MMP)
                        && !each.getValue().is(RejectReason.UNKNOWN_ORDER))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * {@return whether at least one shard succeeded, and none {@linkplain #missed missed} the command} If not, fix the
     * cause and repeat the command.
     */
    public boolean isComplete() {
        return !done.isEmpty() && missed().isEmpty();
    }

    /**
     * {@return the number of the shard whose failure matters most} An unknown outcome ranks first, then a rejection,
     * then an unavailable shard, then a skipped one.
     *
     * @throws java.util.NoSuchElementException if no shard failed
     */
    public int decisiveShard() {
        return Collections.min(failures.keySet(), Comparator.comparingInt(shard -> switch (failures.get(shard)
                .code()) {
            case ShardException.OUTCOME_UNKNOWN -> 0;
            case ShardException.UNAVAILABLE -> 2;
            case ShardException.SKIPPED -> 3;
            default -> 1;
        }));
    }

    /**
     * {@return the response of the lowest-numbered shard that succeeded}
     *
     * @throws ShardException unless the result is {@linkplain #isComplete complete}
     */
    public T orThrow() {
        if (isComplete()) {
            return done.get(done.firstKey());
        }
        ShardException cause = failures.get(decisiveShard());
        throw new ShardException(
                cause.code(),
                (done.isEmpty() ? "" : "done only on " + named(done.keySet()) + ": ") + cause.getMessage());
    }
}

package org.tallystick.terminal.desk;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.tallystick.admin.ShardException;
import org.tallystick.admin.ShardResults;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.codecs.types.RejectReason;

/** Collects what a command prints for each shard, and merges it. */
final class MergedOutput {
    private final boolean isList;
    private final boolean isShared;
    private final boolean skipsEmpty;
    private final SortedMap<Integer, JsonFields> objects = new TreeMap<>();
    private final SortedMap<Integer, List<String>> texts = new TreeMap<>();
    private final Map<String, Table> tables = new LinkedHashMap<>();
    private final SortedMap<Integer, CommandFailure> failures = new TreeMap<>();
    private final Set<Integer> done = new TreeSet<>();

    /** A table of each shard, with the sentence for no rows and the columns that begin at the left. */
    private record Table(String none, List<String> left, SortedMap<Integer, TextTable> parts) {}

    MergedOutput(ShardScope.Mode mode) {
        isShared = mode == ShardScope.Mode.SHARED_LIST;
        isList = isShared || mode == ShardScope.Mode.LIST;
        skipsEmpty = isList || mode == ShardScope.Mode.CLEAN_UP;
    }

    void add(int shard, JsonFields json) {
        objects.put(shard, json);
    }

    void add(int shard, String text) {
        texts.computeIfAbsent(shard, any -> new ArrayList<>()).add(text);
    }

    /** Tables with the same sentence for no rows are parts of one. */
    void add(int shard, TextTable table, String none, List<String> left) {
        tables.computeIfAbsent(none, any -> new Table(none, left, new TreeMap<>()))
                .parts
                .put(shard, table);
    }

    void fail(int shard, CommandFailure failure) {
        failures.put(shard, failure);
    }

    /** The command has run on a shard. */
    void end(int shard) {
        if (!failures.containsKey(shard)) {
            done.add(shard);
        }
    }

    boolean hasDoneAny() {
        return !done.isEmpty();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Table table : tables.values()) {
            TextTable all = TextTable.merged(table.parts, isShared);
            if (!all.isEmpty()) {
                lines.addAll(lines.isEmpty() ? List.of() : List.of(""));
                lines.addAll(all.lines(
                        Stream.concat(table.left.stream(), Stream.of("shards")).toArray(String[]::new)));
            } else if (!table.none.isEmpty()) {
                lines.add(table.none);
            }
        }
        texts.forEach((shard, own) -> own.stream()
                .flatMap(String::lines)
                .forEach(line ->
                        lines.addAll(Wording.wrapped(line.startsWith(" ") ? line : "shard " + shard + ": " + line))));
        return lines;
    }

    /** Whether a shard has responded in JSON. */
    boolean hasJson() {
        return !objects.isEmpty();
    }

    /** The keys of one cluster's result: lists joined, counts added, and the rest as the first shard has it. */
    JsonFields json() {
        JsonFields all = new JsonFields();
        objects.values().stream()
                .flatMap(each -> each.names().stream())
                .distinct()
                .forEach(name -> all.put(name, merged(name)));
        if (isList) {
            return all.put("shardsAway", unavailable());
        }
        Set<Integer> shards = new TreeSet<>(done);
        shards.addAll(failures.keySet());
        return all.each("shards", shards, this::answerOf);
    }

    private JsonFields answerOf(int shard) {
        JsonFields own = objects.getOrDefault(shard, new JsonFields()).copy().put("shard", shard);
        CommandFailure failure = failures.get(shard);
        return failure == null || hasDoneAny() && !missed().contains(shard)
                ? own
                : own.error(failure.code(), failure.getMessage());
    }

    private Object merged(String name) {
        SortedMap<Integer, Object> values = new TreeMap<>();
        objects.forEach((shard, json) -> {
            if (json.names().contains(name)) {
                values.put(shard, json.get(name));
            }
        });
        Object first = values.get(values.firstKey());
        if (ShardResults.COUNTS.contains(name) && first instanceof Number) {
            long sum = values.values().stream()
                    .mapToLong(each -> ((Number) each).longValue())
                    .sum();
            return first instanceof Integer ? (Object) Math.toIntExact(sum) : (Object) sum;
        }
        return first instanceof List<?> ? joined(values) : first;
    }

    private List<Object> joined(SortedMap<Integer, Object> lists) {
        List<Object> all = new ArrayList<>();
        Map<String, List<Integer>> holders = new LinkedHashMap<>();
        lists.forEach((shard, list) -> ((List<?>) list).forEach(entry -> {
            if (entry instanceof JsonFields json && !isShared) {
                all.add(json.copy().put("shard", shard));
                return;
            }
            List<Integer> shards = holders.computeIfAbsent(String.valueOf(entry), any -> new ArrayList<>());
            if (shards.isEmpty()) {
                all.add(entry instanceof JsonFields json ? json.copy().put("shards", shards) : entry);
            }
            shards.add(shard);
        }));
        return all;
    }

    private List<Integer> unavailable() {
        return failures.keySet().stream()
                .filter(shard -> failures.get(shard).isUnavailable())
                .toList();
    }

    /** The unavailable shards of a list that every shard has. */
    List<String> warnings() {
        return isList && failure() == null
                ? unavailable().stream()
                        .map(shard -> ShardAnswers.line(shard, failures.get(shard)))
                        .toList()
                : List.of();
    }

    /** Null where the command has done its job. */
    CommandFailure failure() {
        SortedMap<Integer, CommandFailure> reported = new TreeMap<>(failures);
        reported.keySet().retainAll(missed());
        if (done.isEmpty()) {
            SortedMap<Integer, CommandFailure> causes = reported.isEmpty() ? failures : reported;
            boolean isOfAll = failures.values().stream().allMatch(each -> ShardException.SKIPPED.equals(each.code()))
                    || causes.size() + skipped().size() == failures.size();
            if (ShardAnswers.isSame(causes) && isOfAll) {
                return causes.get(causes.firstKey());
            }
            return ShardAnswers.together(
                    skipped().stream().findFirst().map(Throwable::getMessage).orElse(""), causes);
        }
        if (isShared ? reported.values().stream().allMatch(CommandFailure::isUnavailable) : reported.isEmpty()) {
            return null;
        }
        return ShardAnswers.together(
                isList
                        ? "The list is not complete. Repeat it when the cause is fixed, or ask one shard with --shard."
                        : "NOT done on " + ShardResults.named(reported.keySet())
                                + ". It is done on the others; repeat it when the cause is fixed.",
                reported);
    }

    private List<CommandFailure> skipped() {
        return failures.values().stream()
                .filter(each -> ShardException.SKIPPED.equals(each.code()))
                .toList();
    }

    private List<Integer> missed() {
        return ShardAnswers.results(failures).missed().stream()
                .filter(shard -> !skipsEmpty || !failures.get(shard).is(RejectReason.NO_GENESIS))
                .toList();
    }
}

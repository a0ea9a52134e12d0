package org.tallystick.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.base.Phrases;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.TraderStatus;

/** Finds where shards differ in rules version, definitions, keys, API tokens, trading blocks and freezes. */
public final class ShardDifferences {
    private static final String MISSING = "missing";

    private final SortedMap<Integer, ShardState> shards;
    private final Map<ShardState, Map<String, Definition>> definitions = new HashMap<>();
    private final Map<String, String> owners = new HashMap<>();
    private final List<Difference> found = new ArrayList<>();

    /**
     * One difference between shards.
     *
     * @param kind   what differs: "rules", "participant", "account", "asset", "symbol", "key", "token", "block" or
     *               "freeze"
     * @param name   the name of what differs; null for the rules
     * @param shards the numbers of the shards concerned
     * @param text   a description for people
     * @param mend   the terminal command that fixes the difference, or null
     * @param advice further advice for the operator, or null
     */
    public record Difference(String kind, String name, List<Integer> shards, String text, String mend, String advice) {}

    private ShardDifferences(SortedMap<Integer, ShardState> shards) {
        this.shards = shards;
        for (ShardState state : shards.values()) {
            state.names
                    .accountsByOwner()
                    .forEach((name, it) -> owners.put(name, state.names.participantName(it.participantId())));
        }
    }

    /**
     * Returns the differences among shards, in the order in which to fix them; empty if the shards agree.
     *
     * @param shards  the state of each shard, by number
     * @param nodesOf returns the command-line options that select a shard's nodes, such as {@code --shard 1}
     */
    public static List<Difference> among(SortedMap<Integer, ShardState> shards, IntFunction<String> nodesOf) {
        ShardDifferences all = new ShardDifferences(shards);
        all.compareRules(nodesOf);
        Stream.of(Definition.Kind.PARTICIPANT, Definition.Kind.ACCOUNT, Definition.Kind.ASSET)
                .forEach(all::compare);
        all.compareKeys();
        all.compareTokens();
        all.compareBlocks();
        all.compareFreezes();
        return all.found;
    }

    /** A word as a shell takes it. */
    private static String quoted(Object word) {
        return Phrases.quoted(word.toString());
    }

    private void compareRules(IntFunction<String> nodesOf) {
        int newest = shards.values().stream()
                .mapToInt(state -> state.rulesVersion)
                .max()
                .orElse(0);
        shards.forEach((shard, state) -> {
            if (state.rulesVersion > 0 && state.rulesVersion < newest) {
                found.add(new Difference(
                        "rules",
                        null,
                        List.of(shard),
                        "shard " + shard + " follows version " + state.rulesVersion + " of the rules, another version "
                                + newest,
                        "tally cluster upgrade " + nodesOf.apply(shard),
                        null));
            }
        });
    }

    /** Each name that any shard has, with what each shard has under it. */
    private <K, V> Map<K, SortedMap<Integer, V>> byName(Function<ShardState, Map<K, V>> part) {
        Map<K, SortedMap<Integer, V>> all = new LinkedHashMap<>();
        shards.forEach((shard, state) -> part.apply(state)
                .forEach((name, value) ->
                        all.computeIfAbsent(name, any -> new TreeMap<>()).put(shard, value)));
        return all;
    }

    /** The shards by the words for what they have; a single entry if they agree. */
    private <V> Map<String, List<Integer>> versions(Map<Integer, V> values, Function<V, String> words, String none) {
        return shards.keySet().stream()
                .collect(Collectors.groupingBy(
                        shard -> values.containsKey(shard) ? words.apply(values.get(shard)) : none,
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    private void add(String kind, String name, Map<String, List<Integer>> versions, String mend, String advice) {
        String text = versions.entrySet().stream()
                .map(each -> each.getKey() + " on " + ShardResults.named(each.getValue()))
                .collect(Collectors.joining("; ", kind + " " + name + ": ", ""));
        found.add(new Difference(
                kind, name, versions.getOrDefault(MISSING, List.copyOf(shards.keySet())), text, mend, advice));
    }

    private void compare(Definition.Kind kind) {
        shards.values().forEach(state -> definitions.put(state, kind.in(state.names)));
        byName(definitions::get).entrySet().stream()
                .sorted(Comparator.comparingInt(each -> first(each.getValue()).id()))
                .forEach(each -> {
                    if (each.getValue().values().stream().anyMatch(it -> it.kind() == Definition.Kind.INSTRUMENT)) {
                        compareSymbol(each.getKey(), each.getValue());
                    } else {
                        compare(kind, each.getKey(), each.getValue());
                    }
                });
    }

    private void compareSymbol(String symbol, SortedMap<Integer, Definition> holders) {
        if (holders.size() > 1) {
            int last = holders.keySet().stream()
                    .filter(shard -> holders.get(shard).kind() == Definition.Kind.INSTRUMENT)
                    .reduce((earlier, later) -> later)
                    .orElseThrow();
            List<Integer> numbers = List.copyOf(holders.keySet());
            found.add(new Difference(
                    "symbol",
                    symbol,
                    numbers,
                    "the symbol " + symbol + " is on " + ShardResults.named(numbers),
                    "tally instrument halt " + quoted(symbol) + " --shard " + last,
                    "Then rename or delist one of them, with --shard."));
        }
    }

    private void compare(Definition.Kind kind, String name, SortedMap<Integer, Definition> holders) {
        Map<String, List<Integer>> versions = versions(
                holders,
                it -> "number " + it.id() + (it.attributes().isEmpty() ? "" : " (" + it.attributes() + ")"),
                MISSING);
        Definition any = first(holders);
        boolean areEqual = holders.values().stream().allMatch(any::equals);
        // A shard makes an anonymous account when it first needs it.
        if (versions.size() == 1
                || areEqual && kind == Definition.Kind.ACCOUNT && NameDirectory.ANONYMOUS.equals(label(name))) {
            return;
        }
        boolean isFree = versions.getOrDefault(MISSING, List.of()).stream()
                .flatMap(shard -> definitions.get(shards.get(shard)).values().stream())
                .noneMatch(other -> other.id() == any.id());
        if (areEqual && isFree) {
            add(word(kind), name, versions, "tally " + definition(kind, name, any), null);
        } else {
            add(
                    word(kind),
                    name,
                    versions,
                    null,
                    (areEqual ? "Its number is taken there. " : "")
                            + (kind == Definition.Kind.ASSET
                                    ? "An asset cannot be changed: add it on all shards under a new name, and stop using this one."
                                    : "An id cannot be changed: close it, and add it again. For roles and lists, see 'tally participant roles', 'represent' and 'unrepresent'."));
        }
    }

    private String definition(Definition.Kind kind, String name, Definition it) {
        return switch (kind) {
            case PARTICIPANT ->
                Stream.of(it.attributes().split(" "))
                        .map(ShardDifferences::quoted)
                        .collect(Collectors.joining(" ", "participant add " + quoted(name) + " ", " --no-account"));
            case ACCOUNT -> "account add " + quoted(label(name)) + " --participant " + quoted(owners.get(name));
            default -> "money asset " + quoted(name) + " " + it.attributes().split(" ")[0];
        };
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private String label(String account) {
        return account.substring(owners.get(account).length() + 1);
    }

    private void compareKeys() {
        byName(state -> state.keys).forEach((hex, holders) -> {
            Map<String, List<Integer>> versions = versions(
                    holders,
                    it -> it.isRevoked()
                            ? "revoked"
                            : "live for " + it.participant() + "/" + it.client() + " (" + roles(it.roles()) + ")",
                    MISSING);
            KeyTable.Entry key = first(holders);
            boolean isOnlyMissing = versions.size() == 2 && versions.containsKey(MISSING) && !key.isRevoked();
            if (versions.size() > 1) {
                add(
                        "key",
                        key.publicKey().fingerprint(),
                        versions,
                        isOnlyMissing
                                ? "tally keys register " + hex + " --participant " + quoted(key.participant())
                                        + " --client " + quoted(key.client()) + " --roles " + roles(key.roles())
                                : "tally keys revoke " + hex,
                        null);
            }
        });
    }

    private void compareTokens() {
        byName(state -> state.tokens).forEach((id, holders) -> {
            Map<String, List<Integer>> versions = versions(
                    holders,
                    it -> it.isRevoked() ? "revoked" : "live for " + it.participant() + " (" + roles(it.roles()) + ")",
                    MISSING);
            boolean isLiveAnywhere = holders.values().stream().anyMatch(it -> !it.isRevoked());
            if (versions.size() > 1 && isLiveAnywhere) {
                boolean isOnlyMissing = versions.size() == 2 && versions.containsKey(MISSING);
                add(
                        "token",
                        id,
                        versions,
                        isOnlyMissing ? "tally gateway token sync" : "tally gateway token revoke " + id,
                        null);
            }
        });
    }

    private static String roles(Collection<KeyRole> roles) {
        return roles.stream().sorted().map(KeyRole::toString).collect(Collectors.joining(","));
    }

    private void compareBlocks() {
        byName(state -> state.blocks).forEach((owner, holders) -> {
            Map<String, List<Integer>> versions = versions(holders, ShardDifferences::word, "active");
            String words = quoted(owner.get(0)) + (owner.size() == 1 ? "" : " --account " + quoted(owner.get(1)));
            if (versions.size() > 1) {
                add(
                        "block",
                        String.join("/", owner),
                        versions,
                        "tally participant " + (holders.containsValue(TraderStatus.KILLED) ? "kill " : "block ")
                                + words,
                        "If it was to be released: tally participant release " + words);
            }
        });
    }

    private void compareFreezes() {
        byName(state -> state.freezes).forEach((owner, holders) -> {
            Map<String, List<Integer>> versions = versions(holders, word -> word, "not frozen");
            String words =
                    quoted(owner.get(0)) + (owner.size() == 1 ? "" : " --account " + quoted(String.join("/", owner)));
            if (versions.size() > 1) {
                add(
                        "freeze",
                        String.join("/", owner),
                        versions,
                        "tally money freeze " + words,
                        "If it was to be released: tally money unfreeze " + words);
            }
        });
    }

    private static <V> V first(SortedMap<Integer, V> values) {
        return values.get(values.firstKey());
    }
}

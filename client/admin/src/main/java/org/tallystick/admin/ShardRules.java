package org.tallystick.admin;

import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.admin.Definition.Kind;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.RejectReason;

/**
 * Decides which shard gets a new instrument, and which id a definition gets. This class does no I/O: the caller reads
 * the shards' directories, and creates one instance for each command. Not thread-safe.
 */
public final class ShardRules {
    private final SortedMap<Integer, NameDirectory> shards;
    private final SortedSet<Integer> unavailable;
    private final Integer chosen;

    /** The ids that this command has assigned, by kind and name. The directories do not show them yet. */
    private final Map<String, Integer> assigned = new HashMap<>();

    /**
     * The shard and id of a new instrument.
     *
     * @param reason why the shard was chosen, as a clause to follow the shard's name, such as ", which has the fewest
     *               instruments"; may be empty
     */
    public record Placement(int shard, int id, String reason) {}

    /** A definition's id, and the shard's response; the response is null if the shard already had the definition. */
    public record Defined(int id, RequestOutcome outcome) {
        /** {@return whether the definition was sent} The {@link #outcome} may still be a rejection. */
        public boolean isNew() {
            return outcome != null;
        }
    }

    /**
     * Creates the rules for one command, from what is known of the shards.
     *
     * @param shards      the directory of each shard, by number
     * @param unavailable the shards that were not read for this command. Such a shard's directory may be absent or
     *                    stale, and so can show that a name is taken, but never that a name is free
     * @param chosen      the only shard that the user wants to change, or null
     * @throws IllegalArgumentException if the chosen shard does not exist
     */
    public ShardRules(Map<Integer, NameDirectory> shards, Collection<Integer> unavailable, Integer chosen) {
        this.shards = new TreeMap<>(shards);
        this.unavailable = new TreeSet<>(unavailable);
        this.chosen = chosen;
        unavailable.forEach(shard -> this.shards.putIfAbsent(shard, new NameDirectory()));
        if (chosen != null && !this.shards.containsKey(chosen)) {
            throw new IllegalArgumentException(
                    "The exchange has no shard " + chosen + ", only " + this.shards.keySet());
        }
    }

    /**
     * Chooses the shard and id of a new instrument. Unless the user chose a shard, the instrument goes to the shard
     * with the fewest instruments, preferring shards that already clear an instrument in the quote asset. The successor
     * of an expired derivative stays on that derivative's shard. The id is free on all shards, if the capacity limit
     * allows.
     *
     * @param symbol the instrument's symbol
     * @param quote  the symbol of the quote asset; null if the instrument is not cleared
     * @throws ShardException if the symbol is taken on any shard, or a shard is unavailable and so may have the symbol
     */
    public Placement place(String symbol, String quote) {
        List<Integer> holders = where(shard -> shard.instruments().get(symbol) != null);
        if (holders.size() == 1 && shards.get(holders.get(0)).givesWay(symbol)) {
            int holder = holders.get(0);
            if (chosen != null && chosen != holder) {
                throw duplicate(
                        symbol + " has expired on shard " + holder + ". Delist it before you list it on another.");
            }
            return new Placement(
                    holder, freeId(holder, Definition.instrument(symbol, 0)), ", in place of the expired one");
        }
        if (!holders.isEmpty()) {
            throw duplicate(symbol + " already exists, on " + ShardResults.named(holders) + ".");
        }
        if (!where(shard -> shard.assets().get(symbol) != null).isEmpty()) {
            throw duplicate(symbol + " is an asset, and no instrument may have its symbol.");
        }
        if (!unavailable.isEmpty()) {
            throw new ShardException(
                    ShardException.UNAVAILABLE,
                    symbol + " was not added, because a shard that cannot be asked may have that symbol.");
        }
        // Margin, the insurance fund and the traders' money belong to one shard.
        List<Integer> sharing = where(shard -> shard.instruments().all().stream()
                .map(each -> shard.quoteAsset(each.id()))
                .anyMatch(asset -> asset != null && asset.symbol().equals(quote)));
        int shard = Objects.requireNonNullElse(
                chosen,
                Collections.min(
                        sharing.isEmpty() ? shards.keySet() : sharing,
                        Comparator.comparingInt(
                                each -> shards.get(each).instruments().names().size())));
        String reason = sharing.isEmpty()
                ? ", which has the fewest instruments"
                : ", where other instruments use the money in " + quote;
        return new Placement(shard, freeId(shard, Definition.instrument(symbol, 0)), chosen == null ? reason : "");
    }

    /**
     * Checks that an instrument on the given shard may take a new symbol, as far as the other shards are concerned.
     *
     * @throws ShardException if another shard has the symbol, or any shard is unavailable
     */
    public void checkRename(int shard, String symbol) {
        List<Integer> others = where(each -> Kind.INSTRUMENT.in(each).containsKey(symbol)).stream()
                .filter(each -> each != shard)
                .toList();
        if (!others.isEmpty()) {
            throw duplicate(symbol + " already exists, on " + ShardResults.named(others) + ".");
        }
        if (!unavailable.isEmpty()) {
            throw new ShardException(
                    ShardException.UNAVAILABLE,
                    "Nothing was renamed, because a shard that cannot be asked may have the symbol " + symbol + ".");
        }
    }

    private List<Integer> where(Predicate<NameDirectory> test) {
        return shards.keySet().stream()
                .filter(shard -> test.test(shards.get(shard)))
                .toList();
    }

    /** Returns whether a shard has a definition's name. For an instrument, an expired derivative does not count. */
    public boolean has(int shard, Definition wanted) {
        return wanted.kind().in(shards.get(shard)).containsKey(wanted.name()) && !givesWay(shards.get(shard), wanted);
    }

    private static boolean givesWay(NameDirectory shard, Definition wanted) {
        return wanted.kind() == Kind.INSTRUMENT && shard.givesWay(wanted.name());
    }

    /**
     * Returns the id that a definition has or should get on a shard. A new name goes to the first shard before the
     * others, so that two callers never give one id to two names.
     *
     * @throws ShardException if the name or id conflicts with a shard's definitions, or the first shard must get the
     *     name first
     */
    public int idOn(int shard, Definition wanted) {
        int id = commonId(wanted);
        if (id == 0) {
            int first = shards.firstKey();
            if (unavailable.contains(first) || shard != first && chosen == null) {
                throw new ShardException(
                        ShardException.SKIPPED,
                        wanted.name() + " was not added: shard " + first + " assigns the ids, and must have it first.");
            }
            return freeId(shard, wanted);
        }
        for (Definition other : wanted.kind().in(shards.get(shard)).values()) {
            if (other.id() == id && !other.name().equals(wanted.name())) {
                throw duplicate(wanted.name() + " has the id " + id + " on other shards, but here " + other.name()
                        + " has it. See 'tally shards check'.");
            }
        }
        return id;
    }

    /**
     * Sends a definition to a shard, unless the shard has the name. Tries another id if another caller takes the first.
     *
     * @param shard  the shard's number
     * @param wanted the definition
     * @param send   sends the definition with the given id, and waits for the outcome
     * @param reread reads the shard's directory again
     * @return the id and the last outcome, which the caller must check for a rejection
     * @throws ShardException if {@link #idOn} finds no id
     */
    public Defined define(
            int shard, Definition wanted, IntFunction<RequestOutcome> send, Supplier<NameDirectory> reread) {
        int tried = 0;
        while (true) {
            int id = idOn(shard, wanted);
            if (has(shard, wanted)) {
                return new Defined(id, null);
            }
            RequestOutcome outcome = send.apply(id);
            if (outcome.status() == RequestOutcome.Status.APPLIED) {
                assigned.put(wanted.kind() + wanted.name(), id);
            }
            if (id == tried
                    || outcome.reason() != RejectReason.DUPLICATE_ID && outcome.reason() != RejectReason.ID_RETIRED) {
                return new Defined(id, outcome);
            }
            tried = id;
            shards.put(shard, reread.get());
        }
    }

    /** 0 for a new name. */
    private int commonId(Definition wanted) {
        int id = assigned.getOrDefault(wanted.kind() + wanted.name(), 0);
        for (Map.Entry<Integer, NameDirectory> shard : shards.entrySet()) {
            Definition there = wanted.kind().in(shard.getValue()).get(wanted.name());
            if (there == null || givesWay(shard.getValue(), wanted)) {
                continue;
            }
            String exists =
                    wanted.name() + " already exists" + (shards.size() == 1 ? "" : " on shard " + shard.getKey());
            if (!there.attributes().equals(wanted.attributes())) {
                throw duplicate(exists
                        + (there.kind() == Kind.INSTRUMENT
                                ? ", as an instrument."
                                : ", with " + there.attributes() + "."));
            }
            if (id != 0 && id != there.id()) {
                throw duplicate(exists + " with the id " + there.id() + ", and elsewhere with " + id
                        + ". See 'tally shards check'.");
            }
            id = there.id();
            if (wanted.kind() == Kind.ASSET && wanted.id() != 0 && wanted.id() != id) {
                throw duplicate(exists + ", with the id " + id + ".");
            }
        }
        return id;
    }

    int freeId(int shard, Definition wanted) {
        BitSet taken = taken(wanted.kind(), shards.values());
        if (wanted.kind() != Kind.ASSET || wanted.id() == 0) {
            shards.values()
                    .forEach(each -> taken.set(0, Math.max(0, wanted.kind().nextId(each.nextIds()))));
        }
        boolean isSparse = shards.get(shard).rules().has(Rules.Feature.CHANGES);
        if (wanted.kind() == Kind.INSTRUMENT) {
            int id = taken.nextClearBit(Math.max(1, wanted.id()));
            return isSparse || id <= shards.get(shard).maxInstruments()
                    ? id
                    : taken(Kind.INSTRUMENT, List.of(shards.get(shard))).nextClearBit(1);
        }
        if (wanted.id() > 0 && !taken.get(wanted.id())) {
            return wanted.id();
        }
        if (wanted.kind() != Kind.ASSET) {
            return taken.nextClearBit(1);
        }
        if (wanted.id() > 0) {
            throw duplicate("An instrument or an asset has the id " + wanted.id() + ".");
        }
        // Shards may have different capacity limits, and an asset must fit all of them.
        int limit = shards.values().stream()
                .mapToInt(NameDirectory::maxInstruments)
                .min()
                .orElseThrow();
        // That of an unavailable shard is unknown, but the ids of earlier assets have fitted it.
        int proven = shards.get(shard).assets().all().stream()
                .mapToInt(Asset::id)
                .max()
                .orElse(0);
        int below = unavailable.isEmpty() ? 0 : taken.previousClearBit(Math.min(limit, proven));
        int id = below > 0 ? below : taken.previousClearBit(limit);
        if (id < 1 && !isSparse) {
            throw new ShardException(RejectReason.BOUND_REACHED.name(), "No id for an asset is free on all shards.");
        }
        return id < 1 ? taken.nextClearBit(1) : id;
    }

    private static BitSet taken(Kind kind, Collection<NameDirectory> directories) {
        BitSet taken = new BitSet();
        directories.forEach(shard -> kind.in(shard).values().forEach(each -> taken.set(each.id())));
        return taken;
    }

    private static ShardException duplicate(String message) {
        return new ShardException(RejectReason.DUPLICATE_ID.name(), message);
    }
}

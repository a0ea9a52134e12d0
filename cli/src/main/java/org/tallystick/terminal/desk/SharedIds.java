package org.tallystick.terminal.desk;

import java.util.BitSet;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.ExitCodes;

/**
 * Gives a participant, an account or an asset the same id on all shards. A new one is defined on the first shard before the
 * others. So two terminals never give one id to two names, whichever shards are away; an id cannot be changed later.
 */
public final class SharedIds {
    /** The terms of an instrument among the assets, with which it shares ids and symbols. */
    public static final String INSTRUMENT = "instrument";

    /** What has the same id on all shards. */
    public enum Kind {
        PARTICIPANT,
        ACCOUNT,
        ASSET;

        /** All of a shard, in the order of its lists. An account's name is OWNER/NAME. */
        public Map<String, Defined> read(DeskDirectory directory) {
            Map<String, Defined> all = new LinkedHashMap<>();
            if (this == PARTICIPANT) {
                List<NameDirectory.Participant> firms = directory.participants();
                Map<Integer, String> names =
                        firms.stream().collect(Collectors.toMap(NameDirectory.Participant::id, NameDirectory.Participant::name));
                for (NameDirectory.Participant firm : firms) {
                    List<String> represented = firm.represented().stream()
                            .map(id -> names.getOrDefault(id, id.toString()))
                            .toList();
                    all.put(firm.name(), new Defined(firm.id(), termsOf(firm, represented)));
                }
            } else if (this == ACCOUNT) {
                directory.accountsByOwner().forEach((name, account) -> all.put(name, new Defined(account.id(), "")));
            } else {
                directory.instruments().forEach(each -> all.put(each.symbol(), new Defined(each.id(), INSTRUMENT)));
                directory
                        .assets()
                        .forEach(each -> all.put(each.symbol(), new Defined(each.id(), termsOf(each.decimals()))));
            }
            return all;
        }
    }

    /** What a name stands for on one shard. Equal terms are equal texts. */
    public record Defined(int id, String terms) {}

    /** The id of a definition, and whether the shard has got it now. */
    public record Added(int id, boolean isNew) {}

    private final SortedMap<Integer, Map<Kind, Map<String, Defined>>> known;
    private final int firstShard;
    private final boolean isForOneShard;

    SharedIds(SortedMap<Integer, Map<Kind, Map<String, Defined>>> known, int firstShard, boolean isForOneShard) {
        this.known = known;
        this.firstShard = firstShard;
        this.isForOneShard = isForOneShard;
    }

    /** The terms of a participant, as the options of {@code participant add}. */
    public static String termsOf(NameDirectory.Participant firm, List<String> represented) {
        return "--roles " + String.join(",", firm.roleNames())
                + (represented.isEmpty()
                        ? ""
                        : represented.stream()
                                .distinct()
                                .sorted()
                                .collect(Collectors.joining(",", " --represents ", "")));
    }

    /** The terms of an asset. */
    public static String termsOf(int decimals) {
        return decimals + " decimals";
    }

    public static Map<Kind, Map<String, Defined>> read(TerminalSession desk, List<Kind> kinds) {
        Map<Kind, Map<String, Defined>> all = new EnumMap<>(Kind.class);
        kinds.forEach(kind -> all.put(kind, kind.read(desk.directory())));
        return all;
    }

    /** Defines it on this desk's shard, unless it is there. A new one gets the wanted id if that is free, and not 0. */
    public Added add(TerminalSession desk, Kind kind, String name, Defined wanted, IntToLongFunction define) {
        String what = Wording.word(kind);
        int tried = 0;
        while (true) {
            Map<String, Defined> here = known.get(desk.shard()).get(kind);
            int given = givenId(kind, name, wanted.terms);
            if (here.containsKey(name)) {
                return new Added(given, false);
            }
            int id = given == 0 ? newId(desk, kind, name, wanted.id) : given;
            here.forEach((other, defined) -> {
                if (defined.id == id) {
                    throw conflict(name + " has the number " + id + " on other shards, but here " + other + " has it.");
                }
            });
            ReasonFacts facts = desk.facts().with("event.entityId", id);
            RequestOutcome answer = desk.request(() -> define.applyAsLong(id), () -> "shards check");
            if (id == tried || answer.reason() != RejectReason.DUPLICATE_ID) {
                facts.with("field", answer.badField())
                        .check(answer, "CommandRejected", "The " + what + " was not added.");
                here.put(name, new Defined(id, wanted.terms));
                return new Added(id, true);
            }
            // Another terminal has taken the number or the name.
            tried = id;
            known.get(desk.shard()).put(kind, kind.read(desk.directory()));
        }
    }

    /** The id that the name has on any shard; 0 if it is new. */
    private int givenId(Kind kind, String name, String terms) {
        int id = 0;
        for (Map.Entry<Integer, Map<Kind, Map<String, Defined>>> shard : known.entrySet()) {
            Defined there = shard.getValue().get(kind).get(name);
            if (there != null && !there.terms.equals(terms)) {
                throw new CommandFailure(
                        RejectReason.DUPLICATE_ID,
                        name + " exists already on shard " + shard.getKey()
                                + (INSTRUMENT.equals(there.terms)
                                        ? ", as an instrument."
                                        : ", with " + there.terms + "."));
            }
            if (there != null && id != 0 && id != there.id) {
                throw conflict(name + " has the number " + there.id + " on shard " + shard.getKey() + ", but " + id
                        + " on another.");
            }
            id = there == null ? id : there.id;
        }
        return id;
    }

    private int newId(TerminalSession desk, Kind kind, String name, int wanted) {
        if (!known.containsKey(firstShard) || desk.shard() != firstShard && !isForOneShard) {
            throw new CommandFailure(
                    UnitedAnswer.SKIPPED,
                    ExitCodes.FAILED,
                    name + " was not added: shard " + firstShard + " gives the numbers, and must have it first.");
        }
        BitSet taken = new BitSet();
        known.values().forEach(shard -> shard.get(kind).values().forEach(each -> taken.set(each.id)));
        if (wanted > 0 && !taken.get(wanted)) {
            return wanted;
        }
        if (wanted > 0 && kind == Kind.ASSET) {
            throw new CommandFailure(
                    RejectReason.DUPLICATE_ID, "An instrument or an asset has the number " + wanted + ".");
        }
        return kind == Kind.ASSET ? Math.max(1, taken.previousClearBit(desk.maxInstruments())) : taken.nextClearBit(1);
    }

    private static CommandFailure conflict(String what) {
        return new CommandFailure(RejectReason.DUPLICATE_ID, what + " See 'tally shards check'.");
    }
}

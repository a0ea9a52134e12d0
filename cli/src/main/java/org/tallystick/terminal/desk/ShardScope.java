package org.tallystick.terminal.desk;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.tallystick.admin.Definition;

/** On which shards a command runs, and how their results are merged. It counts only where several shards are named. */
public final class ShardScope {
    /** How a command's results from its shards are merged. */
    enum Mode {
        /** The user must name the shard. */
        NAMED,
        /** The command asks the shards by itself. */
        OWN,
        ONE,
        LIST,
        SHARED_LIST,
        CHANGE,
        /** A change that an empty shard does not need. */
        CLEAN_UP,
        DEFINITION
    }

    /** Needs {@code --shard}. */
    public static final ShardScope NAMED = new ShardScope(Mode.NAMED, null);

    /** Runs once, and uses {@link DeskCommand#shards} by itself. */
    public static final ShardScope OWN = new ShardScope(Mode.OWN, null);

    /** Shows what each shard has, in one list with a column for the shard. It fails if a shard is unavailable. */
    public static final ShardScope LIST = new ShardScope(Mode.LIST, null);

    /** The same for what all shards should have alike: equal rows are shown once. */
    public static final ShardScope SHARED_LIST = new ShardScope(Mode.SHARED_LIST, null);

    /** Changes all shards that respond, reports the result of each, and fails if one missed it. */
    public static final ShardScope CHANGE = change(shards -> shards.file().numbers());

    final Mode mode;
    final Function<ShardSearch, List<Integer>> shards;
    final Definition.Kind kind;
    final boolean asksAllAlways;

    private ShardScope(Mode mode, Function<ShardSearch, List<Integer>> shards) {
        this(mode, shards, null, false);
    }

    private ShardScope(
            Mode mode, Function<ShardSearch, List<Integer>> shards, Definition.Kind kind, boolean asksAllAlways) {
        this.mode = mode;
        this.shards = shards;
        this.kind = kind;
        this.asksAllAlways = asksAllAlways;
    }

    /** Runs on one shard, and reports as for one cluster. */
    public static ShardScope one(ToIntFunction<ShardSearch> choice) {
        return new ShardScope(Mode.ONE, shards -> List.of(choice.applyAsInt(shards)));
    }

    /** Runs on the shard that has this instrument. */
    public static ShardScope ofSymbol(String symbol) {
        return one(shards -> shards.ofSymbol(symbol));
    }

    /** The same, or another scope where the symbol is null. */
    public static ShardScope ofSymbolOr(String symbol, ShardScope otherwise) {
        return symbol == null ? otherwise : ofSymbol(symbol);
    }

    /** Runs on the shard that has something, or on any where none has it: that one then rejects the command. */
    public static ShardScope having(String what, Predicate<TerminalSession> hasIt) {
        return one(shards -> shards.having(what, hasIt).stream().findFirst().orElseGet(shards::any));
    }

    /** As {@link #CHANGE} for some shards. If that is a single one, it reports as for one cluster. */
    public static ShardScope change(Function<ShardSearch, List<Integer>> choice) {
        return new ShardScope(Mode.CHANGE, choice);
    }

    /** As {@link #CHANGE}, unless a session is named by its number: on another shard, that is another session. */
    public static ShardScope changeOfSession(String session) {
        return session != null && session.matches("\\d+") ? NAMED : CHANGE;
    }

    /** Defines things with the same id on all shards. With {@code --shard}, it only asks the others. */
    public static ShardScope defining(Definition.Kind kind) {
        return new ShardScope(Mode.DEFINITION, null, kind, true);
    }

    /** The same change, which an empty shard has not missed: it has no orders and no instruments. */
    public ShardScope exceptEmptyShards() {
        return mode == Mode.CHANGE ? new ShardScope(Mode.CLEAN_UP, shards) : this;
    }

    /** The same scope, whose choice is asked even where the user has named a shard. */
    public ShardScope alsoWithShardOption() {
        return new ShardScope(mode, shards, kind, true);
    }
}

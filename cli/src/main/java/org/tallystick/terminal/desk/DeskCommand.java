package org.tallystick.terminal.desk;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jline.terminal.Terminal;
import org.tallystick.admin.ShardRules;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.ShardFile;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** A command that speaks to an exchange, alone or in a shell, and answers in text or in JSON. */
@Command(
        abbreviateSynopsis = true,
        exitCodeList = {
            "0:done",
            "1:rejected, not found, or the cluster is unavailable",
            "2:usage error",
            "3:a request was sent and not answered: its outcome is unknown",
            "130:ended by Ctrl-C"
        })
public abstract class DeskCommand extends TallyCommand {
    /** The code of wrong usage in JSON. */
    public static final String USAGE = "WRONG_USAGE";

    @Option(names = "--json", description = "Answer in JSON, errors too.")
    private boolean isJson;

    @Mixin
    private ConnectionOptions connection;

    private Desks desks;
    private TerminalSession desk;
    private Terminal terminal;
    private boolean isInShell;

    /** Null unless the command asks several shards. */
    private ShardSearch shards;

    /** Null unless the command runs once for each of several shards. */
    private MergedOutput united;

    private ShardRules rules;

    /** Null unless all shards are empty. */
    private CommandFailure emptiness;

    /** Does the job. An {@link IllegalArgumentException} is wrong usage. */
    protected abstract int run() throws IOException;

    /** Where the job is done if the exchange has shards. It may be done once for each, on the same object. */
    protected ShardScope scope() {
        return ShardScope.NAMED;
    }

    /** Lets the command use the connections of a shell, and its terminal, which is null in a script. */
    public final void within(Desks shared, Terminal shellTerminal) {
        desks = shared;
        isInShell = true;
        terminal = shellTerminal;
    }

    @Override
    public final Integer call() throws Exception {
        desk = null;
        shards = null;
        rules = null;
        emptiness = null;
        if (desks != null) {
            return answer();
        }
        Desks own = new Desks();
        desks = own;
        return untilCtrlC(own::interrupt, Duration.ofSeconds(5), () -> {
            try (own) {
                return answer();
            } finally {
                desks = null;
            }
        });
    }

    private int answer() {
        try {
            ShardFile file = connection.shardFile();
            return file == null || file.entries().size() == 1 ? run() : run(scope());
        } catch (ParameterException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec().commandLine(), e.getMessage(), e);
        } catch (CommandFailure e) {
            return e.exitCode() == CommandFailure.INTERRUPTED ? e.exitCode() : fail(new JsonFields(), e);
        } catch (ContradictingNodesException e) {
            // A shell must not go on with the names and numbers that it has learnt.
            desks.close();
            return fail(new JsonFields(), CommandFailure.of(e));
        } catch (IOException | RuntimeException e) {
            return fail(new JsonFields(), CommandFailure.of(e));
        } finally {
            release();
        }
    }

    /** Closes what the job has kept open, however it has ended. */
    protected void release() {
        // Most commands keep nothing.
    }

    private int run(ShardScope scope) throws IOException {
        if (scope.mode == ShardScope.Mode.NAMED || !connection.isSharded() && !scope.asksAllAlways) {
            return run();
        }
        shards = desks.shards(connection, givesGenesis());
        return switch (scope.mode) {
            case LIST, SHARED_LIST -> list(scope, shards.askBriefly(any -> true));
            case DEFINITION -> define(scope);
            case ONE, CHANGE, CLEAN_UP -> runOn(scope, scope.shards.apply(shards));
            default -> run();
        };
    }

    private int list(ShardScope scope, ShardAnswers<?> answers) throws IOException {
        if (answers.values().isEmpty()
                && answers.failures().values().stream().allMatch(each -> each.is(RejectReason.NO_GENESIS))) {
            // The command knows best what to say of an empty exchange.
            emptiness = answers.failures().get(answers.failures().firstKey());
            return run();
        }
        return runOnEach(scope, answers);
    }

    private int define(ShardScope scope) throws IOException {
        Integer chosen = connection.shard();
        var known = shards.askAll(each -> each.directory().read(scope.kind.lists()));
        rules = ShardAnswers.rules(known, chosen);
        if (chosen == null) {
            return runOnEach(scope, known);
        }
        known.requireFrom(chosen);
        return runOn(scope, List.of(chosen));
    }

    /** A change does not wait for a shard that is away before it goes to the others. */
    private int runOn(ShardScope scope, List<Integer> numbers) throws IOException {
        if (numbers.size() == 1) {
            desk = shards.desk(numbers.get(0));
            return run();
        }
        return unite(scope, () -> shards.asTheyAnswer(numbers, this::runAt));
    }

    private int runOnEach(ShardScope scope, ShardAnswers<?> answers) {
        return unite(scope, () -> {
            answers.values().keySet().forEach(shard -> runAt(shards.desk(shard)));
            return answers.failures();
        });
    }

    /** The runs return the shards that they did not reach. */
    private int unite(ShardScope scope, Supplier<Map<Integer, CommandFailure>> runs) {
        MergedOutput all = new MergedOutput(scope.mode);
        united = all;
        try {
            runs.get().forEach(all::fail);
        } finally {
            united = null;
            desk = null;
            // Also after Ctrl-C: the user must know what was done.
            sayAll(all.lines());
        }
        all.warnings().forEach(this::warn);
        CommandFailure failure = all.failure();
        if (failure != null) {
            return fail(all.json(), failure);
        }
        return all.hasJson() ? print(all.json()) : ExitCodes.DONE;
    }

    private void runAt(TerminalSession shard) {
        desk = shard;
        try {
            run();
        } catch (ParameterException | IllegalArgumentException e) {
            if (!united.hasDoneAny()) {
                throw e;
            }
            united.fail(shard.shard(), CommandFailure.of(e));
        } catch (ContradictingNodesException e) {
            shard.close();
            united.fail(shard.shard(), CommandFailure.of(e));
        } catch (IOException | RuntimeException e) {
            CommandFailure failure = CommandFailure.of(e);
            if (failure.exitCode() == CommandFailure.INTERRUPTED) {
                throw failure;
            }
            united.fail(shard.shard(), failure);
        }
        united.end(shard.shard());
    }

    /** The way to all shards; null for one cluster, and for a shard that the user has named. */
    protected final ShardSearch shards() {
        return shards;
    }

    /** Null unless the scope is {@link ShardScope#defining} and the exchange has shards. */
    protected final ShardRules shardRules() {
        return rules;
    }

    /** Whether this run is one of several, whose answers are united. */
    protected final boolean isUnited() {
        return united != null;
    }

    /** Whether this run is the one for an instrument. */
    protected final boolean isHere(String symbol) {
        return united == null || shards.ofSymbol(symbol) == desk.shard();
    }

    /** From now on, {@link #desk} is at the shard of this instrument. */
    protected final void turnTo(String symbol) {
        if (shards != null) {
            try {
                desk = shards.desk(shards.ofSymbol(symbol));
            } catch (CommandFailure e) {
                // The search may have left the last desk with its shard's thread.
                desk = shards.desk(desk.shard());
                throw e;
            }
        }
    }

    @Override
    protected final void warn(String text) {
        super.warn(united == null ? text : "shard " + desk.shard() + ": " + text);
    }

    @Override
    protected final void onWrongUsage(String problem, String[] arguments) {
        // The parser may have stopped before the option.
        if (List.of(arguments).contains("--json")) {
            print(new JsonFields().error(USAGE, problem));
        }
    }

    /** Tells a failure on standard error, and in JSON beside the given fields. */
    protected final int fail(JsonFields fields, CommandFailure failure) {
        if (united != null) {
            if (isJson) {
                print(fields);
            }
            united.fail(desk.shard(), failure);
            return failure.exitCode();
        }
        if (isJson) {
            print(fields.optional("refusal", failure.refusal()).error(failure.code(), messageOf(failure)));
        }
        String text = "tally: " + messageOf(failure);
        (Wording.isTerminal() ? Wording.wrapped(text) : List.of(text)).forEach(err()::println);
        err().flush();
        return failure.exitCode();
    }

    /** A failure's message, with its remedy as a command for the same exchange and key. */
    protected final String messageOf(CommandFailure failure) {
        return failure.remedy() == null
                ? failure.getMessage()
                : failure.getMessage() + "\n"
                        + Wording.command(Stream.concat(failure.remedy().stream(), connection.words().stream())
                                .toList());
    }

    /** Connects when it is first asked for, so that wrong usage is told at once. */
    protected final TerminalSession desk() {
        if (emptiness != null) {
            throw emptiness;
        }
        if (desk == null) {
            desk = desks.of(connection, givesGenesis());
        }
        return desk;
    }

    /** Whether the command begins an empty exchange. A question does not: a flow may want to begin it. */
    protected boolean givesGenesis() {
        return false;
    }

    protected final DeskDirectory directory() {
        return desk().directory();
    }

    /** A list, which is empty where the exchange has no genesis. */
    protected static <T> List<T> orNone(Supplier<List<T>> list) {
        try {
            return list.get();
        } catch (CommandFailure e) {
            if (e.is(RejectReason.NO_GENESIS)) {
                return List.of();
            }
            throw e;
        }
    }

    protected final ConnectionOptions connection() {
        return connection;
    }

    protected final Desks desks() {
        return desks;
    }

    /** The terminal of the shell that runs this command, or null. */
    protected final Terminal shellTerminal() {
        return terminal;
    }

    /** Whether a shell runs this command, and so reads standard input itself. */
    protected final boolean isInShell() {
        return isInShell;
    }

    protected final boolean isJson() {
        return isJson;
    }

    protected final int print(JsonFields fields) {
        if (united != null) {
            united.add(desk.shard(), fields);
        } else {
            say("%s", shards == null || desk == null ? fields : fields.put("shard", desk.shard()));
        }
        return ExitCodes.DONE;
    }

    /** Prints sentences. */
    protected final int print(String text) {
        if (united != null) {
            united.add(desk.shard(), text);
        } else {
            sayAll(Wording.wrapped(text));
        }
        return ExitCodes.DONE;
    }

    /** Prints a table whose named columns begin at the left, or a sentence where it has no rows. */
    protected final int print(TextTable table, String none, String... left) {
        if (united != null) {
            united.add(desk.shard(), table, none, List.of(left));
        } else {
            sayAll(table.isEmpty() ? List.of(none) : table.lines(left));
        }
        return ExitCodes.DONE;
    }

    /** Whether the reader of the output has gone, as {@code head} does. */
    protected final boolean isUnread() {
        return out().checkError();
    }

    /** Checks a text for a field of a message, which would cut it or change its characters. */
    protected final void checkText(String what, String text, int most) {
        check(
                text.matches("[ -~]{0," + most + "}"),
                what + " '" + text + "': expected at most " + most + " printable ASCII characters");
    }

    protected final void checkName(String what, String name) {
        check(
                name.matches("[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}"),
                "'" + name + "' is not a valid " + what + ": expected 1 to " + MessageLimits.MAX_NAME_LENGTH
                        + " printable ASCII characters without spaces");
    }
}

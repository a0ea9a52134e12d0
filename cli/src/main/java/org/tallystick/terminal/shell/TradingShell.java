package org.tallystick.terminal.shell;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jline.reader.Parser;
import org.jline.reader.SyntaxError;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.tallystick.base.Daemons;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.CommandTree;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.PlainWriter;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.Desks;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;
import org.tallystick.terminal.reference.DictionaryCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Runs lines as commands on connections that stay. Between two commands, a thread of its own keeps them alive. */
final class TradingShell implements AutoCloseable {
    static final List<String> COMMANDS = Stream.concat(
                    Stream.of(
                            "order",
                            "book",
                            "watch",
                            "alert",
                            "instrument",
                            "participant",
                            "account",
                            "calendar",
                            "keys",
                            "shards"),
                    DictionaryCommand.byGroup().keySet().stream())
            .distinct()
            .toList();

    /** Commands of {@code order} that need not name it. */
    static final List<String> SHORT =
            List.of("buy", "sell", "close", "quote", "replace", "reduce", "cancel", "mass-cancel", "status", "open");

    static final List<String> FIRST_WORDS = Stream.of(COMMANDS, SHORT, List.of("as", "help", "exit", "quit"))
            .flatMap(List::stream)
            .toList();

    private static final String AS = "--as";
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long CLOSE_TIMEOUT_S = 5;
    private static final String HELP = """
            buy 100 ABC at 10.05         sell 100 ABC at market       ('order' is optional)
            quote ABC bid 100 at 9.98 ask 100 at 10.02
            replace 17 at 10.06          reduce 17 by 20              cancel 17
            open                         status 17                    mass-cancel ABC
            book ABC                     watch                        alert add|list|cancel
            instrument add|list|show     participant add|list
            account add|list|balances|positions|statement             mmp list
            close GOLD                   money assets|books|feed      keys ...
            instrument protections       participant limits           calendar check|load|show
            %s
            as ALICE                     act for another participant from now on
            help COMMAND                 its options and examples
            exit""".formatted(DictionaryCommand.byGroup().entrySet().stream()
            .map(group -> group.getKey() + " " + String.join("|", group.getValue()))
            .collect(Collectors.joining("\n")));

    private final Desks desks = new Desks();
    private final ReentrantLock lock = new ReentrantLock();
    private final DefaultParser parser = new DefaultParser().eofOnUnclosedQuote(true);
    private final CommandTree commands;
    private final Map<String, String> defaults;
    private final boolean isJson;
    private final Terminal terminal;
    private final PrintWriter out;
    private final PrintWriter err;
    private volatile Consumer<String> newsReader;
    private volatile boolean hasEnded;
    private String participant = TallyCommand.NAME;

    /** The defaults are values of the connection's options, by their longest names. A script has no terminal. */
    TradingShell(
            CommandTree commands,
            Map<String, String> defaults,
            boolean isJson,
            Terminal terminal,
            PrintWriter out,
            PrintWriter err) {
        this.commands = commands;
        this.defaults = new HashMap<>(defaults);
        this.isJson = isJson;
        this.terminal = terminal;
        this.out = PlainWriter.ofOutput(out);
        this.err = PlainWriter.ofErrors(err);
        Daemons.named("tally-shell").newThread(this::keepAlive).start();
    }

    private void keepAlive() {
        while (!hasEnded) {
            List<String> news = List.of();
            lock.lock();
            try {
                desks.poll();
                news = newsReader == null ? news : desks.news();
            } catch (CommandFailure e) {
                // The next command finds the exchange gone, and says so.
            } finally {
                lock.unlock();
            }
            // Outside the lock: a completion holds the prompt's lock while it waits for this one.
            news.forEach(line -> newsReader.accept(PlainWriter.escaped(line)));
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /** Returns the exit code of the first command that fails. */
    int runScript(BufferedReader script, boolean keepsGoing) {
        int firstFailure = ExitCodes.DONE;
        Iterator<String> lines = script.lines().iterator();
        for (long number = 1; !hasEnded && lines.hasNext(); number++) {
            int exitCode = run(lines.next());
            firstFailure = firstFailure == ExitCodes.DONE ? exitCode : firstFailure;
            if (exitCode != ExitCodes.DONE && terminal == null && !hasEnded) {
                err.println("tally: line " + number + (keepsGoing ? " failed" : " failed; the script ends here"));
                err.flush();
            }
            if (exitCode != ExitCodes.DONE && !keepsGoing) {
                break;
            }
        }
        return firstFailure;
    }

    /** Runs what was typed, or several lines that were pasted. */
    int runScript(String text) {
        return runScript(new BufferedReader(new StringReader(text)), false);
    }

    private int run(String line) {
        if (line.isBlank() || line.strip().startsWith("#")) {
            return ExitCodes.DONE;
        }
        try {
            String command = line.strip();
            return run(expanded(
                    parser.parse(command, 0, Parser.ParseContext.ACCEPT_LINE).words()));
        } catch (SyntaxError e) {
            return wrongUsage("A quote is not closed: " + line);
        } catch (ParameterException e) {
            return wrongUsage(e.getMessage());
        } catch (CommandFailure e) {
            return fail(e.code(), e.getMessage(), e.exitCode());
        }
    }

    /** The words as the launcher takes them. */
    static List<String> expanded(List<String> typed) {
        List<String> words = new ArrayList<>(typed);
        if (!words.isEmpty() && words.get(0).matches("(\\S*/)?" + TallyCommand.NAME)) {
            words.remove(0);
        }
        if (!words.isEmpty() && SHORT.contains(words.get(0))) {
            words.add(0, "order");
        }
        return words;
    }

    private int run(List<String> words) {
        String first = words.isEmpty() ? "help" : words.get(0);
        switch (first) {
            case "exit", "quit" -> hasEnded = true;
            case "as" -> {
                if (words.size() != 2) {
                    return wrongUsage("Say for whom to act, as in 'as ALICE'.");
                }
                actAs(words.get(1));
            }
            case "help", "--help", "?" -> {
                List<String> command = expanded(words.stream().skip(1).toList());
                if (!command.isEmpty() && COMMANDS.contains(command.get(0))) {
                    command.add("--help");
                    return execute(command);
                }
                out.println(HELP);
                out.flush();
            }
            default -> {
                if ("shards".equals(first)
                        && words.size() > 1
                        && !List.of("check", "list").contains(words.get(1))) {
                    return wrongUsage("This shell has 'shards check' and 'shards list'. Run the others outside it.");
                }
                if (COMMANDS.contains(first)) {
                    return execute(words);
                }
                return wrongUsage(
                        commands.has(first)
                                ? "Run 'tally " + first + "' outside this shell."
                                : "Unknown command: '" + first + "'. " + Wording.didYouMean(first, FIRST_WORDS)
                                        + "See 'help'.");
            }
        }
        return ExitCodes.DONE;
    }

    private int execute(List<String> words) {
        List<String> arguments = new ArrayList<>(words);
        CommandLine command = commands.take(arguments);
        command.setOut(PlainWriter.raw(out)).setErr(PlainWriter.raw(err)).setDefaultValueProvider(this::defaultOf);
        if (isJson && command.getCommandSpec().findOption("--json") != null && !arguments.contains("--json")) {
            arguments.add(0, "--json");
        }
        if (command.getCommand() instanceof DeskCommand trading) {
            trading.within(desks, terminal);
        }
        return alone(() -> command.execute(arguments.toArray(String[]::new)));
    }

    private String defaultOf(ArgSpec argument) {
        return argument instanceof OptionSpec option ? defaults.get(option.longestName()) : null;
    }

    private <T> T alone(Supplier<T> job) {
        lock.lock();
        try {
            desks.resume();
            if (hasEnded) {
                desks.interrupt();
            }
            desks.checkInterrupt();
            return job.get();
        } finally {
            desks.resume();
            lock.unlock();
        }
    }

    /** Connects for a participant, or for the key's own if it is null, and makes that the default. */
    void actAs(String name) {
        try {
            participant = ask(name == null ? List.of() : List.of(AS + "=" + name), TerminalSession::participant)
                    .get(0);
        } catch (CommandFailure e) {
            if (name != null || !e.is(RejectReason.NO_GENESIS)) {
                throw e;
            }
        }
        defaults.put(AS, name);
    }

    /** Asks the exchange that the defaults and these options name. Each shard that answers gives a result. */
    <T> List<T> ask(List<String> options, Function<TerminalSession, T> question) {
        Connecting parsed = new Connecting();
        new CommandLine(parsed).setDefaultValueProvider(this::defaultOf).parseArgs(options.toArray(String[]::new));
        return alone(() -> parsed.options.isSharded()
                ? List.copyOf(desks.shards(parsed.options, false)
                        .askUntil(question, any -> true)
                        .requireAny()
                        .values()
                        .values())
                : List.of(question.apply(desks.of(parsed.options, false))));
    }

    private int wrongUsage(String message) {
        return fail(DeskCommand.USAGE, message, ExitCodes.WRONG_USAGE);
    }

    private int fail(String code, String message, int exitCode) {
        if (isJson) {
            out.println(new JsonFields().error(code, message));
            out.flush();
        }
        err.println("tally: " + message);
        err.flush();
        return exitCode;
    }

    void tellNewsTo(Consumer<String> reader) {
        newsReader = reader;
    }

    /** Ends the command that runs; any thread may call it. */
    void interrupt() {
        desks.interrupt();
    }

    CommandTree commands() {
        return commands;
    }

    String participant() {
        return participant;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Any thread may call it, more than once. */
    @Override
    public void close() {
        hasEnded = true;
        desks.interrupt();
        try {
            if (lock.tryLock(CLOSE_TIMEOUT_S, TimeUnit.SECONDS)) {
                try {
                    desks.close();
                } finally {
                    lock.unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Command
    private static final class Connecting {
        @Mixin
        private ConnectionOptions options;
    }
}

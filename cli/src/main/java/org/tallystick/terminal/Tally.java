package org.tallystick.terminal;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.tallystick.archive.purge.KeptPart;
import org.tallystick.archive.replay.live.Speed;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.base.Failures;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.node.driver.HostNames;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.terminal.backup.BackupCommand;
import org.tallystick.terminal.bench.BenchCommand;
import org.tallystick.terminal.cluster.ClusterCommand;
import org.tallystick.terminal.cluster.FeedProcessCommand;
import org.tallystick.terminal.cluster.NodeCommand;
import org.tallystick.terminal.console.ClassArchive;
import org.tallystick.terminal.console.CommandTree;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.HeapWatch;
import org.tallystick.terminal.console.HelpLayout;
import org.tallystick.terminal.console.Interval;
import org.tallystick.terminal.console.LocalPath;
import org.tallystick.terminal.console.PlainWriter;
import org.tallystick.terminal.console.SharedMemoryExit;
import org.tallystick.terminal.console.StandardOutput;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.console.TallyVersion;
import org.tallystick.terminal.console.UsageErrors;
import org.tallystick.terminal.console.Watchdog;
import org.tallystick.terminal.flow.DemoCommand;
import org.tallystick.terminal.flow.FlowCommand;
import org.tallystick.terminal.flow.PaperCommand;
import org.tallystick.terminal.keys.KeysCommand;
import org.tallystick.terminal.log.LogCommand;
import org.tallystick.terminal.money.MoneyCommand;
import org.tallystick.terminal.order.AlertCommand;
import org.tallystick.terminal.order.OrderCommand;
import org.tallystick.terminal.reference.AccountCommand;
import org.tallystick.terminal.reference.CalendarCommand;
import org.tallystick.terminal.reference.CapacityCommand;
import org.tallystick.terminal.reference.ClockCommand;
import org.tallystick.terminal.reference.DictionaryCommand;
import org.tallystick.terminal.reference.InstrumentCommand;
import org.tallystick.terminal.reference.MmpCommand;
import org.tallystick.terminal.reference.ParticipantCommand;
import org.tallystick.terminal.seal.SealCommand;
import org.tallystick.terminal.shard.ShardsCommand;
import org.tallystick.terminal.shell.ShellCommand;
import org.tallystick.terminal.venue.VenueCommand;
import org.tallystick.terminal.view.BookCommand;
import org.tallystick.terminal.view.WatchCommand;
import org.tallystick.terminal.web.BinaryCommand;
import org.tallystick.terminal.web.FixCommand;
import org.tallystick.terminal.web.GatewayCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The {@code tally} command: the root of all commands, and the process's exit code. */
@Command(
        name = TallyCommand.NAME,
        mixinStandardHelpOptions = true,
        versionProvider = TallyVersion.class,
        subcommands = {
            AccountCommand.class,
            AlertCommand.class,
            BackupCommand.class,
            BenchCommand.class,
            BookCommand.class,
            CalendarCommand.class,
            CapacityCommand.class,
            ClockCommand.class,
            ClusterCommand.class,
            DemoCommand.class,
            FeedProcessCommand.class,
            FixCommand.class,
            BinaryCommand.class,
            FlowCommand.class,
            GatewayCommand.class,
            InstrumentCommand.class,
            KeysCommand.class,
            LogCommand.class,
            MmpCommand.class,
            MoneyCommand.class,
            NodeCommand.class,
            OrderCommand.class,
            PaperCommand.class,
            ParticipantCommand.class,
            SealCommand.class,
            ShardsCommand.class,
            ShellCommand.class,
            VenueCommand.class,
            WatchCommand.class
        },
        description = "Runs, drives and inspects a Tallystick exchange.",
        exitCodeList = {"0:done", "1:the job failed or found something wrong"})
public final class Tally implements Runnable {
    /** The tree of all commands. */
    public static final CommandTree COMMANDS = new CommandTree(Tally.class, Tally::setUp, DictionaryCommand::all);

    @Spec
    private CommandSpec spec;

    private Tally() {}

    /**
     * Runs one command and ends the process with its exit code.
     *
     * @param args the command line
     */
    public static void main(final String[] args) {
        final StandardOutput output = new StandardOutput();
        System.setOut(new PrintStream(output, true));
        final int exitCode = execute(args);
        final String loss = output.loss();
        if (loss != null) {
            System.err.println("tally: cannot write the standard output: " + loss
                    + ". The output is incomplete; whatever else the command did stays done");
        }
        System.exit(loss == null || exitCode != ExitCodes.DONE ? exitCode : ExitCodes.FAILED);
    }

    private static int execute(final String[] args) {
        if (args.length == 1 && List.of("-V", "--version").contains(args[0])) {
            System.out.println(String.join(System.lineSeparator(), new TallyVersion().getVersion()));
            return ExitCodes.DONE;
        }
        // Otherwise picocli opens every jar in search of Groovy.
        System.setProperty("picocli.disable.closures", "true");
        final List<String> words = new ArrayList<>(List.of(args));
        final boolean wantsList =
                args.length == 0 || args.length == 1 && List.of("-h", "--help").contains(args[0]);
        if (!wantsList) {
            // Java looks for a logger in every jar when a security property changes.
            HostNames.shortenJvmCache();
        }
        final CommandLine command = wantsList ? COMMANDS.outline() : COMMANDS.take(words);
        // Unlike picocli's own, this writer tells a command that nobody reads any more.
        command.setOut(new PrintWriter(System.out, true));
        // The commands keep the stream itself for colours and progress, and escape their own text.
        command.setErr(command.getErr());
        System.setErr(PlainWriter.ofErrors(System.err));
        Watchdog.startIfAsked(System.getenv());
        HeapWatch.startFor(command.getCommandName());
        SharedMemoryExit.install();
        final int exitCode = command.execute(words.toArray(String[]::new));
        command.getOut().flush();
        ClassArchive.updateAfter(exitCode);
        return exitCode;
    }

    /** All commands. */
    public static CommandLine commandLine() {
        return COMMANDS.all();
    }

    private static void setUp(final CommandLine commandLine) {
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setParameterExceptionHandler(new UsageErrors());
        commandLine.setExecutionExceptionHandler((failure, failed, parsed) -> {
            UsageErrors.say(
                    failed,
                    "tally: " + Failures.messageOf(failure),
                    parsed.originalArgs().toArray(String[]::new));
            return ExitCodes.FAILED;
        });
        commandLine.registerConverter(Path.class, new LocalPath());
        commandLine.registerConverter(Duration.class, new Interval());
        commandLine.registerConverter(ArchiveAddress.class, reading(ArchiveAddress::parse));
        commandLine.registerConverter(FlowProfile.class, reading(word -> named(word, FlowProfile.values())));
        commandLine.registerConverter(Topology.class, reading(word -> named(word, Topology.values())));
        commandLine.registerConverter(MixChoice.class, reading(MixChoice::of));
        commandLine.registerConverter(KeptPart.class, reading(KeptPart::parse));
        commandLine.registerConverter(Speed.class, reading(Speed::parse));
        HelpLayout.apply(commandLine);
    }

    /** The one of some values that is printed like this. */
    private static <T> T named(final String word, final T[] values) {
        return Arrays.stream(values)
                .filter(value -> value.toString().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("expected one of "
                        + Arrays.stream(values).map(Object::toString).collect(Collectors.joining(", "))
                        + " but was '" + word + "'"));
    }

    /** A converter of options; what the reader refuses as an illegal argument is wrong usage. */
    private static <T> ITypeConverter<T> reading(final Function<String, T> reader) {
        return text -> {
            try {
                return reader.apply(text);
            } catch (final IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        };
    }

    /** Reached when no command is named, which is wrong usage. */
    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing command");
    }
}

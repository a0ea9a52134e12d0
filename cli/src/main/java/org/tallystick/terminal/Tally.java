package org.tallystick.terminal;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.tallystick.archive.replay.live.Speed;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.terminal.bench.BenchCommand;
import org.tallystick.terminal.cluster.ClusterCommand;
import org.tallystick.terminal.cluster.NodeCommand;
import org.tallystick.terminal.console.HeapWatch;
import org.tallystick.terminal.console.HelpLayout;
import org.tallystick.terminal.console.Interval;
import org.tallystick.terminal.console.PlainWriter;
import org.tallystick.terminal.console.UsageErrors;
import org.tallystick.terminal.flow.DemoCommand;
import org.tallystick.terminal.flow.FlowCommand;
import org.tallystick.terminal.flow.PaperCommand;
import org.tallystick.terminal.keys.KeysCommand;
import org.tallystick.terminal.log.LogCommand;
import org.tallystick.terminal.order.AlertCommand;
import org.tallystick.terminal.order.OrderCommand;
import org.tallystick.terminal.reference.AccountCommand;
import org.tallystick.terminal.reference.InstrumentCommand;
import org.tallystick.terminal.reference.ParticipantCommand;
import org.tallystick.terminal.shell.ShellCommand;
import org.tallystick.terminal.view.BookCommand;
import org.tallystick.terminal.view.WatchCommand;
import org.tallystick.terminal.web.GatewayCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The {@code tally} command: the root of all commands, and the process's exit code. */
@Command(
        name = Tally.NAME,
        mixinStandardHelpOptions = true,
        versionProvider = Tally.Version.class,
        subcommands = {
            AccountCommand.class,
            AlertCommand.class,
            BenchCommand.class,
            BookCommand.class,
            ClusterCommand.class,
            DemoCommand.class,
            FlowCommand.class,
            GatewayCommand.class,
            InstrumentCommand.class,
            KeysCommand.class,
            LogCommand.class,
            NodeCommand.class,
            OrderCommand.class,
            PaperCommand.class,
            ParticipantCommand.class,
            ShellCommand.class,
            WatchCommand.class
        },
        description = "Runs, drives and inspects a Tallystick exchange.",
        exitCodeList = {"0:done", "1:the job failed or found something wrong"})
public final class Tally implements Runnable {
    /** The job was done. */
    public static final int DONE = CommandLine.ExitCode.OK;

    /** The job failed, or found something wrong. */
    public static final int FAILED = CommandLine.ExitCode.SOFTWARE;

    /** The command line was wrong; nothing was done. */
    public static final int WRONG_USAGE = CommandLine.ExitCode.USAGE;

    public static final String NAME = "tally";

    @Spec
    private CommandSpec spec;

    private Tally() {}

    /**
     * Runs one command and ends the process with its exit code.
     *
     * @param args the command line
     */
    public static void main(final String[] args) {
        final List<String> words = new ArrayList<>(List.of(args));
        final CommandLine command = takeCommand(words);
        // The commands keep the stream itself for colours and progress, and escape their own text.
        command.setErr(command.getErr());
        System.setErr(PlainWriter.ofErrors(System.err));
        HeapWatch.startFor(command.getCommandName());
        System.exit(command.execute(words.toArray(String[]::new)));
    }

    /** Removes the words that name a command, and makes that alone: to make all takes longer than many of them run. */
    public static CommandLine takeCommand(final List<String> words) {
        Class<?> command = Tally.class;
        final StringJoiner name = new StringJoiner(" ").add(NAME);
        while (!words.isEmpty() && subcommand(command, words.get(0)) != null) {
            command = subcommand(command, words.get(0));
            name.add(words.remove(0));
        }
        return commandLine(command, name.toString());
    }

    /** All commands. */
    public static CommandLine commandLine() {
        return commandLine(Tally.class, NAME);
    }

    /** One command and those below it, which say and do what they would among all. */
    public static CommandLine commandLine(final Class<?> command, final String qualifiedName) {
        final CommandLine commandLine = new CommandLine(command);
        commandLine.setCommandName(qualifiedName);
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setParameterExceptionHandler(new UsageErrors());
        commandLine.setExecutionExceptionHandler((failure, failed, parsed) -> {
            UsageErrors.say(
                    failed,
                    "tally: " + messageOf(failure),
                    parsed.originalArgs().toArray(String[]::new));
            return FAILED;
        });
        commandLine.registerConverter(Duration.class, new Interval());
        commandLine.registerConverter(ArchiveAddress.class, reading(ArchiveAddress::parse));
        commandLine.registerConverter(FlowProfile.class, reading(word -> named(word, FlowProfile.values())));
        commandLine.registerConverter(Topology.class, reading(word -> named(word, Topology.values())));
        commandLine.registerConverter(MixChoice.class, reading(MixChoice::of));
        commandLine.registerConverter(Speed.class, reading(Speed::parse));
        HelpLayout.apply(commandLine);
        return commandLine;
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

    /** The command of this name below another, or null. */
    public static Class<?> subcommand(final Class<?> command, final String name) {
        for (final Class<?> subcommand : command.getAnnotation(Command.class).subcommands()) {
            if (subcommand.getAnnotation(Command.class).name().equals(name)) {
                return subcommand;
            }
        }
        return null;
    }

    /** A message that says what is wrong; these failures name only the file. */
    public static String messageOf(final Exception failure) {
        if (failure instanceof UncheckedIOException unchecked) {
            return messageOf(unchecked.getCause());
        }
        if (failure instanceof FileAlreadyExistsException) {
            return failure.getMessage() + ": is there already, and no directory";
        }
        if (failure instanceof NoSuchFileException) {
            return failure.getMessage() + ": no such file or directory";
        }
        if (failure instanceof AccessDeniedException) {
            return failure.getMessage() + ": permission denied";
        }
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    /** Reached when no command is named, which is wrong usage. */
    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing command");
    }

    /** Takes the version from the jar's manifest. */
    public static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            final String version = Tally.class.getPackage().getImplementationVersion();
            return new String[] {"tally " + (version == null ? "(unpackaged)" : version), "Java " + Runtime.version()};
        }
    }
}

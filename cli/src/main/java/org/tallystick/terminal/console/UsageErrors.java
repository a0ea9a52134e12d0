package org.tallystick.terminal.console;

import java.io.PrintWriter;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.tallystick.base.Spelling;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says what is wrong with a command line in one line, and in a second one what to do. */
public final class UsageErrors implements IParameterExceptionHandler {
    @Override
    public int handleParseException(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        PrintWriter err = command.getErr();
        String see = "See '" + command.getCommandSpec().qualifiedName() + " --help'.";
        Optional<String> unknown = unknownWord(failure);
        if (unknown.isEmpty() && isGroup(command)) {
            say(command, failure.getMessage(), arguments);
            command.usage(err, command.getColorScheme());
        } else if (unknown.isPresent()) {
            String word = unknown.get();
            boolean isOption = word.startsWith("-");
            say(command, "Unknown " + (isOption ? "option" : "command") + ": '" + word + "'", arguments);
            err.println(hint(command.getCommandSpec(), word, isOption) + see);
        } else {
            say(command, failure.getMessage(), arguments);
            err.println(see);
        }
        err.flush();
        if (command.getCommand() instanceof TallyCommand failed) {
            failed.onWrongUsage(failure.getMessage(), arguments);
        }
        return ExitCodes.WRONG_USAGE;
    }

    /** Whether a command does nothing itself: who names it alone wants to see those below it. */
    private static boolean isGroup(CommandLine command) {
        return command.getCommandSpec().args().stream()
                .allMatch(each -> each instanceof OptionSpec option && (option.usageHelp() || option.versionHelp()));
    }

    /** Prints an error in its colour. A line feed that an argument brought into it begins no new line. */
    public static void say(CommandLine command, String error, String... arguments) {
        String line = String.valueOf(error);
        for (String argument : arguments) {
            line = argument.isBlank() ? line : line.replace(argument, argument.replace("\n", "\\u000a"));
        }
        command.getErr().println(command.getColorScheme().errorText(PlainWriter.escaped(line)));
    }

    /**
     * The option or command that does not exist. Where something required is missing, that may be because its name is wrong: so
     * what is unknown is told first.
     */
    private static Optional<String> unknownWord(ParameterException failure) {
        CommandLine command = failure.getCommandLine();
        if (!(failure instanceof UnmatchedArgumentException || failure instanceof MissingParameterException)) {
            return Optional.empty();
        }
        List<String> unmatched = command.getUnmatchedArguments().stream()
                .map(word -> word.startsWith("-") ? word.split("=", 2)[0] : word)
                .toList();
        Optional<String> option =
                unmatched.stream().filter(word -> word.startsWith("-")).findFirst();
        boolean isFirstMeant = isGroup(command)
                || option.isEmpty() && !command.getSubcommands().isEmpty();
        return isFirstMeant ? unmatched.stream().findFirst() : option;
    }

    private static String hint(CommandSpec command, String word, boolean isOption) {
        Collection<String> names =
                isOption ? command.optionsMap().keySet() : command.subcommands().keySet();
        Optional<String> nearest = similar(word, names);
        if (nearest.isPresent()) {
            return "Did you mean " + nearest.get() + "? ";
        }
        return isOption
                ? neighbourWith(word, command)
                        .map(name -> "'" + name + "' has it. ")
                        .orElse("")
                : "";
    }

    /** The command beside this one that knows the option. */
    private static Optional<String> neighbourWith(String option, CommandSpec command) {
        String name = command.qualifiedName();
        String parentName = name.substring(0, Math.max(0, name.lastIndexOf(' ')));
        CommandLine parent = CommandTree.of(command.commandLine()).all();
        for (String word : parentName.split(" ")) {
            parent = parent == null || word.equals(TallyCommand.NAME)
                    ? parent
                    : parent.getSubcommands().get(word);
        }
        return parent == null
                ? Optional.empty()
                : parent.getSubcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .filter(other -> other.optionsMap().containsKey(option))
                        .map(CommandSpec::qualifiedName)
                        .findFirst();
    }

    /** The only word that begins so, or else the one that takes the fewest changes; none where all are far away. */
    public static Optional<String> similar(String typed, Collection<String> words) {
        List<String> longer =
                words.stream().filter(word -> word.startsWith(typed)).toList();
        if (longer.size() == 1) {
            return Optional.of(longer.get(0));
        }
        int most = 1 + typed.length() / 5;
        return words.stream()
                .filter(word -> Spelling.distance(typed, word) <= most)
                .min(Comparator.<String>comparingInt(word -> Spelling.distance(typed, word))
                        .thenComparing(word -> word));
    }
}

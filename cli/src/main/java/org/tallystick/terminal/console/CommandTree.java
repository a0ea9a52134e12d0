package org.tallystick.terminal.console;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** A root command and all below it. Through it a command can run another without knowing the root's class. */
public final class CommandTree implements IFactory {
    private final Class<?> root;
    private final Consumer<CommandLine> setUp;
    private final Supplier<Map<String, Supplier<CommandSpec>>> generated;

    /**
     * Describes a tree and builds no command yet.
     *
     * @param root the command that has the {@code main} method
     * @param setUp gives each new command line its converters, error handlers and help
     * @param generated the groups and their commands that no annotation lists, by their words behind the root's. It is
     *     asked only where the annotations do not decide, and they win.
     */
    public CommandTree(
            Class<?> root, Consumer<CommandLine> setUp, Supplier<Map<String, Supplier<CommandSpec>>> generated) {
        this.root = root;
        this.setUp = setUp;
        this.generated = generated;
    }

    /** The tree that built a command line. */
    public static CommandTree of(CommandLine commandLine) {
        return (CommandTree) commandLine.getFactory();
    }

    /** The class that starts these commands in another process. */
    public String mainClass() {
        return root.getName();
    }

    /** Whether the root has a command of this name. */
    public boolean has(String name) {
        return subcommand(root, name) != null;
    }

    /** Builds all commands. */
    public CommandLine all() {
        return build(root, nameOf(root));
    }

    /** Builds the root for its help alone: the commands below it have only their names and descriptions. */
    public CommandLine outline() {
        Command annotation = root.getAnnotation(Command.class);
        CommandLine commandLine = new CommandLine(new CommandGroup() {}, this).setCommandName(annotation.name());
        commandLine
                .getCommandSpec()
                .usageMessage()
                .description(annotation.description())
                .exitCodeList(UsageMessageSpec.keyValuesMap(annotation.exitCodeList()));
        for (Class<?> type : annotation.subcommands()) {
            CommandSpec below = CommandSpec.create();
            below.usageMessage().description(type.getAnnotation(Command.class).description());
            commandLine.addSubcommand(nameOf(type), below);
        }
        generatedBelow(root, annotation.name()).forEach((word, group) -> {
            if (!has(word)) {
                commandLine.addSubcommand(word, group.get());
            }
        });
        setUp.accept(commandLine);
        return commandLine;
    }

    /** Removes the words that name a command, and builds only that one. Building all takes longer than many run. */
    public CommandLine take(List<String> words) {
        Class<?> command = root;
        String name = nameOf(root);
        while (!words.isEmpty()) {
            Class<?> below = subcommand(command, words.get(0));
            if (below == null && !generatedBelow(command, name).containsKey(words.get(0))) {
                break;
            }
            command = below;
            name = String.join(" ", name, words.remove(0));
        }
        return build(command, name);
    }

    /** Builds one command and those below it. They behave as they do in the whole tree. A generated one has no class. */
    public CommandLine build(Class<?> command, String qualifiedName) {
        CommandLine commandLine = new CommandLine(
                command == null ? generated.get().get(behindRoot(qualifiedName)).get() : command, this);
        addGenerated(commandLine, command, qualifiedName);
        commandLine.setCommandName(qualifiedName);
        setUp.accept(commandLine);
        return commandLine;
    }

    private void addGenerated(CommandLine parent, Class<?> type, String name) {
        parent.getSubcommands()
                .forEach((word, below) -> addGenerated(below, subcommand(type, word), name + ' ' + word));
        generatedBelow(type, name).forEach((word, spec) -> {
            if (subcommand(type, word) == null) {
                CommandLine below = new CommandLine(spec.get(), this);
                addGenerated(below, null, name + ' ' + word);
                parent.addSubcommand(word, below);
            }
        });
    }

    /** The generated commands directly below a command, by their last words. */
    private Map<String, Supplier<CommandSpec>> generatedBelow(Class<?> type, String qualifiedName) {
        Map<String, Supplier<CommandSpec>> below = new LinkedHashMap<>();
        if (type == null || type == root || CommandGroup.class.isAssignableFrom(type)) {
            String prefix = type == root ? "" : behindRoot(qualifiedName) + ' ';
            generated.get().forEach((words, spec) -> {
                if (words.startsWith(prefix) && words.indexOf(' ', prefix.length()) < 0) {
                    below.put(words.substring(prefix.length()), spec);
                }
            });
        }
        return below;
    }

    private static String behindRoot(String qualifiedName) {
        return qualifiedName.substring(qualifiedName.indexOf(' ') + 1);
    }

    @Override
    public <K> K create(Class<K> type) throws Exception {
        return CommandLine.defaultFactory().create(type);
    }

    private static Class<?> subcommand(Class<?> command, String name) {
        if (command == null) {
            return null;
        }
        for (Class<?> subcommand : command.getAnnotation(Command.class).subcommands()) {
            if (nameOf(subcommand).equals(name)) {
                return subcommand;
            }
        }
        return null;
    }

    private static String nameOf(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }
}

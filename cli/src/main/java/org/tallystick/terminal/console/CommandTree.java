package org.tallystick.terminal.console;

import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IFactory;

/** A root command and all below it. Through it a command can run another without knowing the root's class. */
public final class CommandTree implements IFactory {
    private final Class<?> root;
    private final Consumer<CommandLine> setUp;

    /**
     * Describes a tree and builds no command yet.
     *
     * @param root the command that has the {@code main} method
     * @param setUp gives each new command line its converters, error handlers and help
     */
    public CommandTree(Class<?> root, Consumer<CommandLine> setUp) {
        this.root = root;
        this.setUp = setUp;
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

    /** Removes the words that name a command, and builds only that one. Building all takes longer than many run. */
    public CommandLine take(List<String> words) {
        Class<?> command = root;
        StringJoiner name = new StringJoiner(" ").add(nameOf(root));
        while (!words.isEmpty() && subcommand(command, words.get(0)) != null) {
            command = subcommand(command, words.get(0));
            name.add(words.remove(0));
        }
        return build(command, name.toString());
    }

    /** Builds one command and those below it. They behave as they do in the whole tree. */
    public CommandLine build(Class<?> command, String qualifiedName) {
        CommandLine commandLine = new CommandLine(command, this);
        commandLine.setCommandName(qualifiedName);
        setUp.accept(commandLine);
        return commandLine;
    }

    @Override
    public <K> K create(Class<K> type) throws Exception {
        return CommandLine.defaultFactory().create(type);
    }

    private static Class<?> subcommand(Class<?> command, String name) {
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

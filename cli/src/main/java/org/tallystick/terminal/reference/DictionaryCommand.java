package org.tallystick.terminal.reference;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.tallystick.admin.internal.ProtectionCommands;
import org.tallystick.base.Phrases;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.internal.DictionaryRows;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.ShardSearch;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** An operator command of the data dictionary. Its required parameters follow in their order; the others are options. */
public final class DictionaryCommand extends DeskCommand {
    /** The label of an account of any participant. */
    public static final String ANY_ACCOUNT = "OWNER/ACCOUNT";

    /** The label of an instrument or an asset. */
    public static final String ANY_SYMBOL = "SYMBOL|ASSET";

    private static final int BEFORE_OTHER_OPTIONS = -2;

    private final CommandDefinition definition;
    private final Map<CommandParameter, ArgSpec> arguments = new LinkedHashMap<>();

    /** Null unless it takes a final price. */
    private OptionSpec confirmation;

    /** Null unless it pays out. */
    private OptionSpec repetition;

    private DictionaryCommand(CommandDefinition definition) {
        this.definition = definition;
    }

    /** The names of each group's operator commands, by the group's name. */
    public static Map<String, List<String>> byGroup() {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        for (String command : DictionaryRows.terminalCommands().keySet()) {
            String[] words = command.split(" ");
            groups.computeIfAbsent(words[0], group -> new ArrayList<>()).add(words[1]);
        }
        return groups;
    }

    /** What makes each group and each command, by its words. Only making a command reads the schemas. */
    public static Map<String, Supplier<CommandSpec>> all() {
        Map<String, Supplier<CommandSpec>> all = new LinkedHashMap<>();
        byGroup().forEach((group, commands) -> all.put(group, () -> group(commands)));
        DictionaryRows.terminalCommands()
                .forEach((words, message) -> all.put(
                        words, () -> new DictionaryCommand(DataDictionary.operatorCommand(message)).describe()));
        return all;
    }

    private static CommandSpec group(List<String> commands) {
        CommandSpec spec = CommandSpec.forAnnotatedObject(new Group());
        spec.usageMessage().description("Sends operator commands (" + String.join(", ", commands) + ").");
        return spec;
    }

    private CommandSpec describe() {
        CommandSpec spec = CommandSpec.forAnnotatedObject(this);
        String roles =
                KeyRole.of(definition.roles()).stream().map(KeyRole::toString).collect(Collectors.joining(" or "));
        spec.usageMessage().description(definition.description() + ".", "A key needs the role " + roles + ".");
        for (CommandParameter parameter : definition.parameters()) {
            String label = label(parameter);
            List<String> words = Wording.words(parameter);
            boolean isSetting = ProtectionCommands.settingsOf(definition).contains(parameter);
            String help = parameter
                            .description()
                            .replace("%", "%%")
                            .replace("; default:", isSetting ? ". Required; 'off' means" : "; default:")
                    + (words.isEmpty() ? "" : ": " + String.join(", ", words)) + ".";
            ArgSpec argument = parameter.isOptional()
                    ? OptionSpec.builder("--" + parameter.terminal())
                            .order(BEFORE_OTHER_OPTIONS)
                            .type(String.class)
                            .paramLabel(label)
                            .description(help)
                            .completionCandidates(words)
                            .build()
                    : PositionalParamSpec.builder()
                            .index(Integer.toString(spec.positionalParameters().size()))
                            .required(true)
                            .arity("1")
                            .type(String.class)
                            .paramLabel(label)
                            .description(help)
                            .completionCandidates(words)
                            .build();
            spec.add(argument);
            arguments.put(parameter, argument);
        }
        if (OperatorRequest.takesFinalPrice(definition)) {
            confirmation = OptionSpec.builder("--confirm")
                    .order(BEFORE_OTHER_OPTIONS)
                    .type(boolean.class)
                    .initialValue(false)
                    .description(
                            "The final price is right, even if it is beyond the price guard. This cannot be undone.")
                    .build();
            spec.add(confirmation);
        }
        if (OperatorRequest.paysOut(definition)) {
            repetition = OptionSpec.builder("--repeat")
                    .order(BEFORE_OTHER_OPTIONS)
                    .type(boolean.class)
                    .initialValue(false)
                    .description(
                            "The money has already been paid, and a restore lost the booking. A closed exchange takes no other.")
                    .build();
            spec.add(repetition);
        }
        return spec;
    }

    private String label(CommandParameter parameter) {
        if (parameter.kind() == FieldKind.ACCOUNT) {
            return ANY_ACCOUNT;
        }
        return OperatorRequest.takesAnySymbol(definition, parameter)
                ? ANY_SYMBOL
                : parameter.terminal().toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Money is on one shard, and so is an instrument. What is left concerns participants, whom all shards have. */
    @Override
    protected ShardScope scope() {
        if (definition.terminal().endsWith(" close")) {
            CommandParameter closed = definition.parameters().get(0);
            return ShardScope.change(shards ->
                    Closures.check(shards, arguments.get(closed).getValue(), closed.kind() == FieldKind.ACCOUNT));
        }
        CommandParameter instrument = definition.first(FieldKind.INSTRUMENT);
        String symbol = instrument == null || OperatorRequest.isAsset(instrument)
                ? null
                : arguments.get(instrument).getValue();
        if ("instrument rename".equals(definition.terminal())) {
            return ShardScope.one(shards -> shards.ofRenamed(
                            symbol,
                            arguments.get(definition.parameter("newSymbol")).getValue()))
                    .alsoWithShardOption();
        }
        if (definition.first(FieldKind.AMOUNT) == null) {
            return ShardScope.ofSymbolOr(symbol, ShardScope.CHANGE);
        }
        return symbol == null ? ShardScope.NAMED : ShardScope.one(shards -> ofPool(shards, symbol));
    }

    /** A further line for the answer; empty for most commands. */
    private String remark() {
        if (!"instrument reference".equals(definition.terminal())) {
            return "";
        }
        String symbol = arguments.get(definition.first(FieldKind.INSTRUMENT)).getValue();
        String lifetime = new SettlementView(
                        directory().cleared(directory().instrument(symbol).id()))
                .referenceLifetime(desk().rulesVersion());
        return lifetime == null ? "" : System.lineSeparator() + lifetime;
    }

    private int ofPool(ShardSearch shards, String symbol) {
        boolean isAsset = shards.askUntil(desk -> desk.directory().assets(), any -> true).values().values().stream()
                .flatMap(List::stream)
                .anyMatch(asset -> asset.symbol().equals(symbol));
        check(
                !isAsset,
                "Which shard? Each has its own " + symbol + ": give --shard, one of "
                        + shards.file().numbers());
        return shards.ofSymbol(symbol);
    }

    @Override
    protected int run() {
        OperatorRequest request = new OperatorRequest(definition);
        arguments.keySet().forEach(parameter -> request.set(parameter, typed(parameter)));
        if (repetition != null && repetition.<Boolean>getValue()) {
            request.repeatLost();
        }
        if (confirmation != null && confirmation.<Boolean>getValue()) {
            request.sendConfirmed(desk(), "Nothing was changed.");
        } else {
            request.send(desk(), "Nothing was changed.");
        }
        JsonFields json = new JsonFields().put("command", definition.terminal());
        List<String> parts = new ArrayList<>();
        for (CommandParameter parameter : definition.parameters()) {
            String value = request.understood(parameter);
            json.put(parameter.kind() == FieldKind.INSTRUMENT ? parameter.terminal() : parameter.http(), value);
            if (value == null) {
                parts.add("no " + parameter.terminal());
            } else {
                parts.add(parameter.terminal() + " " + (parameter.words().isEmpty() ? value : Phrases.word(value)));
            }
        }
        if (isJson()) {
            return print(
                    definition.first(FieldKind.AMOUNT) == null
                            ? json
                            : json.put("alreadyBooked", request.isRepeated()));
        }
        String result = request.isRepeated() ? "already booked" : "done";
        return print(parts.isEmpty() ? result : result + ": " + String.join(", ", parts) + remark());
    }

    /** A parameter's text, or null. No list has the present value of a setting, so each setting must be stated. */
    private String typed(CommandParameter parameter) {
        String typed = arguments.get(parameter).getValue();
        if (!ProtectionCommands.settingsOf(definition).contains(parameter)) {
            return typed;
        }
        check(
                typed != null,
                "This command replaces --" + parameter.terminal() + " too. Give its value, or 'off' to remove it");
        return MarginOptions.OFF.equalsIgnoreCase(typed) ? null : typed;
    }

    /** A group that only the dictionary names. */
    private static final class Group extends CommandGroup {}
}

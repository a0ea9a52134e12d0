package org.tallystick.terminal.shell;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.StepAction;
import org.tallystick.codecs.types.Topic;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;
import org.tallystick.terminal.order.OrderTerm;
import org.tallystick.terminal.reference.DictionaryCommand;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Completes commands and options from their definitions, and a value by its label: a SYMBOL from the exchange's symbols. */
final class ShellCompleter implements Completer {
    private static final int MOST_ORDERS = 1_000;

    private final TradingShell shell;

    ShellCompleter(TradingShell shell) {
        this.shell = shell;
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        try {
            candidates.addAll(after(TradingShell.expanded(line.words().subList(0, line.wordIndex())), line.word()));
        } catch (CommandFailure | ParameterException e) {
            // Without the exchange there are no names; the command will say why.
        }
    }

    private List<Candidate> after(List<String> before, String word) {
        if (before.isEmpty() || before.equals(List.of("help"))) {
            return plain(TradingShell.FIRST_WORDS);
        }
        if (!TradingShell.COMMANDS.contains(before.get(0))) {
            return before.equals(List.of("as")) ? values("PARTICIPANT", List.of(), word) : List.of();
        }
        List<String> arguments = new ArrayList<>(before);
        CommandSpec command = shell.commands().take(arguments).getCommandSpec();
        if (word.startsWith("-")) {
            return plain(command.options().stream()
                    .flatMap(option -> Stream.of(option.names()))
                    .filter(name -> name.startsWith("--"))
                    .toList());
        }
        if (!command.subcommands().isEmpty()) {
            return plain(command.subcommands().keySet());
        }
        List<String> words = new ArrayList<>();
        ArgSpec next = next(command, arguments, words);
        if (next == null) {
            return List.of();
        }
        List<String> choices = new ArrayList<>(choices(command, before.get(before.size() - 1)));
        if (command.userObject() instanceof DictionaryCommand && next.completionCandidates() != null) {
            next.completionCandidates().forEach(choices::add);
        }
        if (!choices.isEmpty()) {
            return plain(choices);
        }
        String label = next.paramLabel();
        int as = arguments.indexOf("--as");
        return values(
                label.equals("WORDS") ? labelInOrder(words, command.name()) : label,
                as >= 0 && as + 1 < arguments.size() ? arguments.subList(as, as + 2) : List.of(),
                word);
    }

    /** The values that may follow a word or an option that names an enumeration of a new order; else none. */
    private static List<String> choices(CommandSpec command, String last) {
        OrderTerm term = OrderTerm.of(last.replaceFirst("^--", ""));
        boolean isField =
                term != null && term.field() != null && command.optionsMap().containsKey("--" + term);
        return isField ? Wording.words(term.field()) : List.of();
    }

    /** What the value behind these arguments is for, or null. Collects the words that are no options. */
    private static ArgSpec next(CommandSpec command, List<String> arguments, List<String> words) {
        for (int i = 0; i < arguments.size(); i++) {
            OptionSpec option = command.optionsMap().get(arguments.get(i).split("=", 2)[0]);
            if (option == null) {
                words.add(arguments.get(i));
            } else if (option.arity().min() > 0 && !arguments.get(i).contains("=") && ++i == arguments.size()) {
                return option;
            }
        }
        return command.positionalParameters().stream()
                .filter(each -> each.index().contains(words.size()))
                .findFirst()
                .orElse(null);
    }

    private static String labelInOrder(List<String> words, String command) {
        boolean lacksQuantity =
                command.endsWith("close") && (words.isEmpty() || !words.get(0).matches("[0-9.]+"));
        int place = (int) words.stream().filter(word -> !word.equals("short")).count()
                + (command.endsWith("new") ? 0 : 1)
                + (lacksQuantity ? 1 : 0);
        List<String> head = List.of("SIDE", "QUANTITY", "SYMBOL");
        if (place < head.size()) {
            return head.get(place);
        }
        OrderTerm last = OrderTerm.of(words.get(words.size() - 1));
        return last == null || last.label() == null ? "TERM" : last.label();
    }

    private List<Candidate> values(String label, List<String> options, String word) {
        return switch (label) {
            case "SYMBOL" -> ask(options, desk -> plain(symbols(desk).toList()));
            case "ASSET" -> ask(options, desk -> plain(assets(desk).toList()));
            case DictionaryCommand.ANY_SYMBOL ->
                ask(
                        options,
                        desk -> plain(Stream.concat(symbols(desk), assets(desk)).toList()));
            case "PARTICIPANT" ->
                ask(
                        options,
                        desk -> plain(desk.directory().participants().stream()
                                .map(NameDirectory.Participant::name)
                                .toList()));
            case "ACCOUNT" ->
                ask(
                        options,
                        desk -> plain(desk.directory().ownAccounts().stream()
                                .map(NameDirectory.Account::label)
                                .toList()));
            case DictionaryCommand.ANY_ACCOUNT ->
                ask(options, desk -> plain(desk.directory().accountsByOwner().keySet()));
            case "ORDER" -> ask(options, desk -> orders(desk, word));
            case "ALERT" ->
                ask(
                        options,
                        desk -> plain(desk.list(ListKind.ALERTS, AlertReportDecoder::new).stream()
                                .map(each -> Long.toString(each.alert().alertId()))
                                .toList()));
            case "TERM" -> plain(OrderTerm.words());
            case "SIDE" -> plain(Wording.words(Side.class));
            case "PHASE" -> plain(Wording.words(TradingPhase.class));
            case "LIMIT" -> plain(Wording.words(LimitKind.class));
            case "ACTION" -> plain(Wording.words(StepAction.class));
            case "KIND" -> plain(Wording.words(TransferKind.class));
            case "WHAT" -> plain(List.of("index", "mark"));
            case "TOPIC" -> plain(Wording.words(Topic.class));
            case "TO" -> plain(Wording.words(PegType.class));
            case "CONDITION" -> plain(List.of("at", "above", "below"));
            case "SIDES" -> plain(List.of("bid", "ask", "at", "none"));
            case "CHANGES" -> plain(List.of("at", "qty", "open", "stop", "id"));
            default -> List.of();
        };
    }

    private static Stream<String> symbols(TerminalSession desk) {
        return desk.directory().instruments().stream().map(Tradable::symbol);
    }

    private static Stream<String> assets(TerminalSession desk) {
        return desk.directory().assets().stream().map(Asset::symbol);
    }

    /** A key press waits only a moment for an exchange that is gone. */
    private List<Candidate> ask(List<String> options, Function<TerminalSession, List<Candidate>> question) {
        Map<String, Candidate> all = new LinkedHashMap<>();
        shell.ask(Stream.concat(options.stream(), Stream.of("--timeout=3")).toList(), question)
                .forEach(shard -> shard.forEach(each -> all.putIfAbsent(each.value(), each)));
        return List.copyOf(all.values());
    }

    private static List<Candidate> orders(TerminalSession desk, String word) {
        return desk.list(ListKind.PARTICIPANT_ORDERS, ExecutionReportDecoder::new).stream()
                .flatMap(order -> Stream.of(ReportFormatter.number(order.orderId()), textName(order))
                        .filter(name -> name != null && name.startsWith(word))
                        .map(name -> new Candidate(
                                name, name, null, new ReportFormatter(desk, order).phrase(), null, null, true)))
                .limit(MOST_ORDERS)
                .toList();
    }

    /** A text id that could be taken for another kind of name says what it is. */
    private static String textName(ExecutionReportDecoder order) {
        String text = ReportFormatter.textId(order);
        return text == null || text.matches("[A-Za-z][^=]*") ? text : "id=" + text;
    }

    private static List<Candidate> plain(Collection<String> words) {
        return words.stream().map(Candidate::new).toList();
    }
}

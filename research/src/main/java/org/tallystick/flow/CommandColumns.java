package org.tallystick.flow;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;

/** The operator commands of the data dictionary in flow files: their actions, their columns, and their values as text. */
public final class CommandColumns {
    /** The flow's own participant and session. Only a change can name another participant. */
    static final String OWN = "FLOW";

    /** The anonymous account, in rows where an empty field stands for all accounts. */
    static final String ANONYMOUS = "(anonymous)";

    private static final Set<FieldKind> USER_TEXTS = Set.of(FieldKind.INSTRUMENT, FieldKind.ACCOUNT, FieldKind.TEXT);
    private static final List<CommandDefinition> COMMANDS = DataDictionary.operatorCommands().stream()
            .filter(command -> command.flow() != null)
            .toList();

    private static final Set<String> OF_MONEY =
            Set.of("rate", "reference", "source", "to_account", "maker_fee_ppm", "taker_fee_ppm", "max_jump");

    private static final Set<String> CHANGES = Set.of(
            "AMEND",
            "RENAME",
            "DELIST",
            "ROLES",
            "REPRESENT",
            "UNREPRESENT",
            "FREEZE",
            "UNFREEZE",
            "CLOSE_ACCOUNT",
            "CLOSE_PARTICIPANT",
            "CAPACITY");

    private static final Set<String> OF_CHANGES =
            Set.of("tick", "lot", "max_qty", "name", "new_symbol", "roles", "represented");

    private static final Set<String> MMP = Set.of("MMP", "MMP_GROUP", "MMP_RESET");
    private static final Set<String> OF_MMP =
            Set.of("mmp_group", "quantity_limit", "net_limit", "window_ms", "freeze_ms");

    private CommandColumns() {}

    /** Whether an action is a command of market maker protection. */
    public static boolean isMmp(String action) {
        return MMP.contains(action);
    }

    /** Whether only those commands have a column. Other rows may use one of that name for their own ends. */
    static boolean isOfMmp(String header) {
        return OF_MMP.contains(header);
    }

    /** Whether an action changes an instrument, a customer or a capacity limit. */
    public static boolean isChange(String action) {
        return CHANGES.contains(action);
    }

    /** Whether only changes have a column. Other rows may use one of that name for their own ends. */
    static boolean isOfChanges(String header) {
        return OF_CHANGES.contains(header);
    }

    /** Whether only commands of clearing have a column. A flow without assets may have one of that name for its own ends. */
    static boolean isOfMoney(String header) {
        return OF_MONEY.contains(header) || TermsColumns.HEADERS.contains(header);
    }

    /** The words of the commands in the column {@code action}. */
    static List<String> actions() {
        return COMMANDS.stream().map(CommandDefinition::flow).toList();
    }

    /** The columns of their parameters. Orders use some of them too. */
    static List<String> headers() {
        return COMMANDS.stream()
                .flatMap(command -> command.parameters().stream())
                .map(CommandParameter::flow)
                .distinct()
                .toList();
    }

    /** The command of an action, in capitals or not; null where there is none. */
    public static CommandDefinition find(String action) {
        String word = action.strip().toUpperCase(Locale.ROOT).replace(' ', '_');
        return COMMANDS.stream()
                .filter(command -> command.flow().equals(word))
                .findFirst()
                .orElse(null);
    }

    /** The first price, quantity, amount or rate that had too many decimals, or null. */
    public static CommandParameter tooFine(OperatorCommand command) {
        return command.definition().parameters().stream()
                .filter(each -> command.number(each) == DecimalText.TOO_MANY_DECIMALS)
                .findFirst()
                .orElse(null);
    }

    /** Writes the fields of a command's row into a file that has these columns, the time and the action first. */
    static void write(FlowRow row, List<String> headers, Instruments instruments, NameTable accounts, CsvFile csv) {
        OperatorCommand command = row.command;
        CommandParameter[] byColumn = new CommandParameter[headers.size()];
        for (CommandParameter parameter : command.definition().parameters()) {
            int column = headers.indexOf(parameter.flow());
            if (column >= 0 && command.text(parameter) != null) {
                byColumn[column] = parameter;
            } else if (command.text(parameter) != null && !isDefault(command, parameter)) {
                throw new IllegalArgumentException("the file has no column " + parameter.flow());
            }
        }
        csv.number(row.timeNs);
        csv.text(command.definition().flow());
        for (int column = 2; column < byColumn.length; column++) {
            CommandParameter parameter = byColumn[column];
            if (parameter == null) {
                csv.empty();
            } else if (row.participant(parameter) != null) {
                csv.userText(row.participant(parameter));
            } else if (USER_TEXTS.contains(parameter.kind())) {
                csv.userText(text(command, parameter, instruments, accounts));
            } else {
                csv.text(text(command, parameter, instruments, accounts));
            }
        }
    }

    /** Whether an empty field stands for the value: the flow's own participant or the anonymous account, if one is required. */
    private static boolean isDefault(OperatorCommand command, CommandParameter parameter) {
        boolean isOwner = parameter.kind() == FieldKind.PARTICIPANT || parameter.kind() == FieldKind.ACCOUNT;
        return isOwner && !parameter.isOptional() && command.number(parameter) == 1;
    }

    /** The field of a parameter that the command states. */
    public static String text(
            OperatorCommand command, CommandParameter parameter, Instruments instruments, NameTable accounts) {
        long number = command.number(parameter);
        return switch (parameter.kind()) {
            case INSTRUMENT -> instruments.get((int) number - 1).symbol();
            case ACCOUNT -> accountText((int) number - 1, accounts);
            case PARTICIPANT, SESSION -> OWN;
            case PRICE, QUANTITY, AMOUNT -> DecimalText.toString(number, decimals(command, parameter, instruments));
            case TIME -> Long.toString(number);
            default -> command.text(parameter);
        };
    }

    static String accountText(int account, NameTable accounts) {
        return account == FlowRow.ANONYMOUS ? ANONYMOUS : accounts.name(account);
    }

    /** The decimals of a price, a quantity, an amount or a rate; negative where the command names no instrument. */
    public static int decimals(OperatorCommand command, CommandParameter amount, Instruments instruments) {
        long id = command.number(command.definition().first(FieldKind.INSTRUMENT));
        if (id == OperatorCommand.ABSENT) {
            return -1;
        }
        InstrumentSpec instrument = instruments.get((int) id - 1);
        return switch (amount.kind()) {
            case PRICE -> instrument.priceDecimals();
            case AMOUNT -> instruments.amountDecimals((int) id - 1);
            case RATE -> FieldKind.RATE_DECIMALS;
            default -> instrument.qtyDecimals();
        };
    }
}

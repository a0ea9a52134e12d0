package org.tallystick.terminal.reference;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.ReasonFacts;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;

/** An operator command as it was typed. Words and numbers are checked at once, names and amounts when it is sent. */
final class OperatorRequest {
    private final OperatorCommand command;
    private final Map<CommandParameter, String> namesAndAmounts = new HashMap<>();
    private Tradable instrument;

    OperatorRequest(CommandDefinition definition) {
        command = new OperatorCommand(definition);
    }

    /** A request about an instrument that was already looked up. */
    OperatorRequest(String message, Tradable instrument) {
        this(DataDictionary.operatorCommand(message));
        this.instrument = instrument;
        command.set("instrumentId", instrument.id());
    }

    OperatorRequest set(String field, String typed) {
        return set(command.definition().parameter(field), typed);
    }

    /** Null leaves a parameter out. An {@link IllegalArgumentException} is wrong usage. */
    OperatorRequest set(CommandParameter parameter, String typed) {
        if (typed != null) {
            switch (parameter.kind()) {
                case INSTRUMENT, PARTICIPANT, ACCOUNT -> namesAndAmounts.put(parameter, typed);
                case PRICE, QUANTITY -> namesAndAmounts.put(parameter, Amounts.number(parameter.terminal(), typed));
                case ENUM ->
                    command.set(parameter, Wording.valueName(Wording.words(parameter), parameter.terminal(), typed));
                default -> command.set(parameter, typed);
            }
        }
        return this;
    }

    /** Sends it and waits. A refusal ends the command, with {@code lead} before its reason. */
    void send(TerminalSession desk, String lead) {
        ReasonFacts facts = desk.facts().needsRules(command.definition().rules());
        for (CommandParameter parameter : command.definition().parameters()) {
            String typed = namesAndAmounts.get(parameter);
            if (typed != null) {
                command.set(parameter, lookUp(desk, parameter, typed));
                facts.with(parameter.kind().name().toLowerCase(Locale.ROOT), typed);
            }
            facts.with("command." + parameter.wire().name(), understood(parameter));
        }
        long firstSeq = desk.eventSeq() + 1;
        RequestOutcome answer = desk.request(
                () -> desk.session().command(command),
                () -> isShown()
                        ? "instrument show " + instrument.symbol()
                        : "watch --topic all --once --from-seq " + firstSeq);
        (instrument == null ? facts : facts.of(instrument)).check(answer, "CommandRejected", lead);
    }

    /** Whether {@code instrument show} tells what became of it. */
    private boolean isShown() {
        return "instrument phase".equals(command.definition().terminal());
    }

    private long lookUp(TerminalSession desk, CommandParameter parameter, String typed) {
        if (parameter.isAmount() && instrument == null) {
            throw new IllegalArgumentException(
                    "The " + parameter.terminal() + " needs --symbol, which gives its decimals");
        }
        return switch (parameter.kind()) {
            case INSTRUMENT -> {
                instrument = desk.directory().instrument(typed);
                yield instrument.id();
            }
            case PARTICIPANT -> desk.directory().participant(typed).id();
            case ACCOUNT -> desk.directory().anyAccount(typed).id();
            case PRICE -> Amounts.price(instrument, typed);
            default -> Amounts.quantity(instrument, typed);
        };
    }

    /** A value as it was sent; null where it was left out. */
    String understood(CommandParameter parameter) {
        long number = command.number(parameter);
        if (parameter.isAmount() && number != OperatorCommand.ABSENT) {
            return parameter.kind() == FieldKind.PRICE ? instrument.priceText(number) : instrument.quantityText(number);
        }
        return namesAndAmounts.getOrDefault(parameter, command.text(parameter));
    }
}

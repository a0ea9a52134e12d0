package org.tallystick.terminal.reference;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.protection.Owner;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.ReasonFacts;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;

/** An operator command as it was typed. Words and numbers are checked at once, names and amounts when it is sent. */
final class OperatorRequest {
    /** The version of the rules that brought limits, protection and schedules. */
    static final int CONTROL_RULES = 3;

    private final OperatorCommand command;
    private final Map<CommandParameter, String> namesAndAmounts = new HashMap<>();
    private Tradable instrument;
    private String ownerName;

    OperatorRequest(CommandDefinition definition) {
        command = new OperatorCommand(definition);
    }

    OperatorRequest(String message) {
        this(DataDictionary.operatorCommand(message));
    }

    /** A request about an instrument that was already looked up. */
    OperatorRequest(String message, Tradable instrument) {
        this(message);
        this.instrument = instrument;
        command.set("instrumentId", instrument.id());
    }

    /** Sets whose limit or block it is. */
    OperatorRequest of(Owner owner, String participant) {
        ownerName = participant;
        command.set("participantId", owner.participantId())
                .set("accountId", owner.scope() == Scope.ACCOUNT ? owner.accountId() : OperatorCommand.ABSENT)
                .set("targetSessionId", owner.scope() == Scope.SESSION ? owner.sessionId() : OperatorCommand.ABSENT);
        return this;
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
        if (command.definition().rules() >= CONTROL_RULES) {
            desk.requireRules(command.definition().rules());
        }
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
        RequestOutcome answer = desk.request(() -> desk.session().command(command), () -> findOut(firstSeq));
        check(instrument == null ? facts : facts.of(instrument), command.definition(), answer, lead);
    }

    /** Ends the command if the exchange refused it, with the cause and the field that is to blame. */
    static void check(ReasonFacts facts, CommandDefinition definition, RequestOutcome answer, String lead) {
        if (answer.status() != RequestOutcome.Status.REFUSED) {
            return;
        }
        RejectReason reason = answer.reason();
        Optional<CommandParameter> blamed = definition.parameters().stream()
                .filter(each -> each.wire().name().equals(answer.badField()))
                .findFirst();
        String field = blamed.map(CommandParameter::terminal).orElse(answer.badField());
        String message = definition.message().name();
        String cause = facts.with("field", field)
                .sentence(Reasons.has(message, reason.name()) ? message : "CommandRejected", reason);
        String hint = blamed.filter(each -> reason == RejectReason.BAD_VALUE)
                .map(each -> " " + each.description() + ".")
                .orElse(field == null || cause.contains(field) ? "" : " Field: " + field + ".");
        throw new CommandFailure(reason, lead + " " + cause + hint);
    }

    /** The command that tells what became of it. */
    private String findOut(long firstSeq) {
        if (ownerName != null) {
            return "participant limits " + ownerName;
        }
        boolean isShown = instrument != null
                && command.definition()
                        .terminal()
                        .matches("instrument (phase|end-auction|halt|resume|protect|reference|schedule|step)");
        return isShown ? "instrument show " + instrument.symbol() : "watch --topic all --once --from-seq " + firstSeq;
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

package org.tallystick.terminal.reference;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.protection.Owner;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskDirectory;
import org.tallystick.terminal.desk.ReasonFacts;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;

/** An operator command as it was typed. Words and numbers are checked at once, names and amounts when it is sent. */
public final class OperatorRequest {
    private static final String PRICE = "price";
    private static final int RATE_DECIMALS = 9;
    private static final int CONFIRMATION_ATTEMPTS = 20;

    private final OperatorCommand command;
    private final Map<CommandParameter, String> namesAndAmounts = new HashMap<>();
    private Tradable instrument;
    private Asset asset;
    private String ownerName;
    private boolean isRepeated;
    private Duration maxDelay;
    private boolean isGivenUp;
    private boolean repeatsLost;

    OperatorRequest(CommandDefinition definition) {
        command = new OperatorCommand(definition);
    }

    OperatorRequest(OperatorCommand command) {
        this.command = command;
    }

    public OperatorRequest(String message) {
        this(DataDictionary.operatorCommand(message));
    }

    /** A request about an instrument that was already looked up. */
    public OperatorRequest(String message, Tradable instrument) {
        this(OperatorCommand.of(message), instrument);
    }

    /** The same for a command whose other parameters are set. */
    OperatorRequest(OperatorCommand command, Tradable instrument) {
        this.command = command;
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

    /** Sets an amount that was already checked. */
    OperatorRequest amount(Asset of, long units) {
        asset = of;
        command.set("amount", units);
        return this;
    }

    /** Sets a number that was already checked, or leaves it out. */
    OperatorRequest units(String field, long number) {
        command.set(field, number);
        return this;
    }

    public OperatorRequest set(String field, String typed) {
        return set(command.definition().parameter(field), typed);
    }

    /** Null leaves a parameter out. An {@link IllegalArgumentException} is wrong usage. */
    OperatorRequest set(CommandParameter parameter, String typed) {
        if (typed != null) {
            switch (parameter.kind()) {
                case INSTRUMENT, PARTICIPANT, ACCOUNT -> namesAndAmounts.put(parameter, typed);
                case PRICE, QUANTITY, AMOUNT ->
                    namesAndAmounts.put(parameter, Amounts.number(parameter.terminal(), typed));
                case ENUM ->
                    command.set(parameter, Wording.valueName(Wording.words(parameter), parameter.terminal(), typed));
                default ->
                    command.set(
                            parameter,
                            isTradeId(parameter) && typed.matches("\\d+-\\d+")
                                    ? Long.toString(OrderNumber.parse(typed))
                                    : typed);
            }
        }
        return this;
    }

    /** Sends it and waits. A rejection ends the command, with {@code lead} before its reason. */
    public void send(TerminalSession desk, String lead) {
        ReasonFacts facts = desk.facts();
        for (CommandParameter parameter : command.definition().parameters()) {
            String typed = namesAndAmounts.get(parameter);
            if (typed != null) {
                command.set(parameter, lookUp(desk, parameter, typed));
                facts.with(parameter.kind().name().toLowerCase(Locale.ROOT), typed);
            }
            facts.with("command." + parameter.wire().name(), understood(parameter));
        }
        long firstSeq = desk.eventSeq() + 1;
        long beganNs = System.nanoTime();
        RequestOutcome answer = desk.request(() -> write(desk.session(), beganNs), () -> findOut(firstSeq));
        isGivenUp |= answer.status() == RequestOutcome.Status.GIVEN_UP;
        isRepeated =
                answer.status() == RequestOutcome.Status.REPEATED || answer.reason() == RejectReason.DUPLICATE_REQUEST;
        if (answer.reason() == RejectReason.REQUEST_KEY_REUSED) {
            throw new CommandFailure(
                    answer.reason(),
                    lead + " In the last 24 hours, this reference was used for a booking with other values.");
        }
        if ("accountId".equals(answer.badField()) && answer.badFieldBound() > 0) {
            throw new CommandFailure(answer.reason(), lead + " " + Closures.obstacle(desk, answer));
        }
        if (!isRepeated) {
            checkWithBound(instrument == null ? facts : facts.of(instrument), answer, lead);
        }
    }

    /** As {@link #send}, but false if an outage delayed it by more than this, so that it was given up. Null allows any delay. */
    public boolean sendWithin(Duration delay, TerminalSession desk, String lead) {
        maxDelay = delay;
        send(desk, lead);
        return !isGivenUp;
    }

    private long write(ExchangeSession session, long beganNs) {
        if (repeatsLost) {
            return session.once(
                    MessageLimits.REPEATED_PAYMENT_KEY,
                    new SecureRandom().nextLong(),
                    0,
                    () -> session.command(command));
        }
        if (maxDelay == null) {
            return session.command(command);
        }
        Duration left = maxDelay.minusNanos(System.nanoTime() - beganNs);
        isGivenUp = left.isNegative();
        if (isGivenUp) {
            // A request must send something, and this changes nothing.
            return session.listing().requestPage();
        }
        long clientSeq = session.command(command);
        session.giveUpAfter(clientSeq, left);
        return clientSeq;
    }

    static boolean paysOut(CommandDefinition definition) {
        return Set.of("WithdrawalRequest", "PayoutRequest")
                .contains(definition.message().name());
    }

    /** It books a payment that a takeover has lost. */
    void repeatLost() {
        repeatsLost = true;
    }

    static boolean takesFinalPrice(CommandDefinition definition) {
        return Set.of("FinalPriceRequest", "DelistRequest")
                .contains(definition.message().name());
    }

    /** As {@link #send}, and confirms a final price that the guard holds. */
    void sendConfirmed(TerminalSession desk, String lead) {
        try {
            send(desk, lead);
        } catch (CommandFailure e) {
            if (!e.is(RejectReason.PRICE_JUMP)) {
                throw e;
            }
            confirm(desk, lead);
        }
    }

    /** Any index price clears or replaces the held one. So price and confirmation leave together, and again if one came between. */
    private void confirm(TerminalSession desk, String lead) {
        OperatorCommand confirmation = OperatorCommand.of("PriceConfirmationRequest")
                .set("instrumentId", instrument.id())
                .set(PRICE, command.number(command.definition().parameter(PRICE)));
        for (int attempt = 0; attempt < CONFIRMATION_ATTEMPTS; attempt++) {
            RequestOutcome answer = desk.requestAll(
                            List.of(
                                    () -> desk.session().command(command),
                                    () -> desk.session().command(confirmation)),
                            () -> "instrument show " + instrument.symbol())
                    .get(0);
            if (answer.reason() != RejectReason.PRICE_JUMP) {
                checkWithBound(desk.facts().of(instrument), answer, lead);
                return;
            }
            if (!SafeguardsView.appliesTo(desk.directory().cleared().get(instrument.id()))) {
                if (isDelisting()) {
                    new OperatorRequest("DelistRequest", instrument)
                            .send(desk, instrument.symbol() + " has expired, but is still listed.");
                }
                return;
            }
        }
        throw new CommandFailure(
                RejectReason.NO_HELD_PRICE,
                lead + " Other prices keep replacing the held one. Stop the price feed, and repeat the command.");
    }

    private boolean isDelisting() {
        return "DelistRequest".equals(command.definition().message().name());
    }

    /** Whether the exchange had booked it before, under the same reference. */
    public boolean isRepeated() {
        return isRepeated;
    }

    private void checkWithBound(ReasonFacts facts, RequestOutcome answer, String lead) {
        long units = answer.badFieldBound();
        String bound = null;
        if (units != OperatorCommand.ABSENT
                && (answer.badField().endsWith("Ppm") || asset == null && instrument == null)) {
            facts.with("event.badFieldBound", units);
        } else if (units != OperatorCommand.ABSENT && "rate".equals(answer.badField())) {
            bound = DecimalText.toShortString(units, RATE_DECIMALS);
            facts.with("event.badFieldBound", bound);
        } else if (units != OperatorCommand.ABSENT) {
            bound = asset == null
                    ? instrument.priceText(units)
                    : asset.amount(units).toPlainString();
            facts.with("event.badFieldBound", asset == null ? bound : bound + " " + asset.symbol());
        }
        try {
            check(facts, command.definition(), answer, lead);
        } catch (CommandFailure e) {
            if (bound != null) {
                e.bounded(answer.badField(), bound);
            }
            if (e.is(RejectReason.PRICE_JUMP)
                    && bound != null
                    && PRICE.equals(answer.badField())
                    && !"money confirm".equals(command.definition().terminal())) {
                e.remediedBy(confirmingWords());
            } else if (e.is(RejectReason.STALE_PRICE)) {
                e.remediedBy("instrument", "list");
            }
            throw withAdvice(e);
        }
    }

    private CommandFailure withAdvice(CommandFailure failure) {
        if (failure.is(RejectReason.SITE_CLOSED) && paysOut(command.definition())) {
            return failure.saying(
                    failure.getMessage() + "\nIf the old site has already paid this, book it with --repeat.");
        }
        return failure.is(RejectReason.LOSS_UNPAID)
                ? failure.saying(
                        failure.getMessage()
                                + "\nThe trade stands. 'tally account statement --kind debt' shows the loss, and 'tally money deposit' can compensate an account.")
                : failure;
    }

    private String[] confirmingWords() {
        String price = understood(command.definition().parameter(PRICE));
        if (isDelisting()) {
            return new String[] {"instrument", "delist", instrument.symbol(), "--price", price, "--confirm"};
        }
        return takesFinalPrice(command.definition())
                ? new String[] {"money", "final", instrument.symbol(), price, "--confirm"}
                : new String[] {"money", "confirm", instrument.symbol(), price};
    }

    /** Ends the command if the exchange rejected it, with the cause and the offending field. */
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
        String hint = blamed.filter(each -> reason == RejectReason.BAD_VALUE
                        && !Set.of("AmendRequest", "ClockResetRequest").contains(message))
                .map(each -> " " + each.description() + ".")
                .orElse(field == null || cause.contains(field) ? "" : " Field: " + field + ".");
        throw new CommandFailure(reason, lead + " " + cause + hint);
    }

    /** The command that shows its outcome. */
    private String findOut(long firstSeq) {
        if (command.definition().message().name().startsWith("Mmp")) {
            return "mmp list";
        }
        if (ownerName != null) {
            return "participant limits " + ownerName;
        }
        boolean isShown = instrument != null
                && command.definition()
                        .terminal()
                        .matches(
                                "instrument (amend|phase|end-auction|halt|resume|protect|reference|schedule|step)|money (budget|guard|confirm|liquidation-fee|funding-terms|basis)");
        return isShown
                ? "instrument show " + instrument.symbol()
                : "watch --topic " + (asset == null ? "all" : "money") + " --once --from-seq " + firstSeq;
    }

    private long lookUp(TerminalSession desk, CommandParameter parameter, String typed) {
        if (parameter.isAmount() && instrument == null && asset == null) {
            throw new IllegalArgumentException(
                    "The " + parameter.terminal() + " needs --symbol, which gives its decimals");
        }
        return switch (parameter.kind()) {
            case INSTRUMENT -> lookUpSymbol(desk.directory(), parameter, typed);
            case AMOUNT -> Amounts.money(asset, typed);
            case PARTICIPANT -> desk.directory().participant(typed).id();
            case ACCOUNT -> lookUpAccount(desk.directory(), typed);
            case PRICE -> Amounts.price(instrument, typed);
            default -> Amounts.quantity(instrument, typed);
        };
    }

    private int lookUpAccount(DeskDirectory directory, String name) {
        String owner = namesAndAmounts.get(command.definition().first(FieldKind.PARTICIPANT));
        return (owner == null ? directory.anyAccount(name) : directory.account(directory.participant(owner), name))
                .id();
    }

    /** Whether a parameter takes an asset as well as an instrument: it names an insurance fund. */
    static boolean takesAnySymbol(CommandDefinition definition, CommandParameter parameter) {
        return parameter.kind() == FieldKind.INSTRUMENT
                && !isAsset(parameter)
                && definition.first(FieldKind.AMOUNT) != null;
    }

    /** People write it with its shard, like an order's. */
    private static boolean isTradeId(CommandParameter parameter) {
        return "tradeId".equals(parameter.wire().name());
    }

    static boolean isAsset(CommandParameter parameter) {
        return "assetId".equals(parameter.wire().name());
    }

    private int lookUpSymbol(DeskDirectory directory, CommandParameter parameter, String symbol) {
        boolean isPool = takesAnySymbol(command.definition(), parameter);
        if (isAsset(parameter)
                || isPool
                        && directory.assets().stream()
                                .anyMatch(each -> each.symbol().equals(symbol))) {
            asset = directory.asset(symbol);
            return asset.id();
        }
        instrument = directory.instrument(symbol);
        if (isPool) {
            ClearedInstrument cleared = directory.cleared(instrument.id());
            if (cleared == null) {
                throw new CommandFailure(
                        RejectReason.UNSUPPORTED, symbol + " is not cleared, so it has no insurance fund.");
            }
            asset = cleared.quote();
        }
        return instrument.id();
    }

    /** A value as it was sent; null where it was left out. */
    String understood(CommandParameter parameter) {
        long number = command.number(parameter);
        if (parameter.isAmount() && number != OperatorCommand.ABSENT) {
            return switch (parameter.kind()) {
                case PRICE -> instrument.priceText(number);
                case AMOUNT -> asset.amount(number).toPlainString();
                default -> instrument.quantityText(number);
            };
        }
        if (isTradeId(parameter) && number > 0) {
            return ReportFormatter.number(number);
        }
        return namesAndAmounts.getOrDefault(parameter, command.text(parameter));
    }
}

package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.admin.internal.ListingChoice;
import org.tallystick.admin.internal.ProtectionCommands;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.AmendRequestEncoder;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.CommandApi;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.Currency;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;

/** Reads an operator command from a request. The response repeats its parameters as they were understood. */
final class OperatorForm {
    private static final String ROLES = "roles";
    private static final String CLOCK_RESET = "ClockResetRequest";
    private static final String MARK = "MarkRequest";
    private static final String PROTECTION = "ProtectionRequest";
    private static final String FEE_RATES = "FeeRatesRequest";

    final Fields fields;
    final OperatorCommand command;

    private final MarketState market;
    private final Owners owners;
    private final ObjectNode understood = ApiJson.object();
    private Asset asset;

    /** That of the command's amount. */
    private Currency currency;

    /** {@code fixed} has the values that the route itself gives, by their keys in JSON. */
    OperatorForm(MarketState market, Call call, CommandDefinition definition, Map<String, String> fixed) {
        this.market = market;
        fields = Fields.of(call);
        owners = new Owners(market, call.caller(), fields);
        command = new OperatorCommand(definition);
        for (CommandParameter parameter : definition.parameters()) {
            String name = parameter.http();
            if (call.path(name) != null) {
                readAsset(parameter, MarketRoutes.asset(market, call.path(name)));
            } else if (fixed.containsKey(name)) {
                understood.put(name, command.set(parameter, fixed.get(name)).text(parameter));
            } else if (CommandApi.namesPool(definition, parameter)) {
                readPool(parameter);
            } else if (CommandApi.isOwnAccount(definition, parameter)) {
                readOwnAccount(parameter);
            } else if (ROLES.equals(name)) {
                understood.put(
                        name,
                        fields.means(name, command.set(parameter, roles(fields)).text(parameter)));
            } else if (fields.has(name)) {
                read(parameter, fields.text(name));
                fields.means(name, command.text(parameter));
            } else if (!parameter.isOptional()) {
                fields.require(name);
            }
        }
        keepSettings(ProtectionCommands.settingsOf(definition));
        if (computesMark(definition, call)) {
            requireIndex();
        }
        List<RouteRole> roles = CommandApi.roles(definition);
        if (roles.contains(RouteRole.TRADE) && roles.contains(RouteRole.MONEY)) {
            owners.requireOwnOrReach(fields.name("account"), RouteRole.MONEY);
        } else if (roles.contains(RouteRole.TRADE)) {
            owners.requireOwnOrReach(definition.first(FieldKind.PARTICIPANT) == null ? null : "participant");
        }
    }

    /** {@return whether the form completes a command with the present settings} */
    static boolean keepsSettings(CommandDefinition definition) {
        return Set.of(PROTECTION, FEE_RATES).contains(definition.message().name());
    }

    /** {@return whether a request asks the exchange to compute a mark price, which needs the present index} */
    static boolean computesMark(CommandDefinition definition, Call call) {
        return MARK.equals(definition.message().name()) && !Fields.of(call).has("price");
    }

    /** The exchange removes a setting that a command leaves out, but a request removes one only with null. */
    private void keepSettings(List<CommandParameter> settings) {
        List<CommandParameter> leftOut =
                settings.stream().filter(each -> !fields.states(each.http())).toList();
        if (!settings.isEmpty() && leftOut.equals(settings)) {
            throw fields.refusal(
                    "MISSING_FIELD", settings.get(0).http(), "is missing. State a setting, or null to remove it");
        }
        if (keepsSettings(command.definition())) {
            leftOut.forEach(setting -> command.set(setting, present(setting)));
        }
    }

    private long present(CommandParameter setting) {
        if (PROTECTION.equals(command.definition().message().name())) {
            OperatorCommand present = ProtectionCommands.of(market.protection(asset));
            return present.number(present.definition().parameter(setting.wire().name()));
        }
        boolean isMaker = "makerFeePpm".equals(setting.wire().name());
        return ProtectionCommands.widened(
                market.readLedger(ledger -> ledger.ownFeePpm(owners.named().id(), isMaker)));
    }

    private void requireIndex() {
        ClearedInstrument cleared = market.readLedger(ledger -> ledger.instrument(asset.id()));
        if (cleared != null && cleared.isUnprotected()) {
            throw new ApiException(
                    ApiException.statusOf(RejectReason.NO_REFERENCE_PRICE),
                    RejectReason.NO_REFERENCE_PRICE.name(),
                    ListingChoice.INDEX.cause() + " Give price, or first send an index price.",
                    "price");
        }
    }

    /** {@return the bits of a participant's roles} */
    static int roles(Fields fields) {
        Set<NameDirectory.Role> roles = EnumSet.noneOf(NameDirectory.Role.class);
        for (String word : fields.words(ROLES)) {
            roles.add(Stream.of(NameDirectory.Role.values())
                    .filter(role -> role.name().replace("_", "").equalsIgnoreCase(word.replaceAll("[-_]", "")))
                    .findFirst()
                    .orElseThrow(() -> fields.refusal(
                            "BAD_ENUM",
                            ROLES,
                            ApiException.quote(word) + " is not one of "
                                    + String.join(", ", new NameDirectory.Participant(0, "", -1).roleNames()))));
        }
        if (roles.contains(NameDirectory.Role.ALL_TRADERS) && !roles.contains(NameDirectory.Role.GATEWAY)) {
            throw fields.refusal("BAD_VALUE", ROLES, "has all-traders, which needs gateway too");
        }
        return NameDirectory.Role.bits(roles);
    }

    private void readAsset(CommandParameter parameter, Asset named) {
        asset = named;
        currency = asset.currency();
        command.set(parameter, asset.id());
        understood.setAll(asset.named());
    }

    private void readCurrency(CommandParameter parameter, String key) {
        currency = MarketRoutes.currency(market, fields.text(key), key);
        command.set(parameter, currency.id());
        understood.put(CommandApi.CURRENCY, currency.symbol());
    }

    /** A derivative has its own insurance fund, and a currency the fees and the common fund. */
    private void readPool(CommandParameter parameter) {
        String key = parameter.http();
        if (fields.has(CommandApi.CURRENCY)) {
            fields.forbid(key, "cannot be combined with currency: give one of them");
            readCurrency(parameter, CommandApi.CURRENCY);
        } else if (!fields.has(key)) {
            throw fields.refusal("MISSING_FIELD", key, "of a derivative, or a currency, is missing");
        } else if (market.currency(fields.text(key)) == null || market.asset(fields.text(key)) != null) {
            readAsset(parameter, MarketRoutes.asset(market, fields.text(key)));
        } else {
            readCurrency(parameter, key);
        }
        fields.means(key, command.number(parameter));
    }

    private void read(CommandParameter parameter, String text) {
        switch (parameter.kind()) {
            case INSTRUMENT -> {
                if (CommandApi.CURRENCY.equals(parameter.http())) {
                    readCurrency(parameter, parameter.http());
                } else {
                    readAsset(parameter, MarketRoutes.asset(market, text));
                }
            }
            case AMOUNT -> readMoney(parameter);
            case PARTICIPANT -> readName(parameter, owners.participant(parameter.http()));
            case ACCOUNT -> readName(parameter, owners.account(parameter.http()));
            case SESSION -> readName(parameter, owners.session(parameter.http()));
            case PRICE, QUANTITY -> readAmount(parameter);
            default -> understood.put(parameter.http(), setPlain(command, parameter, fields));
        }
    }

    private void readOwnAccount(CommandParameter parameter) {
        int id = owners.ownAccountOrNamed(parameter.http());
        owners.requireOwnOrReach(fields.name(parameter.http()));
        command.set(parameter, id);
        owners.named().accounts().stream()
                .filter(account -> account.id() == id)
                .forEach(account -> understood.put(parameter.http(), account.name()));
    }

    private void readName(CommandParameter parameter, int id) {
        command.set(parameter, id);
        understood.put(parameter.http(), fields.text(parameter.http()));
    }

    private void readAmount(CommandParameter parameter) {
        String key = parameter.http();
        if (asset == null) {
            throw fields.refusal("MISSING_FIELD", "assetID", "is missing, and " + key + " needs its decimals");
        }
        boolean isPrice = parameter.kind() == FieldKind.PRICE;
        // New instrument parameters need to fit only the decimals.
        long units = command.definition().message().templateId() == AmendRequestEncoder.TEMPLATE_ID
                ? fields.decimal(key, isPrice ? asset.priceDecimals() : asset.qtyDecimals(), "TOO_MANY_DECIMALS", 1)
                : isPrice ? fields.price(key, asset) : fields.quantity(key, asset);
        command.set(parameter, units);
        understood.put(key, isPrice ? asset.price(units) : asset.quantity(units));
    }

    private void readMoney(CommandParameter parameter) {
        if (currency == null) {
            throw fields.refusal(
                    RejectReason.UNSUPPORTED.name(),
                    "assetID",
                    asset.ticker() + " is not cleared, so it has no insurance fund");
        }
        long units = fields.amount(parameter.http(), currency);
        boolean isPayment = CommandApi.movesMoney(command.definition());
        if (!isPayment && units < 0) {
            ApiException refusal =
                    fields.refusal("BAD_VALUE", parameter.http(), currency.amount(units) + " must be 0 or more");
            refusal.body().put("bound", currency.amount(0)).put(CommandApi.CURRENCY, currency.symbol());
            throw refusal;
        }
        if (isPayment && units <= 0) {
            throw fields.refusal("BAD_VALUE", parameter.http(), currency.amount(units) + " must be above 0");
        }
        command.set(parameter, units);
        understood.put(parameter.http(), currency.amount(units)).put(CommandApi.CURRENCY, currency.symbol());
    }

    /** Sets a parameter that needs no look-up from its field, and returns the value as it was understood. */
    static String setPlain(OperatorCommand command, CommandParameter parameter, Fields fields) {
        String text = fields.text(parameter.http());
        boolean isTime = parameter.kind() == FieldKind.TIME;
        String plain = switch (parameter.kind()) {
            case TIME -> EngineTime.text(ApiText.timeNs(parameter.http(), text));
            case TEXT, ENUM, SET -> text;
            default -> ApiText.number(text).replaceFirst("\\.0+$", "");
        };
        try {
            command.set(parameter, plain);
            return isTime ? plain : command.text(parameter);
        } catch (IllegalArgumentException e) {
            boolean isWord = parameter.kind() == FieldKind.ENUM;
            String code = parameter.kind() == FieldKind.TEXT ? "BAD_TEXT" : "BAD_VALUE";
            String fault = isWord
                    ? " is not one of " + String.join(", ", parameter.words()).toLowerCase(Locale.ROOT)
                    : " is not " + parameter.expected();
            ApiException refusal =
                    fields.refusal(isWord ? "BAD_ENUM" : code, parameter.http(), ApiException.quote(text) + fault);
            refusal.addSuppressed(e);
            throw refusal;
        }
    }

    /** {@return the answer to a command that was applied; a refusal is thrown} */
    ObjectNode answer(PendingCommand.Receipt receipt) {
        RejectReason reason = receipt.reason();
        if (reason == RejectReason.NONE || reason == RejectReason.DUPLICATE_REQUEST) {
            boolean isRepeated = receipt.isRepeated() || reason != RejectReason.NONE;
            return isRepeated && CommandApi.movesMoney(command.definition())
                    ? understood.put("repeated", true)
                    : understood;
        }
        if (CommandApi.isChange(command.definition())) {
            new ChangeRejection(market, command, fields, asset, receipt).throwIfKnown();
        }
        OrderField about = Rejections.fieldOf(reason, null);
        CommandParameter blamed = about == null
                        || asset == null
                        || "rate".equals(receipt.outcome().badField())
                ? command.definition().parameters().stream()
                        .filter(each ->
                                each.wire().name().equals(receipt.outcome().badField()))
                        .findFirst()
                        .orElse(null)
                : command.definition().first(about == OrderField.PRICE ? FieldKind.PRICE : FieldKind.QUANTITY);
        ApiException error =
                Rejections.ofCommand(reason, blamed == null ? null : fields.name(blamed.http()), fields, asset);
        explainMoney(error, reason, blamed, receipt.outcome().badFieldBound());
        if (CLOCK_RESET.equals(command.definition().message().name()) && Reasons.has(CLOCK_RESET, reason.name())) {
            error.body().put("message", Reasons.of(CLOCK_RESET, reason.name()).text(fact -> null));
        } else if (reason == RejectReason.BAD_VALUE
                && blamed != null
                && !CommandApi.isOfSettlementTerms(command.definition())) {
            String hint = "limitValue".equals(blamed.wire().name())
                    ? "OPEN_ORDERS and MESSAGE_RATE take whole numbers, the rate up to "
                            + MessageLimits.MAX_MESSAGE_RATE
                    : blamed.description();
            error.body().put("message", error.getMessage() + " " + hint + ".");
        }
        throw error;
    }

    /** Adds the figures of a rejection, and says what its reason means for a command about money. */
    private void explainMoney(ApiException error, RejectReason reason, CommandParameter blamed, long units) {
        String name = command.definition().message().name();
        String bound = blamed == null || units == Fields.ABSENT
                ? null
                : switch (blamed.kind()) {
                    case AMOUNT -> currency.amount(units);
                    case PRICE -> asset.price(units);
                    case RATE -> DecimalText.toShortString(units, FieldKind.RATE_DECIMALS);
                    default -> CommandApi.isOfSettlementTerms(command.definition()) ? Long.toString(units) : null;
                };
        if (bound != null) {
            error.body().put("bound", bound);
        }
        if (reason == RejectReason.STALE_PRICE) {
            error.body()
                    .put(
                            "message",
                            sentence(Reasons.has(name, reason.name()) ? name : "CommandRejected", reason, bound));
            if (bound != null) {
                error.body().put(CommandApi.CURRENCY, currency.symbol());
            }
        } else if (bound != null && blamed.kind() == FieldKind.AMOUNT) {
            String most = bound + " " + currency.symbol();
            error.body()
                    .put(CommandApi.CURRENCY, currency.symbol())
                    .put(
                            "message",
                            "The amount " + understood.get(blamed.http()).asText()
                                    + (reason == RejectReason.INSUFFICIENT_FUNDS
                                            ? " is more than the " + most + " that are available."
                                            : " would take the currency's total beyond its limit. At most " + most
                                                    + " would pass."));
        } else if (reason == RejectReason.PRICE_JUMP) {
            error.body().put("message", sentence(name, reason, bound));
        } else if (Reasons.has(name, reason.name())
                && (reason == RejectReason.INSUFFICIENT_FUNDS
                        || CommandApi.roles(command.definition()).contains(RouteRole.MONEY))) {
            error.body().put("message", sentence(name, reason, bound));
        }
    }

    private String sentence(String message, RejectReason reason, String bound) {
        return Reasons.of(message, reason.name())
                .text(fact -> "event.badFieldBound".equals(fact)
                        ? bound
                        : understood.path(fact.replaceFirst("^command\\.", "")).asText(null));
    }

    /** {@return the command that tells whether this closure would be applied} */
    OperatorCommand closureCheck() {
        CommandParameter account = command.definition().first(FieldKind.ACCOUNT);
        return OperatorCommand.of("ClosureCheck")
                .set("participantId", owners.named().id())
                .set("accountId", account == null ? OperatorCommand.ABSENT : command.number(account));
    }

    boolean isOfDerivative() {
        return asset != null && asset.isDerivative();
    }
}

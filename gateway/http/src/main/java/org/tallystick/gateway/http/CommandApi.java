package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.tallystick.admin.internal.ProtectionCommands;
import org.tallystick.codecs.entry.AssetDefinitionEncoder;
import org.tallystick.codecs.entry.CapacityRequestEncoder;
import org.tallystick.codecs.entry.ClockResetRequestEncoder;
import org.tallystick.codecs.entry.LiquidationBudgetRequestEncoder;
import org.tallystick.codecs.internal.CommandHandler;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireSchema;

/** Describes the operator commands of the data dictionary that have a route: for OpenAPI, and for the page's forms. */
public final class CommandApi {
    /** The key of what the exchange calls an asset. */
    public static final String CURRENCY = "currency";

    private static final String SCHEMAS = "#/components/schemas/";
    private static final String JSON_SCHEMA = OpenApi.JSON_SCHEMA;
    private static final String REF = "$ref";
    private static final String TYPE = "type";
    private static final String STRING = "string";
    private static final String REQUIRED = "required";
    private static final String DESCRIPTION = "description";

    private CommandApi() {}

    /** {@return the operator commands that have a route} */
    public static List<CommandDefinition> commands() {
        return DataDictionary.operatorCommands().stream()
                .filter(command -> command.http() != null)
                .toList();
    }

    /** {@return the roles of which any one allows a command} */
    public static List<RouteRole> roles(CommandDefinition command) {
        return KeyRole.of(command.roles()).stream()
                .map(role -> RouteRole.valueOf(role.name()))
                .toList();
    }

    /** {@return where a command goes unless it names an instrument} Money is on one shard; all have the rest. */
    public static Scope scope(CommandDefinition command) {
        if (command.message().templateId() == AssetDefinitionEncoder.TEMPLATE_ID) {
            return Scope.NEW_CURRENCY;
        }
        if (command.message().name().endsWith("ClosureRequest")) {
            return Scope.CLOSURE;
        }
        return command.first(FieldKind.AMOUNT) == null ? Scope.ALL : Scope.ONE;
    }

    /** {@return whether it changes an instrument's definition, a participant or a capacity limit} */
    public static boolean isChange(CommandDefinition command) {
        int id = command.message().templateId();
        return CommandHandler.of(id) == CommandHandler.CHANGES && id != ClockResetRequestEncoder.TEMPLATE_ID;
    }

    /** {@return whether it sets a derivative's liquidation fee, funding terms or basis} */
    public static boolean isOfSettlementTerms(CommandDefinition command) {
        return List.of("LiquidationFee", "FundingTerms", "Basis").contains(nameOf(command));
    }

    /** {@return whether a parameter is an account that defaults to the caller's first, as that of an order does} */
    public static boolean isOwnAccount(CommandDefinition command, CommandParameter parameter) {
        return parameter.kind() == FieldKind.ACCOUNT
                && CommandHandler.of(command.message().templateId()) == CommandHandler.MAKERS;
    }

    /** {@return whether it books an amount} */
    public static boolean movesMoney(CommandDefinition command) {
        return command.first(FieldKind.AMOUNT) != null
                && command.message().templateId() != LiquidationBudgetRequestEncoder.TEMPLATE_ID;
    }

    /** {@return whether a parameter takes a derivative, or in its place a currency} */
    public static boolean namesPool(CommandDefinition command, CommandParameter parameter) {
        return movesMoney(command) && "instrumentId".equals(parameter.wire().name());
    }

    /** {@return the commands that a caller's roles and the exchange's rules allow, with what a form for each needs} */
    public static ArrayNode formsFor(Caller caller, int rulesVersion) {
        ArrayNode forms = ApiJson.MAPPER.createArrayNode();
        for (CommandDefinition command : commands()) {
            if (command.rules() <= rulesVersion
                    && !isOfShards(command)
                    && roles(command).stream().anyMatch(caller::may)) {
                ArrayNode parameters = forms.addObject()
                        .put("name", WireSchema.snake(nameOf(command)).toUpperCase(Locale.ROOT))
                        .put("path", command.http())
                        .put(DESCRIPTION, command.description())
                        .putArray("parameters");
                command.parameters()
                        .forEach(parameter -> parameters
                                .addObject()
                                .put("name", parameter.http())
                                .put("label", parameter.terminal().replace('-', ' '))
                                .put(
                                        "kind",
                                        CURRENCY.equals(parameter.http())
                                                ? "CURRENCY"
                                                : parameter.kind().name())
                                .put("optional", parameter.isOptional())
                                .put("removable", isSetting(command, parameter))
                                .put(DESCRIPTION, parameter.description())
                                .putPOJO("words", parameter.words()));
            }
        }
        return forms;
    }

    /** An exchange of one cluster has no use for it. */
    private static boolean isOfShards(CommandDefinition command) {
        return command.message().field("toShard") != null;
    }

    private static String nameOf(CommandDefinition command) {
        return command.message().name().replaceFirst("Request$", "");
    }

    /** Adds each command to an OpenAPI document. What the document already says of its operation stays. */
    static void describe(ObjectNode document) {
        ObjectNode schemas = document.withObject("/components/schemas");
        for (CommandDefinition command : commands()) {
            ObjectNode operation = document.withObjectProperty("paths")
                    .withObjectProperty(command.http())
                    .withObjectProperty("post");
            String name = nameOf(command);
            if (!operation.has("operationId")) {
                String id = name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
                // The halt of one instrument has the plain name.
                boolean isTaken = document.findValuesAsText("operationId").contains(id);
                operation.put("operationId", isTaken ? id + "Request" : id);
                operation
                        .withObject("/requestBody" + JSON_SCHEMA)
                        .put(REF, SCHEMAS + command.message().name());
                operation
                        .withObjectProperty("responses")
                        .putObject("200")
                        .put(DESCRIPTION, "OK")
                        .withObject(JSON_SCHEMA)
                        .setAll(answer(command));
            }
            operation.put("summary", command.description());
            ObjectNode request = request(command);
            String reference =
                    operation.at("/requestBody" + JSON_SCHEMA).get(REF).asText();
            if (command.message().templateId() == CapacityRequestEncoder.TEMPLATE_ID) {
                // Its key is also that of the risk limits' kinds.
                schemas.set(
                        "CapacityKind",
                        SharedTypes.inBothCases(new LinkedHashSet<>(
                                command.first(FieldKind.ENUM).words())));
                Stream.of(request, operation.withObject("/responses/200" + JSON_SCHEMA))
                        .forEach(each ->
                                each.withObject("/properties/limit").removeAll().put(REF, SCHEMAS + "CapacityKind"));
            }
            schemas.set(reference.substring(SCHEMAS.length()), request);
            if (request.has(REQUIRED)) {
                operation.withObjectProperty("requestBody").put(REQUIRED, true);
            }
        }
    }

    private static ObjectNode request(CommandDefinition command) {
        ObjectNode schema = ApiJson.object().put(TYPE, "object");
        ObjectNode properties = schema.putObject("properties");
        for (CommandParameter parameter : command.parameters()) {
            if (!command.http().contains('{' + parameter.http() + '}')) {
                properties.set(
                        parameter.http(),
                        isSetting(command, parameter)
                                ? setting(parameter)
                                : value(parameter).put(DESCRIPTION, parameter.description()));
                if (namesPool(command, parameter)) {
                    properties.putObject(CURRENCY).put(TYPE, STRING).put(DESCRIPTION, "In place of assetID");
                } else if (isOwnAccount(command, parameter)) {
                    properties
                            .putObject(parameter.http())
                            .put(REF, SCHEMAS + "NameOrId")
                            .put(DESCRIPTION, "By default your first account");
                } else if (!parameter.isOptional()) {
                    schema.withArrayProperty(REQUIRED).add(parameter.http());
                }
            }
        }
        properties.putObject("requestID").put(REF, SCHEMAS + "Id");
        return schema;
    }

    private static boolean isSetting(CommandDefinition command, CommandParameter parameter) {
        return ProtectionCommands.settingsOf(command).contains(parameter);
    }

    /** The schemas describe the wire, where a default takes the place of what is left out. */
    private static ObjectNode setting(CommandParameter parameter) {
        ObjectNode schema = ApiJson.object();
        schema.putArray("anyOf").add(value(parameter)).addObject().put(TYPE, "null");
        return schema.put(
                DESCRIPTION, parameter.description().replace("; default:", "; for null:") + ". Only null removes it");
    }

    private static ObjectNode value(CommandParameter parameter) {
        ObjectNode schema = ApiJson.object();
        return switch (parameter.kind()) {
            case PRICE, QUANTITY, DECIMAL, AMOUNT, RATE -> schema.put(REF, SCHEMAS + "Decimal");
            case ENUM ->
                schema.put(TYPE, STRING)
                        .set(
                                "enum",
                                ApiJson.MAPPER.valueToTree(parameter.words().stream()
                                        .map(word -> word.toLowerCase(Locale.ROOT))
                                        .toList()));
            case TIME -> schema.put(TYPE, STRING).put("format", "date-time");
            case TEXT ->
                schema.put(TYPE, STRING).put("maxLength", parameter.wire().length());
            case SET -> schema.put(REF, SCHEMAS + "Words");
            case PARTICIPANT, ACCOUNT -> schema.put(TYPE, STRING);

            default -> schema.putPOJO(TYPE, List.of(STRING, "integer"));
        };
    }

    private static ObjectNode answer(CommandDefinition command) {
        ObjectNode schema = ApiJson.object().put(TYPE, "object");
        ObjectNode properties = schema.putObject("properties");
        for (CommandParameter parameter : command.parameters()) {
            boolean isAsset = parameter.kind() == FieldKind.INSTRUMENT && !CURRENCY.equals(parameter.http());
            properties.putObject(isAsset ? "ticker" : parameter.http()).put(TYPE, STRING);
            if (isAsset) {
                properties.putObject("assetID").put(TYPE, "integer");
            }
        }
        if (command.first(FieldKind.AMOUNT) != null) {
            properties.putObject(CURRENCY).put(TYPE, STRING);
        }
        if (movesMoney(command)) {
            properties.putObject("repeated").put(TYPE, "boolean");
        }
        return schema;
    }
}

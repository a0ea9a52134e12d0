package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Map;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.CommandApi;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;

/** Reads an operator command from a request. The answer repeats its parameters as they were understood. */
final class OperatorForm {
    final Fields fields;
    final OperatorCommand command;

    private final MarketState market;
    private final Owners owners;
    private final ObjectNode understood = ApiJson.object();
    private Asset asset;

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
            } else if (fields.has(name)) {
                read(parameter, fields.text(name));
                fields.means(name, command.text(parameter));
            } else if (!parameter.isOptional()) {
                fields.require(name);
            }
        }
        if (CommandApi.roles(definition).contains(RouteRole.TRADE)) {
            owners.requireOwnOrReach(definition.first(FieldKind.PARTICIPANT) == null ? null : "participant");
        }
    }

    private void readAsset(CommandParameter parameter, Asset named) {
        asset = named;
        command.set(parameter, asset.id());
        understood.setAll(asset.named());
    }

    private void read(CommandParameter parameter, String text) {
        switch (parameter.kind()) {
            case INSTRUMENT -> readAsset(parameter, MarketRoutes.asset(market, text));
            case PARTICIPANT -> readName(parameter, owners.participant(parameter.http()));
            case ACCOUNT -> readName(parameter, owners.account(parameter.http()));
            case SESSION -> readName(parameter, owners.session(parameter.http()));
            case PRICE, QUANTITY -> readAmount(parameter);
            default -> readPlain(parameter, text);
        }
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
        long units = isPrice ? fields.price(key, asset) : fields.quantity(key, asset);
        command.set(parameter, units);
        understood.put(key, isPrice ? asset.price(units) : asset.quantity(units));
    }

    private void readPlain(CommandParameter parameter, String text) {
        try {
            understood.put(parameter.http(), command.set(parameter, text).text(parameter));
        } catch (IllegalArgumentException e) {
            boolean isWord = parameter.kind() == FieldKind.ENUM;
            String code = parameter.kind() == FieldKind.TEXT ? "BAD_TEXT" : "BAD_VALUE";
            String fault = isWord
                    ? " is none of " + String.join(", ", parameter.words()).toLowerCase(Locale.ROOT)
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
        if (reason == RejectReason.NONE) {
            return understood;
        }
        OrderField about = Rejections.fieldOf(reason, null);
        CommandParameter blamed = about == null || asset == null
                ? command.definition().parameters().stream()
                        .filter(each ->
                                each.wire().name().equals(receipt.outcome().badField()))
                        .findFirst()
                        .orElse(null)
                : command.definition().first(about == OrderField.PRICE ? FieldKind.PRICE : FieldKind.QUANTITY);
        ApiException error =
                Rejections.ofCommand(reason, blamed == null ? null : fields.name(blamed.http()), fields, asset);
        if (reason == RejectReason.BAD_VALUE && blamed != null) {
            String hint = "limitValue".equals(blamed.wire().name())
                    ? "OPEN_ORDERS and MESSAGE_RATE take whole numbers, the rate up to "
                            + MessageLimits.MAX_MESSAGE_RATE
                    : blamed.description();
            error.body().put("message", error.getMessage() + " " + hint + ".");
        }
        throw error;
    }
}

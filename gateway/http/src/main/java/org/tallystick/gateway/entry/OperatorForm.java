package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Party;

/** Reads an operator command from a request. The answer repeats its parameters as they were understood. */
final class OperatorForm {
    final Fields fields;
    final OperatorCommand command;

    private final MarketState market;
    private final Call call;
    private final ObjectNode understood = ApiJson.object();
    private Asset asset;

    /** {@code fixed} has the values that the route itself gives, by their keys in JSON. */
    OperatorForm(MarketState market, Call call, CommandDefinition definition, Map<String, String> fixed) {
        this.market = market;
        this.call = call;
        fields = Fields.of(call);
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
    }

    private void readAsset(CommandParameter parameter, Asset named) {
        asset = named;
        command.set(parameter, asset.id());
        understood.setAll(asset.named());
    }

    private void read(CommandParameter parameter, String text) {
        switch (parameter.kind()) {
            case INSTRUMENT -> readAsset(parameter, MarketRoutes.asset(market, text));
            case PARTICIPANT -> readName(parameter, text, participants(text));
            case ACCOUNT -> readName(parameter, text, accounts(parameter.http(), text));
            case PRICE, QUANTITY -> readAmount(parameter);
            default -> readPlain(parameter, text);
        }
    }

    private List<Integer> participants(String name) {
        return market.visibleTo(call.caller().participantId()).stream()
                .filter(party -> party.name().equals(name))
                .map(Party::id)
                .toList();
    }

    private List<Integer> accounts(String key, String text) {
        boolean isNumber = "accountID".equals(fields.name(key));
        return market.visibleTo(call.caller().participantId()).stream()
                .flatMap(owner -> owner.accounts().stream()
                        .filter(account -> isNumber
                                ? text.equals(Integer.toString(account.id()))
                                : text.equals(account.name()) || text.equals(owner.name() + '/' + account.name())))
                .map(Party.Holding::id)
                .toList();
    }

    private void readName(CommandParameter parameter, String text, List<Integer> found) {
        String key = parameter.http();
        if (found.isEmpty()) {
            String kind = parameter.kind().name();
            throw new ApiException(
                    404,
                    "UNKNOWN_" + kind,
                    call.caller().participant() + " knows no " + kind.toLowerCase(Locale.ROOT) + " "
                            + ApiException.quote(text),
                    fields.name(key));
        }
        if (found.size() > 1) {
            throw fields.refusal("BAD_VALUE", key, ApiException.quote(text) + " names several: write OWNER/NAME");
        }
        command.set(parameter, found.get(0));
        understood.put(key, text);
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
    ObjectNode answer(RejectReason reason) {
        if (reason == RejectReason.NONE) {
            return understood;
        }
        OrderField about = Rejections.fieldOf(reason, null);
        CommandParameter amount = about == null || asset == null
                ? null
                : command.definition().first(about == OrderField.PRICE ? FieldKind.PRICE : FieldKind.QUANTITY);
        throw Rejections.of(reason, amount == null ? null : amount.http(), fields, asset);
    }
}

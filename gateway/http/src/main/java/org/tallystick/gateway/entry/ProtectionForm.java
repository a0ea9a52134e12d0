package org.tallystick.gateway.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.tallystick.admin.internal.ListingChoice;
import org.tallystick.admin.internal.ProtectionCommands;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.market.Asset;

/**
 * The protection of a new instrument. A setting that the request leaves out has its default, and null switches it off.
 *
 * @param clearing the request's {@code clearing}; null if the instrument is not cleared
 */
record ProtectionForm(Fields fields, Fields clearing, Asset asset, Rules rules) {
    static final String INDEX = "index";

    private static final String PROTECTION = "protection";
    private static final String REFERENCE = "referencePrice";
    private static final String MAX_JUMP = "maxJump";

    /** {@return the commands that protect the instrument, still without its id} */
    List<OperatorCommand> commands() {
        List<OperatorCommand> commands = new ArrayList<>();
        if (!fields.isNull(PROTECTION)) {
            requireRules(Rules.Feature.CONTROLS, fields, PROTECTION);
            OperatorCommand protection = ProtectionCommands.of(PriceProtection.Settings.DEFAULTS);
            commands.add(protection);
            if (fields.has(PROTECTION)) {
                Fields stated = fields.object(PROTECTION);
                override(protection, stated);
                if (stated.has(REFERENCE)) {
                    commands.add(OperatorCommand.of("ReferencePriceRequest").set("price", price(stated, REFERENCE)));
                }
                stated.end();
            }
        }
        if (asset.isDerivative() && !clearing.isNull(MAX_JUMP)) {
            requireRules(Rules.Feature.SOLVENCY, clearing, MAX_JUMP);
            OperatorCommand guard =
                    OperatorCommand.of("PriceGuardRequest").set(MAX_JUMP, ProtectionCommands.DEFAULT_GUARD);
            override(guard, clearing);
            commands.add(guard);
        } else if (clearing != null) {
            clearing.forbid(MAX_JUMP, "is for a future or a perpetual");
        }
        return commands;
    }

    private static void override(OperatorCommand command, Fields stated) {
        for (CommandParameter setting : ProtectionCommands.settingsOf(command.definition())) {
            if (stated.isNull(setting.http())) {
                command.set(setting, OperatorCommand.ABSENT);
            } else if (stated.has(setting.http())) {
                stated.means(setting.http(), OperatorForm.setPlain(command, setting, stated));
            }
        }
    }

    private void requireRules(Rules.Feature feature, Fields owner, String key) {
        if (!rules.has(feature)) {
            throw Rejections.of(RejectReason.UNSUPPORTED_RULES, owner.name(key), owner, asset);
        }
    }

    /** {@return the first index price, or {@link Fields#ABSENT}} */
    long index() {
        return clearing != null && clearing.has(INDEX) ? price(clearing, INDEX) : Fields.ABSENT;
    }

    /** The exchange would check a price only after the definition. */
    private long price(Fields owner, String key) {
        long price = owner.price(key, asset);
        if (price <= 0) {
            throw owner.refusal("BAD_VALUE", key, "must be above 0");
        }
        if (price % asset.tickSize() != 0) {
            throw owner.refusal("PRICE_OFF_TICK", key, "is not a multiple of " + asset.price(asset.tickSize()));
        }
        return price;
    }

    /** Refuses a request that leaves a choice open. The error's field is that of the first. */
    void checkChoices(boolean hasCurrencies) {
        List<ListingChoice> open =
                ListingChoice.neededFor(
                                clearing == null ? null : asset.clearing().terms(), hasCurrencies)
                        .stream()
                        .filter(choice -> !states(choice))
                        .toList();
        if (!open.isEmpty()) {
            throw new ApiException(
                    400,
                    "MISSING_FIELD",
                    open.stream()
                            .map(choice -> choice.cause() + " Give " + name(choice)
                                    + (choice == ListingChoice.INDEX
                                            ? ", or leave out markIntervalMs."
                                            : ", or set it to null."))
                            .collect(Collectors.joining(" ")),
                    name(open.get(0)));
        }
    }

    private boolean states(ListingChoice choice) {
        return switch (choice) {
            case CLEARING -> fields.states(key(choice));
            case PRICE_AGE, FUNDING_INTERVAL -> clearing.states(key(choice));
            case INDEX -> clearing.has(key(choice));
        };
    }

    private String name(ListingChoice choice) {
        return (choice == ListingChoice.CLEARING ? fields : clearing).name(key(choice));
    }

    private static String key(ListingChoice choice) {
        return switch (choice) {
            case CLEARING -> "clearing";
            case PRICE_AGE -> "maxPriceAgeMs";
            case FUNDING_INTERVAL -> "fundingIntervalMs";
            case INDEX -> INDEX;
        };
    }
}

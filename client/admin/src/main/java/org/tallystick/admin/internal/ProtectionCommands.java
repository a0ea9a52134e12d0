package org.tallystick.admin.internal;

import java.util.List;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.OperatorCommand;

/** Builds the commands that protect an instrument, and knows which commands remove a setting that they leave out. */
public final class ProtectionCommands {
    /** The price guard of a new derivative in percent: above a real move between two prices, far below a lost digit. */
    public static final String DEFAULT_GUARD = "10";

    private ProtectionCommands() {}

    /** {@return the command that sets this collar and these bands, still without its instrument} */
    public static OperatorCommand of(PriceProtection.Settings settings) {
        return OperatorCommand.of("ProtectionRequest")
                .set("collar", settings.collar())
                .set("dynamicBand", settings.dynamicBand())
                .set("staticBand", settings.staticBand())
                .set("minTicks", widened(settings.minTicks()))
                .set("auctionSeconds", widened(settings.auctionSeconds()))
                .set("randomEndSeconds", widened(settings.randomEndSeconds()));
    }

    /** {@return a 32-bit field as a command's number, which is absent if the field is} */
    public static long widened(int value) {
        return value == PriceProtection.ABSENT_INT ? OperatorCommand.ABSENT : value;
    }

    /**
     * {@return the parameters whose setting the exchange removes if the command leaves them out} A tool leaves one out
     * only if its user has asked for the removal.
     */
    public static List<CommandParameter> settingsOf(CommandDefinition command) {
        return switch (command.message().name()) {
            case "ProtectionRequest",
                    "PriceGuardRequest",
                    "ScheduleRequest",
                    "LiquidationFeeRequest",
                    "FeeRatesRequest" ->
                command.parameters().stream()
                        .filter(CommandParameter::isOptional)
                        .toList();
            case "LimitRequest" -> List.of(command.parameter("limitValue"), command.parameter("permission"));
            default -> List.of();
        };
    }

    /** {@return by how many ticks a price guard of {@code maxJumpPpm} lets a price differ from the last one} */
    public static long guardTicks(long lastTicks, long maxJumpPpm) {
        return Math.max(1, Contract.share(lastTicks, maxJumpPpm));
    }
}

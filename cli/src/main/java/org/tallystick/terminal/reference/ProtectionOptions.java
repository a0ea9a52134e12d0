package org.tallystick.terminal.reference;

import static org.tallystick.terminal.desk.Wording.require;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.tallystick.admin.internal.ProtectionCommands;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.TerminalSession;
import picocli.CommandLine.Option;

/** The options for collar, bands and price guard. Wrong usage is an {@link IllegalArgumentException}. */
final class ProtectionOptions {
    /** The defaults, for a help text. */
    static final String DEFAULTS =
            "collar 20%%, dynamic band 5%%, static band 10%%, 10 ticks, 120 and 30 seconds, price guard "
                    + ProtectionCommands.DEFAULT_GUARD + "%%";

    @Option(
            names = "--collar",
            paramLabel = "PERCENT",
            description = "Reject a buy this far above the reference price, or a sell this far below.")
    private String collar;

    @Option(names = "--dynamic-band", paramLabel = "PERCENT", description = "No trade further from the last trade.")
    private String dynamicBand;

    @Option(names = "--static-band", paramLabel = "PERCENT", description = "No trade further from the last auction.")
    private String staticBand;

    @Option(names = "--min-ticks", paramLabel = "N", description = "The minimum width of these three.")
    private String minTicks;

    @Option(
            names = "--auction-seconds",
            paramLabel = "N",
            description =
                    "The length of the auction that a band starts. With 'off', the rest of the order is cancelled instead.")
    private String auctionSeconds;

    @Option(
            names = "--random-end-seconds",
            paramLabel = "N",
            description = "The maximum random delay of that auction's end.")
    private String randomEndSeconds;

    @Option(
            names = "--price-guard",
            paramLabel = "PERCENT",
            description =
                    "Hold a derivative's index, given mark or final price that jumps by more, until it is confirmed.")
    private String priceGuard;

    @Option(
            names = "--reference",
            paramLabel = "PRICE",
            description = "The reference price of the collar and bands, until the next trade or index price.")
    private String reference;

    boolean isGiven() {
        return !typed().isEmpty() || priceGuard != null || reference != null;
    }

    boolean hasGuard() {
        return priceGuard != null;
    }

    /** The typed price guard or else the given one, in percent; null for off. */
    String guardOr(String otherwise) {
        return SafeguardRequests.maxJump(Objects.requireNonNullElse(priceGuard, otherwise));
    }

    /** The options that were given, by the names of their fields. */
    private Map<String, String> typed() {
        Map<String, String> typed = new LinkedHashMap<>();
        typed.put("collar", collar);
        typed.put("dynamicBand", dynamicBand);
        typed.put("staticBand", staticBand);
        typed.put("minTicks", minTicks);
        typed.put("auctionSeconds", auctionSeconds);
        typed.put("randomEndSeconds", randomEndSeconds);
        typed.values().removeIf(Objects::isNull);
        return typed;
    }

    /** The command for these settings, overridden by the options, and still without its instrument. */
    OperatorCommand appliedTo(PriceProtection.Settings settings) {
        OperatorCommand command = ProtectionCommands.of(settings);
        typed().forEach((field, text) -> {
            if (MarginOptions.OFF.equalsIgnoreCase(text)) {
                command.set(field, OperatorCommand.ABSENT);
            } else {
                command.set(field, text.replaceFirst(field.endsWith("Seconds") ? "s$" : "%$", ""));
            }
        });
        return command;
    }

    /** Whether a command of {@link #appliedTo} or the reference price sets anything. */
    boolean setsAny(OperatorCommand command) {
        return reference != null
                || ProtectionCommands.settingsOf(command.definition()).stream()
                        .anyMatch(setting -> command.text(setting) != null);
    }

    /** Ends the command if the exchange would reject the reference price. */
    void checkReference(Tradable instrument) {
        require(
                reference == null
                        || Amounts.price(instrument, reference) > 0
                        || instrument.kind() == InstrumentKind.SPREAD,
                "--reference " + reference + ": expected a price above 0");
    }

    /** Sends a command of {@link #appliedTo}, and then the reference price. */
    void send(TerminalSession desk, Tradable instrument, OperatorCommand command, String lead) {
        new OperatorRequest(command, instrument).send(desk, lead);
        if (reference != null) {
            new OperatorRequest("ReferencePriceRequest", instrument)
                    .set("price", reference)
                    .send(desk, "The protection of " + instrument.symbol() + " is set, but not its reference price.");
        }
    }
}

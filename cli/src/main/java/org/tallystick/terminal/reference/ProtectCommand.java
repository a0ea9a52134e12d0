package org.tallystick.terminal.reference;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.terminal.console.TextTable;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally instrument protect}. The exchange switches off what a request leaves out, so this sends all settings. */
@Command(
        name = "protect",
        description = {
            "Sets the collar, the price bands and the volatility auction.",
            "What is not named stays as it is. The value 'off' switches one setting off."
        },
        footer = {
            "  tally instrument protect ABC --defaults --reference 10.00",
            "  tally instrument protect ABC --dynamic-band 2.5 --auction-seconds 60",
            "  tally instrument protect ABC --collar off"
        })
final class ProtectCommand extends DeskCommand {
    /** The collar is wider than the bands, so that a limit order can start an auction. Ticks keep small prices trading. */
    static final PriceProtection.Settings DEFAULTS = new PriceProtection.Settings(
            20 * MessageLimits.DECIMAL_ONE, 5 * MessageLimits.DECIMAL_ONE, 10 * MessageLimits.DECIMAL_ONE, 10, 120, 30);

    private static final String REQUEST = "ProtectionRequest";

    @Parameters(paramLabel = "SYMBOL", description = "The instrument.")
    private String symbol;

    @Option(
            names = "--collar",
            paramLabel = "PERCENT",
            description = "Refuse a buy so far above the reference price, or a sell so far below.")
    private String collar;

    @Option(names = "--dynamic-band", paramLabel = "PERCENT", description = "No trade further from the last trade.")
    private String dynamicBand;

    @Option(names = "--static-band", paramLabel = "PERCENT", description = "No trade further from the last auction.")
    private String staticBand;

    @Option(names = "--min-ticks", paramLabel = "N", description = "The least width of these three.")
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
            description = "The greatest random delay of that auction's end.")
    private String randomEndSeconds;

    @Option(
            names = "--reference",
            paramLabel = "PRICE",
            description = "Also set the price around which collar and bands lie.")
    private String reference;

    @Option(
            names = "--defaults",
            description =
                    "For what is not named: collar 20%%, dynamic band 5%%, static band 10%%, 10 ticks, 120 and 30 seconds.")
    private boolean takesDefaults;

    @Option(names = "--off", description = "Switch off what is not named.")
    private boolean isOff;

    /** The settings by the names of their fields, as they are typed; null for one that is off. */
    private static Map<String, String> fields(PriceProtection.Settings settings) {
        return fields(
                Limit.decimalText(settings.collar()),
                Limit.decimalText(settings.dynamicBand()),
                Limit.decimalText(settings.staticBand()),
                whole(settings.minTicks()),
                whole(settings.auctionSeconds()),
                whole(settings.randomEndSeconds()));
    }

    private static Map<String, String> fields(String... values) {
        List<String> names =
                List.of("collar", "dynamicBand", "staticBand", "minTicks", "auctionSeconds", "randomEndSeconds");
        Map<String, String> fields = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            if (values[i] != null) {
                fields.put(names.get(i), values[i]);
            }
        }
        return fields;
    }

    private static String whole(int value) {
        return value == PriceProtection.ABSENT_INT ? null : Integer.toString(value);
    }

    /** Sets the defaults, and the reference price unless it is null. */
    static void protect(TerminalSession desk, Tradable instrument, String reference) {
        send(desk, instrument, fields(DEFAULTS), reference);
    }

    private static void send(TerminalSession desk, Tradable instrument, Map<String, String> fields, String reference) {
        if (reference != null) {
            Amounts.price(instrument, reference);
        }
        OperatorRequest request = new OperatorRequest(REQUEST, instrument);
        fields.forEach((field, typed) -> set(request, field, typed));
        request.send(desk, "The protection of " + instrument.symbol() + " is unchanged.");
        if (reference != null) {
            new OperatorRequest("ReferencePriceRequest", instrument)
                    .set("price", reference)
                    .send(desk, "The protection of " + instrument.symbol() + " is set, but not its reference price.");
        }
    }

    private static void set(OperatorRequest request, String field, String typed) {
        String unit = field.endsWith("Seconds") ? "s$" : "%$";
        request.set(field, "off".equalsIgnoreCase(typed) ? null : typed.replaceFirst(unit, ""));
    }

    @Override
    protected ShardScope scope() {
        return ShardScope.ofSymbol(symbol);
    }

    @Override
    protected int run() {
        Map<String, String> named = fields(collar, dynamicBand, staticBand, minTicks, auctionSeconds, randomEndSeconds);
        check(!(takesDefaults && isOff), "--defaults and --off exclude each other");
        check(
                takesDefaults || isOff || !named.isEmpty() || reference != null,
                "Name a setting, --defaults or --off. 'tally instrument show " + symbol + "' shows the present ones");
        OperatorRequest trial = new OperatorRequest(DataDictionary.operatorCommand(REQUEST));
        named.forEach((field, typed) -> set(trial, field, typed));

        Tradable instrument = directory().instrument(symbol);
        Map<String, String> merged = fields(
                takesDefaults
                        ? DEFAULTS
                        : isOff
                                ? PriceProtection.Settings.NONE
                                : ProtectionView.of(desk(), instrument)
                                        .protection()
                                        .settings());
        merged.putAll(named);
        send(desk(), instrument, merged, reference);

        ProtectionView now = ProtectionView.of(desk(), instrument);
        if (isJson()) {
            return print(now.json());
        }
        return now.isProtected()
                ? print(now.addTo(new TextTable("symbol", symbol)), "", "symbol", symbol)
                : print(symbol + " is unprotected: it has no collar and no price bands");
    }

    @Command(
            name = "protections",
            description = "Lists the collar and the price bands of all instruments.",
            footer = "  tally instrument protections")
    static final class ListAll extends DeskCommand {
        @Override
        protected ShardScope scope() {
            return ShardScope.LIST;
        }

        @Override
        protected int run() {
            List<ProtectionView> all =
                    orNone(() -> ProtectionView.of(desk(), directory().instruments()));
            if (isJson()) {
                return print(new JsonFields()
                        .put(
                                "instruments",
                                all.stream().map(ProtectionView::json).toList()));
            }
            TextTable table = new TextTable("symbol", "phase", "collar", "dynamic", "static", "may trade", "auction");
            for (ProtectionView each : all) {
                PriceProtection.Settings settings = each.protection().settings();
                table.row(
                        each.instrument().symbol(),
                        Wording.word(each.instrument().phase()),
                        ProtectionView.percent(settings.collar()),
                        ProtectionView.percent(settings.dynamicBand()),
                        ProtectionView.percent(settings.staticBand()),
                        each.band(),
                        settings.auctionSeconds() > 0 ? settings.auctionSeconds() + " s" : "off");
            }
            return print(table, "no instruments; add one with 'tally instrument add ABC --protect'", "symbol", "phase");
        }
    }
}

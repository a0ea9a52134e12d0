package org.tallystick.terminal.reference;

import static org.tallystick.codecs.PriceProtection.Settings.DEFAULTS;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.schema.DataDictionary;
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
            "Sets the collar, the price bands, the volatility auction and the price guard.",
            "Other settings are unchanged. The value 'off' switches one setting off."
        },
        footer = {
            "  tally instrument protect ABC --defaults --reference 10.00",
            "  tally instrument protect ABC --dynamic-band 2.5 --auction-seconds 60",
            "  tally instrument protect ABC --collar off"
        })
final class ProtectCommand extends DeskCommand {
    private static final String REQUEST = "ProtectionRequest";

    @Parameters(paramLabel = "SYMBOL", description = "The instrument.")
    private String symbol;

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
            description = SafeguardRequests.GUARD_HELP + " Only for a derivative.")
    private String priceGuard;

    @Option(
            names = "--reference",
            paramLabel = "PRICE",
            description = "Also set the reference price of the collar and bands.")
    private String reference;

    @Option(
            names = "--defaults",
            description = "For settings not given: collar 20%%, dynamic band 5%%, static band 10%%, 10 ticks,"
                    + " 120 and 30 seconds, price guard "
                    + SafeguardRequests.DEFAULT_GUARD + "%%.")
    private boolean takesDefaults;

    @Option(names = "--off", description = "Switch off the settings not given.")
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
        check(!(takesDefaults && isOff), "--defaults and --off are mutually exclusive");
        check(
                takesDefaults || isOff || !named.isEmpty() || reference != null || priceGuard != null,
                "Name a setting, --defaults or --off. 'tally instrument show " + symbol + "' shows the current ones");
        OperatorRequest trial = new OperatorRequest(DataDictionary.operatorCommand(REQUEST));
        named.forEach((field, typed) -> set(trial, field, typed));

        Tradable instrument = directory().instrument(symbol);
        SafeguardRequests safeguards = new SafeguardRequests(desk(), instrument);
        if (priceGuard != null) {
            SafeguardRequests.maxJump(priceGuard);
            safeguards.derivative();
        }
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
        if (priceGuard != null) {
            safeguards.guard(priceGuard);
        } else if ((takesDefaults || isOff)
                && SafeguardsView.appliesTo(directory().cleared(instrument.id()))) {
            safeguards.guardIfPossible(isOff ? MarginOptions.OFF : null, this::warn);
        }
        return show(instrument);
    }

    private int show(Tradable instrument) {
        ProtectionView now = ProtectionView.of(desk(), instrument);
        ClearedInstrument cleared = directory().cleared().get(instrument.id());
        if (isJson()) {
            return print(json(now, cleared));
        }
        TextTable table = now.addTo(new TextTable("symbol", symbol));
        if (SafeguardsView.appliesTo(cleared)) {
            new SafeguardsView(cleared).addTo(now.isProtected() ? table : table.row("collar, bands", "none"));
        } else if (!now.isProtected()) {
            return print(symbol + " is unprotected: it has no collar and no price bands");
        }
        return print(table, "", "symbol", symbol);
    }

    private static JsonFields json(ProtectionView view, ClearedInstrument cleared) {
        return view.json().optional("clearing", ClearingView.json(cleared));
    }

    @Command(
            name = "protections",
            description = "Lists collars, price bands and the safeguards of derivatives.",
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
            Map<Integer, ClearedInstrument> cleared =
                    all.isEmpty() ? Map.of() : directory().cleared();
            if (isJson()) {
                return print(new JsonFields()
                        .put(
                                "instruments",
                                all.stream()
                                        .map(each -> json(
                                                each,
                                                cleared.get(each.instrument().id())))
                                        .toList()));
            }
            List<String> safeguards = SafeguardsView.headings(cleared.values());
            TextTable table = new TextTable(Stream.concat(
                            Stream.of("symbol", "phase", "collar", "dynamic", "static", "may trade", "auction"),
                            safeguards.stream())
                    .toArray(String[]::new));
            for (ProtectionView each : all) {
                PriceProtection.Settings settings = each.protection().settings();
                Stream<String> cells = Stream.of(
                        each.instrument().symbol(),
                        Wording.word(each.instrument().phase()),
                        ProtectionView.percent(settings.collar()),
                        ProtectionView.percent(settings.dynamicBand()),
                        ProtectionView.percent(settings.staticBand()),
                        each.band(),
                        settings.auctionSeconds() > 0 ? settings.auctionSeconds() + " s" : "off");
                table.row(Stream.concat(
                                cells,
                                SafeguardsView.cells(
                                        safeguards,
                                        cleared.get(each.instrument().id()))
                                        .stream())
                        .toArray());
            }
            return print(
                    table,
                    "no instruments; add one with 'tally instrument add ABC --protect'",
                    "symbol",
                    "phase",
                    SafeguardsView.STATUS);
        }
    }
}

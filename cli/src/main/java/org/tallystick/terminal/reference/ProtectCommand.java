package org.tallystick.terminal.reference;

import static org.tallystick.codecs.PriceProtection.Settings.DEFAULTS;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.admin.internal.ProtectionCommands;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.terminal.desk.AboutInstrument;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
final class ProtectCommand extends AboutInstrument {

    @Mixin
    private ProtectionOptions options;

    @Option(names = "--defaults", description = "For settings not given: " + ProtectionOptions.DEFAULTS + ".")
    private boolean takesDefaults;

    @Option(names = "--off", description = "Switch off the settings not given.")
    private boolean isOff;

    @Override
    protected int run() {
        check(!(takesDefaults && isOff), "--defaults and --off are mutually exclusive");
        check(
                takesDefaults || isOff || options.isGiven(),
                "Name a setting, --defaults or --off. 'tally instrument show " + symbol + "' shows the current ones");
        OperatorCommand command = options.appliedTo(takesDefaults ? DEFAULTS : PriceProtection.Settings.NONE);
        String guard = options.guardOr(takesDefaults ? ProtectionCommands.DEFAULT_GUARD : MarginOptions.OFF);

        Tradable instrument = instrument();
        options.checkReference(instrument);
        SafeguardRequests safeguards = new SafeguardRequests(desk(), instrument);
        boolean setsGuard = options.hasGuard()
                || (takesDefaults || isOff)
                        && desk().hasSolvency()
                        && SafeguardsView.appliesTo(directory().cleared(instrument.id()));
        if (setsGuard) {
            safeguards.derivative();
        }
        if (!takesDefaults && !isOff) {
            command = options.appliedTo(
                    ProtectionView.of(desk(), instrument).protection().settings());
        }
        options.send(desk(), instrument, command, "The protection of " + symbol + " is unchanged.");
        if (setsGuard) {
            safeguards.guard(guard, "The price guard of " + symbol + " is unchanged.");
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
        String lifetime = new SettlementView(cleared).referenceLifetime(desk().rulesVersion());
        if (lifetime != null && now.isProtected()) {
            table.row("note", lifetime);
        }
        if (SafeguardsView.appliesTo(cleared)) {
            new SafeguardsView(cleared).addTo(now.isProtected() ? table : table.row("collar, bands", "none"));
        } else if (!now.isProtected()) {
            return print(symbol + " has no collar and no price bands");
        }
        return print(table, "", "symbol", symbol);
    }

    private static JsonFields json(ProtectionView view, ClearedInstrument cleared) {
        return view.json().optional("clearing", ClearingView.json(cleared));
    }

    @Command(
            name = "protections",
            description = "Lists collars, price bands and the safeguards of derivatives.",
            footer = {"  tally instrument protections", "  tally instrument protections --missing"})
    static final class ListAll extends DeskCommand {
        @Option(names = "--missing", description = "List what each instrument lacks, with the command that adds it.")
        private boolean listsMissing;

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
            if (listsMissing) {
                return printMissing(all.stream()
                        .flatMap(each -> MissingProtection.of(
                                each, cleared.get(each.instrument().id()))
                                .stream())
                        .toList());
            }
            if (isJson()) {
                return print(new JsonFields()
                        .each(
                                "instruments",
                                all,
                                each -> json(each, cleared.get(each.instrument().id()))));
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
                        Phrases.word(each.instrument().phase()),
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
                    "no instruments; add one with 'tally instrument add ABC'",
                    "symbol",
                    "phase",
                    SafeguardsView.STATUS);
        }

        private int printMissing(List<MissingProtection> missing) {
            if (isJson()) {
                return print(new JsonFields()
                        .each(
                                "missing",
                                missing,
                                each -> new JsonFields()
                                        .put("symbol", each.symbol())
                                        .put("lacks", each.name())
                                        .put("command", commandOf(each))));
            }
            TextTable table = new TextTable("instrument", "lacks", "to add it");
            missing.forEach(each -> table.row(each.symbol(), each.name(), commandOf(each)));
            return print(table, "no instrument lacks a protection", "instrument", "lacks", "to add it");
        }

        private String commandOf(MissingProtection missing) {
            return Stream.concat(missing.command().stream(), connection().words().stream())
                    .map(Phrases::quoted)
                    .collect(Collectors.joining(" ", "tally ", ""));
        }
    }
}

package org.tallystick.terminal.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.tallystick.admin.Definition;
import org.tallystick.admin.ShardRules;
import org.tallystick.admin.internal.ProtectionCommands;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.AuctionIndicativeDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.AboutInstrument;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.BasisAdvice;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.Inbox;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally instrument}. */
@Command(
        name = "instrument",
        description = "Adds and shows instruments, and sets their phases and protection.",
        subcommands = {
            InstrumentCommand.Add.class,
            InstrumentCommand.ListAll.class,
            InstrumentCommand.Show.class,
            ListingCommands.Amend.class,
            ListingCommands.Move.class,
            PhaseCommand.class,
            PhaseCommand.EndAuction.class,
            ProtectCommand.class,
            ProtectCommand.ListAll.class,
            OverrideCommands.Halt.class,
            OverrideCommands.Resume.class,
            OverrideCommands.Schedule.class,
            OverrideCommands.Step.class
        })
public final class InstrumentCommand extends CommandGroup {
    private static JsonFields json(Tradable instrument, ClearedInstrument cleared) {
        return new JsonFields()
                .put("instrumentId", instrument.id())
                .put("symbol", instrument.symbol())
                .put("description", instrument.description())
                .put("kind", instrument.kind())
                .put("phase", instrument.phase())
                .put("priceDecimals", instrument.priceDecimals())
                .put("tick", instrument.priceText(instrument.tickSize()))
                .put("quantityDecimals", instrument.qtyDecimals())
                .put("lot", instrument.quantityText(instrument.lotSize()))
                .put("minQuantity", instrument.quantityText(instrument.minQty()))
                .put("maxQuantity", instrument.quantityText(instrument.maxQty()))
                .put("lastPrice", Amounts.priceOrNull(instrument, instrument.lastPrice()))
                .optional("clearing", ClearingView.json(cleared));
    }

    @Command(
            name = "add",
            description = {
                "Adds an instrument, protects it, and opens it for trading.",
                "The default protection is " + ProtectionOptions.DEFAULTS
                        + ". The value 'off' switches one setting off.",
                "Prices have the decimals of the tick, and quantities those of the lot. With --quote, its trades move money. Decimals and assets cannot be amended: --tick 0.0100 leaves room for a finer tick."
            },
            footer = {
                "  tally instrument add ABC",
                "  tally instrument add XYZ --shard 1",
                "  tally instrument add ABC --reference 10.00 --calendar equities",
                "  tally instrument add OIL --uncleared --tick 0.50 --lot 0.0001 --phase pre-open",
                "  tally instrument add ETH-USD --base ETH --quote USD --taker-fee 0.25",
                "  tally instrument add GOLD --future --quote USD --margin 10/5 --index 2400 --max-price-age 30s"
            })
    static final class Add extends DeskCommand {
        private static final long MOST_UNITS = 1_000_000_000;

        @Parameters(paramLabel = "NAME", description = "Its symbol, up to 24 characters.")
        private String symbol;

        @Option(names = "--tick", paramLabel = "PRICE", description = "The step of prices; default: 0.01.")
        private String tickText = "0.01";

        @Option(names = "--lot", paramLabel = "QUANTITY", description = "The step of quantities; default: 1.")
        private String lotText = "1";

        @Option(names = "--min-qty", paramLabel = "QUANTITY", description = "The smallest order; default: one lot.")
        private String minText;

        @Option(names = "--max-qty", paramLabel = "QUANTITY", description = "The largest order; default: a billion.")
        private String maxText;

        @Option(names = "--spread", description = "Prices may be zero or negative.")
        private boolean isSpread;

        @Option(names = "--description", paramLabel = "TEXT", description = "Up to 40 characters.")
        private String description = "";

        @Option(names = "--phase", paramLabel = "PHASE", description = "Its first phase; default: continuous.")
        private String phaseText;

        @Option(names = "--protect", hidden = true, description = "The default.")
        private boolean asksForProtection;

        @Option(
                names = "--no-protect",
                description = "Switch off the collar, the bands and the price guard, except those given.")
        private boolean isBare;

        @Option(
                names = "--calendar",
                paramLabel = "CALENDAR",
                description = "A loaded calendar, which sets its phases.")
        private String calendar;

        @Mixin
        private ClearingOptions clearing;

        @Mixin
        private ProtectionOptions protection;

        private ShardRules.Placement place;

        @Override
        protected ShardScope scope() {
            return ShardScope.one(shards -> {
                        place = shards.place(symbol, clearing.quote());
                        return place.shard();
                    })
                    .alsoWithShardOption();
        }

        @Override
        protected boolean givesGenesis() {
            return true;
        }

        @Override
        protected int run() {
            checkName("symbol", symbol);
            checkText("--description", description, MessageLimits.MAX_DESCRIPTION_LENGTH);
            clearing.check(isSpread, protection.hasGuard());
            check(!(asksForProtection && isBare), "--protect and --no-protect are mutually exclusive");
            TradingPhase phase = firstPhase();
            int priceDecimals = decimals(tickText);
            int qtyDecimals = decimals(lotText);
            long tick = positive("--tick", tickText, priceDecimals);
            long lot = positive("--lot", lotText, qtyDecimals);
            long min = minText == null ? lot : positive("--min-qty", minText, qtyDecimals);
            long most = DecimalText.parse(Long.toString(MOST_UNITS), qtyDecimals);
            long max = maxText == null
                    ? Math.max(min, (most > 0 ? most : Long.MAX_VALUE) / lot * lot)
                    : positive("--max-qty", maxText, qtyDecimals);
            check(
                    min % lot == 0 && max % lot == 0,
                    "--min-qty and --max-qty: expected multiples of the lot " + lotText);
            check(min <= max, "--max-qty " + maxText + " is below the smallest order");
            InstrumentKind kind = isSpread ? InstrumentKind.SPREAD : InstrumentKind.SPOT;
            IntFunction<Tradable> planned = number -> new Tradable(
                    number,
                    symbol,
                    description,
                    kind,
                    priceDecimals,
                    qtyDecimals,
                    tick,
                    lot,
                    min,
                    max,
                    phase,
                    ExchangeCommands.ABSENT);
            ClearingTerms terms = checkedTerms(planned.apply(1));
            Definition wanted = Definition.instrument(symbol, shards() == null ? 0 : place.id());
            ShardRules.Defined added = directory()
                    .add(
                            null,
                            wanted,
                            free -> Definition.send(desk().session(), free, symbol, planned.apply(free), terms));
            if (!added.isNew()) {
                throw new CommandFailure(
                        RejectReason.DUPLICATE_ID,
                        directory().assets().stream()
                                        .anyMatch(each -> each.symbol().equals(symbol))
                                ? symbol + " is an asset, and no instrument may have its symbol."
                                : symbol + " already exists. See 'tally instrument show " + symbol + "'.");
            }
            return open(planned.apply(added.id()));
        }

        private TradingPhase firstPhase() {
            if (calendar == null) {
                return phaseText == null ? TradingPhase.CONTINUOUS : PhaseCommand.phase(phaseText);
            }
            checkName("calendar", calendar);
            check(phaseText == null, "--phase and --calendar are mutually exclusive: the calendar sets the phase");
            return TradingPhase.CLOSED;
        }

        private OperatorCommand collarAndBands() {
            return protection.appliedTo(isBare ? PriceProtection.Settings.NONE : PriceProtection.Settings.DEFAULTS);
        }

        /** The price guard in percent; null for none. */
        private String guard() {
            return protection.guardOr(
                    isBare || !clearing.isDerivative() ? MarginOptions.OFF : ProtectionCommands.DEFAULT_GUARD);
        }

        /** Checks what could fail after the definition. Returns the clearing parameters, or null if it is not cleared. */
        private ClearingTerms checkedTerms(Tradable planned) {
            protection.checkReference(planned);
            boolean isProtected = protection.setsAny(collarAndBands());
            if (guard() != null) {
                desk().requireRules(Rules.Feature.SOLVENCY);
            }
            desk().requireRules(clearing.newestFeature());
            ClearingTerms terms = clearing.isCleared() ? clearing.terms(directory(), planned) : null;
            clearing.checkPrices(planned, guard());
            // A symbol that exists gets the answer DUPLICATE_ID, on which a repeated script or venue file relies.
            if (!directory().has(Definition.instrument(symbol, 0))) {
                clearing.checkChoices(terms, !directory().assets().isEmpty());
            }
            return terms;
        }

        /** The first phase comes last, so that no order meets an instrument without its protection. */
        private int open(Tradable added) {
            String lead = symbol + " was added, but stays closed without ";
            OperatorCommand collarAndBands = collarAndBands();
            if (protection.setsAny(collarAndBands)) {
                protection.send(desk(), added, collarAndBands, lead + "its collar and bands.");
            }
            if (guard() != null) {
                new SafeguardRequests(desk(), added).guard(guard(), lead + "its price guard.");
            }
            clearing.complete(desk(), added, lead);
            if (calendar != null) {
                OverrideCommands.Schedule.follow(
                        desk(),
                        added,
                        calendar,
                        symbol + " was added, and stays closed until 'tally instrument schedule' gives it a calendar.");
            } else if (added.phase() != TradingPhase.CLOSED) {
                PhaseCommand.set(desk(), added, added.phase());
            }
            return tell(added);
        }

        private int tell(Tradable added) {
            ClearedInstrument cleared =
                    clearing.isCleared() ? directory().cleared().get(added.id()) : null;
            Tradable now = calendar == null ? added : directory().instrument(symbol);
            ProtectionView view = ProtectionView.of(desk(), now);
            if (cleared != null) {
                new SettlementView(cleared).warnOfFixedMark(desk().rulesVersion(), this::warn);
            }
            if (isJson()) {
                return print(view.addTo(json(now, cleared)));
            }
            print("added " + symbol + ": tick " + now.priceText(now.tickSize()) + ", lot "
                    + now.quantityText(now.lotSize()) + ", phase " + Phrases.word(now.phase()));
            if (shards() != null) {
                print("  on shard " + desk().shard() + place.reason());
            }
            TextTable terms = new TextTable("", "");
            if (cleared != null) {
                new ClearingView(cleared)
                        .addTo(terms.row("kind", new ClearingView(cleared).kind()), desk().hasFairClearing());
            }
            view.addTo(terms).lines("").stream().skip(1).forEach(line -> say("  %s", line));
            if (clearing.isDerivative() && clearing.mark() == null) {
                warn(symbol + " takes no orders until it has a mark: tally money mark " + symbol + " PRICE");
            }
            return ExitCodes.DONE;
        }

        private static int decimals(String step) {
            return step.contains(".") ? Math.min(DecimalText.MAX_DECIMALS, step.length() - step.indexOf('.') - 1) : 0;
        }

        private long positive(String option, String text, int decimals) {
            long value = DecimalText.parse(text, decimals);
            check(
                    value != DecimalText.TOO_MANY_DECIMALS,
                    option + " " + text + ": expected at most " + decimals + " decimals");
            check(
                    value > 0,
                    option + " " + text + ": expected a number above 0 with at most 18 digits, like 1 or 0.05");
            return value;
        }
    }

    @Command(name = "list", description = "Lists the instruments.", footer = "  tally instrument list")
    static final class ListAll extends DeskCommand {
        @Override
        protected ShardScope scope() {
            return ShardScope.LIST;
        }

        @Override
        protected int run() {
            List<Tradable> all = orNone(() -> directory().instruments());
            Map<Integer, ClearedInstrument> cleared =
                    all.isEmpty() ? Map.of() : directory().cleared();
            if (isJson()) {
                return print(new JsonFields().each("instruments", all, each -> json(each, cleared.get(each.id()))));
            }
            List<String> old = cleared.values().stream()
                    .filter(each -> SafeguardsView.appliesTo(each) && new SettlementView(each).hasOldTerms())
                    .map(ClearedInstrument::symbol)
                    .sorted()
                    .toList();
            if (!old.isEmpty() && desk().hasFairClearing()) {
                warn("still on the liquidation or funding terms of version 4: " + String.join(", ", old)
                        + ". See 'tally instrument show " + old.get(0) + "'.");
            }
            List<String> safeguards = SafeguardsView.headings(cleared.values());
            TextTable table = new TextTable(Stream.of(
                            List.of("symbol", "phase", "last", "tick", "lot"),
                            cleared.isEmpty() ? List.<String>of() : ClearingView.HEADINGS,
                            safeguards)
                    .flatMap(List::stream)
                    .toArray(String[]::new));
            for (Tradable each : all) {
                List<String> cells = new ArrayList<>(List.of(
                        each.symbol(),
                        Phrases.word(each.phase()),
                        each.priceText(each.lastPrice()),
                        each.priceText(each.tickSize()),
                        each.quantityText(each.lotSize())));
                if (!cleared.isEmpty()) {
                    cells.addAll(ClearingView.cells(cleared.get(each.id())));
                    cells.addAll(SafeguardsView.cells(safeguards, cleared.get(each.id())));
                }
                table.row(cells.toArray());
            }
            return print(
                    table,
                    "no instruments; add one with 'tally instrument add ABC'",
                    "symbol",
                    "phase",
                    "kind",
                    "asset",
                    SafeguardsView.STATUS);
        }
    }

    @Command(
            name = "show",
            description =
                    "Shows an instrument, its clearing, its protection, its next phase, and what an uncross would do.",
            footer = "  tally instrument show ABC")
    static final class Show extends AboutInstrument {

        @Override
        protected int run() {
            Tradable it = instrument();
            Inbox.Indication auction = Inbox.Indication.of(
                    desk().ask(() -> desk().session().indicative(it.id())).first(AuctionIndicativeDecoder::new));
            ProtectionView view = ProtectionView.of(desk(), it);
            ClearedInstrument cleared = directory().cleared().get(it.id());
            BasisAdvice advice = BasisAdvice.read(desk(), cleared);
            if (advice != null) {
                warn(advice.text());
            }
            if (cleared != null) {
                new SettlementView(cleared).warnOfFixedMark(desk().rulesVersion(), this::warn);
            }
            if (isJson()) {
                return print(view.addTo(json(it, cleared)
                        .put("indicative", auction == null ? null : auction.json(it))
                        .optional("suggestedBasisPpm", advice == null ? null : advice.basisPpm())));
            }
            TextTable table = new TextTable("symbol", symbol);
            if (!it.description().isEmpty()) {
                table.row("description", it.description());
            }
            if (shards() != null) {
                table.row("shard", Integer.toString(desk().shard()));
            }
            table.row("number", Integer.toString(it.id()))
                    .row("kind", cleared == null ? Phrases.word(it.kind()) : new ClearingView(cleared).kind())
                    .row("phase", Phrases.word(it.phase()))
                    .row("tick", it.priceText(it.tickSize()))
                    .row("lot", it.quantityText(it.lotSize()))
                    .row("quantity", it.quantityText(it.minQty()) + " to " + it.quantityText(it.maxQty()))
                    .row("last price", it.priceText(it.lastPrice()));
            if (auction != null && auction.volume() > 0) {
                table.row("indicative", auction.text(it));
            }
            if (cleared != null) {
                new ClearingView(cleared).addTo(table, desk().hasFairClearing());
            }
            if (!view.isProtected()) {
                table.row(SafeguardsView.appliesTo(cleared) ? "collar, bands" : "protection", "none");
            }
            return print(view.addTo(table), "", "symbol", symbol);
        }
    }
}

package org.tallystick.flow.imports;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.tallystick.base.Spelling;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.imports.internal.ContractKind;

/** The instruments of an import. Their ticks and lots are known only once the last row is written. */
final class ImportedInstruments {
    private static final int CENT_DECIMALS = 2;

    /** With the decimals in which rows are written. */
    final Instruments defined = new Instruments(List.of());

    final ImportTerms terms;
    private final ImportCounts counts;
    private final List<Listing> listings = new ArrayList<>();

    private record Listing(String recorded, Grid prices, Grid quantities) {}

    ImportedInstruments(ImportTerms terms, ImportCounts counts) {
        this.terms = terms;
        this.counts = counts;
    }

    /** Returns the index. The evidence is what {@link Grid} needs to depart from cents and single units. */
    int define(InstrumentSpec spec, int tickEvidence, int lotEvidence) {
        String recorded = spec.symbol();
        long cent = (long) Math.pow(10, Math.max(0, spec.priceDecimals() - CENT_DECIMALS));
        long tick = given("--tick", terms.ticks(), recorded, spec.priceDecimals(), spec.tickSize());
        long lot = given("--lot", terms.lots(), recorded, spec.qtyDecimals(), spec.lotSize());
        listings.add(new Listing(recorded, new Grid(tick, cent, tickEvidence), new Grid(lot, 1, lotEvidence)));
        String symbol = FlowSymbols.of(recorded, taken -> defined.find(taken) >= 0);
        if (symbol.equals(recorded)) {
            return defined.add(spec);
        }
        counts.renamed(FlowSymbols.shown(recorded), symbol);
        return defined.add(with(spec, symbol, FlowSymbols.shown(recorded), spec.kind()));
    }

    /** The step from the import options, else one above the smallest unit that the importer states, else 0. */
    private static long given(String option, Map<String, BigDecimal> steps, String symbol, int decimals, long stated) {
        BigDecimal step = ImportTerms.of(steps, symbol, null);
        if (step == null) {
            return stated > 1 ? stated : 0;
        }
        long units = DecimalText.parse(step.stripTrailingZeros().toPlainString(), decimals);
        if (units <= 0) {
            throw new MismatchException(option + " " + step.toPlainString() + " does not fit the " + decimals
                    + " decimals that " + FlowSymbols.shown(symbol) + " has in this import");
        }
        return units;
    }

    Grid prices(int instrument) {
        return listings.get(instrument).prices;
    }

    /** Takes the price and the quantity of a row. */
    void add(FlowRow row) {
        Listing listing = listings.get(row.instrument);
        InstrumentSpec spec = defined.get(row.instrument);
        add(row, row.price, listing.prices, spec.priceDecimals(), "price %s is not a multiple of --tick %s");
        add(row, row.qty, listing.quantities, spec.qtyDecimals(), "quantity %s is not a multiple of --lot %s");
    }

    private void add(FlowRow row, long number, Grid grid, int decimals, String problem) {
        if (number != FlowRow.ABSENT && !grid.add(number)) {
            throw new MismatchException(defined.get(row.instrument).symbol() + " at "
                    + Instant.ofEpochSecond(0, row.timeNs) + ": the "
                    + problem.formatted(
                            DecimalText.toShortString(number, decimals),
                            DecimalText.toShortString(grid.step(), decimals))
                    + "; without that option, the import infers it");
        }
    }

    /** The instruments as the engine has to know them: prices of zero and below need the kind {@code SPREAD}. */
    Instruments conclude(IntPredicate isSpread) {
        checkSymbols();
        Instruments all = new Instruments(List.of());
        for (int i = 0; i < listings.size(); i++) {
            Listing listing = listings.get(i);
            InstrumentSpec spec = defined.get(i);
            long lot = listing.quantities.step();
            spec = with(
                            spec,
                            spec.symbol(),
                            ContractKind.nameOf(spec, counts.venue),
                            isSpread.test(i) ? InstrumentKind.SPREAD : spec.kind())
                    .sized(listing.prices.step(), lot, Math.max(lot, spec.minQty()), spec.maxQty() / lot * lot)
                    .valued(
                            ImportTerms.of(terms.multipliers(), listing.recorded, spec.multiplier()),
                            ImportTerms.of(terms.currencies(), listing.recorded, spec.currency()));
            all.add(spec);
            counts.instrumentTerms.add(new ImportCounts.Terms(
                    spec.symbol(),
                    DecimalText.toShortString(spec.tickSize(), spec.priceDecimals()),
                    listing.prices.origin(),
                    DecimalText.toShortString(lot, spec.qtyDecimals()),
                    listing.quantities.origin(),
                    spec.multiplier().toPlainString(),
                    spec.currency()));
        }
        return all.recordedAs(defined);
    }

    /** Whether the venue counts an instrument in contracts, and the import's terms do not give their size. */
    boolean needsMultiplier(int instrument) {
        String recorded = listings.get(instrument).recorded;
        return ImportTerms.of(terms.multipliers(), recorded, null) == null
                && ContractKind.needsMultiplier(counts.venue, recorded);
    }

    private void checkSymbols() {
        Set<String> unused = terms.symbols();
        for (int i = 0; i < listings.size() && !unused.isEmpty(); i++) {
            ImportTerms.keysOf(listings.get(i).recorded).forEach(unused::remove);
        }
        if (!unused.isEmpty()) {
            String symbol = unused.iterator().next();
            throw new MismatchException("a tick, lot, multiplier or currency is given for \"" + JsonLines.shown(symbol)
                    + "\", which is not among the imported symbols"
                    + Spelling.hint(
                            symbol,
                            defined.all().stream().map(InstrumentSpec::symbol).toList()));
        }
    }

    private static InstrumentSpec with(InstrumentSpec spec, String symbol, String name, InstrumentKind kind) {
        return InstrumentSpec.of(symbol, spec.priceDecimals(), spec.tickSize(), spec.qtyDecimals(), spec.lotSize())
                .sized(spec.tickSize(), spec.lotSize(), spec.minQty(), spec.maxQty())
                .described(name, kind, spec.priceBandPct());
    }
}

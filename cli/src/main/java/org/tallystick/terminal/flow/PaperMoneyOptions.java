package org.tallystick.terminal.flow;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.imports.ImportTerms;
import org.tallystick.flow.paper.PaperFlow;
import org.tallystick.flow.paper.PaperMoney;
import picocli.CommandLine.Option;

/** The money of paper accounts; a {@link picocli.CommandLine.Mixin}. */
final class PaperMoneyOptions {
    private static final String USUAL_ASSET = "USD";
    private static final Pattern CASH = Pattern.compile("(?:(.+)=)?(-?\\d{1,30}(?:\\.\\d{1,30})?)");

    @Option(
            names = "--cash",
            paramLabel = "[ASSET=]AMOUNT",
            description =
                    "Money of each paper account, like 10000 or BTC=2; may be repeated for the assets of a flow. An amount alone funds each currency that has none of its own, or else USD; in a flow with assets, the first quote asset.")
    private List<String> cash = new ArrayList<>();

    @Option(
            names = "--maker-fee-ppm",
            paramLabel = "N",
            description = "With --cash: the maker's fee in parts per million, negative for a rebate; default: 0.")
    private int makerFeePpm;

    @Option(names = "--taker-fee-ppm", paramLabel = "N", description = "With --cash: the taker's fee; default: 0.")
    private int takerFeePpm;

    @Option(
            names = "--initial-ppm",
            paramLabel = "N",
            description =
                    "With --cash: the initial margin, like 100000 for tenfold leverage; default: 1000000, no leverage.")
    private int initialPpm = Contract.MILLION;

    @Option(
            names = "--maintenance-ppm",
            paramLabel = "N",
            description =
                    "With --cash: the margin below which a position is liquidated; default: half the initial one.")
    private Integer maintenancePpm;

    @Option(
            names = "--multiplier",
            paramLabel = "[SYMBOL=]N",
            description = "The contract size, in place of the one in the instruments file; may be repeated.")
    private List<String> multipliers = new ArrayList<>();

    @Option(
            names = "--currency",
            paramLabel = "CODE",
            description = "The currency of a flow that names none, and of a backtest's profit.")
    private String currency;

    /** Null if none is stated. */
    String currency() {
        return currency;
    }

    boolean hasCash() {
        return !cash.isEmpty();
    }

    /** Gives the flow the money that the options state, if any; an {@link IllegalArgumentException} says what is wrong. */
    PaperFlow fund(PaperFlow flow) {
        boolean needsCurrency = currency != null
                && defaultAssets(flow.instruments()).isEmpty()
                && !flow.instruments().hasAssets()
                && cash.stream().noneMatch(text -> text.contains("="));
        flow.contracts(
                ImportTerms.bySymbol("--multiplier", multipliers, BigDecimal::new),
                needsCurrency ? Map.of(ImportTerms.ALL, currency) : Map.of());
        if (cash.isEmpty()) {
            if (makerFeePpm != 0 || takerFeePpm != 0 || initialPpm != Contract.MILLION || maintenancePpm != null) {
                throw new IllegalArgumentException("fees and margins need --cash");
            }
            return flow;
        }
        PaperMoney money = null;
        for (String text : cash) {
            Matcher parts = CASH.matcher(text);
            if (!parts.matches()) {
                throw new IllegalArgumentException(
                        "--cash " + text + ": expected an amount like 10000.50, or an asset and an amount like BTC=2");
            }
            BigDecimal amount = new BigDecimal(parts.group(2));
            for (String asset : parts.group(1) == null ? unnamedAssets(flow.instruments()) : List.of(parts.group(1))) {
                money = money == null ? PaperMoney.of(asset, amount) : money.and(asset, amount);
            }
        }
        return flow.money(money.fees(makerFeePpm, takerFeePpm)
                .margin(initialPpm, maintenancePpm == null ? initialPpm / 2 : maintenancePpm));
    }

    /** What an amount alone funds. If every asset has its own, they are all returned, and so rejected as stated twice. */
    private List<String> unnamedAssets(Instruments instruments) {
        List<String> all = defaultAssets(instruments);
        if (all.isEmpty()) {
            return List.of(USUAL_ASSET);
        }
        List<String> unnamed = all.stream()
                .filter(asset -> cash.stream().noneMatch(text -> text.startsWith(asset + "=")))
                .toList();
        return unnamed.isEmpty() ? all : unnamed;
    }

    private static List<String> defaultAssets(Instruments instruments) {
        return instruments.all().stream()
                .filter(spec -> spec.clearing() != null)
                .map(spec -> List.of(
                        instruments.get(spec.clearing().quoteAssetId() - 1).symbol()))
                .findFirst()
                .orElseGet(() -> instruments.all().stream()
                        .map(InstrumentSpec::currency)
                        .filter(code -> !code.isEmpty())
                        .distinct()
                        .toList());
    }
}

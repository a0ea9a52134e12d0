package org.tallystick.flow.imports.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;

/** How a crypto contract pays, and whether its quantities are coins. Market data says neither, so both follow from each venue's way to name contracts. */
public enum ContractKind {
    LINEAR(""),
    INVERSE("sized in the quote currency and settled in the coin"),
    QUANTO("settled in another currency than that of the price");

    private static final int SYMBOLS_SHOWN = 5;
    private static final String ANY_VENUE = ".*";
    private static final String MONTH = "([FGHJKMNQUVXZ]\\d\\d)";
    private static final String FIAT = "(EUR|GBP|CHF|JPY|AUD|NZD|CAD|BRL|CNH|INR|MXN|SEK|TRY|ZAR)";

    /** The first rule that fits decides. Venues have the ids of Tardis. */
    private static final List<Rule> RULES = List.of(
            LINEAR.at("kraken", "XBT(USDT?|EUR)"),
            // Deribit, BitMEX, Binance, OKX, Huobi, Kraken, KuCoin, then Bitget and Bybit: no linear contract is named
            // so.
            INVERSE.at(ANY_VENUE, "(BTC|ETH|SOL)-(PERPETUAL|FS-\\w+)"),
            INVERSE.at(ANY_VENUE, "XBT(USD|EUR)|XBT(USD|EUR)?" + MONTH + "|ETHUSD" + MONTH + "?_ETH"),
            INVERSE.at(ANY_VENUE, "(?!(BTC|ETH)BUSD)[A-Z0-9]+USD_(PERP|\\d{6})"),
            INVERSE.at(ANY_VENUE, "\\w+-USD-(SWAP|\\d{6})(_\\w+-USD-\\d{6})?"),
            INVERSE.at(ANY_VENUE, "(BTC|ETH)_[CN][WQ]"),
            INVERSE.at(ANY_VENUE, "[PF]I_[A-Z]+(USD|XBT)(_\\d{6})?"),
            INVERSE.at(ANY_VENUE, "(XBT|ETH)USDM|XBTM" + MONTH),
            INVERSE.at(ANY_VENUE, "\\w+USD_DMCBL(_\\d{6})?|BTCUSD" + MONTH),
            INVERSE.at("deribit", "[A-Z]+-(PERPETUAL|\\d\\d?[A-Z]{3}\\d\\d)"),
            INVERSE.at("binance-delivery|huobi-dm|huobi-dm-swap", "(?!.*USDT).*"),
            INVERSE.at("bybit|bitget-futures", "\\w+USD(" + MONTH + "|_CM)?"),
            INVERSE.at("kucoin-futures", "\\w+USDM"),
            INVERSE.at("phemex", "BTCUSD|C(ETH|SOL|XRP|ADA|SUI|LINK|AVAX)USD"),
            INVERSE.at("delta", "BTCUSD(_\\w+)?"),
            INVERSE.at("mexc-futures", "\\w+_USD"),
            INVERSE.at("gate-io-futures", "BTC_USD(_\\d{8})?"),
            QUANTO.at("gate-io-futures", "\\w+_USD"),
            QUANTO.at("bitmex", "[A-Z0-9]+(USD|" + FIAT + ")" + MONTH + "?"),
            // OKX and Huobi, then KuCoin and BitMEX: no market in coins is named so.
            inContracts(ANY_VENUE, "\\w+-USD([TC]|_UM\\w*)?-(SWAP|\\d{6}(-[\\d.]+-[CP])?)"),
            inContracts(ANY_VENUE, "\\w+USD[TC]M|XBTUSDT" + MONTH + "?"),
            inContracts("okex-(swap|futures|options)|huobi-dm(-linear-swap)?|(gate-io|kucoin|mexc)-futures", ".*"),
            // These venues list spot pairs under the same id, and Phemex also USDT contracts that count coins.
            inContracts("bitmex|delta", "(?!\\w+_[A-Z]+$).*"),
            inContracts("phemex", "\\w+USD"),
            inContracts("bitnomial", "[A-Z]{3,4}[FGHJKMNQUVXZ]\\d\\d?"));

    private final String meaning;

    private record Rule(Pattern venues, Pattern symbols, ContractKind kind, boolean needsMultiplier) {
        Rule(String venues, String symbols, ContractKind kind, boolean needsMultiplier) {
            this(Pattern.compile("(?i)" + venues), Pattern.compile("(?i)" + symbols), kind, needsMultiplier);
        }
    }

    ContractKind(String meaning) {
        this.meaning = meaning;
    }

    private Rule at(String venues, String symbols) {
        return new Rule(venues, symbols, this, false);
    }

    /** Linear contracts whose recorded quantities are numbers of contracts, not coins. */
    private static Rule inContracts(String venues, String symbols) {
        return new Rule(venues, symbols, LINEAR, true);
    }

    /** The kind of a recorded symbol. The venue may be empty, and {@code SYMBOL@VENUE} names its own. */
    public static ContractKind of(String venue, String symbol) {
        return ruleOf(venue, symbol).map(Rule::kind).orElse(LINEAR);
    }

    /** Whether a recorded symbol is a linear contract that the venue counts in contracts, not coins. */
    public static boolean needsMultiplier(String venue, String symbol) {
        return ruleOf(venue, symbol).filter(Rule::needsMultiplier).isPresent();
    }

    private static Optional<Rule> ruleOf(String venue, String symbol) {
        String[] parts = (symbol + '@' + venue).split("@", -1);
        return RULES.stream()
                .filter(rule -> rule.venues.matcher(parts[1].strip()).matches()
                        && rule.symbols.matcher(parts[0].strip()).matches())
                .findFirst();
    }

    private static ContractKind of(InstrumentSpec spec, boolean hasTerms) {
        for (ContractKind kind : values()) {
            if (spec.name().endsWith("(" + kind + ")")) {
                return kind;
            }
        }
        boolean isRenamed = spec.symbol().contains("~");
        return hasTerms ? LINEAR : of("", isRenamed ? spec.name() : spec.symbol());
    }

    /** The name of an imported instrument. It carries the kind to a backtest, which does not know the venue. */
    public static String nameOf(InstrumentSpec spec, String venue) {
        String recorded = spec.name().isEmpty() ? spec.symbol() : spec.name();
        ContractKind kind = of(venue, recorded);
        return kind == LINEAR && of(spec, false) == LINEAR ? spec.name() : recorded + " (" + kind + ")";
    }

    /** Why a backtest cannot count the money of these instruments, each cause with its remedy; empty if it can. */
    public static List<String> doubts(Instruments instruments) {
        List<String> doubts = new ArrayList<>();
        for (ContractKind kind : List.of(INVERSE, QUANTO)) {
            List<String> symbols = instruments.all().stream()
                    .filter(spec -> of(spec, instruments.hasAssets()) == kind)
                    .map(InstrumentSpec::symbol)
                    .toList();
            if (!symbols.isEmpty()) {
                doubts.add(kind.doubt(symbols));
            }
        }
        List<String> unsized = IntStream.range(0, instruments.count())
                .filter(index -> !instruments.needsMultiplier(index).isEmpty())
                .mapToObj(index -> instruments.get(index).symbol())
                .toList();
        if (!unsized.isEmpty()) {
            doubts.add(listed(unsized) + ": the venue counts contracts, not coins, so a backtest or paper trading needs"
                    + " the size of a contract in coins: give --multiplier " + unsized.get(0) + "=SIZE");
        }
        for (String stored : instruments.storedDoubts()) {
            doubts.add("the flow's import had a doubt, so a backtest or paper trading needs a new import: " + stored);
        }
        return doubts;
    }

    private static String listed(List<String> symbols) {
        int shown = Math.min(symbols.size(), SYMBOLS_SHOWN);
        return String.join(", ", symbols.subList(0, shown))
                + (symbols.size() > shown ? " and " + (symbols.size() - shown) + " more" : "");
    }

    private String doubt(List<String> symbols) {
        return listed(symbols) + ": " + this + (symbols.size() == 1 ? " contract, " : " contracts, ") + meaning
                + ". The book is right, but a backtest or paper trading would count wrong money: import a linear"
                + " contract with --symbol. If this one is linear, end its name in the instruments file with (linear)";
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package org.tallystick.gateway.entry;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpStatus;
import org.tallystick.admin.Definition;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.CommandApi;
import org.tallystick.gateway.http.RequestTurns;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.Clearing;
import org.tallystick.gateway.market.Currency;
import org.tallystick.gateway.market.MarketRoutes;

/**
 * Defines an instrument (an asset in the HTTP API), with or without clearing, protects it, and changes a
 * derivative's margin parameters. The exchange checks that the parameters are consistent.
 */
record DefinitionRoutes(OrderRequests requests, RequestTurns turns) {
    private static final String DEFAULT_MAX_QTY = "1000000000";
    private static final String TICKER = "ticker";
    private static final String ASSET_ID = "assetID";
    private static final String INSTRUMENT_ID = "instrumentId";
    private static final String CLEARING = "clearing";
    private static final String TIERS = "tiers";
    private static final String FROM_VALUE = "fromValue";
    private static final String MULTIPLIER = "multiplier";
    private static final String HOUSE_RANGE = "houseRangePpm";
    private static final String PRICE_AGE = "maxPriceAgeMs";
    private static final String BAD_VALUE = "BAD_VALUE";

    /** The keys of the request, by the fields of the message that have another name. */
    private static final Map<String, String> KEYS = Map.of(
            INSTRUMENT_ID,
            ASSET_ID,
            "symbol",
            TICKER,
            "description",
            "name",
            "clearingKind",
            "kind",
            "quoteAssetId",
            CommandApi.CURRENCY,
            "baseAssetId",
            "baseCurrency");

    private static final Set<String> OF_INSTRUMENT =
            Set.of(ASSET_ID, TICKER, "name", "tickSize", "lotSize", "minQty", "maxQty");

    void addTo(Routes routes) {
        // After a barrier, so that the id that it chooses is free.
        routes.post("/admin/asset", RouteRole.MARKET, Scope.NEW_ASSET, requests.afterBarrier(this::define));
        routes.post(
                "/assets/{assetID}/admin/terms", RouteRole.MONEY, Scope.ONE, requests.inTurn(turns, this::changeTerms));
    }

    private CompletableFuture<?> define(Call call) {
        Fields fields = Fields.of(call);
        Fields clearing = fields.isNull(CLEARING) || !fields.has(CLEARING) ? null : fields.object(CLEARING);
        int ageMs = clearing == null ? ClearingTerms.ABSENT : priceAge(clearing);
        Asset asset = read(fields, clearing);
        if (ageMs != ClearingTerms.ABSENT) {
            checkLaterTerm(call, clearing, asset, PRICE_AGE, Rules.Feature.SOLVENCY);
        }
        ProtectionForm protection = new ProtectionForm(fields, clearing, asset, requests.rules());
        List<OperatorCommand> commands = new ArrayList<>(protection.commands());
        long index = protection.index();
        if (index != Fields.ABSENT) {
            checkLaterTerm(call, clearing, asset, ProtectionForm.INDEX, Rules.Feature.SOLVENCY);
        }
        if (clearing != null) {
            commands.addAll(settlement(call, clearing, asset));
        }
        // The repetition of a request from before the first currency is no new listing.
        protection.checkChoices(requests.market().hasCurrencies() && !isTaken(asset.ticker()));
        CompletableFuture<?> defined = asset.id() > 0
                ? apply(call, fields, 0, asset, session -> send(asset.id(), asset, session))
                : turns.run(
                                call,
                                new NewDefinition(
                                        requests,
                                        call,
                                        fields,
                                        Definition.Kind.INSTRUMENT,
                                        () -> isTaken(asset.ticker()),
                                        id -> session -> send(id, asset, session))::send)
                        .thenAccept(receipt -> requireApplied(receipt, fields, asset));
        List<IntFunction<ToLongFunction<ExchangeSession>>> later = new ArrayList<>();
        if (ageMs != ClearingTerms.ABSENT) {
            later.add(id -> session ->
                    session.marginTerms(id, MarginTerms.of(asset.clearing().terms(), ageMs)));
        }
        commands.forEach(command -> later.add(id -> session -> session.command(command.set(INSTRUMENT_ID, id))));
        if (index != Fields.ABSENT) {
            later.add(id -> price("MarkRequest", id, firstMark(id, asset, index)));
            later.add(id -> price("IndexRequest", id, index));
        }
        for (int i = 0; i < later.size(); i++) {
            int part = i;
            defined = defined.thenComposeAsync(
                    now -> addTerm(call, fields, asset, part + 1, later.get(part)), call.executor());
        }
        return describe(call, asset, defined);
    }

    /** An index needs a mark price, which starts at the index with any basis. */
    private long firstMark(int id, Asset asset, long index) {
        ClearedInstrument cleared = requests.market().readLedger(ledger -> ledger.instrument(id));
        int basisPpm = cleared.settlementTerms().basisPpm();
        return asset.tickSize()
                * cleared.contract().anchor(index / asset.tickSize(), basisPpm == ClearingTerms.ABSENT ? 0 : basisPpm);
    }

    private static ToLongFunction<ExchangeSession> price(String message, int id, long price) {
        return session -> session.command(
                OperatorCommand.of(message).set(INSTRUMENT_ID, id).set("price", price));
    }

    /** Reads the last fields of the clearing. */
    private List<OperatorCommand> settlement(Call call, Fields clearing, Asset asset) {
        SettlementForm.KEYS.stream()
                .filter(clearing::has)
                .forEach(key -> checkLaterTerm(call, clearing, asset, key, Rules.Feature.FAIR_CLEARING));
        List<OperatorCommand> commands =
                new SettlementForm(clearing, asset.clearing().terms()).commands();
        clearing.end();
        return commands;
    }

    /** Such a term takes a further command. A rejection of that command must not leave an instrument without it. */
    private void checkLaterTerm(Call call, Fields clearing, Asset asset, String key, Rules.Feature feature) {
        String field = clearing.name(key);
        if (!asset.isDerivative()) {
            clearing.forbid(key, "is for a future or a perpetual");
        }
        if (!requests.rules().has(feature)) {
            throw Rejections.of(RejectReason.UNSUPPORTED_RULES, field, clearing, asset);
        }
        if (!call.caller().may(RouteRole.MONEY)) {
            throw new ApiException(403, "MISSING_ROLE", field + " needs the role money too", field);
        }
    }

    private CompletableFuture<?> addTerm(
            Call call, Fields fields, Asset asset, int part, IntFunction<ToLongFunction<ExchangeSession>> message) {
        // A repeated request has chosen another free id than the first.
        return apply(call, fields, part, asset, message.apply(listed(asset).id()))
                .exceptionally(failure -> {
                    if (failure.getCause() instanceof ApiException error
                            && error.status() < HttpStatus.INTERNAL_SERVER_ERROR_500) {
                        error.body()
                                .put(
                                        "message",
                                        asset.ticker() + " was defined, but without some of its terms. "
                                                + error.getMessage());
                        throw error;
                    }
                    // A 503 would say that nothing was done.
                    throw PendingCommand.statusUnknown();
                });
    }

    private CompletableFuture<?> changeTerms(Call call) {
        Asset asset = requests.asset(call);
        Fields fields = Fields.of(call);
        if (!asset.isDerivative()) {
            throw fields.refusal(
                    RejectReason.UNSUPPORTED.name(),
                    ASSET_ID,
                    asset.ticker() + " is not a derivative, so it has no margin terms");
        }
        if (!fields.has(TIERS) && !fields.states(HOUSE_RANGE) && !fields.states(PRICE_AGE) || fields.isNull(TIERS)) {
            fields.require(TIERS);
        }
        MarginTerms present = requests.market()
                .readLedger(ledger -> ledger.instrument(asset.id()))
                .marginTerms();
        MarginTerms terms = new MarginTerms(
                fields.has(TIERS) ? tiers(fields, asset.currency()) : present.tiers(),
                fields.states(HOUSE_RANGE)
                        ? number(fields, HOUSE_RANGE, ClearingTerms.ABSENT)
                        : present.houseRangePpm(),
                fields.states(PRICE_AGE) ? priceAge(fields) : present.maxPriceAgeMs());
        return describe(call, asset, apply(call, fields, 0, asset, session -> session.marginTerms(asset.id(), terms)));
    }

    /** Completes when the market shows the command's effect. */
    private CompletableFuture<?> apply(
            Call call, Fields fields, int part, Asset asset, ToLongFunction<ExchangeSession> message) {
        return requests.sendAndFollow(call, fields, part, message)
                .thenAccept(receipt -> requireApplied(receipt, fields, asset));
    }

    private void requireApplied(PendingCommand.Receipt receipt, Fields fields, Asset asset) {
        if (receipt.reason() != RejectReason.NONE) {
            throw refusal(receipt, fields, asset);
        }
        if (receipt.isRepeated()
                && requests.market().listings().listedSeq(listed(asset))
                        > requests.history().transaction(0, receipt.number()).seq()) {
            throw Rejections.outlived();
        }
    }

    private Asset listed(Asset asset) {
        return Optional.ofNullable(requests.market().asset(asset.ticker())).orElseThrow(Rejections::outlived);
    }

    private CompletableFuture<?> describe(Call call, Asset asset, CompletableFuture<?> applied) {
        return applied.thenApplyAsync(now -> MarketRoutes.describe(requests.market(), listed(asset)), call.executor());
    }

    private static long send(int id, Asset asset, ExchangeSession session) {
        return asset.clearing() == null
                ? session.defineInstrument(
                        id,
                        asset.ticker(),
                        asset.name(),
                        InstrumentKind.SPOT,
                        asset.priceDecimals(),
                        asset.tickSize(),
                        asset.qtyDecimals(),
                        asset.lotSize(),
                        asset.minQty(),
                        asset.maxQty())
                : session.defineClearedInstrument(
                        id,
                        asset.ticker(),
                        asset.name(),
                        asset.priceDecimals(),
                        asset.tickSize(),
                        asset.qtyDecimals(),
                        asset.lotSize(),
                        asset.minQty(),
                        asset.maxQty(),
                        asset.clearing().terms());
    }

    private Asset read(Fields fields, Fields clearing) {
        Stream.of(TICKER, "tickSize", "lotSize").forEach(fields::require);
        int priceDecimals = fields.means("priceDecimals", fields.decimalsOf("tickSize"));
        int qtyDecimals = fields.means("qtyDecimals", fields.decimalsOf("lotSize"));
        long lot = positive(fields, "lotSize", qtyDecimals, 0);
        long min = positive(fields, "minQty", qtyDecimals, lot);
        long most = DecimalText.parse(DEFAULT_MAX_QTY, qtyDecimals);
        long max =
                positive(fields, "maxQty", qtyDecimals, Math.max(min, (most > 0 ? most : Long.MAX_VALUE) / lot * lot));
        if (min % lot != 0) {
            throw fields.refusal(BAD_VALUE, "minQty", "must be a multiple of lotSize");
        }
        if (max % lot != 0 || max < min) {
            throw fields.refusal(BAD_VALUE, "maxQty", "must be a multiple of lotSize, and at least minQty");
        }
        return new Asset(
                fields.has(ASSET_ID) ? (int) fields.whole(ASSET_ID, 1, Integer.MAX_VALUE) : 0,
                InstrumentKind.SPOT.name(),
                priceDecimals,
                qtyDecimals,
                new Asset.Terms(
                        fields.ascii(TICKER, MessageLimits.MAX_NAME_LENGTH),
                        Objects.requireNonNullElse(fields.ascii("name", MessageLimits.MAX_DESCRIPTION_LENGTH), ""),
                        positive(fields, "tickSize", priceDecimals, 0),
                        lot,
                        min,
                        max,
                        clearing == null ? null : clearing(clearing)));
    }

    private static long positive(Fields fields, String name, int decimals, long otherwise) {
        long units = fields.has(name) ? fields.decimal(name, decimals, BAD_VALUE, 1) : otherwise;
        if (units <= 0) {
            throw fields.refusal(BAD_VALUE, name, "must be above 0");
        }
        return units;
    }

    private Clearing clearing(Fields fields) {
        Stream.of("kind", CommandApi.CURRENCY).forEach(fields::require);
        Currency quote = currency(fields, CommandApi.CURRENCY);
        Currency base = fields.has("baseCurrency") ? currency(fields, "baseCurrency") : null;
        int decimals = fields.has(MULTIPLIER) ? fields.decimalsOf(MULTIPLIER) : 0;
        ClearingTerms terms = new ClearingTerms(
                fields.word("kind", ClearingKind.class, null),
                quote.id(),
                base == null ? ClearingTerms.ABSENT : base.id(),
                fields.means(MULTIPLIER, BigDecimal.valueOf(positive(fields, MULTIPLIER, decimals, 1), decimals)),
                number(fields, "makerFeePpm", 0),
                number(fields, "takerFeePpm", 0),
                fields.has(TIERS) ? tiers(fields, quote) : List.of(),
                number(fields, "markIntervalMs", ClearingTerms.ABSENT),
                number(fields, HOUSE_RANGE, ClearingTerms.ABSENT),
                number(fields, "maxPositions", ClearingTerms.ABSENT));
        return new Clearing(terms, quote, base);
    }

    private Currency currency(Fields fields, String name) {
        return MarketRoutes.currency(requests.market(), fields.means(name, fields.text(name)), fields.name(name));
    }

    private static int priceAge(Fields fields) {
        return fields.has(PRICE_AGE) ? (int) fields.whole(PRICE_AGE, 0, Integer.MAX_VALUE) : ClearingTerms.ABSENT;
    }

    private static List<ClearingTerms.Tier> tiers(Fields fields, Currency quote) {
        return fields.objects(TIERS, MessageLimits.MAX_TIERS).stream()
                .map(tier -> tier(tier, quote))
                .toList();
    }

    private static ClearingTerms.Tier tier(Fields fields, Currency quote) {
        Stream.of(FROM_VALUE, "initialPpm", "maintenancePpm").forEach(fields::require);
        ClearingTerms.Tier tier = new ClearingTerms.Tier(
                fields.amount(FROM_VALUE, quote), number(fields, "initialPpm", 0), number(fields, "maintenancePpm", 0));
        fields.end();
        return tier;
    }

    private static int number(Fields fields, String name, int otherwise) {
        return fields.has(name) ? (int) fields.whole(name, -Integer.MAX_VALUE, Integer.MAX_VALUE) : otherwise;
    }

    private ApiException refusal(PendingCommand.Receipt receipt, Fields fields, Asset asset) {
        RejectReason reason = receipt.reason();
        String blamed = receipt.outcome().badField();
        String key = switch (reason) {
            case BAD_TIERS -> TIERS;
            case ID_RETIRED -> ASSET_ID;
            case DUPLICATE_ID -> isTaken(asset.ticker()) ? TICKER : ASSET_ID;
            default -> blamed == null ? null : KEYS.getOrDefault(blamed, blamed);
        };
        boolean isInner = key != null && !OF_INSTRUMENT.contains(key) && fields.has(CLEARING);
        ApiException error = Rejections.ofCommand(reason, isInner ? CLEARING + '.' + key : key, fields, asset);
        long bound = receipt.outcome().badFieldBound();
        if (reason == RejectReason.FRACTIONAL_VALUE) {
            error.body().put("message", fractional(asset));
        } else if (FROM_VALUE.equals(blamed)) {
            String amount = asset.currency().amount(bound);
            error.body()
                    .put(
                            "message",
                            "The first tier must be from 0, and each from above the one before, which is " + amount
                                    + " here.")
                    .put("bound", amount)
                    .put(CommandApi.CURRENCY, asset.currency().symbol());
        } else if (bound != Fields.ABSENT) {
            error.body()
                    .put(
                            "message",
                            error.getMessage() + " Here, " + KEYS.getOrDefault(blamed, blamed) + " may be " + bound
                                    + " at most.")
                    .put("bound", Long.toString(bound));
        }
        return error;
    }

    private boolean isTaken(String symbol) {
        Asset other = requests.market().asset(symbol);
        return other != null && other.ticker().equals(symbol) && !givesWay(other)
                || requests.market().currency(symbol) != null;
    }

    private boolean givesWay(Asset other) {
        ClearedInstrument cleared = requests.market().readLedger(ledger -> ledger.instrument(other.id()));
        return cleared != null && cleared.isExpired() && requests.rules().has(Rules.Feature.CHANGES);
    }

    private static String fractional(Asset asset) {
        BigDecimal lot = BigDecimal.valueOf(asset.lotSize(), asset.qtyDecimals());
        BigDecimal value = lot.multiply(BigDecimal.valueOf(asset.tickSize(), asset.priceDecimals()))
                .multiply(asset.clearing().terms().multiplier())
                .stripTrailingZeros();
        boolean isOfValue =
                value.scale() > asset.currency().decimals() || asset.clearing().base() == null;
        Currency currency = asset.fundsOf(isOfValue);
        return (isOfValue ? "A lot at one tick is worth " + value.toPlainString() : "A lot is " + lot.toPlainString())
                + " " + currency.symbol() + ", which is not a multiple of " + currency.amount(1) + ".";
    }
}

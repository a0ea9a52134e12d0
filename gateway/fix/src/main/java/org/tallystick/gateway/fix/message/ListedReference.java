package org.tallystick.gateway.fix.message;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedAssetDecoder;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import quickfix.FieldMap;

/** The instruments, participants and accounts that the gateway has listed. The exchange removes none. For one thread. */
public final class ListedReference {
    /** Stands for an instrument that does not exist, as a rejected order of another interface may name. */
    private static final Security UNKNOWN = new Security(0, FixFields.NO_SYMBOL, "", 0, 0, 1, 1, 1, 1, false);

    private final NavigableMap<String, Security> bySymbol = new TreeMap<>();
    private final Int2ObjectHashMap<Security> securities = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<Asset> assets = new Int2ObjectHashMap<>();
    private final Int2IntHashMap quoteAssets = new Int2IntHashMap(0);
    private final IntHashSet unprotected = new IntHashSet();
    private final Int2IntHashMap owners = new Int2IntHashMap(0);
    private final Map<String, Integer> participants = new HashMap<>();
    private final Int2ObjectHashMap<String> participantNames = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<String> accountNames = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<Map<String, Integer>> accountsByOwner = new Int2ObjectHashMap<>();

    /** Ends the refusal of an unknown symbol, which another shard may have. */
    private final String place;

    private Rules rules = Rules.NEWEST;

    /** The shard is negative for an exchange of one cluster. */
    public ListedReference(int shard) {
        place = shard < 0 ? "" : " on shard " + shard + ", the only one that this gateway serves";
    }

    /** An instrument. Prices and quantities are in its smallest units. */
    public record Security(
            int id,
            String symbol,
            String description,
            int priceDecimals,
            int qtyDecimals,
            long tick,
            long lot,
            long minQty,
            long maxQty,
            boolean isSpread) {}

    public void add(ListedInstrumentDecoder listed) {
        Security security = new Security(
                listed.instrumentId(),
                listed.symbol(),
                listed.description(),
                listed.priceDecimals(),
                listed.qtyDecimals(),
                listed.tickSize(),
                listed.lotSize(),
                listed.minQty(),
                listed.maxQty(),
                listed.kind() == InstrumentKind.SPREAD);
        securities.put(security.id(), security);
        bySymbol.put(security.symbol(), security);
    }

    public void add(ListedAssetDecoder listed) {
        assets.put(listed.assetId(), new Asset(listed.assetId(), listed.symbol(), listed.decimals()));
    }

    public void add(ListedClearingDecoder listed) {
        quoteAssets.put(listed.instrumentId(), listed.clearing().quoteAssetId());
        if (ClearedInstrument.isUnprotected(listed)) {
            unprotected.add(listed.instrumentId());
        } else {
            unprotected.remove(listed.instrumentId());
        }
    }

    public void add(ListEndDecoder end) {
        rules = new Rules(end.rulesVersion());
    }

    public void add(ListedParticipantDecoder listed) {
        participants.put(listed.name(), listed.participantId());
        participantNames.put(listed.participantId(), listed.name());
    }

    /** The account without a name goes by its participant's. */
    public void add(ListedAccountDecoder listed) {
        String name = listed.name().isEmpty() ? participantNames.get(listed.participantId()) : listed.name();
        if (name != null) {
            accountNames.put(listed.accountId(), name);
            owners.put(listed.accountId(), listed.participantId());
            accountsByOwner
                    .computeIfAbsent(listed.participantId(), id -> new HashMap<>())
                    .put(name, listed.accountId());
        }
    }

    /** In the order of their symbols. */
    public Collection<Security> securities() {
        return bySymbol.values();
    }

    public Security security(int id) {
        Security security = securities.get(id);
        return security == null ? UNKNOWN : security;
    }

    /** The instrument in the Symbol(55) of a request. */
    public Security security(FieldMap request) {
        String symbol = FixFields.get(request, FixFields.SYMBOL);
        if (symbol == null) {
            throw new RefusedRequestException(RejectReason.MISSING_FIELD, "Symbol(55) is needed");
        }
        Security security = bySymbol.get(symbol);
        if (security == null) {
            throw new RefusedRequestException(
                    RejectReason.UNKNOWN_INSTRUMENT, "no instrument has the symbol " + FixFields.echo(symbol) + place);
        }
        return security;
    }

    /** Null where there is none. */
    Asset asset(int id) {
        return assets.get(id);
    }

    /** The asset of an instrument's prices and fees; null where its trades move no money. */
    public Asset quoteAsset(int instrumentId) {
        return assets.get(quoteAssets.get(instrumentId));
    }

    boolean isUnprotected(int instrumentId) {
        return unprotected.contains(instrumentId);
    }

    Rules rules() {
        return rules;
    }

    /** 0 for a name that is not listed. */
    public int participantId(String name) {
        return participants.getOrDefault(name, 0);
    }

    /** Null for an account that is not listed. */
    public String accountName(int accountId) {
        return accountNames.get(accountId);
    }

    public boolean owns(int participantId, int accountId) {
        return owners.get(accountId) == participantId;
    }

    /** Whether a request without Account(1) can mean only one of the participant's. */
    public boolean hasOneAccount(int participantId) {
        return accountsByOwner.getOrDefault(participantId, Map.of()).size() == 1;
    }

    /** The account of a name. Without a name, it is the participant's only one, or the one with its own name. */
    public int accountId(int participantId, String name) {
        Map<String, Integer> own = accountsByOwner.getOrDefault(participantId, Map.of());
        if (name == null && own.size() == 1) {
            return own.values().iterator().next();
        }
        String owner = participantNames.get(participantId);
        Integer id = own.get(name == null ? owner : name);
        if (id == null) {
            throw new RefusedRequestException(
                    RejectReason.UNKNOWN_ACCOUNT,
                    name == null
                            ? owner + " has " + own.size() + " accounts, so Account(1) is needed"
                            : owner + " has no account " + FixFields.echo(name)
                                    + (own.size() == 1
                                            ? ", only "
                                                    + own.keySet().iterator().next()
                                            : ""));
        }
        return id;
    }

    /** Whether a report can be written with what is listed. */
    public boolean covers(ExchangeReport report) {
        ExecutionReportDecoder order = report.execution();
        if (order != null) {
            return covers(order.instrumentId(), order.accountId());
        }
        LiquidationReportDecoder liquidation = report.liquidation();
        if (liquidation != null) {
            return covers(liquidation.instrumentId(), liquidation.accountId());
        }
        TradeBustReportDecoder bust = report.as(new TradeBustReportDecoder());
        return covers(bust.instrumentId(), bust.accountId());
    }

    private boolean covers(int instrumentId, int accountId) {
        return securities.containsKey(instrumentId) && accountNames.containsKey(accountId);
    }
}

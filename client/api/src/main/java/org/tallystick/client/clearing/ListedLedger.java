package org.tallystick.client.clearing;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.tallystick.client.BlockingClient;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedAssetDecoder;
import org.tallystick.codecs.entry.ListedBalanceDecoder;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedPositionDecoder;

/**
 * An immutable copy of the ledger, read from the exchange's lists: {@code ListedLedger.read(client).balances()}. Any
 * key may read one, and gets the accounts that the participant may see. A long list is read in several pages, so rows
 * may reflect different moments. The ledger is empty if the exchange's rules are too old for clearing.
 */
public final class ListedLedger implements LedgerView {
    private final boolean isSupported;
    private final long eventSeq;
    private final Rules rules;
    private final Map<Integer, Asset> assets = new HashMap<>();
    private final Map<Integer, ClearedInstrument> instruments = new HashMap<>();
    private final List<Balance> balances;
    private final List<Position> positions;
    private final Map<Integer, List<Balance>> balancesByAccount;
    private final Map<Integer, List<Position>> positionsByAccount;

    ListedLedger(LedgerListing listing) {
        isSupported = listing.isSupported();
        eventSeq = listing.entries(ListEndDecoder::new)
                .mapToLong(ListEndDecoder::eventSeq)
                .max()
                .orElse(0);
        rules = new Rules(listing.entries(ListEndDecoder::new)
                .mapToInt(ListEndDecoder::rulesVersion)
                .max()
                .orElse(0));
        listing.entries(ListedAssetDecoder::new)
                .forEach(each -> assets.put(each.assetId(), new Asset(each.assetId(), each.symbol(), each.decimals())));
        Map<Integer, ListedInstrumentDecoder> definitions = new HashMap<>();
        listing.entries(ListedInstrumentDecoder::new).forEach(each -> definitions.put(each.instrumentId(), each));
        // An instrument may be delisted between two pages.
        listing.entries(ListedClearingDecoder::new)
                .filter(each -> definitions.containsKey(each.instrumentId()))
                .forEach(each ->
                        instruments.put(each.instrumentId(), cleared(each, definitions.get(each.instrumentId()))));
        balances = listing.entries(ListedBalanceDecoder::new)
                .map(each -> Balance.of(each, assets.get(each.assetId())))
                .sorted(Balance.ORDER)
                .toList();
        positions = listing.entries(ListedPositionDecoder::new)
                .filter(each -> instruments.containsKey(each.instrumentId()))
                .map(each -> Position.of(each, instruments.get(each.instrumentId())))
                .sorted(Position.ORDER)
                .toList();
        balancesByAccount =
                balances.stream().filter(Balance::isOfAccount).collect(Collectors.groupingBy(Balance::accountId));
        positionsByAccount = positions.stream().collect(Collectors.groupingBy(Position::accountId));
    }

    private ClearedInstrument cleared(ListedClearingDecoder listed, ListedInstrumentDecoder definition) {
        ClearingTerms terms = ClearingTerms.read(listed.clearing(), listed.limit());
        Asset quote = assets.get(terms.quoteAssetId());
        Asset base = assets.get(terms.baseAssetId());
        Contract contract = new Contract(
                terms,
                new Contract.Units(
                        definition.tickSize(),
                        definition.lotSize(),
                        definition.priceDecimals(),
                        definition.qtyDecimals(),
                        quote.decimals(),
                        base == null ? 0 : base.decimals()));
        return new ClearedInstrument(
                listed.instrumentId(),
                definition.symbol(),
                contract,
                quote,
                base,
                ClearedInstrument.price(contract, listed.markPrice()),
                ClearedInstrument.price(contract, listed.indexPrice()),
                quote.amount(listed.pool()),
                listed.ownMakerFeePpm(),
                listed.ownTakerFeePpm(),
                listed.expired() != 0,
                Safeguards.of(listed, contract, quote),
                new SettlementTerms(
                        listed.liquidationFeePpm(),
                        listed.fundingPeriodMs(),
                        listed.fundingIntervalMs(),
                        listed.basisPpm()),
                NextFunding.of(listed.nextFundingTime(), listed.nextFundingRate()));
    }

    /**
     * Reads everything that the client's most recently attached session may see, and blocks until done.
     *
     * @param client a client that has attached a session
     * @param <E>    the client's exception type
     * @return the ledger
     * @throws E if the exchange rejects a list, or a page times out
     */
    public static <E extends Exception> ListedLedger read(BlockingClient<E> client) throws E {
        return LedgerListing.ofAll(client.session()).read(client);
    }

    /**
     * {@return whether the exchange's rules include clearing; if not, the operator must run {@code tally cluster
     * upgrade}}
     */
    public boolean isSupported() {
        return isSupported;
    }

    /** {@return the sequence number of the exchange's newest event when the last page was read; 0 without any page} */
    public long eventSeq() {
        return eventSeq;
    }

    @Override
    public boolean isLocked(int accountId, int assetId) {
        return rules.has(Rules.Feature.FAIR_CLEARING) && LedgerView.super.isLocked(accountId, assetId);
    }

    @Override
    public boolean follows(Rules.Feature feature) {
        return rules.has(feature);
    }

    @Override
    public List<Asset> assets() {
        return assets.values().stream()
                .sorted(Comparator.comparing(Asset::symbol))
                .toList();
    }

    @Override
    public Asset asset(int assetId) {
        return assets.get(assetId);
    }

    @Override
    public List<ClearedInstrument> instruments() {
        return instruments.values().stream()
                .sorted(Comparator.comparing(ClearedInstrument::symbol))
                .toList();
    }

    @Override
    public ClearedInstrument instrument(int instrumentId) {
        return instruments.get(instrumentId);
    }

    @Override
    public List<Balance> balances() {
        return balances;
    }

    @Override
    public List<Balance> balances(int accountId) {
        return List.copyOf(balancesByAccount.getOrDefault(accountId, List.of()));
    }

    @Override
    public List<Position> positions() {
        return positions;
    }

    @Override
    public List<Position> positions(int accountId) {
        return List.copyOf(positionsByAccount.getOrDefault(accountId, List.of()));
    }
}

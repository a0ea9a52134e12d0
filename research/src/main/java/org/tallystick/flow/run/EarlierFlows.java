package org.tallystick.flow.run;

import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.AssetDefinedDecoder;
import org.tallystick.codecs.events.ClearingSetDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MarginTermsSetDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.events.ParticipantDefinedDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.SettlementTermsSetDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.flow.ClearingColumns;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowRules;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.SettlementColumns;

/**
 * What earlier flows have left in an exchange, read from its events. A later flow takes the instruments as they are,
 * and has a participant and accounts of its own: so none of its client order ids can be that of an order which rests
 * already.
 */
final class EarlierFlows implements EventHandler {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GenesisAppliedDecoder genesis = new GenesisAppliedDecoder();
    private final ParticipantDefinedDecoder participant = new ParticipantDefinedDecoder();
    private final AccountDefinedDecoder account = new AccountDefinedDecoder();
    private final InstrumentDefinedDecoder instrument = new InstrumentDefinedDecoder();

    private final TradeDecoder trade = new TradeDecoder();
    final MarketReplica market = new MarketReplica(false);
    private final Map<Integer, InstrumentSpec> specById = new HashMap<>();
    private final Map<String, Integer> idBySymbol = new HashMap<>();
    private final Map<String, Integer> participants = new HashMap<>();
    private final Map<Integer, SettlementTerms> settlementTerms = new HashMap<>();
    private final BitSet expired = new BitSet();
    private ClockMode clockMode;
    private String operator;
    private int lastParticipant;
    private int lastAccount;
    private int lastInstrument;
    private long timeNs;
    long lastSeq;
    private long lastTrade;
    int rulesVersion;

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        timeNs = frame.engineTime();
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        lastSeq = seq;
        market.onEvent(templateId, buffer, offset);
        switch (templateId) {
            case GenesisAppliedDecoder.TEMPLATE_ID -> {
                genesis.wrapAndApplyHeader(buffer, offset, header);
                clockMode = genesis.clockMode();
                operator = genesis.operator();
                rulesVersion = genesis.rulesVersion();
            }
            case RulesUpgradedDecoder.TEMPLATE_ID -> {
                rulesVersion = new RulesUpgradedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .rulesVersion();
            }
            case TradeDecoder.TEMPLATE_ID -> {
                lastTrade = trade.wrapAndApplyHeader(buffer, offset, header).tradeId();
            }
            case ParticipantDefinedDecoder.TEMPLATE_ID -> {
                participant.wrapAndApplyHeader(buffer, offset, header);
                participants.put(participant.name(), participant.participantId());
                lastParticipant = Math.max(lastParticipant, participant.participantId());
            }
            case AccountDefinedDecoder.TEMPLATE_ID -> {
                account.wrapAndApplyHeader(buffer, offset, header);
                lastAccount = Math.max(lastAccount, account.accountId());
            }
            case InstrumentDefinedDecoder.TEMPLATE_ID -> {
                instrument.wrapAndApplyHeader(buffer, offset, header);
                String symbol = instrument.symbol();
                idBySymbol.put(symbol, instrument.instrumentId());
                specById.put(instrument.instrumentId(), spec(instrument));
                lastInstrument = Math.max(lastInstrument, instrument.instrumentId());
            }
            case AssetDefinedDecoder.TEMPLATE_ID ->
                onAsset(new AssetDefinedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ClearingSetDecoder.TEMPLATE_ID ->
                onClearing(new ClearingSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case MarginTermsSetDecoder.TEMPLATE_ID ->
                onMarginTerms(new MarginTermsSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> onChange(templateId, buffer, offset);
        }
    }

    private void onChange(int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case InstrumentAmendedDecoder.TEMPLATE_ID ->
                onAmended(new InstrumentAmendedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case InstrumentDelistedDecoder.TEMPLATE_ID ->
                idBySymbol.remove(new InstrumentDelistedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .symbol());
            case ParticipantClosedDecoder.TEMPLATE_ID ->
                participants.remove(new ParticipantClosedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .name());
            case SettlementTermsSetDecoder.TEMPLATE_ID -> {
                SettlementTermsSetDecoder event =
                        new SettlementTermsSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                settlementTerms.put(event.instrumentId(), SettlementTerms.read(event));
            }
            case MarkSetDecoder.TEMPLATE_ID -> {
                MarkSetDecoder mark = new MarkSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                expired.set(mark.instrumentId(), mark.markKind() == MarkKind.FINAL);
            }
            default -> {
                // Reported by the replica, or of no interest.
            }
        }
    }

    private void onAmended(InstrumentAmendedDecoder event) {
        idBySymbol.remove(event.previousSymbol());
        idBySymbol.put(event.symbol(), event.instrumentId());
        InstrumentSpec old = specById.get(event.instrumentId());
        ClearingTerms terms =
                old.clearing() == null ? null : old.clearing().withFees(event.makerFeePpm(), event.takerFeePpm());
        specById.put(
                event.instrumentId(),
                old.sized(event.tickSize(), event.lotSize(), event.minQty(), event.maxQty())
                        .cleared(terms, old.maxPriceAgeMs()));
    }

    private void onMarginTerms(MarginTermsSetDecoder event) {
        MarginTerms terms = MarginTerms.read(event);
        specById.computeIfPresent(
                event.instrumentId(),
                (id, spec) -> spec.cleared(terms.applyTo(spec.clearing()), terms.maxPriceAgeMs()));
    }

    private void onAsset(AssetDefinedDecoder event) {
        idBySymbol.put(event.symbol(), event.assetId());
        specById.put(event.assetId(), InstrumentSpec.asset(event.symbol(), event.decimals()));
    }

    private void onClearing(ClearingSetDecoder event) {
        ClearingTerms terms = ClearingTerms.read(event.clearing(), event.limit());
        specById.computeIfPresent(event.instrumentId(), (id, spec) -> spec.cleared(terms));
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        market.onCommit();
    }

    /** Rejects an exchange that no flow has set up, once its first event was read. */
    void checkGenesis() throws IOException {
        if (clockMode != ClockMode.FLOW || !FlowGenesis.OPERATOR.equals(operator)) {
            throw new IOException("the exchange was set up by " + operator + " with clock mode " + clockMode
                    + ", not by a flow, which brings its own times; run the flow on a new cluster or folder");
        }
    }

    /** Gives a flow its numbers in the exchange: those of instruments that it finds, and the next free ones. */
    FlowNumbers numbersFor(Instruments instruments, long startNs, AdoptedSizes adopted) throws IOException {
        if (rulesVersion >= FlowRules.SOLVENT) {
            idBySymbol.values().removeIf(expired::get);
        }
        int[] ids = new int[instruments.count()];
        BitSet taken = new BitSet();
        specById.keySet().forEach(taken::set);
        int next = lastInstrument;
        for (int i = 0; i < ids.length; i++) {
            String symbol = instruments.get(i).symbol();
            InstrumentSpec there = specById.get(idBySymbol.get(symbol));
            if (there != null) {
                compare(instruments, i, there, adopted);
            }
            next = there == null ? taken.nextClearBit(next + 1) : next;
            ids[i] = there == null ? next : idBySymbol.get(symbol);
        }
        if (taken.isEmpty() && lastParticipant == FlowNumbers.FIRST.participantId()) {
            // Nothing but the genesis: this flow's own, of which the response was lost, or that of one that went no
            // further.
            return new FlowNumbers(lastParticipant, lastAccount, null, taken, daysAfter(startNs), 0, Map.of());
        }
        participants.put(FlowNumbers.nameOf(lastParticipant + 1), lastParticipant + 1);
        return new FlowNumbers(
                lastParticipant + 1, lastAccount, ids, taken, daysAfter(startNs), lastTrade, participants);
    }

    private void compare(Instruments instruments, int index, InstrumentSpec there, AdoptedSizes adopted)
            throws IOException {
        InstrumentSpec own = instruments.get(index).inWholeLots();
        IntFunction<InstrumentSpec> assets = id -> instruments.get(id - 1);
        Map<String, String> expected = terms(there, specById::get);
        Map<String, String> stated = terms(own, assets);
        String lead = "an earlier flow has defined " + own.symbol() + " otherwise; this one has ";
        String ofSettlement = differences(
                SettlementColumns.fields(instruments.settlementTerms(index)),
                SettlementColumns.fields(
                        settlementTerms.getOrDefault(idBySymbol.get(own.symbol()), SettlementTerms.NONE)));
        if (!ofSettlement.isEmpty()) {
            throw AdoptedSizes.conflict(lead + ofSettlement);
        }
        if (stated.equals(expected)) {
            return;
        }
        if (!terms(AdoptedSizes.resized(own, there), assets).equals(expected)) {
            throw AdoptedSizes.conflict(lead + differences(stated, expected));
        }
        stated.keySet().retainAll(List.of("tick_size", "lot_size"));
        adopted.add(index, there, lead + differences(stated, expected));
    }

    private static InstrumentSpec spec(InstrumentDefinedDecoder event) {
        return InstrumentSpec.of(
                        event.symbol(), event.priceDecimals(), event.tickSize(), event.qtyDecimals(), event.lotSize())
                .sized(event.tickSize(), event.lotSize(), event.minQty(), event.maxQty())
                .described("", event.kind(), FlowRow.ABSENT);
    }

    /** Names the columns of an instruments file that differ, with both values; empty if none does. */
    private static String differences(Map<String, ?> own, Map<String, ?> expected) {
        return own.entrySet().stream()
                .filter(term -> !term.getValue().equals(expected.get(term.getKey())))
                .map(term -> term.getKey() + " " + term.getValue() + " instead of "
                        + Objects.toString(expected.get(term.getKey()), "none"))
                .collect(Collectors.joining(", "));
    }

    private static Map<String, String> terms(InstrumentSpec spec, IntFunction<InstrumentSpec> assetOfId) {
        Map<String, String> terms = new LinkedHashMap<>();
        terms.put("kind", spec.kindWord());
        terms.put("price_decimals", Integer.toString(spec.priceDecimals()));
        terms.put("tick_size", DecimalText.toString(spec.tickSize(), spec.priceDecimals()));
        terms.put("qty_decimals", Integer.toString(spec.qtyDecimals()));
        terms.put("lot_size", DecimalText.toString(spec.lotSize(), spec.qtyDecimals()));
        terms.put("min_qty", DecimalText.toString(spec.minQty(), spec.qtyDecimals()));
        terms.put("max_qty", DecimalText.toString(spec.maxQty(), spec.qtyDecimals()));
        ClearingTerms clearing = spec.clearing() == null ? null : RowSender.asDefined(spec.clearing(), id -> id);
        List<String> fields = ClearingColumns.fields(clearing, assetOfId);
        for (int i = 0; i < fields.size(); i++) {
            terms.put(ClearingColumns.HEADERS.get(i), fields.get(i).isEmpty() ? "none" : fields.get(i));
        }
        terms.put("max_price_age_ms", spec.hasPriceAge() ? Integer.toString(spec.maxPriceAgeMs()) : "none");
        return terms;
    }

    /** The exchange's time never goes back: an earlier flow moves by whole days, which keeps its times of day. */
    private long daysAfter(long startNs) {
        return startNs >= timeNs ? 0 : (timeNs - startNs + DAY_NS - 1) / DAY_NS * DAY_NS;
    }
}

package org.tallystick.flow.report;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.events.ClearingSetDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.HaircutAppliedDecoder;
import org.tallystick.codecs.events.IndexSetDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.LiquidationEndedDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.events.RunSettledDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.ClearingKind;

/**
 * Follows an exchange's events from the first, and writes a page on its derivatives: mark prices, liquidations, the
 * liquidation account, the insurance funds, who paid, and the ledger. Its memory follows the number of accounts and
 * derivatives, not that of events.
 */
public final class ClearingReport implements EventHandler {
    /** Name of the page in the folder of a run. */
    public static final String FILE = "report.html";

    private final Names names = new Names();
    private final Map<String, Integer> delisted = new HashMap<>();
    private final Int2ObjectHashMap<AssetBooks> assets = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<DerivativeHistory> derivatives = new Int2ObjectHashMap<>();
    private final List<DerivativeHistory> running = new ArrayList<>();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();
    private final PositionChangedDecoder position = new PositionChangedDecoder();
    private final HaircutAppliedDecoder haircut = new HaircutAppliedDecoder();
    private final ClosedOutDecoder closedOut = new ClosedOutDecoder();
    private final RunSettledDecoder settled = new RunSettledDecoder();
    private final MarkSetDecoder mark = new MarkSetDecoder();
    private final IndexSetDecoder index = new IndexSetDecoder();
    private final LiquidationEndedDecoder ended = new LiquidationEndedDecoder();

    /** Of the instrument that was defined last, whose clearing parameters follow at once. */
    private long lotSize;

    private long timeNs;
    private long lastMarkSeq;

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        timeNs = frame.engineTime();
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        switch (templateId) {
            case TransferBookedDecoder.TEMPLATE_ID -> onTransfer(transfer.wrapAndApplyHeader(buffer, offset, header));
            case PositionChangedDecoder.TEMPLATE_ID ->
                derivatives
                        .get(position.wrapAndApplyHeader(buffer, offset, header).instrumentId())
                        .onPosition(position, timeNs);
            case HaircutAppliedDecoder.TEMPLATE_ID ->
                derivatives
                        .get(haircut.wrapAndApplyHeader(buffer, offset, header).instrumentId())
                        .onHaircut(haircut);
            case ClosedOutDecoder.TEMPLATE_ID ->
                derivatives
                        .get(closedOut
                                .wrapAndApplyHeader(buffer, offset, header)
                                .instrumentId())
                        .onClosedOut(closedOut);
            case RunSettledDecoder.TEMPLATE_ID ->
                derivatives
                        .get(settled.wrapAndApplyHeader(buffer, offset, header).instrumentId())
                        .onSettled(settled);
            case IndexSetDecoder.TEMPLATE_ID ->
                derivatives
                        .get(index.wrapAndApplyHeader(buffer, offset, header).instrumentId())
                        .index
                        .add(timeNs, index.price());
            case MarkSetDecoder.TEMPLATE_ID -> onMark(mark.wrapAndApplyHeader(buffer, offset, header), seq);
            case ClearingSetDecoder.TEMPLATE_ID ->
                onTerms(new ClearingSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LiquidationEndedDecoder.TEMPLATE_ID ->
                derivatives
                        .get(ended.wrapAndApplyHeader(buffer, offset, header).instrumentId())
                        .spent
                        .sum
                        .add(ended.spent());
            default -> learn(templateId, buffer, offset);
        }
    }

    /** The page covers the past, so what was delisted or closed keeps its name. */
    private void learn(int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case InstrumentDefinedDecoder.TEMPLATE_ID -> {
                InstrumentDefinedDecoder event =
                        new InstrumentDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
                lotSize = event.lotSize();
                take(event.symbol());
                names.learn(templateId, buffer, offset);
            }
            case InstrumentAmendedDecoder.TEMPLATE_ID -> {
                InstrumentAmendedDecoder event =
                        new InstrumentAmendedDecoder().wrapAndApplyHeader(buffer, offset, header);
                take(event.symbol());
                names.rename(event.instrumentId(), event.symbol());
                if (derivatives.containsKey(event.instrumentId())) {
                    derivatives.get(event.instrumentId()).lotSize = event.lotSize();
                }
            }
            case InstrumentDelistedDecoder.TEMPLATE_ID -> {
                InstrumentDelistedDecoder event =
                        new InstrumentDelistedDecoder().wrapAndApplyHeader(buffer, offset, header);
                delisted.put(event.symbol(), event.instrumentId());
            }
            default -> {
                if (!Names.isChange(templateId)) {
                    names.follow(templateId, buffer, offset);
                }
            }
        }
    }

    private void take(String symbol) {
        Integer predecessor = delisted.remove(symbol);
        if (predecessor != null) {
            names.rename(predecessor, symbol + " #" + predecessor);
        }
    }

    /** The latest symbol of an instrument. Where another has taken it since, its id follows: {@code ABC #7}. */
    public String symbol(int instrumentId) {
        return names.symbol(instrumentId);
    }

    private void onTerms(ClearingSetDecoder terms) {
        if (terms.clearing().clearingKind() != ClearingKind.SPOT) {
            Name instrument = names.instrument(terms.instrumentId());
            int decimals = names.instrument(terms.clearing().quoteAssetId()).qtyDecimals();
            BigDecimal unitValue = ClearingTerms.read(terms.clearing(), terms.limit())
                    .multiplier()
                    .movePointRight(decimals - instrument.priceDecimals() - instrument.qtyDecimals());
            derivatives.put(
                    terms.instrumentId(),
                    new DerivativeHistory(
                            terms.instrumentId(),
                            lotSize,
                            unitValue,
                            books(terms.clearing().quoteAssetId())));
        }
    }

    private AssetBooks books(int assetId) {
        return assets.computeIfAbsent(assetId, AssetBooks::new);
    }

    private void onTransfer(TransferBookedDecoder event) {
        books(event.assetId()).onTransfer(event, timeNs);
        DerivativeHistory derivative = derivatives.get(event.instrumentId());
        if (derivative != null) {
            derivative.onTransfer(event, timeNs);
        }
    }

    private void onMark(MarkSetDecoder event, long seq) {
        DerivativeHistory derivative = derivatives.get(event.instrumentId());
        derivative.onMark(event.price(), timeNs);
        running.add(derivative);
        lastMarkSeq = seq;
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        if (!running.isEmpty()) {
            running.forEach(derivative -> derivative.afterRun(timeNs));
            running.clear();
        }
    }

    /** Leaves the events so far out of {@link #liquidations}. */
    public void beginFlow() {
        derivatives.values().forEach(DerivativeHistory::beginFlow);
    }

    /** The figures of each derivative that had a liquidation or a haircut, by symbol. */
    public Map<String, Liquidations> liquidations() {
        Map<String, Liquidations> bySymbol = new TreeMap<>();
        for (DerivativeHistory each : derivatives.values()) {
            Liquidations figures = each.liquidations(names.instrument(each.books.assetId));
            if (figures != null) {
                bySymbol.put(names.symbol(each.instrumentId), figures);
            }
        }
        return bySymbol;
    }

    /** Whether a derivative has had a settlement cycle since this event. */
    public boolean hasRunAfter(long seq) {
        return lastMarkSeq > seq;
    }

    /** Writes the page into a folder. */
    public void writeTo(Path folder) throws IOException {
        List<DerivativeHistory> marked =
                derivatives.values().stream().filter(each -> each.runs > 0).toList();
        Files.writeString(
                folder.resolve(FILE), new ClearingPage(names, timeNs).html(marked, List.copyOf(assets.values())));
    }
}

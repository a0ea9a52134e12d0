package org.tallystick.archive.export;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.CommandRejectedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.MassCancelRejectedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.OrderChangeRejectedDecoder;
import org.tallystick.codecs.events.OrderExpiredDecoder;
import org.tallystick.codecs.events.OrderReducedDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.OrderReplacedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.ParticipantDefinedDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;

/** Candles and activity of a recording, computed as plainly as can be. */
final class PlainFigures implements EventHandler {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final String[] ACTIVITY = {
        "orders", "trades", "replaces", "reduces", "cancels", "expiries", "rejects"
    };

    /** What a candle says; decimals without zeros at their end. */
    record Candle(
            long start,
            String symbol,
            BigDecimal open,
            BigDecimal high,
            BigDecimal low,
            BigDecimal close,
            BigDecimal volume,
            BigDecimal notional,
            long trades) {}

    private record Fill(long timeNs, String symbol, BigDecimal price, BigDecimal quantity) {}

    private record Instrument(String symbol, int priceDecimals, int qtyDecimals) {}

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Integer, Instrument> instruments = new HashMap<>();
    private final Map<Integer, String> participants = new HashMap<>();
    private final Map<Integer, Integer> owners = new HashMap<>();
    private final Map<Integer, String> accounts = new HashMap<>();
    private final Map<Integer, Integer> members = new HashMap<>();
    private final Map<Integer, String> sessions = new HashMap<>();
    private final List<Fill> fills = new ArrayList<>();
    private final Map<String, Map<String, Long>> activity = new TreeMap<>();
    private final Set<Long> busted = new HashSet<>();
    private long timeNs;

    static PlainFigures of(Path folder) {
        PlainFigures figures = new PlainFigures();
        read(folder, (seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == TradeBustedDecoder.TEMPLATE_ID) {
                figures.busted.add(new TradeBustedDecoder()
                        .wrapAndApplyHeader(buffer, offset, figures.header)
                        .tradeId());
            }
        });
        read(folder, figures);
        return figures;
    }

    private static void read(Path folder, EventHandler handler) {
        try (EventReader reader = new EventReader(NodeFolder.open(folder), handler)) {
            while (reader.next()) {
                // To the end.
            }
        }
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        timeNs = frame.engineTime();
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        switch (templateId) {
            case InstrumentDefinedDecoder.TEMPLATE_ID -> {
                InstrumentDefinedDecoder event =
                        new InstrumentDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
                instruments.put(
                        event.instrumentId(),
                        new Instrument(event.symbol(), event.priceDecimals(), event.qtyDecimals()));
            }
            case ParticipantDefinedDecoder.TEMPLATE_ID -> {
                ParticipantDefinedDecoder event =
                        new ParticipantDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
                participants.put(event.participantId(), event.name());
            }
            case AccountDefinedDecoder.TEMPLATE_ID -> {
                AccountDefinedDecoder event = new AccountDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
                owners.put(event.accountId(), event.participantId());
                accounts.put(event.accountId(), event.name());
            }
            case SessionCreatedDecoder.TEMPLATE_ID -> {
                SessionCreatedDecoder event = new SessionCreatedDecoder().wrapAndApplyHeader(buffer, offset, header);
                members.put(event.sessionId(), event.participantId());
                sessions.put(event.sessionId(), event.name());
            }
            case TradeDecoder.TEMPLATE_ID -> onTrade(new TradeDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> onOrder(templateId, buffer, offset);
        }
    }

    private void onTrade(TradeDecoder event) {
        if (busted.contains(event.tradeId())) {
            return;
        }
        Instrument instrument = instruments.get(event.instrumentId());
        fills.add(new Fill(
                timeNs,
                instrument.symbol(),
                BigDecimal.valueOf(event.price(), instrument.priceDecimals()),
                BigDecimal.valueOf(event.quantity(), instrument.qtyDecimals())));
        count("trades", event.buy().accountId(), event.buy().sessionId(), event.instrumentId());
        count("trades", event.sell().accountId(), event.sell().sessionId(), event.instrumentId());
    }

    private void onOrder(int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                count(
                        "orders",
                        new OrderAcceptedDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .order());
            case OrderReplacedDecoder.TEMPLATE_ID ->
                count(
                        "replaces",
                        new OrderReplacedDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .order());
            case OrderReducedDecoder.TEMPLATE_ID ->
                count(
                        "reduces",
                        new OrderReducedDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .order());
            case OrderCancelledDecoder.TEMPLATE_ID ->
                count(
                        "cancels",
                        new OrderCancelledDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .order());
            case OrderExpiredDecoder.TEMPLATE_ID ->
                count(
                        "expiries",
                        new OrderExpiredDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .order());
            case OrderRejectedDecoder.TEMPLATE_ID -> {
                OrderRejectedDecoder event = new OrderRejectedDecoder().wrapAndApplyHeader(buffer, offset, header);
                reject(event.accountId(), event.sessionId(), event.instrumentId());
            }
            case OrderChangeRejectedDecoder.TEMPLATE_ID -> {
                OrderChangeRejectedDecoder event =
                        new OrderChangeRejectedDecoder().wrapAndApplyHeader(buffer, offset, header);
                reject(event.accountId(), event.sessionId(), event.instrumentId());
            }
            case MassCancelRejectedDecoder.TEMPLATE_ID -> {
                MassCancelRejectedDecoder event =
                        new MassCancelRejectedDecoder().wrapAndApplyHeader(buffer, offset, header);
                reject(event.accountId(), event.sessionId(), event.instrumentId());
            }
            case CommandRejectedDecoder.TEMPLATE_ID -> {
                CommandRejectedDecoder event = new CommandRejectedDecoder().wrapAndApplyHeader(buffer, offset, header);
                reject(-1, event.sessionId(), -1);
            }
            default -> {
                // Nobody's activity.
            }
        }
    }

    private void count(String what, OrderStateDecoder order) {
        count(what, order.accountId(), order.sessionId(), order.instrumentId());
    }

    private void count(String what, int account, int session, int instrument) {
        count(what, participants.get(owners.get(account)), account, session, instrument);
    }

    /** Refused was the session's participant, whose account it may not have been. */
    private void reject(int account, int session, int instrument) {
        count("rejects", participants.get(members.get(session)), account, session, instrument);
    }

    private void count(String what, String participant, int account, int session, int instrument) {
        Instrument of = instruments.get(instrument);
        String key = participant + " " + accounts.get(account) + " " + sessions.get(session) + " "
                + (of == null ? null : of.symbol());
        activity.computeIfAbsent(key, each -> new LinkedHashMap<>()).merge(what, 1L, Long::sum);
    }

    /** Candles in order. */
    List<Candle> candles(long seconds) {
        Map<String, List<Fill>> byCandle = new TreeMap<>();
        for (Fill fill : fills) {
            long start = fill.timeNs() / SECOND_NS / seconds * seconds;
            byCandle.computeIfAbsent(start + " " + fill.symbol(), key -> new ArrayList<>())
                    .add(fill);
        }
        List<Candle> candles = new ArrayList<>();
        byCandle.forEach((key, in) -> {
            BigDecimal high = in.get(0).price();
            BigDecimal low = high;
            BigDecimal volume = BigDecimal.ZERO;
            BigDecimal notional = BigDecimal.ZERO;
            for (Fill fill : in) {
                high = high.max(fill.price());
                low = low.min(fill.price());
                volume = volume.add(fill.quantity());
                notional = notional.add(fill.price().multiply(fill.quantity()));
            }
            candles.add(new Candle(
                    Long.parseLong(key.split(" ")[0]),
                    key.split(" ")[1],
                    in.get(0).price().stripTrailingZeros(),
                    high.stripTrailingZeros(),
                    low.stripTrailingZeros(),
                    in.get(in.size() - 1).price().stripTrailingZeros(),
                    volume.stripTrailingZeros(),
                    notional.stripTrailingZeros(),
                    in.size()));
        });
        return candles;
    }

    /** A line for each participant, account, session and instrument: what it did in all. */
    TreeSet<String> activity() {
        TreeSet<String> lines = new TreeSet<>();
        activity.forEach((key, counts) -> {
            StringBuilder line = new StringBuilder(key);
            for (String what : ACTIVITY) {
                line.append(' ').append(counts.getOrDefault(what, 0L));
            }
            lines.add(line.toString());
        });
        return lines;
    }
}

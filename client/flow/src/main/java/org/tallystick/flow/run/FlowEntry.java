package org.tallystick.flow.run;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ParticipantDefinedDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.session.Participant;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;

/**
 * Connects a flow to an exchange. The first flow gives the genesis and is the operator. A later one takes the market as it
 * finds it, and is a participant of its own.
 */
final class FlowEntry implements AutoCloseable {
    private static final String SESSION = "flow";

    /** The operator's session for defining participants; {@link #SESSION} of the first flow may still be in use. */
    private static final String OPERATOR_SESSION = "operator";

    private final ExchangeAccess exchange;
    private final FlowRun.Listener listener;
    private MarketClient client;
    private ExchangeSession session;
    private String participant = FlowGenesis.OPERATOR;
    private FlowNumbers numbers = FlowNumbers.FIRST;
    private int rulesVersion = MessageLimits.MAX_RULES_VERSION;

    /** Null for the first flow. */
    private EarlierFlows earlier;

    private FlowEntry(ExchangeAccess exchange, FlowRun.Listener listener) {
        this.exchange = exchange;
        this.listener = listener;
    }

    /** Opens the session of a flow that begins at {@code startNs}, with so many messages under way at most. */
    static FlowEntry open(
            ExchangeAccess exchange,
            Instruments instruments,
            long startNs,
            int maxUnanswered,
            SessionListener answers,
            FlowRun.Listener listener)
            throws IOException {
        FlowEntry entry = new FlowEntry(exchange, listener);
        try {
            entry.connect(instruments, startNs);
            entry.session = entry.client.attach(
                    SessionConfig.of(entry.participant, SESSION).maxUnacknowledged(maxUnanswered), answers);
            entry.session.transactTimeNs(startNs + entry.numbers.timeShiftNs());
            return entry;
        } catch (Throwable e) {
            entry.close();
            throw e;
        }
    }

    private void connect(Instruments instruments, long startNs) throws IOException {
        client = new MarketClient(exchange, FlowGenesis.OPERATOR);
        RejectReason answer = client.sendGenesis(FlowGenesis.parameters(startNs));
        if (answer == RejectReason.GENESIS_EXISTS) {
            connectAfterOthers(instruments, startNs);
        } else if (answer != RejectReason.NONE) {
            throw new IOException("the exchange refused the genesis of the flow: " + answer);
        }
    }

    private void connectAfterOthers(Instruments instruments, long startNs) throws IOException {
        earlier = new EarlierFlows();
        try (EventStreamReader events = exchange.events(earlier)) {
            readTo(1, events);
            earlier.checkGenesis();
            ExchangeSession operator =
                    client.attach(SessionConfig.of(FlowGenesis.OPERATOR, OPERATOR_SESSION), new SessionListener() {});
            operator.transactTimeNs(0);
            HashReportDecoder hashes = client.request(operator::hash).first(HashReportDecoder::new);
            if (hashes == null) {
                throw new IOException("the exchange did not tell its last event");
            }
            readTo(hashes.eventSeq() + 1, events);
            numbers = earlier.numbersFor(instruments, startNs);
            rulesVersion = earlier.rulesVersion;
            if (numbers.participantId() == FlowNumbers.FIRST.participantId()) {
                earlier = null;
            } else {
                defineParticipant(operator);
            }
        }
        client.close();
        client = new MarketClient(exchange, participant);
    }

    private void defineParticipant(ExchangeSession operator) throws IOException {
        participant = FlowGenesis.OPERATOR + "-" + numbers.participantId();
        RequestOutcome definition = client.request(() -> operator.defineParticipant(
                numbers.participantId(), participant, Participant.OPERATOR | Participant.TRADER));
        if (definition.status() != RequestOutcome.Status.APPLIED) {
            throw new IOException("the exchange refused the participant " + participant + ": " + definition.reason());
        }
    }

    private void readTo(long last, EventStreamReader events) throws IOException {
        SessionRunner.readTo(last, events, exchange.patience, (stage, done, total) -> {
            client.pollOnly();
            listener.onProgress(stage, done, total);
        });
    }

    MarketClient client() {
        return client;
    }

    ExchangeSession session() {
        return session;
    }

    String participant() {
        return participant;
    }

    FlowNumbers numbers() {
        return numbers;
    }

    int rulesVersion() {
        return rulesVersion;
    }

    long earlierOpenOrders() {
        return earlier == null ? 0 : earlier.market.openOrders();
    }

    /** Number of the last event before the flow. */
    long lastSeqBefore() {
        return earlier == null ? 0 : earlier.lastSeq;
    }

    /** What the flow found, null for the first one. */
    RunSummary.Earlier earlier() {
        return earlier == null ? null : new RunSummary.Earlier(participant, earlierOpenOrders(), numbers.timeShiftNs());
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }

    /**
     * What earlier flows have left in an exchange, read from its events. A later flow takes the instruments as they are,
     * and has a participant and accounts of its own: so none of its client order ids can be that of an order which rests
     * already.
     */
    static final class EarlierFlows implements EventHandler {
        private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final GenesisAppliedDecoder genesis = new GenesisAppliedDecoder();
        private final ParticipantDefinedDecoder participant = new ParticipantDefinedDecoder();
        private final AccountDefinedDecoder account = new AccountDefinedDecoder();
        private final InstrumentDefinedDecoder instrument = new InstrumentDefinedDecoder();

        private final TradeDecoder trade = new TradeDecoder();
        private final MarketReplica market = new MarketReplica(false);
        private final Map<String, InstrumentSpec> specBySymbol = new HashMap<>();
        private final Map<String, Integer> idBySymbol = new HashMap<>();
        private ClockMode clockMode;
        private String operator;
        private int lastParticipant;
        private int lastAccount;
        private int lastInstrument;
        private long timeNs;
        private long lastSeq;
        private long lastTrade;
        private int rulesVersion;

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
                case RulesUpgradedDecoder.TEMPLATE_ID ->
                    rulesVersion = new RulesUpgradedDecoder()
                            .wrapAndApplyHeader(buffer, offset, header)
                            .rulesVersion();
                case TradeDecoder.TEMPLATE_ID ->
                    lastTrade = trade.wrapAndApplyHeader(buffer, offset, header).tradeId();
                case ParticipantDefinedDecoder.TEMPLATE_ID -> {
                    participant.wrapAndApplyHeader(buffer, offset, header);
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
                    specBySymbol.put(symbol, spec(instrument));
                    lastInstrument = Math.max(lastInstrument, instrument.instrumentId());
                }
                default -> {
                    // Told by the replica, or of no interest.
                }
            }
        }

        @Override
        public void onCommit(FrameHeaderDecoder frame) {
            market.onCommit();
        }

        /** Refuses an exchange that no flow has set up, once its first event was read. */
        void checkGenesis() throws IOException {
            if (clockMode != ClockMode.FLOW || !FlowGenesis.OPERATOR.equals(operator)) {
                throw new IOException("the exchange was set up by " + operator + " with clock mode " + clockMode
                        + ", not by a flow, which brings its own times; run the flow on a new cluster or folder");
            }
        }

        /** Gives a flow its numbers in the exchange: those of instruments that it finds, and the next free ones. */
        FlowNumbers numbersFor(Instruments instruments, long startNs) throws IOException {
            int[] ids = new int[instruments.count()];
            int next = lastInstrument;
            for (int i = 0; i < ids.length; i++) {
                String symbol = instruments.get(i).symbol();
                InstrumentSpec there = specBySymbol.get(symbol);
                String differences =
                        there == null ? "" : differences(instruments.get(i).inWholeLots(), there);
                if (!differences.isEmpty()) {
                    throw new IOException(
                            "an earlier flow has defined " + symbol + " otherwise; this one has " + differences
                                    + ". Change the instruments file, or run the flow on a new cluster or folder");
                }
                ids[i] = there == null ? ++next : idBySymbol.get(symbol);
            }
            if (lastInstrument == 0 && lastParticipant == FlowNumbers.FIRST.participantId()) {
                // Nothing but the genesis: this flow's own, of which the answer was lost, or that of one that went no
                // further.
                return new FlowNumbers(lastParticipant, lastAccount, null, 0, daysAfter(startNs), 0);
            }
            return new FlowNumbers(
                    lastParticipant + 1, lastAccount, ids, lastInstrument, daysAfter(startNs), lastTrade);
        }

        private static InstrumentSpec spec(InstrumentDefinedDecoder event) {
            return new InstrumentSpec(
                    event.symbol(),
                    "",
                    event.kind(),
                    event.priceDecimals(),
                    event.tickSize(),
                    event.qtyDecimals(),
                    event.lotSize(),
                    event.minQty(),
                    event.maxQty(),
                    FlowRow.ABSENT);
        }

        /** Names the columns of an instruments file that differ, with both values; empty if none does. */
        private static String differences(InstrumentSpec own, InstrumentSpec there) {
            Map<String, String> expected = terms(there);
            return terms(own).entrySet().stream()
                    .filter(term -> !term.getValue().equals(expected.get(term.getKey())))
                    .map(term -> term.getKey() + " " + term.getValue() + " instead of " + expected.get(term.getKey()))
                    .collect(Collectors.joining(", "));
        }

        private static Map<String, String> terms(InstrumentSpec spec) {
            Map<String, String> terms = new LinkedHashMap<>();
            terms.put("kind", spec.kind().name());
            terms.put("price_decimals", Integer.toString(spec.priceDecimals()));
            terms.put("tick_size", DecimalText.toString(spec.tickSize(), spec.priceDecimals()));
            terms.put("qty_decimals", Integer.toString(spec.qtyDecimals()));
            terms.put("lot_size", DecimalText.toString(spec.lotSize(), spec.qtyDecimals()));
            terms.put("min_qty", DecimalText.toString(spec.minQty(), spec.qtyDecimals()));
            terms.put("max_qty", DecimalText.toString(spec.maxQty(), spec.qtyDecimals()));
            return terms;
        }

        /** The exchange's time never goes back: an earlier flow moves by whole days, which keeps its times of day. */
        private long daysAfter(long startNs) {
            return startNs >= timeNs ? 0 : (timeNs - startNs + DAY_NS - 1) / DAY_NS * DAY_NS;
        }
    }
}

package org.tallystick.flow.run;

import java.io.IOException;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.session.Participant;
import org.tallystick.flow.FlowRules;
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
    private final FlowRun run;
    private final FlowRun.Listener listener;
    MarketClient client;
    ExchangeSession session;
    String participant = FlowGenesis.OPERATOR;
    FlowNumbers numbers = FlowNumbers.FIRST;
    int rulesVersion;

    /** Null for the first flow. */
    private EarlierFlows earlier;

    FlowEntry(ExchangeAccess exchange, FlowRun run, FlowRun.Listener listener) {
        this.exchange = exchange;
        this.run = run;
        this.rulesVersion = run.rulesOfNewExchange();
        this.listener = listener;
    }

    /** Opens the session of a flow that begins at {@code startNs}, with so many messages under way at most. */
    void open(Instruments instruments, ClockMode clock, long startNs, int maxUnanswered, SessionListener answers)
            throws IOException {
        client = new MarketClient(exchange, FlowGenesis.OPERATOR);
        RejectReason answer =
                client.sendGenesis(FlowGenesis.parameters(clock, startNs).rulesVersion(rulesVersion));
        if (answer == RejectReason.GENESIS_EXISTS) {
            connectAfterOthers(instruments, startNs);
        } else if (answer != RejectReason.NONE) {
            throw new IOException("the exchange rejected the genesis of the flow: " + answer);
        }
        session = client.attach(MarketClient.session(participant, SESSION, maxUnanswered), answers);
        session.transactTimeNs(startNs + numbers.timeShiftNs());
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
                throw new IOException("the exchange did not report its last event");
            }
            readTo(hashes.eventSeq() + 1, events);
            rulesVersion = earlier.rulesVersion;
            checkRules(instruments);
            AdoptedSizes adopted = new AdoptedSizes(instruments);
            numbers = earlier.numbersFor(instruments, startNs, adopted);
            adopted.check(run.flow(), client::pollOnly, listener::onWarning);
            if (numbers.participantId() == FlowNumbers.FIRST.participantId()) {
                earlier = null;
            } else {
                defineParticipant(operator);
            }
        } catch (EventsPurgedException e) {
            throw new IOException(
                    "a flow reads all events of its exchange, and " + e.getMessage()
                            + "; run the flow on a new cluster or folder",
                    e);
        }
        client.close();
        client = new MarketClient(exchange, participant);
    }

    private void checkRules(Instruments instruments) throws IOException {
        if (run.rulesVersion() != FlowRun.ANY_RULES && run.rulesVersion() != rulesVersion) {
            throw new IOException(
                    "the exchange follows version " + rulesVersion + " of the rules, not " + run.rulesVersion() + ": "
                            + (rulesVersion < run.rulesVersion() ? "run tally cluster upgrade, " : "")
                            + "leave out --rules, or run the flow on a new cluster or folder");
        }
        FlowRules.check(instruments, rulesVersion);
    }

    private void defineParticipant(ExchangeSession operator) throws IOException {
        participant = FlowNumbers.nameOf(numbers.participantId());
        RequestOutcome definition = client.request(() -> operator.defineParticipant(
                numbers.participantId(), participant, Participant.OPERATOR | Participant.TRADER));
        if (definition.status() != RequestOutcome.Status.APPLIED) {
            throw new IOException("the exchange rejected the participant " + participant + ": " + definition.reason());
        }
    }

    private void readTo(long last, EventStreamReader events) throws IOException {
        SessionRunner.readTo(last, events, exchange.patience, (stage, done, total) -> {
            client.pollOnly();
            listener.onProgress(stage, done, total);
        });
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
}

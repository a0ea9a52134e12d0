package org.tallystick.perf.remote;

import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedProtectionDecoder;
import org.tallystick.codecs.entry.ListedSessionStateDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.TradingPhase;

/** Finds out whether a benchmark may trade. It asks on the connection's newest session, and changes nothing. */
final class MarketChecks {
    private final RemoteConnection connection;
    private final BlockingClient<IllegalStateException> client;
    private final String symbol;

    MarketChecks(RemoteConnection connection) {
        this.connection = connection;
        client = connection.client;
        symbol = connection.target.symbol();
    }

    /** The exchange's capacity limits and newest event. */
    ListEndDecoder status() {
        ListEndDecoder end = client.request(client.session().listing().begin(ListKind.NOTHING)::requestPage)
                .first(ListEndDecoder::new);
        require(end != null, "The exchange returns no lists. If its rules are old, run 'tally cluster upgrade'.");
        return end;
    }

    /** Checks the exchange, the instrument and the participant, and returns orders that suit them. */
    PassiveOrders plan(ListEndDecoder status) {
        require(
                status.clockMode() == ClockMode.LOG,
                "This exchange takes its time from a replayed flow. A benchmark needs the clock mode LOG.");
        require(
                list(ListKind.SESSIONS, ListedSessionStateDecoder::new)
                        .noneMatch(each -> each.participantId() == status.participantId()
                                && each.targetSessionId() != client.session().sessionId()
                                && each.name().startsWith(MessageLimits.BENCHMARK_SESSION)
                                && each.attached() != 0),
                connection.anotherRun());
        Tradable instrument = instrument();
        int accountId = list(ListKind.ACCOUNTS, ListedAccountDecoder::new)
                .filter(each -> each.participantId() == status.participantId())
                .mapToInt(ListedAccountDecoder::accountId)
                .min()
                .orElseThrow(() -> new IllegalStateException(connection.participant
                        + " has no account. Name a trader with --as, or have an operator add one:"
                        + RemoteConnection.commandsToAdd(RemoteTarget.SYMBOL_PREFIX)));
        long referencePrice = list(ListKind.PROTECTIONS, ListedProtectionDecoder::new)
                .filter(each -> each.instrumentId() == instrument.id())
                .mapToLong(ListedProtectionDecoder::referencePrice)
                .findFirst()
                .orElse(ExchangeCommands.ABSENT);
        return PassiveOrders.around(referencePrice, accountId, instrument);
    }

    /** Checks that the instrument exists, moves no money, and is open. */
    Tradable instrument() {
        Tradable instrument = list(ListKind.INSTRUMENTS, ListedInstrumentDecoder::new)
                .filter(each -> each.symbol().equals(symbol))
                .map(each -> Tradable.of(each, ""))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("There is no instrument " + symbol
                        + ". An operator adds it:\n  tally instrument add " + symbol + " --uncleared"));
        require(
                list(ListKind.CLEARING, ListedClearingDecoder::new)
                        .noneMatch(each -> each.instrumentId() == instrument.id()),
                symbol
                        + " is cleared, so a trade would move money. Name an instrument that was added with --uncleared.");
        require(
                instrument.phase() == TradingPhase.CONTINUOUS,
                symbol + " is in the phase " + instrument.phase() + ". An operator opens it:\n  tally instrument phase "
                        + symbol + " continuous");
        return instrument;
    }

    /** Checks that the key sees no order in the instrument. Returns whether it sees other participants' undisplayed ones. */
    boolean requireEmptyBook() {
        ListEndDecoder status = status();
        EventStreamConfig events = connection.exchange.eventStreamConfig();
        try (MarketFeed feed = new MarketFeed()) {
            if (events.isThroughGateway()) {
                feed.preferViewOf(status.participantId());
            }
            readUntil(feed.connect(events), status.eventSeq());
            ReplicaBook book = feed.book(symbol);
            require(book != null, symbol + " is no longer listed.");
            require(
                    book.bestBid() == null
                            && book.bestAsk() == null
                            && book.waitingOrders().isEmpty(),
                    symbol + " has orders that are not this benchmark's. Have their owners cancel them, or name another"
                            + " instrument with --instrument.");
            return feed.hasWholeMarket();
        }
    }

    private void readUntil(MarketFeed feed, long eventSeq) {
        long progressNs = System.nanoTime();
        while (feed.seq() < eventSeq) {
            long before = feed.seq();
            connection.idle.idle(feed.poll() + client.connection().poll());
            connection.check();
            if (feed.seq() != before) {
                progressNs = System.nanoTime();
            } else if (System.nanoTime() - progressNs > connection.timeout.toNanos()) {
                throw new IllegalStateException("Cannot check " + symbol + " for other orders: no market data within "
                        + connection.timeout.toSeconds() + " s"
                        + (feed.obstacle() == null ? "" : " (" + feed.obstacle() + ")")
                        + ". An operator starts a feed process with 'tally feed'; --feed names its address.");
            }
        }
    }

    private <D extends MessageDecoderFlyweight> Stream<D> list(ListKind kind, Supplier<D> entry) {
        return client.list(client.session().listing().begin(kind), entry).stream();
    }

    private static void require(boolean isRight, String problem) {
        if (!isRight) {
            throw new IllegalStateException(problem);
        }
    }
}

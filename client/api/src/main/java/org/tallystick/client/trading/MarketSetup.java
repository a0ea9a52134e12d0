package org.tallystick.client.trading;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.SessionLease;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedDirectoryDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;

/**
 * Sets up a market for a test or a demonstration, as the exchange's operator. Each call waits for its answer; a refusal
 * is a {@link TradingException}. What exists under the name already stays as it is, so a set-up can be repeated.
 *
 * <pre>{@code
 * try (MarketSetup market = MarketSetup.on(exchange).instrument("ABC")) {
 *     Trader alice = market.trader("ALICE");
 * }
 * }</pre>
 */
public final class MarketSetup implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long MAX_QUANTITY = 1_000_000_000_000_000L;
    private static final int MAX_ATTEMPTS = 100;
    private static final int TRADER_ROLE = 1;

    private final ExchangeEndpoint exchange;
    private final BlockingClient<TradingException> client;
    private final Treasury<TradingException> treasury;
    private final List<Trader> traders = new ArrayList<>();

    /** The ids of the list that was read last, by name. */
    private final Map<String, Integer> ids = new HashMap<>();

    private ExchangeSession session;
    private SessionLease lease;

    /** What is being waited for; null between calls, where the treasury says it itself. */
    private String subject = "the genesis";

    private MarketSetup(ExchangeEndpoint exchange, String operator) {
        this.exchange = exchange;
        client = new BlockingClient<>(
                exchange.connect(operator, new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                TIMEOUT,
                this::noAnswer);
        treasury = new Treasury<>(client);
    }

    /** An empty exchange gets a genesis with the default bounds and the operator that {@code tally} uses. */
    public static MarketSetup on(ExchangeEndpoint exchange) {
        return on(
                exchange,
                GenesisParameters.of(
                        ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE), ClockMode.LOG, "OPERATOR"));
    }

    /** With a genesis of your own, whose operator it acts as. */
    public static MarketSetup on(ExchangeEndpoint exchange, GenesisParameters genesis) {
        MarketSetup setup = new MarketSetup(exchange, genesis.operator());
        try {
            setup.begin(genesis);
            return setup;
        } catch (Throwable e) {
            setup.close();
            throw e;
        }
    }

    private void begin(GenesisParameters genesis) {
        check(client.sendGenesis(genesis));
        lease = exchange.leaseSession("setup");
        subject = "the session of " + genesis.operator();
        session = client.attach(SessionConfig.of(genesis.operator(), lease.name()), new SessionListener() {});
        // Ignored with the clock of the log; it leaves the clock of a flow where it is.
        session.transactTimeNs(0);
        subject = null;
    }

    /** An instrument in continuous trading, with prices in cents and whole quantities. */
    public MarketSetup instrument(String symbol) {
        return instrument(symbol, 2, 1, 0, 1);
    }

    /** An instrument in continuous trading. Tick and lot are in the smallest unit of their decimals. */
    public MarketSetup instrument(String symbol, int priceDecimals, long tick, int qtyDecimals, long lot) {
        return open(
                symbol,
                id -> session.defineInstrument(
                        id, symbol, "", InstrumentKind.SPOT, priceDecimals, tick, qtyDecimals, lot, lot, maxQty(lot)));
    }

    /** An asset, whose id the terms of a cleared instrument need. */
    public Asset asset(String symbol, int decimals) {
        return treasury.defineAsset(checked(symbol), decimals);
    }

    /** A cleared instrument in continuous trading, with prices in cents and whole quantities. A derivative still needs a mark. */
    public MarketSetup instrument(String symbol, ClearingTerms terms) {
        return instrument(symbol, 2, 1, 0, 1, terms);
    }

    /** The same with units of your own. */
    public MarketSetup instrument(
            String symbol, int priceDecimals, long tick, int qtyDecimals, long lot, ClearingTerms terms) {
        return open(
                symbol,
                id -> session.defineClearedInstrument(
                        id, symbol, "", priceDecimals, tick, qtyDecimals, lot, lot, maxQty(lot), terms));
    }

    /** For deposits, marks and the operator's other commands about money. */
    public Treasury<TradingException> treasury() {
        return treasury;
    }

    private static long maxQty(long lot) {
        return MAX_QUANTITY - MAX_QUANTITY % Math.max(1, lot);
    }

    private MarketSetup open(String symbol, IntToLongFunction definition) {
        if (define(ListKind.INSTRUMENTS, checked(symbol), definition)) {
            ask("the opening of " + symbol, () -> session.tradingPhase(ids.get(symbol), TradingPhase.CONTINUOUS));
        }
        return this;
    }

    /** Sets the phase of an instrument. */
    public MarketSetup phase(String symbol, TradingPhase phase) {
        int id = instrumentId(symbol);
        ask(phase + " for " + symbol, () -> session.tradingPhase(id, phase));
        return this;
    }

    /** Runs the auction of an instrument. */
    public MarketSetup uncross(String symbol) {
        int id = instrumentId(symbol);
        ask("the uncross of " + symbol, () -> session.uncross(id, Dialog.ABSENT));
        return this;
    }

    /** A participant that may trade, with these accounts. Without any, a new participant gets the account "main". */
    public MarketSetup participant(String name, String... accounts) {
        boolean isNew =
                define(ListKind.PARTICIPANTS, checked(name), id -> session.defineParticipant(id, name, TRADER_ROLE));
        int owner = ids.get(name);
        for (String account : isNew && accounts.length == 0 ? new String[] {"main"} : accounts) {
            define(ListKind.ACCOUNTS, owner + "/" + checked(account), id -> session.defineAccount(id, owner, account));
        }
        return this;
    }

    /** A connected trader of this participant, which is defined if need be. It is closed with the set-up. */
    public Trader trader(String participant) {
        return trader(participant, new TraderListener() {});
    }

    /** The same with a listener. */
    public Trader trader(String participant, TraderListener listener) {
        participant(participant);
        Trader trader =
                Trader.connect(exchange, TraderConfig.of(participant, "trader-" + (traders.size() + 1)), listener);
        traders.add(trader);
        return trader;
    }

    @Override
    public void close() {
        try (client) {
            CloseHelper.closeAll(traders);
        } finally {
            CloseHelper.close(lease);
        }
    }

    private static String checked(String name) {
        if (name.length() > MessageLimits.MAX_NAME_LENGTH || !name.matches("[!-~]*")) {
            throw new IllegalArgumentException("'" + name + "' must have at most " + MessageLimits.MAX_NAME_LENGTH
                    + " printable ASCII characters, without spaces");
        }
        return name;
    }

    private int instrumentId(String symbol) {
        if (!read(ListKind.INSTRUMENTS).containsKey(symbol)) {
            throw new IllegalArgumentException("unknown symbol '" + symbol + "': call instrument(symbol) first");
        }
        return ids.get(symbol);
    }

    /** Defines what is missing, with a free id, and returns whether it did. Another program may take the id first. */
    private boolean define(ListKind kind, String name, IntToLongFunction definition) {
        int leastId = 1;
        for (int attempt = 1; !read(kind).containsKey(name); attempt++) {
            BitSet taken = new BitSet();
            ids.values().forEach(taken::set);
            if (kind == ListKind.INSTRUMENTS && attempt > 1) {
                // Assets have ids of instruments, but seldom low ones.
                LedgerListing.ofDefinitions(session).read(client).assets().forEach(asset -> taken.set(asset.id()));
            }
            int id = taken.nextClearBit(leastId);
            try {
                ask("the definition of " + name, () -> definition.applyAsLong(id));
                ids.put(name, id);
                return true;
            } catch (TradingException e) {
                if (e.reason() == RejectReason.ID_RETIRED && attempt < MAX_ATTEMPTS) {
                    leastId = Math.max(1, unusedId(kind));
                } else if (e.reason() != RejectReason.DUPLICATE_ID || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
        return false;
    }

    private int unusedId(ListKind kind) {
        ListedDirectoryDecoder next = client.list(
                        session.listing().begin(ListKind.DIRECTORY), ListedDirectoryDecoder::new)
                .get(0);
        return switch (kind) {
            case INSTRUMENTS -> next.nextInstrumentId();
            case PARTICIPANTS -> next.nextParticipantId();
            default -> next.nextAccountId();
        };
    }

    private Map<String, Integer> read(ListKind kind) {
        ids.clear();
        ListReader.resultOf(ListReader.blocking(session, page -> ask("the list of " + kind, page))
                .pages(kind, page -> {
                    page.all(ListedInstrumentDecoder::new).forEach(each -> ids.put(each.symbol(), each.instrumentId()));
                    page.all(ListedParticipantDecoder::new).forEach(each -> ids.put(each.name(), each.participantId()));
                    page.all(ListedAccountDecoder::new)
                            .forEach(each -> ids.put(each.participantId() + "/" + each.name(), each.accountId()));
                }));
        return ids;
    }

    private RequestOutcome ask(String what, LongSupplier request) {
        subject = what;
        RequestOutcome outcome = client.request(request);
        check(outcome.reason());
        subject = null;
        return outcome;
    }

    private void check(RejectReason answer) {
        if (answer != RejectReason.NONE && answer != RejectReason.GENESIS_EXISTS) {
            String refused = subject;
            subject = null;
            throw new TradingException("the exchange rejected " + refused, answer);
        }
    }

    private TradingException noAnswer(String why) {
        if (subject == null) {
            return new TradingException(why);
        }
        Enum<?> end = client.session() == null ? null : client.session().endReason();
        return end instanceof RejectReason refusal
                ? new TradingException("the exchange rejected " + subject, refusal)
                : new TradingException("no answer about " + subject
                        + (end == null ? ": is the exchange running?" : ": the session has ended"));
    }
}

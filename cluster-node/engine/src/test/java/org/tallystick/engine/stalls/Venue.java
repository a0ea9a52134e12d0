package org.tallystick.engine.stalls;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.market.ScanCounts;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.undertest.OneEngine;

/** An exchange with the default capacity limits, an instrument of each kind, and a bystander who has traded in each. */
final class Venue {
    static final int PLAIN = 1;
    static final int BANDED = 2;
    static final int SPOT = 3;
    static final int PERPETUAL = 4;
    static final int INSTRUMENTS = 4;
    static final int USD = 5;
    static final long PRICE = 1_000;
    static final long MOST_LOTS = 1_000_000_000;

    /** The trader has the accounts with even ids. */
    static final int ACCOUNTS = 4;

    private static final int COIN = 6;
    private static final int MOST_ACCOUNTS = 100_000;
    private static final long PLENTY = 1L << 58;
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(100);

    final Load load = new Load();

    /** The messages that the trader has sent. */
    long messages;

    private final OneEngine engine;
    private final Rules rules;
    private final Map<CapacityKind, Long> raised = new EnumMap<>(CapacityKind.class);
    private int lastAccount = ACCOUNTS;
    private int lastInstrument = COIN;
    private long nowNs;
    private long lastId;

    Venue(int rules) {
        this.rules = new Rules(rules);
        List<MarketTerms.Listing> uncleared = List.of(listing(PLAIN), listing(BANDED));
        MarketTerms terms = new MarketTerms(uncleared, ACCOUNTS, 0, rules, false, 1_000_000, 100_000, 100_000, 10_000);
        engine = new OneEngine(terms, load);
        engine.reportWorkTo((participantId, units) -> {
            load.allUnits += units;
        });
        raise(terms, CapacityKind.ACCOUNTS, MOST_ACCOUNTS);
        raise(terms, CapacityKind.INSTRUMENTS, COIN + MakerWork.MOST_MEMBERS);
        operate(Fields.of("AssetDefinition").with("newId", USD).with("symbol", "USD"));
        operate(Fields.of("AssetDefinition").with("newId", COIN).with("symbol", "COIN"));
        operate(cleared(SPOT, ClearingKind.SPOT).with("baseAssetId", COIN));
        Fields tier = Fields.of("tiers")
                .with("fromValue", 0)
                .with("initialPpm", 100_000)
                .with("maintenancePpm", 50_000);
        operate(cleared(PERPETUAL, ClearingKind.PERPETUAL)
                .with("markIntervalMs", 1_000)
                .with("tiers", List.of(tier)));
        operate(Fields.of("MarkRequest").with("instrumentId", PERPETUAL).with("price", PRICE));
        for (int account = 1; account <= ACCOUNTS; account++) {
            for (int asset : List.of(USD, COIN)) {
                deposit(account, asset, PLENTY);
            }
        }
        for (int id = 1; id <= INSTRUMENTS; id++) {
            ask(new Request.ChangePhase(id, TradingPhase.CONTINUOUS));
            place(1, id, Side.SELL, 1, PRICE);
            place(3, id, Side.BUY, 1, PRICE);
        }
        operate(Fields.of("ProtectionRequest")
                .with("instrumentId", BANDED)
                .with("dynamicBand", 10_000)
                .with("auctionSeconds", 1));
    }

    private void raise(MarketTerms terms, CapacityKind kind, long capacity) {
        ask(new Request.StateMemory(Genesis.CAPACITIES.stream()
                .map(each -> Fields.of("capacities")
                        .with("capacity", raised.getOrDefault(each, terms.capacity(each)))
                        .with("fitting", PLENTY))
                .toList()));
        operate(Fields.of("CapacityRequest").with("capacityKind", kind).with("capacity", capacity));
        raised.put(kind, capacity);
    }

    private static MarketTerms.Listing listing(int id) {
        return new MarketTerms.Listing(id, InstrumentKind.SPOT, 1, 1, 1, MOST_LOTS);
    }

    private static Fields cleared(int id, ClearingKind kind) {
        return listing(id)
                .in("ClearedInstrumentDefinition")
                .with("symbol", "I" + id)
                .with("clearingKind", kind)
                .with("multiplier", 1)
                .with("quoteAssetId", USD)
                .with("makerFeePpm", 1_000)
                .with("takerFeePpm", 2_000);
    }

    boolean schedulesFunding() {
        return rules.has(Rules.Feature.FAIR_CLEARING);
    }

    boolean protectsMakers() {
        return rules.version() >= 5;
    }

    /** The ids of so many plain instruments beyond the first four. It lists those that are missing. */
    int[] furtherInstruments(int count) {
        while (lastInstrument < COIN + count) {
            lastInstrument++;
            operate(listing(lastInstrument)
                    .in("InstrumentDefinition")
                    .with("kind", InstrumentKind.SPOT)
                    .with("symbol", "I" + lastInstrument));
            ask(new Request.ChangePhase(lastInstrument, TradingPhase.CONTINUOUS));
        }
        return IntStream.rangeClosed(COIN + 1, COIN + count).toArray();
    }

    /** Defines the next guest, whose account has the same id. */
    void addGuest(int id) {
        operate(Fields.of("ParticipantDefinition")
                .with("participantId", id)
                .with("name", "G" + id)
                .with("roles", Participant.TRADER));
        operate(Fields.of("AccountDefinition").with("accountId", id).with("participantId", id));
        List.of(USD, COIN).forEach(asset -> deposit(id, asset, MOST_LOTS));
        engine.join(id, "G" + id);
    }

    /** Gives the trader a further account. */
    int newAccount(long cash) {
        lastAccount += 2;
        operate(Fields.of("AccountDefinition")
                .with("accountId", lastAccount)
                .with("participantId", VenueAccess.TRADER)
                .with("name", "B" + lastAccount));
        deposit(lastAccount, USD, cash);
        return lastAccount;
    }

    private void deposit(int account, int asset, long amount) {
        operate(Fields.of("DepositRequest")
                .with("assetId", asset)
                .with("accountId", account)
                .with("amount", amount));
    }

    void operate(Fields command) {
        ask(new Request.Command(VenueAccess.OPERATOR, command));
    }

    void place(int account, int instrument, Side side, long quantity, long price) {
        ask(new Request.New(
                account % 2 == 0 ? VenueAccess.TRADER : VenueAccess.OPERATOR,
                account,
                instrument,
                nextId(),
                side,
                OrdType.LIMIT,
                TimeInForce.GTC,
                price,
                quantity,
                0,
                StatedTerms.NONE));
    }

    void ask(Request request) {
        messages += request.sessionId() == VenueAccess.TRADER ? 1 : 0;
        engine.ask(request);
        load.endCommand();
    }

    void skipADay() {
        nowNs += TimeUnit.DAYS.toNanos(1);
        engine.ask(new Request.Wait(nowNs));
    }

    void timer() {
        timer(TIMER_NS);
    }

    void timer(long afterNs) {
        nowNs += afterNs;
        engine.ask(new Request.Wait(nowNs));
        load.endEntry();
        engine.ask(new Request.Timer());
        load.endEntry();
        long visits = IntStream.rangeClosed(1, INSTRUMENTS)
                .mapToObj(engine::instrument)
                .mapToLong(ScanCounts::visits)
                .sum();
        load.idleVisits = Math.max(load.idleVisits, visits - ScanCounts.VISITS_OF_AN_EVENT * load.allEvents);
    }

    long nowNs() {
        return nowNs;
    }

    /** Leaves a gap for the ids that a mass quote derives from it. */
    long nextId() {
        lastId += 2 * MessageLimits.MAX_QUOTES;
        return lastId;
    }

    /** The id that was given so many before the last. */
    long earlierId(int back) {
        return Math.max(1, lastId - 2L * MessageLimits.MAX_QUOTES * back);
    }
}

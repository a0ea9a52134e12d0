package org.tallystick.perf.cluster;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.LongSupplier;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.MarketClient;

/**
 * A market in which each account has one position, half of them long, and the settlement cycles that
 * {@link RunsBenchmark} times. Each round has a future of its own. The longs have exactly their initial margin, and end
 * each round without money.
 */
final class OpenPositions {
    private static final int ASSET = 1;
    private static final long LOTS = 10;
    private static final long ENTRY = 10_000;
    private static final long ORDINARY = 9_900;
    private static final long CLOSING_OUT = 9_400;
    private static final long LONG_DEPOSIT = ENTRY * LOTS / 10;

    /** Costs the longs twice what they have. They enter again where they were liquidated. */
    private static final long FINAL = CLOSING_OUT - 2 * LONG_DEPOSIT / LOTS;

    private static final ClearingTerms TERMS = new ClearingTerms(
            ClearingKind.FUTURE,
            ASSET,
            ClearingTerms.ABSENT,
            BigDecimal.ONE,
            0,
            0,
            List.of(new ClearingTerms.Tier(0, 100_000, 50_000)),
            ClearingTerms.ABSENT,
            ClearingTerms.ABSENT,
            MessageLimits.MAX_POSITIONS);

    private final Venue venue;
    private final ExchangeCommands session;
    private final int pairs;
    private int instrument = ASSET;

    /** Where the commands go. */
    interface Venue {
        ExchangeCommands session();

        void send(LongSupplier command) throws IOException;

        /** Sends the command that starts a settlement cycle when all before it is done, and measures it. */
        void time(String run, LongSupplier command, int closeOuts) throws IOException;
    }

    /** Defines the asset and the accounts, for an even number of positions. */
    OpenPositions(Venue venue, int positions) throws IOException {
        this.venue = venue;
        session = venue.session();
        pairs = positions / 2;
        venue.send(() -> session.defineAsset(ASSET, "USD", 2));
        // One participant has all positions.
        venue.send(() -> session.command(
                OperatorCommand.of("SharesRequest").set("reservePercent", 0).set("guaranteedPercent", 0)));
        for (int i = 1; i <= positions; i++) {
            int account = i;
            venue.send(() -> session.defineAccount(account, 1, "A" + account));
            if (account % 2 == 0) {
                deposit(account, 10 * LONG_DEPOSIT);
            }
        }
    }

    /** The default capacity limits, except for the accounts. */
    static GenesisParameters genesis(int positions) {
        GenesisParameters usual = GenesisParameters.of(1, ClockMode.LOG, MarketClient.PARTICIPANT);
        return new GenesisParameters(
                usual.clusterId(),
                usual.shard(),
                usual.rulesVersion(),
                usual.clockMode(),
                usual.transactTimeNs(),
                usual.operator(),
                usual.maxOpenOrders(),
                usual.maxFillsPerCommand(),
                usual.maxAuctionOrders(),
                usual.maxWorkPerStep(),
                1 << 20,
                usual.ringBytesTotal(),
                usual.maxInstruments(),
                usual.maxParticipants(),
                Math.max(usual.maxAccounts(), positions),
                usual.maxSessions(),
                usual.maxConnections());
    }

    /** Opens all positions in a new future. */
    void open() throws IOException {
        instrument++;
        venue.send(
                () -> session.defineClearedInstrument(instrument, "RUN" + instrument, "", 2, 1, 0, 1, 1, LOTS, TERMS));
        venue.send(() -> session.tradingPhase(instrument, TradingPhase.CONTINUOUS));
        venue.send(price("MarkRequest", ENTRY));
        trade(ENTRY);
    }

    /**
     * Times the three settlement cycles. Nobody bids, so all shorts are deleveraged. The longs cannot pay their loss at
     * the final price, so each winner of that settlement cycle also gets a haircut.
     */
    void run() throws IOException {
        venue.time("mark", price("MarkRequest", ORDINARY), 0);
        venue.time("mark that closes out half", price("MarkRequest", CLOSING_OUT), pairs);
        trade(CLOSING_OUT);
        venue.time("final price", price("FinalPriceRequest", FINAL), 0);
    }

    private void trade(long price) throws IOException {
        for (int pair = 1; pair <= pairs; pair++) {
            int seller = 2 * pair;
            deposit(seller - 1, LONG_DEPOSIT);
            venue.send(() -> session.order(instrument)
                    .account(seller)
                    .sell(LOTS)
                    .limit(price)
                    .send());
            venue.send(() -> session.order(instrument)
                    .account(seller - 1)
                    .buy(LOTS)
                    .limit(price)
                    .send());
        }
    }

    private void deposit(int account, long amount) throws IOException {
        OperatorCommand deposit = OperatorCommand.of("DepositRequest")
                .set("assetId", ASSET)
                .set("accountId", account)
                .set("amount", amount);
        venue.send(() -> session.command(deposit));
    }

    private LongSupplier price(String message, long price) {
        OperatorCommand command =
                OperatorCommand.of(message).set("instrumentId", instrument).set("price", price);
        return () -> session.command(command);
    }
}

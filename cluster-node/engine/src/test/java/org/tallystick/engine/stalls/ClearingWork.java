package org.tallystick.engine.stalls;

import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Makes a move in the perpetual for which the trader needs further accounts, and the operator's terms or prices. */
record ClearingWork(Venue venue, Move move) {
    static final int MOST_STOPS = 45_000;
    static final int MOST_LEVELS = 80_000;
    static final int MOST_POSITIONS = 9_000;

    private static final int STOPS_OF_AN_ACCOUNT = 128;
    private static final int RICH_ACCOUNT = 2;
    private static final String PRICE = "price";

    /** They are triggered at once and find no price, so a later order can release them all. */
    void leaveStopsAtTheBand(int stops, boolean hasAuctions) {
        venue.operate(about("IndexRequest").with(PRICE, Venue.PRICE));
        venue.operate(
                about("ProtectionRequest").with("dynamicBand", 10_000).with("auctionSeconds", hasAuctions ? 1 : null));
        // All positions come first, or their orders would release the stops.
        int[] accounts = new int[1 + (stops - 1) / STOPS_OF_AN_ACCOUNT];
        long quantity = Math.min(move.quantity(), 1_000_000);
        for (int i = 0; i < accounts.length; i++) {
            accounts[i] = openPosition(Trader.opposite(move.side()), STOPS_OF_AN_ACCOUNT * quantity, Venue.PRICE);
        }
        for (int i = 0; i < stops; i++) {
            venue.ask(new Request.New(
                    VenueAccess.TRADER,
                    accounts[i / STOPS_OF_AN_ACCOUNT],
                    Venue.PERPETUAL,
                    venue.nextId(),
                    move.side(),
                    OrdType.STOP,
                    TimeInForce.GTC,
                    null,
                    quantity,
                    Request.New.REDUCE_ONLY | Request.New.ON_MARK,
                    StatedTerms.NONE.with(StatedTerm.STOP_PRICE, Venue.PRICE)));
            // Each timer event gives the trader's stops a new turn.
            if (i % 1_000 == 999) {
                venue.timer();
            }
        }
    }

    /** Half of a huge short is bought back at the mark price. That saves enough for one further order at each level. */
    void liquidateIntoALadder(int levels) {
        long mark = Venue.PRICE * 107 / 100;
        openPosition(Side.SELL, Venue.MOST_LOTS, Venue.PRICE * 11 / 100);
        place(RICH_ACCOUNT, Side.SELL, Venue.MOST_LOTS / 2, mark);
        for (int level = 0; level < levels; level++) {
            place(RICH_ACCOUNT, Side.SELL, move.quantity(), mark * 11 / 10 + level);
        }
        venue.operate(about("MarkRequest").with(PRICE, mark));
    }

    /** Then a day passes without a timer event, so that the next command or timer event finds many due times. */
    void scheduleFunding(int positions) {
        for (int i = 0; i < positions; i++) {
            openPosition(move.side(), move.quantity(), Venue.PRICE);
        }
        venue.operate(about("IndexRequest").with(PRICE, Venue.PRICE + move.offset()));
        if (venue.schedulesFunding()) {
            venue.operate(
                    about("FundingTermsRequest").with("fundingPeriodMs", 1_000).with("fundingIntervalMs", 1_000));
        }
        venue.skipADay();
    }

    private int openPosition(Side side, long quantity, long cashPerLot) {
        int account = venue.newAccount(quantity * cashPerLot);
        place(account, side, quantity, Venue.PRICE);
        place(RICH_ACCOUNT, Trader.opposite(side), quantity, Venue.PRICE);
        return account;
    }

    private void place(int account, Side side, long quantity, long price) {
        venue.place(account, Venue.PERPETUAL, side, quantity, price);
    }

    private static Fields about(String message) {
        return Fields.of(message).with("instrumentId", Venue.PERPETUAL);
    }
}

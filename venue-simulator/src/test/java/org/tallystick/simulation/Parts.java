package org.tallystick.simulation;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.simulation.actors.Bank;
import org.tallystick.simulation.actors.Clients;
import org.tallystick.simulation.actors.Colluders;
import org.tallystick.simulation.actors.CustomerOperator;
import org.tallystick.simulation.actors.Makers;
import org.tallystick.simulation.actors.MarketOperator;
import org.tallystick.simulation.actors.Members;
import org.tallystick.simulation.actors.PriceFeeds;
import org.tallystick.simulation.actors.Reconciler;
import org.tallystick.simulation.actors.Relays;
import org.tallystick.simulation.actors.Routine;
import org.tallystick.simulation.actors.SessionLayer;
import org.tallystick.simulation.actors.Takeovers;
import org.tallystick.simulation.actors.Traders;
import org.tallystick.simulation.checks.Age;
import org.tallystick.simulation.checks.CommandCounts;
import org.tallystick.simulation.checks.CompleteReports;
import org.tallystick.simulation.checks.Cover;
import org.tallystick.simulation.checks.FundingTimes;
import org.tallystick.simulation.checks.Ids;
import org.tallystick.simulation.checks.MarkedOrders;
import org.tallystick.simulation.checks.Money;
import org.tallystick.simulation.checks.ReportPrivacy;
import org.tallystick.simulation.faults.Clocks;
import org.tallystick.simulation.faults.Outages;
import org.tallystick.simulation.readers.FixTrading;
import org.tallystick.simulation.readers.Readers;
import org.tallystick.simulation.record.Hosts;
import org.tallystick.simulation.record.Records;
import org.tallystick.simulation.record.Seals;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Venue;

/** All that takes part in a run, in the order in which it is called. */
final class Parts {
    private Parts() {}

    static List<Part> of(Venue venue) {
        List<Part> parts = new ArrayList<>(core(venue));
        parts.addAll(readers(venue));
        return parts;
    }

    /** Actors, faults, and the checks of the engines. */
    static List<Part> core(Venue venue) {
        Clients clients = new Clients(venue);
        Members members = new Members(venue);
        Money money = new Money(venue);
        Clocks clocks = new Clocks(venue, clients, members);
        Outages outages = new Outages(venue, clients, clocks);
        Reconciler reconciler = new Reconciler(venue, clients, members, money);
        Part traders = new Traders(venue, clients);
        Part makers = new Makers(venue, clients);
        Part feeds = new PriceFeeds(venue, clients);
        Part bank = new Bank(venue, clients);
        Part market = new MarketOperator(venue, clients);
        Part customers = new CustomerOperator(venue, clients);
        return List.of(
                new CommandCounts(venue),
                new Ids(venue),
                money,
                new Cover(venue),
                new FundingTimes(venue),
                new ReportPrivacy(venue),
                new CompleteReports(venue),
                new MarkedOrders(venue),
                new Age(venue),
                clocks,
                outages,
                reconciler,
                new Routine(venue, clients, members),
                new Relays(venue),
                traders,
                makers,
                new SessionLayer(venue, clients),
                new Colluders(venue, clients),
                feeds,
                bank,
                market,
                customers,
                new Takeovers(
                        venue, clients, outages, reconciler, List.of(traders, makers, feeds, bank, market, customers)));
    }

    /** What reads the shards' events, and what keeps their record. */
    private static List<Part> readers(Venue venue) {
        Records records = new Records(venue);
        return List.of(
                new FixTrading(venue),
                new Seals(venue, records),
                new Hosts(venue, records),
                new Readers(venue, records),
                records);
    }
}

package org.tallystick.client.trading;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.order.MassCancelBuilder;

/**
 * A {@link Trader} over several exchanges. Symbols have their venue behind a dot, in calls and in events.
 *
 * <pre>{@code
 * Router router = new Router(listener).add("XTAL", first, config).add("XLON", second, config);
 * router.await(router::isReady);
 * router.order("ABC.XTAL").buy(100).limit(10_05).send();
 * }</pre>
 *
 * <p>Each venue has its own connection and queue. One that is down refuses new orders, and holds up no other.
 */
public final class Router extends Trader {
    /** A router without a venue yet. */
    public Router(TraderListener listener) {
        super(listener);
    }

    /** Begins to connect to a venue, and does not wait. Its name has letters, digits, '-' and '_'. */
    public Router add(String venue, ExchangeEndpoint exchange, TraderConfig config) {
        if (!venue.matches("[\\w-]+") || venues().contains(venue)) {
            throw new IllegalArgumentException("the venue '" + venue
                    + "' needs a name of letters, digits, '-' and '_' that is not in " + venues());
        }
        addVenue(venue, exchange, config);
        return this;
    }

    /** Their names, in the order in which they were added. */
    public List<String> venues() {
        return Stream.of(venues).map(venue -> venue.catalogue.venue).toList();
    }

    /** Whether this venue is connected and agrees with this client. */
    public boolean isReady(String venue) {
        return named(venue).isReady();
    }

    /** Begins a {@linkplain #cancelWhere() mass cancel by conditions} at this venue. */
    public MassCancelBuilder cancelAt(String venue) {
        return named(venue).writer.cancelWhere();
    }

    private VenueSession named(String venue) {
        for (VenueSession each : venues) {
            if (each.catalogue.venue.equals(venue)) {
                return each;
            }
        }
        throw new IllegalArgumentException("unknown venue '" + venue + "'; known are " + venues());
    }

    @Override
    VenueSession venueOf(String name) {
        for (VenueSession venue : venues) {
            if (name.endsWith(venue.catalogue.suffix)) {
                return venue;
            }
        }
        throw new IllegalArgumentException("'" + name + "' must end with a dot and one of the venues " + venues());
    }

    @Override
    VenueSession venueOf(long id) {
        for (VenueSession venue : venues) {
            if (venue.dialogs.get(id) != null) {
                return venue;
            }
        }
        if (venues.length == 0) {
            throw new IllegalStateException("the router has no venue: add one first");
        }
        return super.venueOf(id);
    }
}

package org.tallystick.gateway.market;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.tallystick.client.market.KeptOrders;

/** The live orders and a window of ended ones, by the exchange's ids and the clients'. */
final class KnownOrders {
    /** An order with more fills has them in the store only. */
    private static final int FILLS_KEPT = KeptOrders.FIRST_TRADES;

    /** An order that was renamed more often has its older text ids in the store only. */
    private static final int NAMES_KEPT = 16;

    private static final int NAME_HASH_BITS = 25;

    static final class Known {
        long orderId;
        OrderInfo order;
        PublicBook.Entry displayed;

        // Its neighbours among its owner's OpenOrders.
        Known previous;
        Known next;

        /** See {@link OrdersById}. */
        Known nextInBucket;

        /** Whether the owner has entered or changed the order through an HTTP gateway. */
        boolean isOfGateway;

        // Both lists are immutable: an empty one takes no memory, and a snapshot needs no copy.
        List<OwnFill> fills = List.of();
        private List<ClientName> names = List.of();

        void addFill(OwnFill fill) {
            if (fills.size() < FILLS_KEPT) {
                fills = append(fills, fill);
            }
        }

        private static <T> List<T> append(List<T> list, T item) {
            if (list.isEmpty()) {
                return List.of(item);
            }
            List<T> longer = new ArrayList<>(list.size() + 1);
            longer.addAll(list);
            longer.add(item);
            return longer;
        }
    }

    /** A {@link Known} at one moment, with the text ids that still lead to it. */
    private record Saved(OrderInfo order, List<PublicBook.Entry> displayed, List<OwnFill> fills, List<String> names) {
        static final Format<Saved> FORMAT = new Format<>(
                (out, saved) -> out.one(saved.order, Format.ORDER)
                        .all(saved.displayed, PublicBook.Entry.FORMAT)
                        .all(saved.fills, Format.FILL)
                        .all(saved.names, Format.TEXT),
                in -> new Saved(
                        in.one(Format.ORDER),
                        in.all(PublicBook.Entry.FORMAT),
                        in.all(Format.FILL),
                        in.all(Format.TEXT)));
    }

    private record ClientName(int accountId, String name) implements Comparable<ClientName> {
        /** Keeps look-ups fast where a client's ids have one hash. */
        @Override
        public int compareTo(ClientName other) {
            return accountId == other.accountId
                    ? name.compareTo(other.name)
                    : Integer.compare(accountId, other.accountId);
        }
    }

    /** Whether ended orders were dropped before the window was full. */
    boolean isCut;

    private final OrdersById byId = new OrdersById();
    private final Map<ClientName, Known> byName = new HashMap<>();
    private final ArrayDeque<Known> ended = new ArrayDeque<>();

    /** Orders of HTTP clients that have left the window. They stay longer for the reason of {@link GatewayCommands}. */
    private final FairWindow<Known> endedOfGateways;
    /** A bit for the hash of each text id ever used: 4 MiB that spare the store most questions about unknown ones. */
    private final BitSet usedNames = new BitSet(1 << NAME_HASH_BITS);

    private final int endedKept;

    KnownOrders(int endedKept) {
        this.endedKept = endedKept;
        endedOfGateways = new FairWindow<>(endedKept / 5);
    }

    boolean hasForgotten() {
        return isCut || ended.size() == endedKept;
    }

    Known get(long orderId) {
        return byId.get(orderId);
    }

    /** The ids of some live or ended orders, in no particular order. */
    LongStream sample(int most) {
        return byId.sample(most);
    }

    OrderInfo named(int accountId, String name) {
        Known known = byName.get(new ClientName(accountId, name));
        return known == null ? null : known.order;
    }

    void noteName(String name) {
        if (name != null) {
            usedNames.set(bitOf(name));
        }
    }

    boolean mayHaveUsed(String name) {
        return usedNames.get(bitOf(name));
    }

    private static int bitOf(String name) {
        return name.hashCode() * 0x9E3779B9 >>> Integer.SIZE - NAME_HASH_BITS;
    }

    /** The text id is null if the order has none. */
    Known onAccepted(OrderInfo order, String clientId) {
        Known known = add(order);
        name(known, clientId);
        return known;
    }

    private Known add(OrderInfo order) {
        Known known = new Known();
        known.order = order;
        known.orderId = order.orderId();
        byId.add(known);
        return known;
    }

    void onEnded(Known known) {
        ended.add(known);
        if (ended.size() > endedKept) {
            dropOldest();
        }
    }

    private void dropOldest() {
        Known oldest = ended.remove();
        Known dropped = oldest.isOfGateway ? endedOfGateways.add(oldest.order.participantId(), oldest) : oldest;
        if (dropped != null) {
            forget(dropped);
        }
    }

    private void forget(Known oldest) {
        byId.remove(oldest);
        for (int i = 0; i < oldest.names.size(); i++) {
            byName.remove(oldest.names.get(i), oldest);
        }
    }

    void dropUpTo(long seq) {
        while (!ended.isEmpty() && ended.peek().order.seq() <= seq) {
            isCut = true;
            forget(ended.remove());
        }
        endedOfGateways.dropWhile(known -> known.order.seq() <= seq, this::forget);
    }

    /** Takes the text id that an order has after its acceptance or a replace, or null. */
    void name(Known known, String id) {
        if (id == null) {
            return;
        }
        noteName(id);
        ClientName name = new ClientName(known.order.accountId(), id);
        if (byName.put(name, known) != known) {
            known.names = Known.append(known.names, name);
            if (known.names.size() > NAMES_KEPT) {
                byName.remove(known.names.get(0), known);
                known.names = List.copyOf(known.names.subList(1, known.names.size()));
            }
        }
    }

    void save(Capture out) {
        List<Saved> all = new ArrayList<>(byId.size());
        ended.forEach(known -> all.add(saved(known)));
        byId.forEach(known -> {
            if (known.order.isLive()) {
                all.add(saved(known));
            }
        });
        out.one(usedNames.toLongArray(), Format.NUMBERS).all(all, Saved.FORMAT);
    }

    private Saved saved(Known known) {
        List<String> names = known.names.isEmpty()
                ? List.of()
                : known.names.stream()
                        .filter(name -> known.equals(byName.get(name)))
                        .map(ClientName::name)
                        .toList();
        return new Saved(
                known.order, known.displayed == null ? List.of() : List.of(known.displayed), known.fills, names);
    }

    /** Returns the live orders, by their ids. */
    List<Known> load(StateInput in) {
        usedNames.or(BitSet.valueOf(in.one(Format.NUMBERS)));
        List<Known> live = new ArrayList<>();
        for (int left = in.integer(); left > 0; left--) {
            Saved saved = in.one(Saved.FORMAT);
            Known known = add(saved.order);
            saved.displayed.forEach(entry -> known.displayed = entry);
            known.fills = List.copyOf(saved.fills);
            // The order's own row has the same text, and is kept anyway.
            String id = saved.order.clientId();
            for (String name : saved.names) {
                known.names =
                        Known.append(known.names, new ClientName(saved.order.accountId(), name.equals(id) ? id : name));
            }
            known.names.forEach(name -> byName.put(name, known));
            (saved.order.isLive() ? live : ended).add(known);
        }
        live.sort(Comparator.comparingLong(known -> known.orderId));
        return live;
    }
}

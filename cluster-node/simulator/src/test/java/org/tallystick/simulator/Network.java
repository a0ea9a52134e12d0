package org.tallystick.simulator;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;

/** The links between the members, one for each direction, and the messages on their way. Times are ticks. */
final class Network {
    /** What can be wrong with a link. */
    enum Trouble {
        /** Messages are lost, and no log passes. */
        CUT,
        /** Messages arrive when the trouble ends, as Aeron's retransmission would bring them. No log passes. */
        HELD,
        /** Messages pass, but no log. */
        NO_LOG,
        /** Log passes, but no messages. */
        NO_MESSAGES,
        /** Messages are delayed, dropped, repeated and reordered. */
        NOISY
    }

    private record Message(long due, long number, UnsafeBuffer frame) implements Comparable<Message> {
        @Override
        public int compareTo(Message other) {
            return due != other.due ? Long.compare(due, other.due) : Long.compare(number, other.number);
        }
    }

    private static final class Link {
        private final long[] troubleUntil = new long[Trouble.values().length];
        private final SplittableRandom random;
        private final List<UnsafeBuffer> held = new ArrayList<>();
        private long lastDue;

        private Link(SplittableRandom random) {
            this.random = random;
        }
    }

    /** One message in so many meets each kind of noise. */
    private static final int NOISE_ODDS = 6;

    private final Link[][] links;
    private final List<PriorityQueue<Message>> inboxes = new ArrayList<>();
    private final Coverage coverage;
    private long sent;

    long now;

    Network(int members, SplittableRandom random, Coverage coverage) {
        this.coverage = coverage;
        links = new Link[members][members];
        for (Link[] from : links) {
            Arrays.setAll(from, to -> new Link(random.split()));
            inboxes.add(new PriorityQueue<>());
        }
    }

    void tick() {
        now++;
        for (Link[] from : links) {
            for (int to = 0; to < from.length; to++) {
                Link link = from[to];
                if (!link.held.isEmpty() && !has(link, Trouble.HELD)) {
                    for (UnsafeBuffer frame : link.held) {
                        transmit(link, to, frame);
                    }
                    link.held.clear();
                }
            }
        }
    }

    void disturb(int from, int to, Trouble trouble, int ticks) {
        links[from][to].troubleUntil[trouble.ordinal()] = now + ticks;
    }

    void heal() {
        for (Link[] from : links) {
            for (Link link : from) {
                Arrays.fill(link.troubleUntil, 0);
            }
        }
    }

    /** A stream needs both directions: its receiver tells the sender how much it may send. */
    boolean passesLog(int from, int to) {
        return passesLog(links[from][to]) && passesLog(links[to][from]);
    }

    private boolean passesLog(Link link) {
        return !has(link, Trouble.CUT) && !has(link, Trouble.HELD) && !has(link, Trouble.NO_LOG);
    }

    void send(int from, int to, UnsafeBuffer frame) {
        Link link = links[from][to];
        if (has(link, Trouble.CUT) || has(link, Trouble.NO_MESSAGES)) {
            coverage.count(Coverage.Event.MESSAGE_DROPPED);
            return;
        }
        if (has(link, Trouble.HELD) || !link.held.isEmpty()) {
            coverage.count(Coverage.Event.MESSAGE_DELAYED);
            link.held.add(frame);
        } else {
            transmit(link, to, frame);
        }
    }

    private void transmit(Link link, int to, UnsafeBuffer frame) {
        long due = Math.max(link.lastDue, now + (link.random.nextInt(4) == 0 ? 1 : 0));
        link.lastDue = due;
        int noise = has(link, Trouble.NOISY) ? link.random.nextInt(NOISE_ODDS) : NOISE_ODDS;
        switch (noise) {
            case 0 -> coverage.count(Coverage.Event.MESSAGE_DROPPED);
            case 1 -> {
                coverage.count(Coverage.Event.MESSAGE_REORDERED);
                deliver(to, due + lateness(link), frame);
            }
            case 2 -> {
                coverage.count(Coverage.Event.MESSAGE_REPEATED);
                deliver(to, due, frame);
                deliver(to, due + lateness(link), frame);
            }
            default -> deliver(to, due, frame);
        }
    }

    /** Mostly a few ticks, sometimes several elections. */
    private static int lateness(Link link) {
        return 1 + link.random.nextInt(link.random.nextBoolean() ? 4 : 8 * Member.HEARTBEAT_TICKS);
    }

    private void deliver(int to, long due, UnsafeBuffer frame) {
        inboxes.get(to).add(new Message(due, sent++, frame));
    }

    boolean hasMessage(int member) {
        Message next = inboxes.get(member).peek();
        return next != null && next.due <= now;
    }

    UnsafeBuffer receive(int member) {
        return inboxes.get(member).remove().frame;
    }

    private boolean has(Link link, Trouble trouble) {
        return link.troubleUntil[trouble.ordinal()] > now;
    }
}

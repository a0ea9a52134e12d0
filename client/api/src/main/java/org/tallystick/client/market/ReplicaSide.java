package org.tallystick.client.market;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.types.Side;

/**
 * The levels of one side of a book, found by price. Where order is wanted, they also form a treap and a list from the
 * best price on. Levels are their own nodes and are used again, so a change allocates nothing.
 */
final class ReplicaSide {
    final ReplicaBook book;
    final Side side;
    private final boolean ordered;
    private final Long2ObjectHashMap<ReplicaLevel> byPrice = new Long2ObjectHashMap<>();
    private ReplicaLevel root;
    private ReplicaLevel best;
    private ReplicaLevel unused;
    private int random = 1;

    ReplicaSide(ReplicaBook book, Side side, boolean ordered) {
        this.book = book;
        this.side = side;
        this.ordered = ordered;
    }

    /** The level of a price, which is about to get an order. */
    ReplicaLevel open(long price) {
        ReplicaLevel level = byPrice.get(price);
        if (level == null) {
            level = unused == null ? new ReplicaLevel() : unused;
            unused = level.next;
            level.next = null;
            level.price = price;
            byPrice.put(price, level);
        }
        if (ordered && level.count == 0) {
            random ^= random << 13;
            random ^= random >>> 17;
            random ^= random << 5;
            level.rank = random;
            level.better = null;
            level.worse = null;
            level.next = relink(price, level);
            root = insert(root, level);
        }
        return level;
    }

    /** Takes an empty level out of the order. Its price finds it until {@link #release}. */
    void close(ReplicaLevel level) {
        if (ordered) {
            relink(level.price, level.next);
            root = delete(root, level);
        }
    }

    void release(ReplicaLevel level) {
        byPrice.remove(level.price);
        level.next = unused;
        unused = level;
    }

    /** Makes a level follow those that are better than a price; returns the one that followed them before. */
    private ReplicaLevel relink(long price, ReplicaLevel follower) {
        ReplicaLevel ahead = null;
        ReplicaLevel node = root;
        while (node != null) {
            boolean isAhead = compare(node.price, price) < 0;
            ahead = isAhead ? node : ahead;
            node = isAhead ? node.worse : node.better;
        }
        ReplicaLevel before = ahead == null ? best : ahead.next;
        if (ahead == null) {
            best = follower;
        } else {
            ahead.next = follower;
        }
        return before;
    }

    private ReplicaLevel insert(ReplicaLevel node, ReplicaLevel level) {
        if (node == null) {
            return level;
        }
        boolean rises = level.rank > node.rank;
        if (compare(level.price, node.price) < 0) {
            node.better = insert(node.better, level);
            if (rises) {
                node.better = level.worse;
                level.worse = node;
            }
        } else {
            node.worse = insert(node.worse, level);
            if (rises) {
                node.worse = level.better;
                level.better = node;
            }
        }
        return rises ? level : node;
    }

    private ReplicaLevel delete(ReplicaLevel node, ReplicaLevel level) {
        if (node == level) {
            return join(node.better, node.worse);
        }
        if (compare(level.price, node.price) < 0) {
            node.better = delete(node.better, level);
        } else {
            node.worse = delete(node.worse, level);
        }
        return node;
    }

    private static ReplicaLevel join(ReplicaLevel better, ReplicaLevel worse) {
        if (better == null || worse == null) {
            return better == null ? worse : better;
        }
        if (better.rank > worse.rank) {
            better.worse = join(better.worse, worse);
            return better;
        }
        worse.better = join(better, worse.better);
        return worse;
    }

    /** Below 0 where the first price is the better one. */
    private int compare(long price, long other) {
        return side == Side.BUY ? Long.compare(other, price) : Long.compare(price, other);
    }

    ReplicaLevel at(long price) {
        ReplicaLevel level = byPrice.get(price);
        return level == null || level.count == 0 ? null : level;
    }

    ReplicaLevel best() {
        return ordered || byPrice.isEmpty() ? best : fromBest().iterator().next();
    }

    Iterable<ReplicaLevel> fromBest() {
        if (ordered) {
            return FromBest::new;
        }
        List<ReplicaLevel> levels = new ArrayList<>(byPrice.values());
        levels.sort((a, b) -> compare(a.price, b.price));
        return levels;
    }

    private final class FromBest implements Iterator<ReplicaLevel> {
        private ReplicaLevel next = best;

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public ReplicaLevel next() {
            ReplicaLevel level = next;
            if (level == null) {
                throw new NoSuchElementException();
            }
            next = level.next;
            return level;
        }
    }
}

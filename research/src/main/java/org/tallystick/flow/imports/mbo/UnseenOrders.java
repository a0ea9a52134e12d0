package org.tallystick.flow.imports.mbo;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.imports.RecordedBook;

/**
 * Orders that have a fill in an auction but were never in the book, such as market orders and stops that the opening price
 * elects. Their fills may have no side. It then follows from what each side lacks of the auction's volume.
 */
final class UnseenOrders {
    /** A fill, and the side that it has if the venue lists buys and sells by turns. */
    private record Unseen(OrderMessage fill, Side likely) {}

    private final List<Unseen> unseen = new ArrayList<>();
    private long boughtQty;
    private long soldQty;
    private long sidelessQty;
    private Side previous = Side.SELL;

    /** Notes each fill of the auction, with the side of its order in the book or null. */
    void note(OrderMessage fill, Side inBook) {
        Side side = inBook == null ? fill.side : inBook;
        boughtQty += side == Side.BUY ? fill.size : 0;
        soldQty += side == Side.SELL ? fill.size : 0;
        sidelessQty += side == null ? fill.size : 0;
        previous = side == null ? RecordedBook.other(previous) : side;
        if (inBook == null) {
            unseen.add(new Unseen(fill, previous));
        }
    }

    /** Gives each unseen fill with its side, which is null if it fits neither. The volume is 0 if no trade states it. */
    void forEach(long volume, BiConsumer<OrderMessage, Side> action) {
        long each = volume > 0 ? volume : (boughtQty + soldQty + sidelessQty) / 2;
        List<Side> sides = sides(each);
        if (sides.contains(null)) {
            unseen.sort(Comparator.comparingLong(order -> -order.fill.size));
            sides = sides(each);
        }
        for (int i = 0; i < unseen.size(); i++) {
            action.accept(unseen.get(i).fill, sides.get(i));
        }
    }

    private List<Side> sides(long volume) {
        Map<Side, Long> lacking = new EnumMap<>(Map.of(Side.BUY, volume - boughtQty, Side.SELL, volume - soldQty));
        List<Side> sides = new ArrayList<>();
        for (Unseen order : unseen) {
            Side side = order.fill.side;
            long qty = order.fill.size;
            Side fitting = lacking.get(order.likely) >= qty ? order.likely : RecordedBook.other(order.likely);
            if (side == null && lacking.get(fitting) >= qty) {
                side = fitting;
                lacking.merge(side, -qty, Long::sum);
            }
            sides.add(side);
        }
        return sides;
    }
}

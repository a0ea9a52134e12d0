package org.tallystick.gateway.fix.message;

import java.util.List;
import quickfix.field.MsgType;

/**
 * The byte in which the exchange echoes the type of a request. For most, it is the one character of MsgType(35). The log keeps
 * these numbers, so only append to the lists.
 */
final class RequestKinds {
    /** This bit says that the gateway has rejected sides of a quote, which {@link QuoteNotes} state before the command. */
    static final int AFTER_NOTES = 0x80;

    /** Numbered from 1. */
    private static final List<String> LONGER = List.of(MmpMessages.LIMITS, MmpMessages.GROUPING, MmpMessages.RESET);

    /** With a stated {@link ResponseLevel}, each of these types has one number for each level, from {@link #FIRST_WITH_LEVEL}. */
    private static final List<String> WITH_LEVEL =
            List.of(MsgType.MASS_QUOTE, MsgType.QUOTE_CANCEL, OrderCommands.CANCEL_OF_ALL_QUOTES);

    private static final int FIRST_WITH_LEVEL = 16;
    private static final int LEVELS = ResponseLevel.UNSTATED.ordinal();

    // The status request that finds the order of a cancel, and that of a replace.
    private static final int BEFORE_CANCEL = '<';
    private static final int BEFORE_REPLACE = '>';

    private RequestKinds() {}

    /** The kind of the status request that finds the order for a cancel or replace. */
    static int ofSearchFor(String type) {
        return MsgType.ORDER_CANCEL_REQUEST.equals(type) ? BEFORE_CANCEL : BEFORE_REPLACE;
    }

    static boolean isSearch(int kind) {
        return kind == BEFORE_CANCEL || kind == BEFORE_REPLACE;
    }

    static int of(String type) {
        return type.length() == 1 ? type.charAt(0) : LONGER.indexOf(type) + 1;
    }

    static int of(String type, ResponseLevel level) {
        return level == ResponseLevel.UNSTATED
                ? of(type)
                : FIRST_WITH_LEVEL + LEVELS * WITH_LEVEL.indexOf(type) + level.ordinal();
    }

    static String typeOf(int kind) {
        if (isSearch(kind)) {
            return kind == BEFORE_CANCEL ? MsgType.ORDER_CANCEL_REQUEST : MsgType.ORDER_CANCEL_REPLACE_REQUEST;
        }
        if (levelOf(kind) != ResponseLevel.UNSTATED) {
            return WITH_LEVEL.get(indexOf(kind) / LEVELS);
        }
        return kind > 0 && kind <= LONGER.size() ? LONGER.get(kind - 1) : String.valueOf((char) (kind & ~AFTER_NOTES));
    }

    static ResponseLevel levelOf(int kind) {
        int index = indexOf(kind);
        return index >= 0 && index < LEVELS * WITH_LEVEL.size()
                ? ResponseLevel.values()[index % LEVELS]
                : ResponseLevel.UNSTATED;
    }

    private static int indexOf(int kind) {
        return (kind & ~AFTER_NOTES) - FIRST_WITH_LEVEL;
    }
}

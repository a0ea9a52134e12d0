package org.tallystick.client;

import org.agrona.DirectBuffer;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.codecs.entry.MassQuoteDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.NewOrderBracketDecoder;
import org.tallystick.codecs.entry.NewOrderExtendedDecoder;
import org.tallystick.codecs.entry.NewOrderPairDecoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.entry.OrderEntryDecoder;
import org.tallystick.codecs.types.TimeInForce;

/** The new orders in a message that a session has sent: none, one, a pair, a bracket, or the sides of a mass quote. */
final class SentOrders {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewOrderSingleDecoder single = new NewOrderSingleDecoder();

    /** Pairs and brackets begin alike, and have their further orders behind the first. */
    private final NewOrderExtendedDecoder extended = new NewOrderExtendedDecoder();

    private final OrderEntryDecoder entry = new OrderEntryDecoder();
    private final MassQuoteDecoder quote = new MassQuoteDecoder();

    /** Of a mass quote: a bit for each side that is there, by the distance of its id from the first. */
    private long sides;

    private int templateId;

    /** The offset is that of the message's SBE header. */
    SentOrders wrap(DirectBuffer buffer, int offset) {
        templateId = header.wrap(buffer, offset).templateId();
        int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        if (isSingle()) {
            single.wrap(buffer, body, NewOrderSingleDecoder.BLOCK_LENGTH, 0);
        } else if (isQuote()) {
            sides = 0;
            long bid = 1;
            for (MassQuoteDecoder.QuotesDecoder each :
                    quote.wrap(buffer, body, MassQuoteDecoder.BLOCK_LENGTH, 0).quotes()) {
                sides |= (QuoteBuilder.isSide(each.bidQty()) ? bid : 0)
                        | (QuoteBuilder.isSide(each.askQty()) ? bid << 1 : 0);
                bid <<= 2;
            }
        } else {
            extended.wrap(buffer, body, NewOrderExtendedDecoder.BLOCK_LENGTH, 0);
        }
        return this;
    }

    int templateId() {
        return templateId;
    }

    int count() {
        return switch (templateId) {
            case NewOrderSingleDecoder.TEMPLATE_ID, NewOrderExtendedDecoder.TEMPLATE_ID -> 1;
            case NewOrderPairDecoder.TEMPLATE_ID -> 2;
            case NewOrderBracketDecoder.TEMPLATE_ID -> 3;
            case MassQuoteDecoder.TEMPLATE_ID -> Long.bitCount(sides);
            default -> 0;
        };
    }

    /** Whether their reports will carry terms. */
    boolean haveTerms() {
        if (!isSingle()) {
            return count() > 0 && !isQuote();
        }
        return single.stopPx() != ExchangeCommands.ABSENT
                || single.displayQty() != ExchangeCommands.ABSENT
                || single.expireTime() != ExchangeCommands.ABSENT
                || single.timeInForceRaw() == TimeInForce.AT_THE_OPENING.value()
                || single.timeInForceRaw() == TimeInForce.AT_THE_CLOSE.value();
    }

    int accountId() {
        if (isQuote()) {
            return quote.accountId();
        }
        return isSingle() ? single.accountId() : extended.accountId();
    }

    long clOrdId(int index) {
        if (isSingle()) {
            return single.clOrdId();
        }
        if (isQuote()) {
            long left = sides;
            for (int i = 0; i < index; i++) {
                left &= left - 1;
            }
            return quote.quoteId() + Long.numberOfTrailingZeros(left);
        }
        int offset = extended.order().offset() + index * OrderEntryDecoder.ENCODED_LENGTH;
        return entry.wrap(extended.buffer(), offset).clOrdId();
    }

    private boolean isSingle() {
        return templateId == NewOrderSingleDecoder.TEMPLATE_ID;
    }

    private boolean isQuote() {
        return templateId == MassQuoteDecoder.TEMPLATE_ID;
    }
}

package org.tallystick.client;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.schema.ByteText;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;

/**
 * Says events of the stream in a line each that a trader can read, for example
 *
 * <pre>{@code
 * 5 ACCEPTED #4 ABC B 100 @ 10.00 LIMIT DAY cl=12
 * 17 TRADE #3 ABC 100 @ 10.05 buy=12 sell=7(ALICE) aggressor=S open=0/250
 * }</pre>
 *
 * <p>A line is the event's number, what happened in capitals, the number of the order or trade behind a {@code #}, the
 * symbol, side, quantity and price, and then what else there is to say as {@code name=value} or as a word of the schema.
 * A client order id of a named account has the account in parentheses. {@code open} is what the two orders of a trade have
 * left, the buy first. The shard stands in front of an order's or trade's number where it is not 0: {@code #3-17}. Lines
 * hold no times; who wants them has them from the frame.
 *
 * <p>Symbols, decimals and names come from the events themselves, so a reader that begins with the first event knows all
 * of them. What was not heard of is shown by its number, {@code instrument:7}, its prices in their smallest unit. The
 * form of a line stays as it is; new fields come at its end. For one thread.
 */
public final class EventText {
    private static final int CAPACITY = 256;

    private final WireSchema schema = WireSchema.events();
    private final Names names = new Names();
    private final MessageLines lines = new MessageLines(schema, names);
    private final ByteText line = new ByteText(CAPACITY);

    /** Text that has heard of nothing yet. */
    public EventText() {}

    /**
     * Says one event, without its number, and learns what it defines.
     *
     * @param templateId of its message in the schema of events; one that is not known gives {@code EVENT} and its number
     * @param buffer     holding the event
     * @param offset     of its SBE message header
     * @return one line, without a line end
     * @throws EventStreamException where the event is not what an exchange writes
     */
    public String event(int templateId, DirectBuffer buffer, int offset) {
        WireMessage message = schema.message(templateId);
        if (message == null) {
            return "EVENT template=" + templateId;
        }
        line.clear();
        try {
            names.follow(templateId, buffer, offset);
            lines.append(line, message, buffer, offset);
        } catch (IndexOutOfBoundsException | IllegalArgumentException | IllegalStateException e) {
            EventStreamException failure =
                    new EventStreamException("event of template " + templateId + " cannot be read: " + e.getMessage());
            failure.initCause(e);
            throw failure;
        }
        return line.toString();
    }
}

package org.tallystick.client.order;

import java.util.Arrays;
import org.tallystick.codecs.entry.ListCursorDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListRequestEncoder;
import org.tallystick.codecs.types.ListKind;

/**
 * One walk through a list of the exchange, page by page. A page takes at most a quarter of the session's report ring.
 *
 * <pre>{@code
 * Listing orders = session.listing().begin(ListKind.SESSION_ORDERS);
 * orders.requestPage();
 * ...
 * public void onListEnd(ListEndDecoder end) {
 *     if (orders.advance(end) && !orders.isComplete()) {
 *         orders.requestPage();    // after a negative result, again later
 *     }
 * }
 * }</pre>
 *
 * <p>Whatever exists from the first page to the last is listed exactly once. After {@code onReportsLost}, request the
 * page again. A listing can be used again, and allocates nothing.
 */
public final class Listing {
    private final MessageSender sender;
    private final ListRequestEncoder request = new ListRequestEncoder();
    private final byte[] cursor = new byte[ListCursorDecoder.ENCODED_LENGTH];
    private ListKind kind;
    private int accountId;
    private int instrumentId;
    private long clientSeq;
    private boolean isComplete;

    /** For the library; a program takes a listing from its session. */
    public Listing(MessageSender sender) {
        this.sender = sender;
        begin(ListKind.NOTHING);
    }

    /** Goes to the first page of a list, without filters. {@code NOTHING} only brings the {@code ListEnd}. */
    public Listing begin(ListKind kind) {
        this.kind = kind;
        accountId = ListRequestEncoder.accountIdNullValue();
        instrumentId = ListRequestEncoder.instrumentIdNullValue();
        clientSeq = 0;
        isComplete = false;
        Arrays.fill(cursor, (byte) 0);
        return this;
    }

    /** Lists only the orders or alerts of this account. */
    public Listing account(int accountId) {
        this.accountId = accountId;
        return this;
    }

    /** Lists only the orders or alerts of this instrument. The list {@code SCHEDULE} needs one. */
    public Listing instrument(int instrumentId) {
        this.instrumentId = instrumentId;
        return this;
    }

    /**
     * Asks for the present page. The answer to an earlier call no longer counts for {@link #advance}.
     *
     * @return clientSeq, which all reports of the page carry, or a negative result
     */
    public long requestPage() {
        clientSeq = sender.begin(request);
        if (clientSeq >= 0) {
            request.accountId(accountId).instrumentId(instrumentId).list(kind);
            request.buffer().putBytes(request.cursor().offset(), cursor);
            clientSeq = sender.send(request);
        }
        return clientSeq;
    }

    /** Goes to the next page if this ends the one that was requested; returns whether it does. */
    public boolean advance(ListEndDecoder end) {
        if (end.header().clientSeq() != clientSeq) {
            return false;
        }
        end.buffer().getBytes(end.cursor().offset(), cursor);
        isComplete = end.lastPage() == 1;
        return true;
    }

    /** {@return whether the last page has come} */
    public boolean isComplete() {
        return isComplete;
    }
}

package org.tallystick.client.market;

import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.transport.FeedQuestion;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.feed.OwnRecordDecoder;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;

/**
 * A query for the reports of one order, however long ago the order ended. A feed process (the server that keeps each
 * participant's history) answers the query. The client's key needs the role {@code trade} or {@code read}, or
 * {@code view} for another participant's order. Not thread-safe.
 *
 * <pre>{@code
 * OrderHistory.byText("hedge-7").read(exchange.eventStreamConfig(), (participantId, report) -> print(report));
 * }</pre>
 */
public final class OrderHistory {
    private final ReaderRequestEncoder request = ReaderLink.request(ReaderRequestKind.ORDER);
    private int participantId;
    private long eventSeq;
    private Takeovers takeovers = new Takeovers();

    private OrderHistory() {}

    /**
     * {@return a query for the order with the given order id}
     *
     * @param orderId the id that the exchange assigned; an unknown id finds nothing
     */
    public static OrderHistory byId(long orderId) {
        OrderHistory search = new OrderHistory();
        search.request.orderId(orderId);
        return search;
    }

    /**
     * {@return a query for the latest order, accepted or rejected, that had the given numeric client order id}
     *
     * @param clOrdId the id that the client assigned; an unknown id finds nothing
     */
    public static OrderHistory byClOrdId(long clOrdId) {
        OrderHistory search = new OrderHistory();
        search.request.clOrdId(clOrdId);
        return search;
    }

    /**
     * {@return a query for the latest order, accepted or rejected, that had the given text as client order id}
     *
     * @param text the text id that the client assigned; a text that no order can have finds nothing
     */
    public static OrderHistory byText(String text) {
        OrderHistory search = new OrderHistory();
        search.request.clOrdText(text.length() > ReaderRequestEncoder.clOrdTextLength() ? "" : text);
        return search;
    }

    /**
     * Restricts the query to the orders of one account.
     *
     * @param accountId the account's id; 0, the default, for all accounts of the participant
     * @return this query
     */
    public OrderHistory account(int accountId) {
        request.accountId(accountId);
        return this;
    }

    /**
     * Chooses whose orders are searched. Any participant but the key's own requires the role {@code view}.
     *
     * @param id the participant's id, which the listener receives unchanged; 0, the default, for the key's participant
     * @return this query
     */
    public OrderHistory participant(int id) {
        participantId = id;
        request.participantId(id);
        return this;
    }

    /**
     * Makes the feed process wait for an event before answering, so that the answer is at least that recent. A feed
     * process that is still behind after 30 seconds fails the query, and the next one is asked.
     *
     * @param eventSeq the event's sequence number, such as the one stated at the end of an order list
     * @return this query
     */
    public OrderHistory including(long eventSeq) {
        request.leastSeq(eventSeq);
        return this;
    }

    /**
     * Makes the query refuse the feed processes of a site that another site has replaced in a takeover (failover).
     *
     * @param seen the known takeovers, usually {@link org.tallystick.client.access.ExchangeEndpoint#takeovers()}
     * @return this query
     */
    public OrderHistory takeovers(Takeovers seen) {
        takeovers = seen;
        return this;
    }

    /** {@return the sequence number of the event whose report {@link #read} is passing to the listener} */
    @InternalApi
    public long eventSeq() {
        return eventSeq;
    }

    /**
     * Runs the query, and passes the order's reports to the listener on the calling thread, oldest first. Blocks until
     * a feed process has answered or each has failed once. If the order has more than 100,000 reports, only the newest
     * 100,000 are delivered.
     *
     * @param config   supplies the addresses of the feed processes or gateways, and the client's key
     * @param listener receives the execution reports and trade busts; is not called if there never was such an order.
     *                 The participant id in each call is 0 unless set with {@link #participant}
     * @throws IOException if no feed process responds, none keeps enough history, or the thread is interrupted
     * @throws org.tallystick.client.access.AccessRefusedException if the key is rejected
     */
    public void read(EventStreamConfig config, DropCopyListener listener) throws IOException {
        try (FeedQuestion question = new FeedQuestion(config, request, takeovers)) {
            if (question.await() == null) {
                if (question.refusal() != null) {
                    throw question.refusal();
                }
                throw new IOException("no feed process can look the order up: " + question.failures());
            }
            DirectBuffer records = new UnsafeBuffer(question.answer());
            OwnRecordDecoder record = new OwnRecordDecoder();
            for (int at = 0; at < records.capacity(); at += record.length()) {
                record.wrap(records, at, OwnRecordDecoder.BLOCK_LENGTH, 0);
                eventSeq = record.eventSeq();
                KeptReports.tell(listener, participantId, records, at + OwnRecordDecoder.BLOCK_LENGTH);
            }
        }
    }
}

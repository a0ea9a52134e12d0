package org.tallystick.examples;

import java.nio.file.Path;
import java.time.Duration;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.embedded.RemoteExchange;

/** Prints one participant's reports from all its sessions: those so far, then live ones. It reads the event stream, from any node. */
public final class DropCopyReader {
    private DropCopyReader() {}

    /** Arguments: the folder of the cluster, the participant, and for how many seconds it waits for live reports. */
    public static void main(String[] args) {
        if (args.length != 3 || !args[2].matches("\\d{1,9}")) {
            System.err.println("usage: DropCopyReader CLUSTER_DIR PARTICIPANT SECONDS");
            System.exit(2);
        }
        try (RemoteExchange exchange = RemoteExchange.at(Path.of(args[0])).open();
                MarketFeed feed = new MarketFeed().connect(exchange.eventStreamConfig())) {
            feed.dropCopy().subscribe(args[1], (participantId, report) -> System.out.println(line(feed, report)));
            if (!feed.awaitCaughtUp(Duration.ofSeconds(30))) {
                throw new IllegalStateException("no node of " + args[0] + " serves the event stream");
            }
            feed.pollUntil(System.out::checkError, Duration.ofSeconds(Long.parseLong(args[2])));
        }
    }

    private static String line(MarketFeed feed, ExecutionReportDecoder report) {
        String start = report.header().reportSeq() + " "
                + feed.names().sessionName(report.header().sessionId()) + " " + report.clOrdId() + " "
                + report.execType() + " ";
        if (report.execType() == ExecType.REJECTED) {
            return start + report.rejectReason();
        }
        ReplicaBook book = feed.market().book(report.instrumentId());
        boolean isFill = report.execType() == ExecType.TRADE;
        long quantity = isFill ? report.lastQty() : report.orderQty();
        long price = isFill ? report.lastPx() : report.price();
        return start + report.side() + " " + DecimalText.toString(quantity, book.qtyDecimals()) + " " + book.symbol()
                + (price == ExecutionReportDecoder.priceNullValue()
                        ? ""
                        : " at " + DecimalText.toString(price, book.priceDecimals()));
    }
}

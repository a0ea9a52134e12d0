package org.tallystick.terminal.order;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.OrderHistory;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.AlertNews;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.Inbox;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.PastEvents;
import picocli.CommandLine.Command;

/** A command that answers with what became of orders. */
@Command
abstract class StoryCommand extends DeskCommand {
    /** Those of the participant that the last reading has met. */
    private final Set<Long> bustedTrades = new HashSet<>();

    /** Tells of the orders that were meant, then of the other orders and the alerts of the session that they affected. */
    final int tell(
            List<ExecutionReportDecoder> reports,
            List<AlertReportDecoder> alertReports,
            Predicate<ExecutionReportDecoder> isMeant) {
        Map<Boolean, List<OrderStory>> stories = OrderStory.of(desk(), reports, bustedTrades).stream()
                .collect(Collectors.partitioningBy(
                        story -> isMeant.test(story.last().report())));
        List<AlertNews> alerts = alertReports.stream()
                .map(report -> new AlertNews(desk(), report))
                .toList();
        if (isJson()) {
            return print(new JsonFields()
                    .each("orders", stories.get(true), OrderStory::json)
                    .each("affected", stories.get(false), OrderStory::json)
                    .each("alerts", alerts, AlertNews::json));
        }
        stories.get(true).forEach(story -> print(story.text()));
        stories.get(false).forEach(story -> print("your " + story.text()));
        alerts.forEach(alert -> print("your " + alert.line()));
        return ExitCodes.DONE;
    }

    /** All execution reports of a transaction, from its events, where the session got only some. */
    final List<ExecutionReportDecoder> completed(List<ExecutionReportDecoder> some, String orderName) {
        ExecutionReportDecoder any = some.get(0);
        List<ExecutionReportDecoder> reports = new ArrayList<>();
        try {
            readReports(desk().seqBeforeRequest() + 1, report -> {
                if (report.header().logPosition() == any.header().logPosition()) {
                    reports.add(Inbox.copy(report));
                }
            });
            return reports;
        } catch (CommandFailure | EventStreamException e) {
            warn("fills may be missing here; see 'tally order status " + orderName + "'. " + e.getMessage());
            return some;
        }
    }

    /** Gives the participant's reports from all its sessions, from an event to now. Earlier ones may come too. */
    final void readReports(long fromSeq, Consumer<ExecutionReportDecoder> reader) {
        try (MarketFeed feed = desk().past().feed(directory().self().id(), fromSeq)) {
            feed.dropCopy().subscribe(directory().self().id(), listener(reader));
            desk().read(feed, err());
            desk().past().requireReports(feed);
        }
    }

    /** The same from the first event, in nodes and backup. */
    final void readReports(PastEvents events, Consumer<ExecutionReportDecoder> reader) {
        try (MarketFeed feed = new MarketFeed()) {
            feed.dropCopy().subscribe(directory().self().id(), listener(reader));
            events.readAll(feed, err());
        }
    }

    /** The reports of an order, from the index of a feed process; empty where none can look it up. */
    final Optional<List<ExecutionReportDecoder>> lookUp(OrderHistory order) {
        List<ExecutionReportDecoder> reports = new ArrayList<>();
        return desk().past().lookUp(order, directory().self().id(), listener(report -> reports.add(Inbox.copy(report))))
                ? Optional.of(reports)
                : Optional.empty();
    }

    private DropCopyListener listener(Consumer<ExecutionReportDecoder> reader) {
        bustedTrades.clear();
        return new DropCopyListener() {
            @Override
            public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
                reader.accept(report);
            }

            @Override
            public void onTradeBustReport(int participantId, TradeBustReportDecoder report) {
                bustedTrades.add(report.tradeId());
            }
        };
    }
}

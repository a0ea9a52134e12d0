package org.tallystick.terminal.order;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.client.protection.Refusal;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.RejectionNotice;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally order quote}. */
@Command(
        name = "quote",
        description = {
            "Sets the bid and ask of an account in up to 25 instruments, in one message.",
            "Each quote replaces the account's last one in its instrument. A side that is left out is"
                    + " cancelled; 'none' cancels both. The exit code is 1 if any side is rejected, although the"
                    + " others are accepted."
        },
        footer = {
            "  tally order quote ABC bid 100 at 9.98 ask 100 at 10.02",
            "  tally order quote ABC bid 100 at 9.99 XYZ ask 5 at 71 --post-only",
            "  tally order quote ABC none"
        })
final class QuoteCommand extends DeskCommand {
    private static final String BID = "bid";
    private static final String ASK = "ask";
    private static final String EXAMPLE = "as in 'quote ABC bid 100 at 9.98 ask 100 at 10.02'";
    private static final int RULES = 3;

    @Parameters(index = "0", paramLabel = "SYMBOL", description = "The first instrument.")
    private String symbol;

    @Parameters(
            index = "1..*",
            paramLabel = "SIDES",
            description =
                    "bid QUANTITY at PRICE, ask QUANTITY at PRICE, or none; then further symbols with their sides.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "Default: your first account.")
    private String accountName;

    @Option(names = "--post-only", description = "A side is rejected if it would trade at once.")
    private boolean isPostOnly;

    @Option(names = "--short", description = "Mark the asks as short sales.")
    private boolean isShort;

    /** A side as it was typed. */
    private record Offer(String quantity, String price) {}

    /** A side that was sent, with the client order id that it has if it is not kept. */
    private record Sent(Tradable instrument, Side side, long quantity, long price, int idOffset) {
        String phrase() {
            return instrument.symbol() + " " + (side == Side.BUY ? BID : ASK) + " " + instrument.quantityText(quantity)
                    + " at " + instrument.priceText(price);
        }
    }

    /** The outcome of one side. The rejection is null except for the first side that was rejected with figures. */
    private record Answer(
            Sent sent, long orderId, long clOrdId, boolean isKept, RejectReason reason, RejectionNotice refusal) {
        boolean stands() {
            return reason == RejectReason.NONE;
        }

        String line() {
            String order = "order " + ReportFormatter.number(orderId) + (isKept ? ", kept" : "");
            return sent.phrase() + ": " + (stands() ? order : "rejected (" + Wording.word(reason) + ")");
        }

        JsonFields json() {
            return new JsonFields()
                    .put("symbol", sent.instrument.symbol())
                    .put("side", sent.side)
                    .put("price", sent.instrument.priceText(sent.price))
                    .put("quantity", sent.instrument.quantityText(sent.quantity))
                    .put("status", stands() ? isKept ? "KEPT" : "NEW" : "REJECTED")
                    .put("orderId", ReportFormatter.number(orderId))
                    .put("clOrdId", clOrdId)
                    .optional("reason", stands() ? null : reason)
                    .optional("refusal", refusal == null ? null : refusal.json());
        }
    }

    @Override
    protected ShardScope scope() {
        Set<String> symbols = readWords().keySet();
        return ShardScope.change(
                shards -> symbols.stream().map(shards::ofSymbol).distinct().toList());
    }

    @Override
    protected int run() {
        Map<String, Map<Side, Offer>> quotes = readWords();
        desk().requireRules(RULES);
        List<Tradable> instruments = quotes.keySet().stream()
                .filter(this::isHere)
                .map(directory()::instrument)
                .toList();
        int accountId = directory().ownAccount(accountName).id();
        List<Sent> sides = new ArrayList<>();
        QuoteBuilder message = desk().session().quote(instruments.get(0).id()).account(accountId);
        for (int i = 0; i < instruments.size(); i++) {
            Tradable instrument = instruments.get(i);
            if (i > 0) {
                message.and(instrument.id());
            }
            for (Map.Entry<Side, Offer> offer : quotes.get(instrument.symbol()).entrySet()) {
                sides.add(write(message, instrument, offer.getKey(), offer.getValue(), i));
            }
        }
        if (isPostOnly) {
            message.postOnly();
        }
        if (isShort) {
            message.shortSale();
        }
        RequestOutcome outcome = desk().request(message::send, () -> "order open");
        MassQuoteReportDecoder report = outcome.first(MassQuoteReportDecoder::new);
        if (report == null) {
            desk().facts().needsRules(RULES).check(outcome, "CommandRejected", "The quote was rejected.");
            throw CommandFailure.outcomeUnknown(
                    "The session has lost its reports.", "order open", desk().participant());
        }
        return tell(instruments, answers(sides, report), outcome);
    }

    private Map<String, Map<Side, Offer>> readWords() {
        Deque<String> left = new ArrayDeque<>();
        Stream.concat(Stream.of(symbol), words.stream())
                .flatMap(word ->
                        Stream.of(word.strip().replaceFirst("^@(?=.)", "@ ").split("\\s+")))
                .forEach(left::add);
        Map<String, Map<Side, Offer>> quotes = new LinkedHashMap<>();
        while (!left.isEmpty()) {
            String name = left.remove();
            Map<Side, Offer> sides = new EnumMap<>(Side.class);
            while (BID.equalsIgnoreCase(left.peek()) || ASK.equalsIgnoreCase(left.peek())) {
                String word = left.remove();
                check(
                        sides.put(BID.equalsIgnoreCase(word) ? Side.BUY : Side.SELL, readOffer(word, left)) == null,
                        "'" + word + "' is given twice for " + name);
            }
            check(
                    !sides.isEmpty() || "none".equalsIgnoreCase(left.poll()),
                    "After '" + name + "' say bid, ask or none, " + EXAMPLE);
            check(quotes.put(name, sides) == null, name + " is quoted twice");
        }
        check(
                quotes.size() <= MessageLimits.MAX_QUOTES,
                "A quote has " + MessageLimits.MAX_QUOTES + " instruments at most");
        return quotes;
    }

    private Offer readOffer(String side, Deque<String> left) {
        String quantity = left.poll();
        String at = left.poll();
        String price = left.poll();
        check(
                price != null && ("at".equalsIgnoreCase(at) || "@".equals(at)),
                "'" + side + "' needs a quantity and a price, " + EXAMPLE);
        return new Offer(Amounts.number("quantity", quantity), Amounts.number("price", price));
    }

    private Sent write(QuoteBuilder message, Tradable instrument, Side side, Offer offer, int index) {
        long quantity = Amounts.quantity(instrument, offer.quantity);
        long price = Amounts.price(instrument, offer.price);
        check(quantity > 0, "'" + offer.quantity + "' is not a quantity of a quote: leave the side out to cancel it");
        if (side == Side.BUY) {
            message.bid(quantity, price);
        } else {
            message.ask(quantity, price);
        }
        return new Sent(instrument, side, quantity, price, 2 * index + (side == Side.BUY ? 0 : 1));
    }

    private List<Answer> answers(List<Sent> sides, MassQuoteReportDecoder report) {
        List<Answer> answers = new ArrayList<>();
        boolean isRefusalTold = false;
        for (MassQuoteReportDecoder.SidesDecoder side : report.sides()) {
            Sent sent = sides.get(answers.size());
            boolean hasRefusal = !isRefusalTold && Refusal.comesWith(side.reason());
            isRefusalTold |= hasRefusal;
            answers.add(new Answer(
                    sent,
                    side.orderId(),
                    side.clOrdId(),
                    side.clOrdId() != report.quoteId() + sent.idOffset,
                    side.reason(),
                    hasRefusal
                            ? RejectionNotice.of(directory(), Refusal.of(report.refusal()), sent.instrument.id())
                            : null));
        }
        return answers;
    }

    private int tell(List<Tradable> instruments, List<Answer> answers, RequestOutcome outcome) {
        List<OrderStory> affected = OrderStory.of(desk(), outcome.all(ExecutionReportDecoder::new), Set.of());
        JsonFields json = new JsonFields()
                .put("sides", answers.stream().map(Answer::json).toList())
                .put("affected", affected.stream().map(OrderStory::json).toList());
        if (!isJson()) {
            for (Tradable instrument : instruments) {
                List<String> lines = answers.stream()
                        .filter(answer -> answer.sent.instrument.id() == instrument.id())
                        .map(Answer::line)
                        .toList();
                print(lines.isEmpty() ? instrument.symbol() + ": no quote" : String.join("\n", lines));
            }
            affected.forEach(story -> print("your " + story.text()));
        }
        Answer refused =
                answers.stream().filter(answer -> !answer.stands()).findFirst().orElse(null);
        if (refused != null) {
            return fail(
                    json,
                    new CommandFailure(refused.reason, "Rejected: " + refused.sent.phrase() + ".\n" + why(refused))
                            .with(refused.refusal));
        }
        return isJson() ? print(json) : ExitCodes.DONE;
    }

    private String why(Answer refused) {
        if (refused.refusal != null) {
            return refused.refusal.sentence();
        }
        Tradable instrument = refused.sent.instrument;
        String price = instrument.priceText(refused.sent.price);
        String quantity = instrument.quantityText(refused.sent.quantity);
        return desk().facts()
                .of(instrument)
                .with("price", price)
                .with("event.price", price)
                .with("quantity", quantity)
                .with("event.orderQty", quantity)
                .with("event.clOrdId", refused.clOrdId)
                .sentence("OrderRejected", refused.reason);
    }
}

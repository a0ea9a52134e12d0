package org.tallystick.terminal.order;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.base.Phrases;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.order.Listing;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.client.protection.Refusal;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.types.ListKind;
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
import org.tallystick.terminal.desk.ShardSearch;
import org.tallystick.terminal.order.QuotePhrase.Offer;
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
                    + " others are accepted. The old quote of a rejected side is cancelled."
        },
        footer = {
            "  tally order quote ABC bid 100 at 9.98 ask 100 at 10.02",
            "  tally order quote ABC bid 100 at 9.99 XYZ ask 5 at 71 --post-only",
            "  tally order quote ABC none"
        })
final class QuoteCommand extends DeskCommand {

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

    @Option(names = "--keep-on-disconnect", description = "Cancel-on-disconnect leaves these quotes in place.")
    private boolean isKeptOnDisconnect;

    private final Map<String, Integer> shardsBySymbol = new HashMap<>();
    private final Map<String, CommandFailure> unrouted = new LinkedHashMap<>();

    /** What the message to the present shard replaces; null if unknown. */
    private List<ReportFormatter> oldQuotes;

    /** What became of one side. */
    private interface Outcome {
        String symbol();

        Side side();

        String line();

        JsonFields json();
    }

    /** A side that is left out of the message, which cancels its old quote. */
    private record Unsent(Offer offer, CommandFailure cause) implements Outcome {
        @Override
        public String symbol() {
            return offer.symbol();
        }

        @Override
        public Side side() {
            return offer.side();
        }

        @Override
        public String line() {
            return offer.phrase() + ": rejected (" + Phrases.word(cause.code()) + ")";
        }

        @Override
        public JsonFields json() {
            return new JsonFields()
                    .put("symbol", symbol())
                    .put("side", side())
                    .put("price", offer.price())
                    .put("quantity", offer.quantity())
                    .put("status", "REJECTED")
                    .put("orderId", null)
                    .put("clOrdId", null)
                    .put("reason", cause.code());
        }
    }

    /** A side that was sent, with the client order id that it has if it is not kept. */
    private record Sent(Tradable instrument, Side side, long quantity, long price, int idOffset) {
        String phrase() {
            return instrument.symbol() + " " + QuotePhrase.wordOf(side) + " " + instrument.quantityText(quantity)
                    + " at " + instrument.priceText(price);
        }
    }

    /** The outcome of one side. The rejection is null except for the first side that was rejected with figures. */
    private record Answer(
            Sent sent,
            long orderId,
            long clOrdId,
            long entryId,
            boolean isKept,
            RejectReason reason,
            RejectionNotice refusal)
            implements Outcome {
        @Override
        public String symbol() {
            return sent.instrument.symbol();
        }

        @Override
        public Side side() {
            return sent.side;
        }

        boolean stands() {
            return reason == RejectReason.NONE;
        }

        @Override
        public String line() {
            String order = "order " + ReportFormatter.number(orderId) + (isKept ? ", kept" : "");
            return sent.phrase() + ": " + (stands() ? order : "rejected (" + Phrases.word(reason) + ")");
        }

        @Override
        public JsonFields json() {
            return new JsonFields()
                    .put("symbol", sent.instrument.symbol())
                    .put("side", sent.side)
                    .put("price", sent.instrument.priceText(sent.price))
                    .put("quantity", sent.instrument.quantityText(sent.quantity))
                    .put("status", stands() ? isKept ? "KEPT" : "NEW" : "REJECTED")
                    .put("orderId", ReportFormatter.number(orderId))
                    .put("clOrdId", clOrdId)
                    .optional("entryId", entryId > 0 ? entryId : null)
                    .optional("reason", stands() ? null : reason)
                    .optional("refusal", refusal == null ? null : refusal.json());
        }
    }

    @Override
    protected ShardScope scope() {
        Set<String> symbols = readWords().quotes.keySet();
        return ShardScope.change(shards -> {
            symbols.forEach(name -> route(shards, name));
            List<Integer> numbers =
                    shardsBySymbol.values().stream().distinct().sorted().toList();
            if (numbers.isEmpty()) {
                throw unrouted.values().iterator().next();
            }
            symbols.forEach(name -> shardsBySymbol.putIfAbsent(name, numbers.get(0)));
            return numbers;
        });
    }

    private void route(ShardSearch shards, String name) {
        try {
            shardsBySymbol.put(name, shards.ofSymbol(name));
        } catch (CommandFailure e) {
            if (e.exitCode() == CommandFailure.INTERRUPTED) {
                throw e;
            }
            unrouted.put(name, e);
            if (e.is(RejectReason.UNKNOWN_INSTRUMENT)) {
                shards.having(name, desk -> desk.directory().lastIdOf(name) != 0)
                        .forEach(shard -> shardsBySymbol.put(name, shard));
            }
        }
    }

    @Override
    protected int run() {
        QuotePhrase phrase = readWords();
        oldQuotes = List.of();
        List<String> symbols = phrase.quotes.keySet().stream()
                .filter(name -> !isUnited() || shardsBySymbol.get(name) == desk().shard())
                .toList();
        Map<Integer, List<Sent>> entries = new LinkedHashMap<>();
        List<Unsent> unsent = new ArrayList<>();
        symbols.forEach(name -> read(phrase, name, entries, unsent));
        boolean hasGoodPart = entries.values().stream().anyMatch(sides -> !sides.isEmpty())
                || unsent.stream().map(Unsent::symbol).distinct().count() < symbols.size();
        symbols.stream()
                .map(directory()::lastIdOf)
                .filter(id -> id != 0)
                .forEach(id -> entries.putIfAbsent(id, List.of()));
        RequestOutcome outcome = entries.isEmpty() ? null : send(entries);
        if (outcome == null || !hasGoodPart && !isUnited()) {
            CommandFailure cause = unsent.get(0).cause;
            String text = cause.getMessage() + cancelledQuotes(List.of());
            check(cause.exitCode() != ExitCodes.WRONG_USAGE, text);
            throw cause.saying(text);
        }
        List<Sent> sides = entries.values().stream().flatMap(List::stream).toList();
        return tell(symbols, answers(sides, outcome.first(MassQuoteReportDecoder::new)), unsent, outcome);
    }

    /** Sorts the sides of a symbol into those that are sent and those that are not. */
    private void read(QuotePhrase phrase, String name, Map<Integer, List<Sent>> entries, List<Unsent> unsent) {
        List<Offer> offers = phrase.quotes.get(name);
        Tradable instrument;
        try {
            instrument = instrument(name);
            phrase.check(name);
        } catch (CommandFailure e) {
            if (!unrouted.containsKey(name)
                    && !e.is(RejectReason.UNKNOWN_INSTRUMENT)
                    && !e.is(RejectReason.DUPLICATE_ID)) {
                throw e;
            }
            CommandFailure cause = e.is(RejectReason.UNKNOWN_INSTRUMENT)
                            && directory().lastIdOf(name) == 0
                    ? e.saying(e.getMessage() + "\nIf it was renamed, its old quotes still stand under the new symbol.")
                    : e;
            (offers.isEmpty()
                            ? Stream.of(Side.BUY, Side.SELL).map(side -> new Offer(name, side, "", ""))
                            : offers.stream())
                    .forEach(offer -> unsent.add(new Unsent(offer, cause)));
            return;
        }
        List<Sent> sides = new ArrayList<>();
        for (Offer offer : offers) {
            try {
                phrase.check(offer);
                sides.add(new Sent(
                        instrument,
                        offer.side(),
                        Amounts.quantity(instrument, offer.quantity()),
                        Amounts.price(instrument, offer.price()),
                        2 * entries.size() + (offer.side() == Side.BUY ? 0 : 1)));
            } catch (CommandFailure e) {
                unsent.add(new Unsent(offer, e));
            }
        }
        entries.put(instrument.id(), sides);
    }

    private Tradable instrument(String name) {
        if (unrouted.containsKey(name)) {
            throw unrouted.get(name);
        }
        return directory().instrument(name);
    }

    private RequestOutcome send(Map<Integer, List<Sent>> entries) {
        int accountId = directory().ownAccount(accountName).id();
        oldQuotes = liveQuotes(accountId, entries.keySet());
        QuoteBuilder message = null;
        for (Map.Entry<Integer, List<Sent>> entry : entries.entrySet()) {
            message = message == null
                    ? desk().session().quote(entry.getKey()).account(accountId)
                    : message.and(entry.getKey());
            for (Sent sent : entry.getValue()) {
                if (sent.side == Side.BUY) {
                    message.bid(sent.quantity, sent.price);
                } else {
                    message.ask(sent.quantity, sent.price);
                }
            }
        }
        if (isKeptOnDisconnect) {
            message.keepOnDisconnect();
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
            desk().facts().check(outcome, "CommandRejected", "The quote was rejected, and the old quotes still stand.");
            throw CommandFailure.outcomeUnknown(
                    "The session has lost its reports.", "order open", desk().participant());
        }
        return outcome;
    }

    private QuotePhrase readWords() {
        return new QuotePhrase(Stream.concat(Stream.of(symbol), words.stream()));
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
                    side.entryId(),
                    side.clOrdId() != report.quoteId() + sent.idOffset,
                    side.reason(),
                    hasRefusal
                            ? RejectionNotice.of(directory(), Refusal.of(report.refusal()), sent.instrument.id())
                            : null));
        }
        return answers;
    }

    private int tell(List<String> symbols, List<Answer> answers, List<Unsent> unsent, RequestOutcome outcome) {
        List<Outcome> all = Stream.<Outcome>concat(answers.stream(), unsent.stream())
                .sorted(Comparator.comparingInt((Outcome side) -> symbols.indexOf(side.symbol()))
                        .thenComparing(Outcome::side))
                .toList();
        List<OrderStory> affected = OrderStory.of(desk(), outcome.all(ExecutionReportDecoder::new), Set.of());
        JsonFields json =
                new JsonFields().each("sides", all, Outcome::json).each("affected", affected, OrderStory::json);
        if (!isJson()) {
            for (String name : symbols) {
                List<String> lines = all.stream()
                        .filter(side -> side.symbol().equals(name))
                        .map(Outcome::line)
                        .toList();
                print(lines.isEmpty() ? name + ": no quote" : String.join("\n", lines));
            }
            affected.forEach(story -> print("your " + story.text()));
        }
        if (!unsent.isEmpty()) {
            Unsent first = unsent.get(0);
            String text =
                    "Rejected: " + first.offer.phrase() + ".\n" + first.cause.getMessage() + cancelledQuotes(answers);
            return fail(
                    json,
                    first.cause.exitCode() == ExitCodes.FAILED
                            ? first.cause.saying(text)
                            : new CommandFailure(first.cause.code(), ExitCodes.FAILED, text));
        }
        Answer refused =
                answers.stream().filter(answer -> !answer.stands()).findFirst().orElse(null);
        if (refused != null) {
            String text = "Rejected: " + refused.sent.phrase() + ".\n" + why(refused) + cancelledQuotes(answers);
            return fail(json, new CommandFailure(refused.reason, text).with(refused.refusal));
        }
        return isJson() ? print(json) : ExitCodes.DONE;
    }

    /**
     * The account's quotes in these instruments, because no report names those that a mass quote cancels. Null if the
     * list is longer than a page, which would delay the new quote.
     */
    private List<ReportFormatter> liveQuotes(int accountId, Set<Integer> instrumentIds) {
        Listing listing =
                desk().session().listing().begin(ListKind.PARTICIPANT_ORDERS).account(accountId);
        if (instrumentIds.size() == 1) {
            listing.instrument(instrumentIds.iterator().next());
        }
        RequestOutcome page = desk().ask(listing::requestPage);
        ListEndDecoder end = page.first(ListEndDecoder::new);
        return end == null || end.lastPage() == 0
                ? null
                : page.all(ExecutionReportDecoder::new).stream()
                        .filter(order -> order.flags().quote() && instrumentIds.contains(order.instrumentId()))
                        .map(order -> new ReportFormatter(desk(), order))
                        .toList();
    }

    /** A further line for a rejection that says which old quotes were cancelled; empty if none was. */
    private String cancelledQuotes(List<Answer> answers) {
        if (oldQuotes == null) {
            return "\nAny old quote that was not kept was cancelled: see 'tally order open'.";
        }
        List<String> cancelled = oldQuotes.stream()
                .filter(old -> answers.stream()
                        .noneMatch(answer -> answer.orderId == old.report().orderId()))
                .map(old -> new Sent(
                        old.instrument(),
                        old.report().side(),
                        old.report().leavesQty(),
                        old.report().price(),
                        0))
                .map(Sent::phrase)
                .toList();
        return cancelled.isEmpty() ? "" : "\nThe old quotes were cancelled: " + String.join(", ", cancelled) + ".";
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

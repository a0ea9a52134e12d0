package org.tallystick.archive.query;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.replay.MoneyText;
import org.tallystick.archive.replay.ReferenceData;
import org.tallystick.archive.replay.TermsText;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.schema.CommandView;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.Scale;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.snapshot.ConnectionRecordDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.ledger.Position;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.risk.Quotas;
import org.tallystick.engine.session.Session;

/** What an event speaks of: the message that caused it, definitions, and the state of books, orders and sessions. */
final class Situation {
    private static final WireSchema COMMANDS = WireSchema.orderEntry();
    private static final int NONE = Integer.MIN_VALUE;
    private static final String EVENT = "event";
    private static final String COMMAND = "command";

    private record Source(MessageLines lines, WireMessage message, DirectBuffer bytes) {
        long number(WireField field) {
            return field.number(bytes, MessageHeaderDecoder.ENCODED_LENGTH);
        }
    }

    private final NodeSource node;
    private final FoundEvent asked;
    private final InstrumentAmendedDecoder amendment;
    private final ExchangeEngine engine;
    private final LogEntry entry;
    private final Names names;
    private final MessageLines eventLines;
    private final CommandView command;
    final String commandLine;

    /** In force for the event. */
    final Rules rules;

    private final Map<String, Source> sources = new HashMap<>();
    private final Set<Long> orders = new LinkedHashSet<>();
    private final int sessionId;
    private final int accountId;
    private final int instrumentId;

    /** An event that was due by engine time has nothing to do with the command of its transaction. */
    Situation(RecordedTransaction transaction, StateAt state, boolean isDue) {
        node = state.past().node();
        asked = transaction.asked;
        amendment = transaction.amendment;
        engine = state.engine();
        Rules before =
                engine.hasGenesis() ? engine.venue().genesis().rules() : new Rules(MessageLimits.MIN_RULES_VERSION);
        rules = Objects.requireNonNullElse(transaction.upgradedTo, before);
        entry = state.replay().held();
        names = transaction.names;
        names.add(ReferenceData.names(engine));
        eventLines = new MessageLines(WireSchema.events(), names);

        sources.put(EVENT, new Source(eventLines, asked.message(), asked.bytes()));
        command = new CommandView(names).wrap(entry.bytes());
        commandLine = command.toString();
        if (command.refused() == RejectReason.NONE && !isDue) {
            sources.put(COMMAND, new Source(new MessageLines(COMMANDS, names), command.message(), entry.bytes()));
        }
        int named = idOf(FieldKind.SESSION);
        Integer cause = isDue ? null : asked.at().causeSessionId();
        sessionId = named == NONE && cause != null ? cause : named;
        Long obstacle = "accountId".equals(fact("event.badField")) ? asked.number("badFieldBound") : null;
        accountId = obstacle == null ? idOf(FieldKind.ACCOUNT) : obstacle.intValue();
        instrumentId = asked.instrumentId() == null
                ? idOf(FieldKind.INSTRUMENT)
                : asked.instrumentId().intValue();
        define(Map.of(
                "instrument", instrumentId,
                "account", accountId,
                "session", sessionId,
                "participant", names.session(sessionId).participantId()));
        findOrders();
    }

    /** The number of that kind which the event names, else the command; {@link #NONE} where neither does. */
    private int idOf(FieldKind kind) {
        return (int) (long) ids(EVENT, kind).stream()
                .findFirst()
                .orElse(ids(COMMAND, kind).stream().findFirst().orElse((long) NONE));
    }

    private List<Long> ids(String name, FieldKind kind) {
        Source source = sources.get(name);
        return source == null
                ? List.of()
                : source.message.flatFields().stream()
                        .filter(field -> Scale.isThere(field, WireMessage.blockLength(source.bytes, 0)))
                        .filter(field -> field.kind() == kind && !field.isAbsent(source.number(field)))
                        .map(source::number)
                        .toList();
    }

    /** Keeps the definitions of what the event speaks of, and the genesis. */
    private void define(Map<String, Integer> ids) {
        ReferenceData.of(engine, event -> {
            WireMessage message = WireSchema.events().message(event.templateId());
            String name = message.name().split("(?<=[a-z])(?=[A-Z])")[0].toLowerCase(Locale.ROOT);
            if (!ids.containsKey(name)
                    || ids.get(name) == message.field(name + "Id").number(event.buffer(), event.block())) {
                byte[] bytes = new byte[event.length()];
                event.buffer().getBytes(event.offset(), bytes);
                sources.put(name, new Source(eventLines, message, new UnsafeBuffer(bytes)));
            }
        });
    }

    /** Orders by the exchange's ids, or else the live ones that have a client order id of the command. */
    private void findOrders() {
        orders.addAll(ids(EVENT, FieldKind.ORDER));
        orders.addAll(ids(COMMAND, FieldKind.ORDER));
        List<Long> clOrdIds = ids(COMMAND, FieldKind.CL_ORD_ID);
        if (orders.isEmpty() && instrument() != null) {
            ExchangeState market = new ExchangeState(engine.venue().exchange());
            LongArrayList known = new LongArrayList();
            engine.venue().exchange().forEachOrder(instrument(), order -> {
                market.aliases(order, known);
                known.addLong(engine.orders().clOrdId(order));
                if (engine.orders().accountId(order) == accountId
                        && clOrdIds.stream().anyMatch(known::containsLong)) {
                    orders.add(engine.orders().orderId(order));
                }
            });
        }
    }

    /** The instrument that the event speaks of; null where there is none, or not yet. */
    private Instrument instrument() {
        return instrumentId == NONE
                ? null
                : engine.venue().exchange().instruments().get(instrumentId);
    }

    /** The terms of the event's instrument, with an amendment earlier in the transaction; null unless it is cleared. */
    Contract contract() {
        if (instrument() == null || instrument().cleared() == null) {
            return null;
        }
        Contract before = instrument().cleared().contract();
        return amendment != null && amendment.instrumentId() == instrumentId ? before.amended(amendment) : before;
    }

    /** As they were before the transaction. */
    SettlementTerms settlementTerms() {
        return contract() == null
                ? SettlementTerms.NONE
                : instrument().cleared().settlementTerms();
    }

    /** Of an index price; null without a basis. */
    private String anchor() {
        int basisPpm = settlementTerms().basisPpm();
        long tick = contract().units().tickSize();
        return basisPpm == ClearingTerms.ABSENT
                ? null
                : names.instrument(instrumentId)
                        .price(contract().anchor(asked.number("price") / tick, basisPpm) * tick);
    }

    String line(FoundEvent event) {
        return event.line(eventLines);
    }

    /** A fact by its name in {@code explanations.txt}; null where there is none. */
    String fact(String name) {
        int dot = name.indexOf('.');
        if (dot > 0) {
            Source source = sources.get(name.substring(0, dot));
            WireField field = source == null ? null : source.message.field(name.substring(dot + 1));
            return field == null ? null : source.lines.value(source.message, source.bytes, 0, field.name());
        }
        return switch (name) {
            case "price" -> refused("price");
            case "quantity" -> refused("orderQty");
            case "length" -> Text.of("%,d", entry.bytes().capacity());
            case "header" -> header();
            case "field" -> badField();
            case "scope" -> String.valueOf(asked.word("limitScope")).toLowerCase(Locale.ROOT);
            case "trader" -> trader();
            case "band" -> stoppingBand().band(names.instrument(instrumentId));
            case "collar" -> stoppingBand().collar(names.instrument(instrumentId));
            case "funding" -> asked.fundingPerLot(contract().units().quoteDecimals());
            case "anchor" -> anchor();
            case "anchored" -> asked.number("anchored") == null ? null : "";
            case "shares" -> shares();
            case "principal" -> principal();
            default -> throw new IllegalArgumentException("explanations.txt names the fact " + name);
        };
    }

    private StoppingBand stoppingBand() {
        return StoppingBand.of(node, asked.at(), instrument(), rules);
    }

    /** The value of the field that a refusal names, else of the usual one. Only the event tells which order of a pair. */
    private String refused(String usual) {
        String field = switch (String.valueOf(fact("event.rejectField"))) {
            case "STOP_PX" -> "stopPx";
            case "DISPLAY_QTY" -> "displayQty";
            case "MIN_QTY" -> "minQty";
            default -> usual;
        };
        String stated = fact(EVENT + '.' + field);
        return stated == null ? fact(COMMAND + '.' + field) : stated;
    }

    /** Name of the valid message that caused the event; null for none. */
    String commandName() {
        return sources.containsKey(COMMAND) ? command.message().name() : null;
    }

    private String badField() {
        String stated = fact("event.badField");
        return stated == null && command.isMessage() ? command.sender().badField() : stated;
    }

    /** Whom a limit, a block or a kill applies to. */
    private String trader() {
        Long session = asked.number("targetSessionId");
        Long account = asked.number("accountId");
        if (session != null) {
            return "the session " + names.sessionName(session.intValue());
        }
        return account == null
                ? "the participant " + fact("event.participantId")
                : "the account " + names.ownedAccount(account.intValue());
    }

    /** Null where the rules or an operator keep no reserve. */
    private String shares() {
        Quotas shares = engine.venue().exchange().quotas();
        if (!engine.venue().genesis().rules().has(Rules.Feature.SHARES) || shares.reservePercent() == 0) {
            return null;
        }
        long bound = engine.venue().genesis().maxOpenOrders();
        return Text.of(
                "The last %s%% of each capacity limit are a reserve for participants that stay within the"
                        + " guaranteed quota: beyond %,d live orders, that is %,d.",
                DecimalText.toShortString(shares.reservePercent(), FieldKind.DECIMALS),
                shares.common(bound),
                shares.guaranteed(bound));
    }

    private String header() {
        if (entry.bytes().capacity() < MessageHeaderDecoder.ENCODED_LENGTH) {
            return null;
        }
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(entry.bytes(), 0);
        return "schema " + header.schemaId() + ", " + COMMANDS.nameOf(header.templateId()) + ", version "
                + header.version() + ", fields of " + header.blockLength() + " bytes";
    }

    /** Who speaks on the connection, which only a snapshot tells. */
    private String principal() {
        ConnectionRecordDecoder connection = new ConnectionRecordDecoder();
        org.tallystick.codecs.snapshot.MessageHeaderDecoder header =
                new org.tallystick.codecs.snapshot.MessageHeaderDecoder();
        String[] found = {""};
        engine.writeSnapshot((buffer, offset, length) -> {
            if (header.wrap(buffer, offset).templateId() == ConnectionRecordDecoder.TEMPLATE_ID
                    && connection.wrapAndApplyHeader(buffer, offset, header).connectionId() == entry.connectionId()) {
                found[0] = connection.principal();
            }
        });
        return found[0].isEmpty() ? null : found[0];
    }

    /** The state of the book, the orders and the session that the event speaks of, a line each. */
    List<String> state() {
        List<String> lines = new ArrayList<>();
        Instrument instrument = instrument();
        if (instrument != null) {
            BookView book = book();
            lines.add(instrument.symbol() + " " + instrument.phase() + ", bid " + best(book, book.bids) + ", offer "
                    + best(book, book.asks));
            book.all().filter(order -> orders.contains(order.orderId())).forEach(order -> lines.add(order.toString()));
        }
        if (instrument != null && instrument.triggerPrice() != instrument.lastPrice()) {
            lines.add(instrument.symbol() + " current price "
                    + (instrument.currentPrice() == Instrument.NO_PRICE
                            ? "none"
                            : names.instrument(instrumentId).price(instrument.currentPrice()))
                    + ", in place of the last trade price");
        }
        lines.addAll(money());
        Session session = sessionId == NONE ? null : engine.venue().sessions().get(sessionId);
        if (session != null && sources.get(EVENT).message.field("connectionId") != null) {
            lines.add(Text.of(
                    "session %s %s, next command %,d, next report %,d, cancel on disconnect %s",
                    names.sessionName(sessionId),
                    session.isAttached() ? "on connection " + session.connectionId() : "not attached",
                    session.nextClientSeq(),
                    session.nextReportSeq(),
                    session.cancelOnDisconnect()));
        }
        return lines;
    }

    /** Mark and pool of the derivative, and what the accounts of the event have of it and of the event's assets. */
    private List<String> money() {
        Ledger ledger = engine.venue().exchange().clearing().ledger();
        ClearedInstrument cleared = ledger.instruments().get(instrumentId);
        MoneyText text = new MoneyText(names);
        List<String> lines = new ArrayList<>();
        boolean isDerivative = cleared != null && cleared.isDerivative();
        if (isDerivative) {
            lines.add(names.symbol(instrumentId) + " " + text.of(cleared));
        }
        Set<Integer> assets = new LinkedHashSet<>();
        assets.add(cleared == null ? instrumentId : cleared.quote().id());
        assets.add(cleared == null ? instrumentId : cleared.contract().terms().baseAssetId());
        if (asked.number("debt") != null) {
            assets.add(asked.number("assetId").intValue());
        }
        if (RejectReason.HAS_FUNDS.name().equals(asked.word("reason"))) {
            assets.addAll(ledger.assets().keySet());
        }
        Set<Long> accounts = new LinkedHashSet<>(ids(EVENT, FieldKind.ACCOUNT));
        accounts.add((long) accountId);
        for (int account :
                accounts.stream().mapToInt(Long::intValue).filter(id -> id >= 0).toArray()) {
            Position position = !isDerivative
                    ? null
                    : account == Contract.HOUSE
                            ? cleared.house()
                            : cleared.positions().get(account);
            if (position != null && !position.isFlat()) {
                lines.add(text.line(cleared, position));
            }
            assets.stream()
                    .map(ledger.assets()::get)
                    .filter(Objects::nonNull)
                    .map(asset -> asset.balances().get(account))
                    .filter(Objects::nonNull)
                    .forEach(balance -> lines.add(text.line(ledger, balance)));
        }
        return lines;
    }

    /** Of a trade with fees: its value, the rates and the fees. */
    List<String> fees() {
        if (asked.number("buyFee") == null) {
            return List.of();
        }
        Contract contract = contract();
        ExactNumber lots = new ExactNumber()
                .set(asked.number("quantity") / contract.units().lotSize());
        long ticks = asked.number("price") / contract.units().tickSize();
        return List.of(Text.of(
                        "The trade is worth %s %s. The instrument's rates are %,d ppm for the maker and %,d for the taker; a participant may have lower ones. The buy paid a fee of %s, and the sell of %s.",
                        new BigDecimal(
                                        contract.value(lots, ticks).toBigInteger(),
                                        contract.units().quoteDecimals())
                                .toPlainString(),
                        names.asset(instrumentId).text(),
                        contract.terms().makerFeePpm(),
                        contract.terms().takerFeePpm(),
                        fact("event.buyFee"),
                        fact("event.sellFee"))
                + (rules.has(Rules.Feature.ORDER_FEES)
                        ? " Fees are rounded once for each order, so its earlier fills count."
                        : ""));
    }

    private static String best(BookView book, List<BookView.Level> side) {
        if (side.isEmpty()) {
            return "none";
        }
        BookView.Level best = side.get(0);
        return book.quantity(best.quantity) + " @ " + book.price(best.price) + " in " + best.count()
                + (best.count() == 1 ? " order" : " orders");
    }

    List<String> uncrossPrices() {
        BookView book = book();
        List<String> lines = new ArrayList<>(book.uncrossPrices(
                rules.has(Rules.Feature.COLLARED_MARKET_ORDERS) ? instrument().protection() : null,
                rules.has(Rules.Feature.SINGLE_PRICE_AUCTIONS) ? asked.number("price") : null));
        if (!lines.isEmpty() && rules.has(Rules.Feature.FIRM_AUCTIONS) && book.mayHaveDropouts) {
            lines.add("These volumes count every order in full. The exchange leaves out what linked, reduce-only and"
                    + " unfunded market orders cannot trade.");
        }
        return lines;
    }

    private BookView book() {
        return new BookView(engine, instrument(), names, new TermsText(engine.orders(), names));
    }
}

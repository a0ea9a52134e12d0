package org.tallystick.terminal.reference;

import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.protection.Block;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.Owner;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.ListedBlockDecoder;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.schema.ValueRange;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.Permission;
import org.tallystick.codecs.types.Scope;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code tally participant} that set and show limits, and that block, kill and release. */
final class LimitCommands {
    private LimitCommands() {}

    private static String symbol(TerminalSession desk, Limit limit) {
        return limit.instrumentId() == Owner.NO_ID
                ? null
                : desk.directory().instrument(limit.instrumentId()).symbol();
    }

    private static JsonFields json(TerminalSession desk, OwnerNames names, Limit limit) {
        return names.json(limit.owner())
                .put("symbol", symbol(desk, limit))
                .put("limit", limit.kind())
                .put("value", Limit.decimalText(limit.value()))
                .put("permission", limit.permission())
                .put("dayStartHour", limit.dayStartHour() == Owner.NO_ID ? null : limit.dayStartHour())
                .put("used", Limit.decimalText(limit.used()))
                .put("usedBySells", Limit.decimalText(limit.usedBySells()));
    }

    static String value(Limit limit) {
        String number = Limit.decimalText(limit.value());
        if (limit.permission() != null) {
            return Phrases.word(limit.permission()) + (number == null ? "" : ", holding " + number);
        }
        return number + (limit.dayStartHour() > 0 ? " from " + LocalTime.of(limit.dayStartHour(), 0) + " UTC" : "");
    }

    /** Null for a limit that nothing uses up. */
    static String use(Limit limit) {
        String used = Limit.decimalText(limit.used());
        String sells = Limit.decimalText(limit.usedBySells());
        return sells == null ? used : used + " buy, " + sells + " sell";
    }

    private static JsonFields json(OwnerNames names, Block block) {
        return names.json(block.owner()).put("status", block.status());
    }

    @Command(
            name = "limit",
            description = {
                "Sets or removes a limit of a participant, account or session.",
                "It applies to the next order, and touches no live one."
            },
            footer = {
                "  tally participant limit ALICE order-value 50000",
                "  tally participant limit ALICE open-orders 200 --account hedge",
                "  tally participant limit ALICE message-rate 100 --session algo-1",
                "  tally participant limit ALICE short-sales marked --symbol ABC --holding 500",
                "  tally participant limit ALICE position 500 --symbol BTC-PERP",
                "  tally participant limit ALICE market forbidden --symbol XYZ",
                "  tally participant limit ALICE order-value off"
            })
    static final class SetLimit extends DeskCommand {
        private static final String OFF = "off";

        @Parameters(index = "0", paramLabel = "PARTICIPANT", description = "Whose limit it is.")
        private String participant;

        @Parameters(
                index = "1",
                paramLabel = "LIMIT",
                description =
                        "order-quantity, order-value, open-orders, open-quantity, open-value, day-quantity, day-value, position (in one derivative), message-rate (a second), market or short-sales.")
        private String kindText;

        @Parameters(
                index = "2",
                paramLabel = "VALUE",
                description =
                        "A number; for market, allowed or forbidden; for short-sales, also marked. 'off' removes the limit.")
        private String value;

        @Mixin
        private OwnerNames.Part part;

        @Option(
                names = "--symbol",
                paramLabel = "SYMBOL",
                description = "Only this instrument, where it replaces the limit for all.")
        private String symbol;

        @Option(
                names = "--holding",
                paramLabel = "QUANTITY",
                description = "For short-sales with --symbol: what the owner has now, and may sell without"
                        + " marking the sale short.")
        private String holding;

        @Option(
                names = "--day-start-hour",
                paramLabel = "HOUR",
                description = "For day-quantity and day-value: the hour in UTC at which a day begins; at first 0.")
        private String dayStartHour;

        @Override
        protected ShardScope scope() {
            return ShardScope.ofSymbolOr(symbol, part.scope());
        }

        @Override
        protected int run() {
            LimitKind kind = Wording.value(LimitKind.class, "limit", kindText);
            part.check();
            OperatorRequest request = request(kind);
            Owner owner = part.of(directory(), directory().participant(participant));
            check(
                    kind != LimitKind.POSITION || owner.scope() != Scope.SESSION,
                    "A session has no position: limit the participant, or an --account");
            int instrumentId = symbol == null
                    ? Owner.NO_ID
                    : directory().instrument(symbol).id();
            if (kind == LimitKind.POSITION) {
                new SafeguardRequests(desk(), directory().instrument(instrumentId)).derivative();
            }
            Supplier<Optional<Limit>> present = () -> desk()
                    .list(
                            ListKind.LIMITS,
                            ListedLimitDecoder::new,
                            Limit::of,
                            each -> each.owner().equals(owner)
                                    && each.instrumentId() == instrumentId
                                    && each.kind() == kind)
                    .stream()
                    .findFirst();
            Optional<Limit> before = present.get();
            request.of(owner, participant)
                    .set("instrumentId", symbol)
                    .send(desk(), "The limits of " + participant + " are unchanged.");
            Optional<Limit> now = present.get();
            OwnerNames names = new OwnerNames(desk());
            if (isJson()) {
                return print(json(
                        desk(),
                        names,
                        now.orElse(new Limit(
                                owner,
                                instrumentId,
                                kind,
                                ExchangeCommands.ABSENT,
                                null,
                                Owner.NO_ID,
                                ExchangeCommands.ABSENT,
                                ExchangeCommands.ABSENT))));
            }
            return print(names.text(owner) + ": " + Phrases.word(kind) + (symbol == null ? " " : " in " + symbol + " ")
                    + now.map(LimitCommands::value).orElse(OFF)
                    + ", was " + before.map(LimitCommands::value).orElse(OFF)
                    + now.map(LimitCommands::use).map(used -> "; used: " + used).orElse(""));
        }

        private OperatorRequest request(LimitKind kind) {
            boolean isOff = OFF.equalsIgnoreCase(value);
            check(
                    holding == null || kind == LimitKind.SHORT_SALES && symbol != null && !isOff,
                    "--holding needs the limit short-sales and --symbol");
            check(
                    dayStartHour == null || kind == LimitKind.DAY_QUANTITY || kind == LimitKind.DAY_VALUE,
                    "--day-start-hour needs the limit day-quantity or day-value");
            check(
                    kind != LimitKind.POSITION || symbol != null,
                    "The limit position needs --symbol, a future or a perpetual");
            OperatorRequest request = new OperatorRequest("LimitRequest")
                    .set("limitKind", kind.name())
                    .set("dayStartHour", dayStartHour);
            if (isOff) {
                return request;
            }
            if (kind == LimitKind.MARKET || kind == LimitKind.SHORT_SALES) {
                List<String> words = kind == LimitKind.MARKET
                        ? List.of("allowed", "forbidden", OFF)
                        : List.of("allowed", "marked", "forbidden", OFF);
                String permission = Wording.valueName(words, "value of " + Phrases.word(kind), value);
                check(
                        symbol != null || !Permission.MARKED.name().equals(permission),
                        "short-sales marked needs --symbol");
                check(
                        holding == null || !Permission.ALLOWED.name().equals(permission),
                        "--holding needs marked or forbidden");
                return request.set("permission", permission).set("limitValue", holding);
            }
            if (kind == LimitKind.OPEN_ORDERS || kind == LimitKind.MESSAGE_RATE) {
                check(
                        value.matches("\\d+"),
                        "'" + value + "' is not a value of " + Phrases.word(kind)
                                + ": expected a whole number, or off");
            }
            if (kind == LimitKind.MESSAGE_RATE) {
                Amounts.whole("message-rate", value, new ValueRange(0, MessageLimits.MAX_MESSAGE_RATE));
            }
            return request.set("limitValue", value);
        }
    }

    @Command(
            name = "limits",
            description = {"Lists limits with their use, and who is blocked.", "A trader sees only its own."},
            footer = {"  tally participant limits", "  tally participant limits ALICE"})
    static final class ListLimits extends DeskCommand {
        @Parameters(arity = "0..1", paramLabel = "PARTICIPANT", description = "Default: all whom you may see.")
        private String participant;

        @Override
        protected ShardScope scope() {
            return ShardScope.LIST;
        }

        @Override
        protected int run() {
            int id = participant == null
                    ? Owner.NO_ID
                    : directory().participant(participant).id();
            Predicate<Owner> isWanted = owner -> participant == null || owner.participantId() == id;
            List<Limit> limits = desk().list(
                            ListKind.LIMITS, ListedLimitDecoder::new, Limit::of, each -> isWanted.test(each.owner()));
            List<Block> blocks = desk().list(
                            ListKind.BLOCKS, ListedBlockDecoder::new, Block::of, each -> isWanted.test(each.owner()));
            OwnerNames names = new OwnerNames(desk());
            if (isJson()) {
                return print(new JsonFields()
                        .each("limits", limits, each -> json(desk(), names, each))
                        .each("blocks", blocks, each -> json(names, each)));
            }
            TextTable table = new TextTable("owner", "symbol", "limit", "value", "used");
            limits.forEach(each -> table.row(
                    names.text(each.owner()),
                    Objects.requireNonNullElse(symbol(desk(), each), "all"),
                    Phrases.word(each.kind()),
                    value(each),
                    Objects.requireNonNullElse(use(each), "-")));
            print(table, "no limits", "owner", "symbol", "limit");
            blocks.forEach(each -> print(names.text(each.owner()) + " is " + Phrases.word(each.status())));
            return ExitCodes.DONE;
        }
    }

    /** A command that changes whether an owner may enter orders. */
    abstract static class OfStatus extends DeskCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "PARTICIPANT",
                description = "Default: yourself, unless you are an operator.")
        private String participant;

        @Mixin
        private OwnerNames.Part part;

        @Override
        protected ShardScope scope() {
            return part.scope();
        }

        /** Sends the request, and prints the owner's status and the other blocks of its participant, which are independent. */
        final int send(String message) {
            part.check();
            check(
                    participant != null || !directory().self().has(NameDirectory.Role.OPERATOR),
                    "An operator must name the participant");
            NameDirectory.Participant firm =
                    participant == null ? directory().self() : directory().participant(participant);
            Owner owner = part.of(directory(), firm);
            new OperatorRequest(message).of(owner, firm.name()).send(desk(), "Nothing was changed.");

            List<Block> others = new ArrayList<>(desk().list(
                            ListKind.BLOCKS,
                            ListedBlockDecoder::new,
                            Block::of,
                            each -> each.owner().participantId() == firm.id()));
            Block own = others.stream()
                    .filter(each -> each.owner().equals(owner))
                    .findFirst()
                    .orElse(new Block(owner, TraderStatus.ACTIVE));
            others.remove(own);
            OwnerNames names = new OwnerNames(desk());
            if (isJson()) {
                return print(json(names, own).each("otherBlocks", others, each -> json(names, each)));
            }
            print(names.text(owner)
                    + switch (own.status()) {
                        case BLOCKED -> " is blocked: new orders are rejected, and live ones stay";
                        case KILLED -> " is killed: new orders are rejected, and live ones are cancelled";
                        default -> " is released";
                    });
            others.forEach(each -> print(names.text(each.owner()) + " is still " + Phrases.word(each.status())));
            return ExitCodes.DONE;
        }
    }

    @Command(
            name = "block",
            description = {
                "Rejects new orders of a participant, account or session.",
                "Live orders stay and can trade. Only an operator can release it."
            },
            footer = {"  tally participant block ALICE", "  tally participant block ALICE --account hedge"})
    static final class BlockOwner extends OfStatus {
        @Override
        protected int run() {
            return send("BlockRequest");
        }
    }

    @Command(
            name = "kill",
            description = {
                "Blocks a participant, account or session, and cancels its orders.",
                "A participant may kill itself. Only an operator can release it."
            },
            footer = {"  tally participant kill ALICE", "  tally participant kill --as ALICE --session algo-1"})
    static final class Kill extends OfStatus {
        @Override
        protected int run() {
            return send("KillRequest");
        }
    }

    @Command(
            name = "release",
            description = {
                "Ends a block or a kill.",
                "It is for operators. A participant, its accounts and its sessions are each released on their own."
            },
            footer = "  tally participant release ALICE")
    static final class Release extends OfStatus {
        @Override
        protected int run() {
            return send("ReleaseRequest");
        }
    }
}

package org.tallystick.terminal.desk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.protection.Block;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.Protection;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedAssetDecoder;
import org.tallystick.codecs.entry.ListedBlockDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.entry.ListedProtectionDecoder;
import org.tallystick.codecs.entry.ListedSessionStateDecoder;
import org.tallystick.codecs.entry.ListedStepDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;

/** Instruments, participants and accounts by their names. Lists are asked for anew; single entries are remembered. */
public final class DeskDirectory {
    /** The roles of a participant, in the order of the bits of the schema's {@code Roles}. */
    public enum FirmRole {
        TRADER,
        GATEWAY,
        CONSUMER,
        AUDITOR,
        OPERATOR
    }

    /** A participant, with the ids of those for whom it may open sessions. */
    public record Firm(int id, String name, int roles, List<Integer> represented) {
        public Firm(int id, String name, int roles) {
            this(id, name, roles, List.of());
        }

        static Firm of(ListedParticipantDecoder listed) {
            Firm firm = new Firm(
                    listed.participantId(), listed.name(), listed.roles().getRaw(), new ArrayList<>());
            listed.represents().forEach(each -> firm.represented.add(each.participantId()));
            return firm;
        }

        public boolean has(FirmRole role) {
            return (roles & 1 << role.ordinal()) != 0;
        }

        public List<String> roleNames() {
            return Arrays.stream(FirmRole.values())
                    .filter(this::has)
                    .map(Wording::word)
                    .toList();
        }
    }

    /** An account; its name is empty if it is anonymous. */
    public record FirmAccount(int id, int participantId, String name) {
        /** As it is shown and typed. */
        public String label() {
            return name.isEmpty() ? ANONYMOUS : name;
        }
    }

    /** Stands for the account without a name. */
    public static final String ANONYMOUS = "-";

    /** Anonymous accounts of shards have their numbers from here downwards; it is the default bound. */
    private static final int HIGHEST_ANONYMOUS = 10_000;

    private final TerminalSession desk;
    private final Map<Integer, Tradable> instruments = new HashMap<>();
    private final Map<Integer, FirmAccount> accounts = new HashMap<>();
    private final Map<Integer, ClearedInstrument> cleared = new HashMap<>();
    private Firm self;

    DeskDirectory(TerminalSession desk) {
        this.desk = desk;
    }

    /** The entries of a page of a list. */
    static List<?> entries(ListKind kind, RequestOutcome page) {
        return switch (kind) {
            case INSTRUMENTS ->
                page.all(ListedInstrumentDecoder::new).stream()
                        .map(each -> Tradable.of(each, ""))
                        .toList();
            case PARTICIPANTS ->
                page.all(ListedParticipantDecoder::new).stream().map(Firm::of).toList();
            case ACCOUNTS ->
                page.all(ListedAccountDecoder::new).stream()
                        .map(each -> new FirmAccount(each.accountId(), each.participantId(), each.name()))
                        .toList();
            case SESSIONS -> page.all(ListedSessionStateDecoder::new);
            case LIMITS ->
                page.all(ListedLimitDecoder::new).stream().map(Limit::of).toList();
            case BLOCKS ->
                page.all(ListedBlockDecoder::new).stream().map(Block::of).toList();
            case PROTECTIONS ->
                page.all(ListedProtectionDecoder::new).stream()
                        .map(Protection::of)
                        .toList();
            case SCHEDULE ->
                page.all(ListedStepDecoder::new).stream().map(ScheduledStep::of).toList();
            case ASSETS ->
                page.all(ListedAssetDecoder::new).stream()
                        .map(each -> new Asset(each.assetId(), each.symbol(), each.decimals()))
                        .toList();
            case ALERTS -> page.all(AlertReportDecoder::new);
            default -> page.all(ExecutionReportDecoder::new);
        };
    }

    /** By symbol, with their present phases. */
    public List<Tradable> instruments() {
        List<Tradable> all = desk.list(ListKind.INSTRUMENTS, Tradable.class);
        all.forEach(each -> instruments.put(each.id(), each));
        return all.stream().sorted(Comparator.comparing(Tradable::symbol)).toList();
    }

    public Tradable instrument(String symbol) {
        return named(instruments(), Tradable::symbol, symbol, "instrument", RejectReason.UNKNOWN_INSTRUMENT);
    }

    /** A refused order may name an instrument that does not exist: that one has its number and no decimals. */
    public Tradable instrument(int id) {
        if (!instruments.containsKey(id)) {
            instruments();
        }
        return instruments.getOrDefault(id, undefined(id));
    }

    /** By symbol; none under older rules. */
    public List<Asset> assets() {
        return desk.hasClearing()
                ? desk.list(ListKind.ASSETS, Asset.class).stream()
                        .sorted(Comparator.comparing(Asset::symbol))
                        .toList()
                : List.of();
    }

    public Asset asset(String symbol) {
        return named(assets(), Asset::symbol, symbol, "asset", RejectReason.UNKNOWN_ASSET);
    }

    /** The instruments whose trades move money, by id, with their present marks. */
    public Map<Integer, ClearedInstrument> cleared() {
        if (desk.hasClearing()) {
            desk.ledger(LedgerListing::ofDefinitions).instruments().forEach(each -> cleared.put(each.id(), each));
        }
        return Map.copyOf(cleared);
    }

    /** For the kind, assets and units of an instrument. Its prices, margins and safeguards may be old. Null where it is not cleared. */
    public ClearedInstrument cleared(int instrumentId) {
        return cleared.containsKey(instrumentId)
                ? cleared.get(instrumentId)
                : cleared().get(instrumentId);
    }

    /** Takes the names in a drop copy's report from its feed, so that nobody waits for a leader to tell it. */
    public void learn(MarketFeed feed, int instrumentId, int accountId) {
        Names names = feed.names();
        learn(feed, instrumentId);
        if (feed.hasWholeMarket() || names.account(accountId) != Name.UNKNOWN) {
            accounts.put(
                    accountId,
                    new FirmAccount(accountId, names.account(accountId).participantId(), names.accountName(accountId)));
        }
    }

    /** The same for an instrument alone. A refused order may have the id of an asset, or of nothing. */
    public void learn(MarketFeed feed, int instrumentId) {
        if (feed.names().instrument(instrumentId) != Name.UNKNOWN
                && !feed.names().isAsset(instrumentId)) {
            instruments.computeIfAbsent(
                    instrumentId, id -> ListsFromEvents.instrument(feed.market().book(id)));
            cleared.computeIfAbsent(instrumentId, feed.ledger()::instrument);
        }
    }

    private static Tradable undefined(int id) {
        return new Tradable(
                id,
                "instrument:" + id,
                "",
                InstrumentKind.SPOT,
                0,
                0,
                0,
                0,
                0,
                0,
                TradingPhase.CLOSED,
                ExchangeCommands.ABSENT);
    }

    public List<Firm> participants() {
        return desk.list(ListKind.PARTICIPANTS, Firm.class);
    }

    public Firm participant(String name) {
        return named(participants(), Firm::name, name, "participant", RejectReason.UNKNOWN_PARTICIPANT);
    }

    public Firm self() {
        if (self == null) {
            self = participant(desk.participant());
        }
        return self;
    }

    /** All that the participant may see. */
    public List<FirmAccount> accounts() {
        List<FirmAccount> all = desk.list(ListKind.ACCOUNTS, FirmAccount.class);
        all.forEach(each -> accounts.put(each.id, each));
        return all;
    }

    /** The participant's own, its default first: the one with the lowest number. */
    public List<FirmAccount> ownAccounts() {
        int own = self().id;
        return accounts().stream()
                .filter(account -> account.participantId == own)
                .sorted(Comparator.comparingInt(FirmAccount::id))
                .toList();
    }

    public FirmAccount account(int id) {
        if (!accounts.containsKey(id)) {
            accounts();
        }
        return accounts.getOrDefault(id, new FirmAccount(id, 0, "account:" + id));
    }

    /** All that the participant may see, by OWNER/NAME. */
    public Map<String, FirmAccount> accountsByOwner() {
        Map<Integer, String> owners = participants().stream().collect(Collectors.toMap(Firm::id, Firm::name));
        Map<String, FirmAccount> all = new TreeMap<>();
        accounts().forEach(each -> all.put(owners.get(each.participantId) + '/' + each.label(), each));
        return all;
    }

    /** An account of any participant, by OWNER/NAME or by a name that no other has. */
    public FirmAccount anyAccount(String name) {
        Map<String, FirmAccount> all = accountsByOwner();
        List<String> found = all.containsKey(name)
                ? List.of(name)
                : all.keySet().stream()
                        .filter(key -> all.get(key).label().equals(name))
                        .toList();
        if (found.isEmpty()) {
            throw CommandFailure.unknown(RejectReason.UNKNOWN_ACCOUNT, "account", name, all.keySet());
        }
        if (found.size() > 1) {
            throw new IllegalArgumentException(
                    "Several accounts are called " + name + ". Say whose, as in " + found.get(0));
        }
        return all.get(found.get(0));
    }

    /** An account of a participant, by NAME or OWNER/NAME. */
    public FirmAccount account(Firm owner, String name) {
        List<FirmAccount> all = accounts().stream()
                .filter(each -> each.participantId == owner.id)
                .toList();
        String prefix = owner.name + '/';
        boolean hasOwner = name.startsWith(prefix)
                && all.stream().noneMatch(each -> each.label().equals(name));
        return named(
                all,
                FirmAccount::label,
                hasOwner ? name.substring(prefix.length()) : name,
                "account",
                RejectReason.UNKNOWN_ACCOUNT);
    }

    /** A session of a participant, by its name or its number. A name comes first, because it may consist of digits. */
    public ListedSessionStateDecoder session(Firm owner, String name) {
        List<ListedSessionStateDecoder> all =
                desk.list(ListKind.SESSIONS, ListedSessionStateDecoder.class, each -> each.participantId() == owner.id);
        return Stream.concat(
                        all.stream().filter(each -> each.name().equals(name)),
                        all.stream()
                                .filter(each ->
                                        Integer.toString(each.targetSessionId()).equals(name)))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        RejectReason.UNKNOWN_SESSION,
                        owner.name + " has no session '" + name + "'. See 'tally participant sessions " + owner.name
                                + "'."));
    }

    /** An own account; for null the default one. An operator without any gets the anonymous one. */
    public FirmAccount ownAccount(String name) {
        List<FirmAccount> own = ownAccounts();
        if (name != null) {
            return named(own, FirmAccount::label, name, "account", RejectReason.UNKNOWN_ACCOUNT);
        }
        if (!own.isEmpty()) {
            return own.get(0);
        }
        if (!self().has(FirmRole.OPERATOR)) {
            throw new CommandFailure(
                    RejectReason.UNKNOWN_ACCOUNT,
                    self.name + " has no account. An operator adds one:\n  tally account add main --participant "
                            + self.name);
        }
        addAccount(self, "");
        return ownAccounts().get(0);
    }

    /** Returns its number, or 0 where it exists. */
    public int addAccount(Firm owner, String name) {
        return add(
                "account",
                this::accounts,
                FirmAccount::id,
                each -> each.participantId == owner.id && each.name.equals(name),
                wantedId(owner, name),
                id -> desk.session().defineAccount(id, owner.id, name));
    }

    /**
     * The number that a new account should have, or 0. An operator's first order on a shard makes the anonymous one, and must not
     * need the other shards. So its number follows from its owner's, far from those of named accounts.
     */
    public int wantedId(Firm owner, String name) {
        return name.isEmpty() && desk.shard() != ExchangeEndpoint.ANY_SHARD
                ? Math.max(0, Math.min(desk.maxAccounts(), HIGHEST_ANONYMOUS) + 1 - owner.id)
                : 0;
    }

    /** Returns its number, which no asset has, or 0 where an instrument or an asset has the symbol. It prefers the wanted one. */
    public int addInstrument(String symbol, int wanted, IntToLongFunction define) {
        return add(
                "instrument",
                () -> Stream.concat(
                                instruments().stream().map(each -> Map.entry(each.id(), each.symbol())),
                                assets().stream().map(each -> Map.entry(each.id(), each.symbol())))
                        .toList(),
                Map.Entry::getKey,
                each -> each.getValue().equals(symbol),
                wanted <= desk.maxInstruments() ? wanted : 0,
                define);
    }

    /**
     * Defines something under the lowest free number, and again if another terminal takes that number first. Returns the
     * number, or 0 where the name is taken.
     */
    public <T> int add(
            String what,
            Supplier<List<T>> list,
            ToIntFunction<T> idOf,
            Predicate<T> hasName,
            IntToLongFunction define) {
        return add(what, list, idOf, hasName, 0, define);
    }

    private <T> int add(
            String what,
            Supplier<List<T>> list,
            ToIntFunction<T> idOf,
            Predicate<T> hasName,
            int wanted,
            IntToLongFunction define) {
        int tried = 0;
        while (true) {
            List<T> all = list.get();
            if (all.stream().anyMatch(hasName)) {
                return 0;
            }
            BitSet taken = new BitSet();
            all.forEach(each -> taken.set(idOf.applyAsInt(each)));
            int id = wanted > 0 && !taken.get(wanted) ? wanted : taken.nextClearBit(1);
            ReasonFacts facts = desk.facts().with("event.entityId", id);
            RequestOutcome answer = desk.request(() -> define.applyAsLong(id), () -> what + " list");
            if (id == tried || answer.reason() != RejectReason.DUPLICATE_ID) {
                facts.with("field", answer.badField())
                        .check(answer, "CommandRejected", "The " + what + " was not added.");
                return id;
            }
            tried = id;
        }
    }

    private static <T> T named(List<T> all, Function<T, String> nameOf, String name, String what, RejectReason reason) {
        return all.stream()
                .filter(each -> nameOf.apply(each).equals(name))
                .findFirst()
                .orElseThrow(() -> CommandFailure.unknown(
                        reason, what, name, all.stream().map(nameOf).toList()));
    }
}

package org.tallystick.terminal.desk;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.NameDirectory.Account;
import org.tallystick.client.trading.NameDirectory.Participant;
import org.tallystick.client.trading.NameDirectory.Role;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.ListedSessionStateDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;

/** The terminal's use of a {@link NameDirectory}: a name reads its list again, and an unknown one ends the command. */
public final class DeskDirectory {
    /** Anonymous accounts of shards have their numbers from here downwards; it is the default bound. */
    private static final int HIGHEST_ANONYMOUS = 10_000;

    private final TerminalSession desk;
    private final NameDirectory names = new NameDirectory();
    private final Map<Integer, ClearedInstrument> cleared = new HashMap<>();
    private Participant self;

    DeskDirectory(TerminalSession desk) {
        this.desk = desk;
    }

    /** The directory, after these lists were read again. */
    public NameDirectory read(ListKind... kinds) {
        desk.read(names, kinds);
        return names;
    }

    /** By symbol, with their present phases. */
    public List<Tradable> instruments() {
        return read(ListKind.INSTRUMENTS).instruments().all().stream().sorted(Comparator.comparing(Tradable::symbol)).toList();
    }

    public Tradable instrument(String symbol) {
        return named(instruments(), Tradable::symbol, symbol, "instrument", RejectReason.UNKNOWN_INSTRUMENT);
    }

    /** A refused order may name an instrument that does not exist: that one has its number and no decimals. */
    public Tradable instrument(int id) {
        if (names.instruments().get(id) == null) {
            instruments();
        }
        return Objects.requireNonNullElse(names.instruments().get(id), undefined(id));
    }

    /** By symbol; none under older rules. */
    public List<Asset> assets() {
        return read(ListKind.ASSETS).assets().all().stream().sorted(Comparator.comparing(Asset::symbol)).toList();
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
        Name account = feed.names().account(accountId);
        learn(feed, instrumentId);
        if (feed.hasWholeMarket() || account != Name.UNKNOWN) {
            names.put(new Account(accountId, account.participantId(), feed.names().accountName(accountId)));
        }
    }

    /** The same for an instrument alone. A refused order may have the id of an asset, or of nothing. */
    public void learn(MarketFeed feed, int instrumentId) {
        if (feed.names().instrument(instrumentId) != Name.UNKNOWN
                && !feed.names().isAsset(instrumentId)) {
            names.instruments().put(ListsFromEvents.instrument(feed.market().book(instrumentId)));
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

    public List<Participant> participants() {
        return read(ListKind.PARTICIPANTS).participants().all();
    }

    public Participant participant(String name) {
        return named(participants(), Participant::name, name, "participant", RejectReason.UNKNOWN_PARTICIPANT);
    }

    public Participant self() {
        if (self == null) {
            self = participant(desk.participant());
        }
        return self;
    }

    /** All that the participant may see. */
    public List<Account> accounts() {
        return read(ListKind.ACCOUNTS).accounts();
    }

    /** The participant's own, its default first: the one with the lowest number. */
    public List<Account> ownAccounts() {
        int own = self().id();
        return accounts().stream()
                .filter(account -> account.participantId() == own)
                .sorted(Comparator.comparingInt(Account::id))
                .toList();
    }

    public Account account(int id) {
        if (names.account(id) == null) {
            accounts();
        }
        return Objects.requireNonNullElse(names.account(id), new Account(id, 0, "account:" + id));
    }

    /** All that the participant may see, by OWNER/NAME. */
    public Map<String, Account> accountsByOwner() {
        return read(ListKind.ACCOUNTS, ListKind.PARTICIPANTS).accountsByOwner();
    }

    /** An account of any participant, by OWNER/NAME or by a name that no other has. */
    public Account anyAccount(String name) {
        Map<String, Account> all = accountsByOwner();
        boolean isLabel = all.values().stream().anyMatch(each -> each.label().equals(name));
        Predicate<Account> isMeant = each -> isLabel
                ? each.label().equals(name)
                : NameDirectory.isName(name, names.participantName(each.participantId()), each.name());
        List<String> found = all.containsKey(name)
                ? List.of(name)
                : all.keySet().stream().filter(key -> isMeant.test(all.get(key))).toList();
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
    public Account account(Participant owner, String name) {
        List<Account> all = accounts().stream()
                .filter(each -> each.participantId() == owner.id())
                .toList();
        String prefix = owner.name() + '/';
        boolean hasOwner = name.startsWith(prefix)
                && all.stream().noneMatch(each -> each.label().equals(name));
        return named(
                all,
                Account::label,
                hasOwner ? name.substring(prefix.length()) : name,
                "account",
                RejectReason.UNKNOWN_ACCOUNT);
    }

    /** A session of a participant, by its name or its number. A name comes first, because it may consist of digits. */
    public ListedSessionStateDecoder session(Participant owner, String name) {
        List<ListedSessionStateDecoder> all =
                desk.list(ListKind.SESSIONS, ListedSessionStateDecoder::new, each -> each.participantId() == owner.id());
        return Stream.concat(
                        all.stream().filter(each -> each.name().equals(name)),
                        all.stream()
                                .filter(each ->
                                        Integer.toString(each.targetSessionId()).equals(name)))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        RejectReason.UNKNOWN_SESSION,
                        owner.name() + " has no session '" + name + "'. See 'tally participant sessions " + owner.name()
                                + "'."));
    }

    /** An own account; for null the default one. An operator without any gets the anonymous one. */
    public Account ownAccount(String name) {
        List<Account> own = ownAccounts();
        if (name != null) {
            return named(own, Account::label, name, "account", RejectReason.UNKNOWN_ACCOUNT);
        }
        if (!own.isEmpty()) {
            return own.get(0);
        }
        if (!self().has(Role.OPERATOR)) {
            throw new CommandFailure(
                    RejectReason.UNKNOWN_ACCOUNT,
                    self.name() + " has no account. An operator adds one:\n  tally account add main --participant "
                            + self.name());
        }
        addAccount(self, "");
        return ownAccounts().get(0);
    }

    /** Returns its number, or 0 where it exists. */
    public int addAccount(Participant owner, String name) {
        return add(
                "account",
                this::accounts,
                Account::id,
                each -> each.participantId() == owner.id() && each.name().equals(name),
                wantedId(owner, name),
                id -> desk.session().defineAccount(id, owner.id(), name));
    }

    /**
     * The number that a new account should have, or 0. An operator's first order on a shard makes the anonymous one, and must not
     * need the other shards. So its number follows from its owner's, far from those of named accounts.
     */
    public int wantedId(Participant owner, String name) {
        return name.isEmpty() && desk.shard() != ExchangeEndpoint.ANY_SHARD
                ? Math.max(0, Math.min(desk.maxAccounts(), HIGHEST_ANONYMOUS) + 1 - owner.id())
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

package org.tallystick.terminal.desk;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.admin.Definition;
import org.tallystick.admin.ShardRules;
import org.tallystick.base.Phrases;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.NameDirectory.Account;
import org.tallystick.client.trading.NameDirectory.Participant;
import org.tallystick.client.trading.NameDirectory.Role;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.ListedSessionStateDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;

/** The terminal's use of a {@link NameDirectory}: a name reads its list again, and an unknown one ends the command. */
public final class DeskDirectory {
    private final TerminalSession desk;
    private final NameDirectory names = new NameDirectory();
    private final Map<Integer, ClearedInstrument> cleared = new HashMap<>();

    /** Those that commands have named. The reports of a delisting arrive when no list has the instrument any more. */
    private final Map<Integer, Tradable> used = new HashMap<>();

    private final Map<String, Integer> usedIds = new HashMap<>();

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
        return read(ListKind.INSTRUMENTS).instruments().all().stream()
                .sorted(Comparator.comparing(Tradable::symbol))
                .toList();
    }

    public Tradable instrument(String symbol) {
        Tradable found = named(instruments(), Tradable::symbol, symbol, "instrument", RejectReason.UNKNOWN_INSTRUMENT);
        usedIds.put(symbol, found.id());
        used.put(found.id(), found);
        return found;
    }

    /** The id that a symbol had when a command of this process last found it, or 0. It may have been renamed since. */
    public int lastIdOf(String symbol) {
        return usedIds.getOrDefault(symbol, 0);
    }

    /** A refused order may name an instrument that does not exist: that one has its number and no decimals. */
    public Tradable instrument(int id) {
        if (names.instruments().get(id) == null) {
            instruments();
        }
        return Objects.requireNonNullElse(
                names.instruments().get(id), used.getOrDefault(id, Tradable.named(id, "instrument:" + id)));
    }

    static Tradable tradable(ReplicaBook book) {
        return new Tradable(
                book.instrumentId(),
                book.symbol(),
                book.description(),
                book.kind(),
                book.priceDecimals(),
                book.qtyDecimals(),
                book.tickSize(),
                book.lotSize(),
                book.minQty(),
                book.maxQty(),
                book.phase(),
                book.lastPrice());
    }

    /** By symbol. */
    public List<Asset> assets() {
        return read(ListKind.ASSETS).assets().all().stream()
                .sorted(Comparator.comparing(Asset::symbol))
                .toList();
    }

    public Asset asset(String symbol) {
        return named(assets(), Asset::symbol, symbol, "asset", RejectReason.UNKNOWN_ASSET);
    }

    /** The instruments whose trades move money, by id, with their present marks. */
    public Map<Integer, ClearedInstrument> cleared() {
        cleared.clear();
        desk.ledger(LedgerListing::ofDefinitions).instruments().forEach(each -> cleared.put(each.id(), each));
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
            names.put(
                    new Account(accountId, account.participantId(), feed.names().accountName(accountId)));
        }
    }

    /** The same for an instrument alone. A refused order may have the id of an asset, or of nothing. */
    public void learn(MarketFeed feed, int instrumentId) {
        if (feed.names().instrument(instrumentId) != Name.UNKNOWN
                && !feed.names().isAsset(instrumentId)) {
            names.instruments().put(tradable(feed.market().book(instrumentId)));
            cleared.compute(instrumentId, (id, old) -> feed.ledger().instrument(id));
        }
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
                : all.keySet().stream()
                        .filter(key -> isMeant.test(all.get(key)))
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
        List<ListedSessionStateDecoder> all = desk.list(
                ListKind.SESSIONS, ListedSessionStateDecoder::new, each -> each.participantId() == owner.id());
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
        addAccount(null, self, "");
        return ownAccounts().get(0);
    }

    /** As {@link #add}. */
    public ShardRules.Defined addAccount(ShardRules rules, Participant owner, String name) {
        int maxAccounts = desk.shard() == ExchangeEndpoint.ANY_SHARD ? 0 : names.maxAccounts();
        return add(
                rules,
                Definition.account(owner, name, maxAccounts),
                id -> desk.session().defineAccount(id, owner.id(), name));
    }

    /** Whether this cluster has a definition's name. */
    public boolean has(Definition wanted) {
        return new ShardRules(Map.of(desk.shard(), read(wanted.kind().lists())), Set.of(), null)
                .has(desk.shard(), wanted);
    }

    /** Defines something unless this cluster has its name. With null for the rules, no other shard is considered. */
    public ShardRules.Defined add(ShardRules rules, Definition wanted, IntToLongFunction define) {
        Supplier<NameDirectory> lists = () -> read(wanted.kind().lists());
        ShardRules used = rules == null ? new ShardRules(Map.of(desk.shard(), lists.get()), Set.of(), null) : rules;
        if (rules == null && used.has(desk.shard(), wanted)) {
            return new ShardRules.Defined(0, null);
        }
        String what = Phrases.word(wanted.kind());
        Supplier<String> findOut = () -> rules == null ? what + " list" : "shards check";
        ReasonFacts facts = desk.facts();
        ShardRules.Defined added =
                used.define(desk.shard(), wanted, id -> desk.request(() -> define.applyAsLong(id), findOut), lists);
        if (added.isNew()) {
            facts.with("event.entityId", added.id())
                    .with("field", added.outcome().badField())
                    .check(added.outcome(), "CommandRejected", "The " + what + " was not added.");
        }
        return added;
    }

    private static <T> T named(List<T> all, Function<T, String> nameOf, String name, String what, RejectReason reason) {
        return all.stream()
                .filter(each -> nameOf.apply(each).equals(name))
                .findFirst()
                .orElseThrow(() -> CommandFailure.unknown(
                        reason, what, name, all.stream().map(nameOf).toList()));
    }
}

package org.tallystick.client.trading;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.base.Phrases;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedAssetDecoder;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.entry.ListedDirectoryDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.types.ListKind;

/**
 * A cache of one cluster's instruments, assets, participants and accounts, by id and by name. {@link #read} fills the
 * cache. Not thread-safe.
 */
public final class NameDirectory {
    /** The label that users write for an anonymous account, whose name is empty. */
    public static final String ANONYMOUS = "-";

    private final NameIndex<Tradable> instruments = new NameIndex<>(Tradable::id, Tradable::symbol);
    private final NameIndex<Asset> assets = new NameIndex<>(Asset::id, Asset::symbol);
    private final NameIndex<Participant> participants = new NameIndex<>(Participant::id, Participant::name);
    private final NameIndex<Account> accounts = new NameIndex<>(Account::id, it -> it.participantId + " " + it.name);
    private final Int2ObjectHashMap<Map<String, Account>> accountsOfOwners = new Int2ObjectHashMap<>();
    private final Int2IntHashMap quoteAssets = new Int2IntHashMap(0);
    private final Int2ObjectHashMap<ClearingTerms> clearing = new Int2ObjectHashMap<>();
    private final IntHashSet unprotected = new IntHashSet();
    private final IntHashSet expired = new IntHashSet();
    private Rules rules = Rules.NEWEST;
    private int maxInstruments = MessageLimits.MAX_INSTRUMENTS;
    private int maxAccounts;
    private NextIds nextIds = new NextIds(0, 0, 0);

    /** Ids that were never used, for new definitions. Lower ids may be retired. A value below 1 means unknown. */
    public record NextIds(int instrument, int participant, int account) {}

    /** The roles of a participant, in the order of the bits of the schema's {@code Roles}. */
    public enum Role {
        TRADER,
        GATEWAY,
        CONSUMER,
        AUDITOR,
        OPERATOR,
        ALL_TRADERS,
        SIGNUP;

        /** Returns the bit set of the roles, as in {@link Participant#roles}. */
        public static int bits(Collection<Role> roles) {
            return roles.stream().mapToInt(role -> 1 << role.ordinal()).reduce(0, (a, b) -> a | b);
        }
    }

    /**
     * A participant. {@code roles} is a {@linkplain Role#bits bit set}, and {@code represented} has the ids of the
     * other participants for which this one may open sessions.
     */
    public record Participant(int id, String name, int roles, List<Integer> represented) {
        /** Creates a participant that represents no other participant. */
        public Participant(int id, String name, int roles) {
            this(id, name, roles, List.of());
        }

        static Participant of(ListedParticipantDecoder listed) {
            List<Integer> others = new ArrayList<>();
            listed.represents().forEach(each -> others.add(each.participantId()));
            return new Participant(
                    listed.participantId(), listed.name(), listed.roles().getRaw(), others);
        }

        /** Returns whether the participant has the role. */
        public boolean has(Role role) {
            return (roles & 1 << role.ordinal()) != 0;
        }

        /** {@return the names of the participant's roles, in lower case, such as "all-traders"} */
        public List<String> roleNames() {
            return Stream.of(Role.values()).filter(this::has).map(Phrases::word).toList();
        }
    }

    /** An account of a participant. The name of an anonymous account is empty. */
    public record Account(int id, int participantId, String name) {
        /** {@return the account's name, or {@link NameDirectory#ANONYMOUS} if the name is empty} */
        public String label() {
            return name.isEmpty() ? ANONYMOUS : name;
        }
    }

    /**
     * Returns whether a text refers to the account or session with this owner and name, as NAME or OWNER/NAME. An empty
     * name also matches "-", "OWNER/-" and OWNER alone.
     */
    public static boolean isName(String text, String owner, String name) {
        return text.equals(name)
                || text.equals(owner + '/' + name)
                || name.isEmpty() && (text.equals(owner) || isName(text, owner, ANONYMOUS));
    }

    /**
     * Reads the given lists from the exchange, and replaces the cached versions together once the last page has
     * arrived. The kinds are {@code PARTICIPANTS}, {@code ACCOUNTS}, {@code INSTRUMENTS}, {@code CLEARING},
     * {@code ASSETS} and {@code DIRECTORY}. Begin with one of the first three: that list reveals the version of the
     * exchange's rules, so that lists which the version lacks are skipped.
     */
    public CompletableFuture<NameDirectory> read(ListReader lists, ListKind... kinds) {
        List<RequestOutcome> pages = new ArrayList<>();
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (ListKind kind : kinds) {
            boolean isOfMoney = kind == ListKind.CLEARING || kind == ListKind.ASSETS;
            done = done.thenCompose(before -> isOfMoney && !rules.has(Rules.Feature.CONTROLS)
                            || kind == ListKind.DIRECTORY && !rules.has(Rules.Feature.CHANGES)
                    ? CompletableFuture.completedFuture(null)
                    : lists.pages(kind, page -> {
                        ListEndDecoder end = page.first(ListEndDecoder::new);
                        genesis(end.rulesVersion(), end.maxInstruments(), end.maxAccounts());
                        pages.add(page);
                    }));
        }
        return done.thenApply(all -> {
            Stream.of(kinds).forEach(kind -> replace(kind, pages));
            return this;
        });
    }

    private void replace(ListKind kind, List<RequestOutcome> pages) {
        switch (kind) {
            case PARTICIPANTS ->
                participants.replace(
                        entries(pages, ListedParticipantDecoder::new).map(Participant::of));
            case INSTRUMENTS ->
                instruments.replace(entries(pages, ListedInstrumentDecoder::new).map(it -> Tradable.of(it, "")));
            case ASSETS ->
                assets.replace(entries(pages, ListedAssetDecoder::new)
                        .map(it -> new Asset(it.assetId(), it.symbol(), it.decimals())));
            case ACCOUNTS -> {
                accounts.replace(entries(pages, ListedAccountDecoder::new)
                        .map(it -> new Account(it.accountId(), it.participantId(), it.name())));
                accountsOfOwners.clear();
                accounts().forEach(this::put);
            }
            case CLEARING -> {
                clearing.clear();
                unprotected.clear();
                expired.clear();
                quoteAssets.keySet().removeIf(id -> instruments.get(id) == null);
                entries(pages, ListedClearingDecoder::new).forEach(it -> {
                    putQuoteAsset(it.instrumentId(), it.clearing().quoteAssetId());
                    clearing.put(it.instrumentId(), ClearingTerms.read(it.clearing(), it.limit()));
                    if (it.expired() != 0) {
                        putExpired(it.instrumentId());
                    }
                    if (ClearedInstrument.isUnprotected(it)) {
                        unprotected.add(it.instrumentId());
                    }
                });
            }
            case DIRECTORY ->
                entries(pages, ListedDirectoryDecoder::new)
                        .forEach(it -> nextIds(
                                new NextIds(it.nextInstrumentId(), it.nextParticipantId(), it.nextAccountId())));
            default -> throw new IllegalArgumentException(kind + " is not a list of names");
        }
    }

    private static <D extends MessageDecoderFlyweight> Stream<D> entries(List<RequestOutcome> pages, Supplier<D> type) {
        return pages.stream().flatMap(page -> page.all(type).stream());
    }

    /** Sets {@link #rules}, {@link #maxInstruments} and {@link #maxAccounts}, for a caller that reads no lists. */
    public void genesis(int rulesVersion, int instrumentLimit, int accountLimit) {
        rules = new Rules(rulesVersion);
        maxInstruments = instrumentLimit;
        maxAccounts = accountLimit;
    }

    /** {@return the ids at which to begin a search for a free id, from the list {@code DIRECTORY}} */
    public NextIds nextIds() {
        return nextIds;
    }

    /** Sets the ids at which to begin a search for a free id, for a caller that does not use {@link #read}. */
    public void nextIds(NextIds ids) {
        nextIds = ids;
    }

    /** Adds an account to the cache. */
    public void put(Account account) {
        accounts.put(account);
        accountsOfOwners
                .computeIfAbsent(account.participantId, id -> new HashMap<>())
                .put(account.name, account);
    }

    /** Records the asset of a cleared instrument's prices and fees, for {@link #quoteAsset}. */
    public void putQuoteAsset(int instrumentId, int assetId) {
        quoteAssets.put(instrumentId, assetId);
    }

    /** Records that a derivative has expired. */
    public void putExpired(int instrumentId) {
        expired.add(instrumentId);
    }

    /** Returns whether the symbol belongs to an expired derivative that a new definition would delist and replace. */
    public boolean givesWay(String symbol) {
        return rules.has(Rules.Feature.CHANGES)
                && instruments.get(symbol) != null
                && expired.contains(instruments.get(symbol).id());
    }

    /** {@return the instruments} */
    public NameIndex<Tradable> instruments() {
        return instruments;
    }

    /** {@return the assets} Assets and instruments share one namespace of ids and symbols. */
    public NameIndex<Asset> assets() {
        return assets;
    }

    /** {@return the participants} */
    public NameIndex<Participant> participants() {
        return participants;
    }

    /** {@return all accounts, in list order} */
    public List<Account> accounts() {
        return accounts.all();
    }

    /** Returns the account with this id, or null. */
    public Account account(int id) {
        return accounts.get(id);
    }

    /** Returns a participant's accounts by name; an anonymous account has the key "". Do not modify the map. */
    public Map<String, Account> accountsOf(int participantId) {
        return accountsOfOwners.getOrDefault(participantId, Map.of());
    }

    /** {@return a new map of all accounts, keyed by OWNER/NAME; NAME is the {@link Account#label}} */
    public SortedMap<String, Account> accountsByOwner() {
        SortedMap<String, Account> all = new TreeMap<>();
        accounts().forEach(each -> all.put(participantName(each.participantId) + '/' + each.label(), each));
        return all;
    }

    /** Returns a participant's name, or the id as text if the participant is unknown. */
    public String participantName(int id) {
        Participant participant = participants.get(id);
        return participant == null ? Integer.toString(id) : participant.name;
    }

    /** Returns the asset of an instrument's prices and fees; null if the instrument is not known to be cleared. */
    public Asset quoteAsset(int instrumentId) {
        return assets.get(quoteAssets.get(instrumentId));
    }

    /** Returns an instrument's clearing parameters from the list {@code CLEARING}; null if not listed there. */
    public ClearingTerms clearingTerms(int instrumentId) {
        return clearing.get(instrumentId);
    }

    /** Returns whether an instrument is a live derivative whose mark price is not constrained by an index price. */
    public boolean isUnprotected(int instrumentId) {
        return unprotected.contains(instrumentId);
    }

    /** {@return the exchange's rules as last read; the newest version before the first read} */
    public Rules rules() {
        return rules;
    }

    /** {@return the capacity limit on instruments and assets} */
    public int maxInstruments() {
        return maxInstruments;
    }

    /** {@return the capacity limit on accounts; 0 if unknown} */
    public int maxAccounts() {
        return maxAccounts;
    }
}

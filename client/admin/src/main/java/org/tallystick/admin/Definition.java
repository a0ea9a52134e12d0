package org.tallystick.admin;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.NameDirectory.Participant;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ListKind;

/**
 * A participant, account, asset or instrument, as a shard has defined it or should define it.
 *
 * @param kind       what is defined
 * @param name       the case-sensitive name or symbol; OWNER/NAME for an account
 * @param id         the id, or 0 if any free id will do
 * @param attributes what must be equal on all shards besides name and id, as text
 */
public record Definition(Kind kind, String name, int id, String attributes) {
    /** Anonymous accounts are numbered downwards from the default capacity limit. */
    private static final int HIGHEST_ANONYMOUS = 10_000;

    /** The kinds of definition. Assets and instruments share one set of names and one set of ids. */
    public enum Kind {
        PARTICIPANT,
        ACCOUNT,
        ASSET,
        INSTRUMENT;

        /** {@return the lists that a {@link NameDirectory} must have read before a name of this kind is defined} */
        public ListKind[] lists() {
            return switch (this) {
                case PARTICIPANT -> new ListKind[] {ListKind.PARTICIPANTS, ListKind.DIRECTORY};
                case ACCOUNT -> new ListKind[] {ListKind.ACCOUNTS, ListKind.PARTICIPANTS, ListKind.DIRECTORY};
                case ASSET -> new ListKind[] {ListKind.INSTRUMENTS, ListKind.ASSETS, ListKind.DIRECTORY};
                case INSTRUMENT ->
                    new ListKind[] {ListKind.INSTRUMENTS, ListKind.CLEARING, ListKind.ASSETS, ListKind.DIRECTORY};
            };
        }

        /** {@return the id of this kind among those that a shard has never used} */
        public int nextId(NameDirectory.NextIds ids) {
            return switch (this) {
                case PARTICIPANT -> ids.participant();
                case ACCOUNT -> ids.account();
                case ASSET, INSTRUMENT -> ids.instrument();
            };
        }

        /** Everything on a shard that competes with this kind for names and ids. */
        Map<String, Definition> in(NameDirectory shard) {
            Stream<Definition> all = switch (this) {
                case PARTICIPANT ->
                    shard.participants().all().stream()
                            .map(it -> participant(
                                    it,
                                    it.represented().stream()
                                            .map(shard::participantName)
                                            .toList()));
                case ACCOUNT ->
                    shard.accountsByOwner().entrySet().stream()
                            .map(it -> new Definition(
                                    this, it.getKey(), it.getValue().id(), ""));
                case ASSET, INSTRUMENT ->
                    Stream.concat(
                            shard.instruments().all().stream().map(it -> instrument(it.symbol(), it.id())),
                            shard.assets().all().stream().map(it -> asset(it.symbol(), it.decimals(), it.id())));
            };
            return all.collect(Collectors.toMap(Definition::name, it -> it, (first, next) -> next, LinkedHashMap::new));
        }
    }

    /** Returns the definition of a participant, given the names of the participants that it represents. */
    public static Definition participant(Participant firm, Collection<String> represented) {
        return new Definition(
                Kind.PARTICIPANT,
                firm.name(),
                firm.id(),
                "--roles " + String.join(",", firm.roleNames())
                        + (represented.isEmpty()
                                ? ""
                                : " --represents " + String.join(",", new TreeSet<>(represented))));
    }

    /**
     * Returns the definition of an account. An operator's first order creates the anonymous account without asking
     * other shards, so that account's id follows from the owner's id and the capacity limit.
     *
     * @param name        the account's name; empty for the anonymous account
     * @param maxAccounts the shard's capacity limit for accounts; 0 for an exchange without shards
     */
    public static Definition account(Participant owner, String name, int maxAccounts) {
        int id = name.isEmpty() ? Math.max(0, Math.min(maxAccounts, HIGHEST_ANONYMOUS) + 1 - owner.id()) : 0;
        return new Definition(
                Kind.ACCOUNT, owner.name() + '/' + (name.isEmpty() ? NameDirectory.ANONYMOUS : name), id, "");
    }

    /** Returns the definition of an asset, which must get exactly this id unless the id is 0. */
    public static Definition asset(String symbol, int decimals, int id) {
        return new Definition(Kind.ASSET, symbol, id, decimals + " decimals");
    }

    /** Returns the definition of an instrument, which gets another id if this one is 0 or taken. */
    public static Definition instrument(String symbol, int id) {
        return new Definition(Kind.INSTRUMENT, symbol, id, "");
    }

    /**
     * Sends the definition of a copy of an instrument, under the given id and symbol.
     *
     * @param like  the instrument to copy
     * @param terms the clearing parameters; null if the instrument is not cleared
     * @return the message's {@code clientSeq}, or a negative result if nothing was sent
     */
    public static long send(ExchangeSession session, int id, String symbol, Tradable like, ClearingTerms terms) {
        return terms == null
                ? session.defineInstrument(
                        id,
                        symbol,
                        like.description(),
                        like.kind(),
                        like.priceDecimals(),
                        like.tickSize(),
                        like.qtyDecimals(),
                        like.lotSize(),
                        like.minQty(),
                        like.maxQty())
                : session.defineClearedInstrument(
                        id,
                        symbol,
                        like.description(),
                        like.priceDecimals(),
                        like.tickSize(),
                        like.qtyDecimals(),
                        like.lotSize(),
                        like.minQty(),
                        like.maxQty(),
                        terms);
    }
}

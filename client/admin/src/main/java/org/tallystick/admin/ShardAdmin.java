package org.tallystick.admin;

import io.aeron.exceptions.AeronException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.admin.Definition.Kind;
import org.tallystick.admin.internal.OperatorSession;
import org.tallystick.admin.internal.ProtectionCommands;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.access.SessionLease;
import org.tallystick.client.access.Shard;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.NameDirectory.Participant;
import org.tallystick.client.trading.NameDirectory.Role;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;

/**
 * Administers all shards of an exchange, by the same {@link ShardRules} as the terminal and the HTTP gateway. Each call
 * blocks until the shards respond or time out. A call that defines or looks up names first gives an empty shard the
 * default genesis. Names and symbols have 1 to 24 printable ASCII characters without spaces; defining any other throws
 * an {@link IllegalArgumentException}. Not thread-safe. Needs version 2 of the rules or later.
 *
 * <pre>{@code
 * try (ShardAdmin admin = new ShardAdmin(shards.all(), "OPERATOR", Duration.ofSeconds(15))) {
 *     admin.addParticipant("ALICE", Set.of(Role.TRADER)).orThrow();
 *     int shard = admin.addInstrument("ABC", null).shard();
 * }
 * }</pre>
 */
public final class ShardAdmin implements AutoCloseable {
    /** Nothing sends heartbeats between calls, so connections are reused only this long. */
    private static final long REUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long MAX_QUANTITY = 1_000_000_000;

    private final SortedMap<Integer, Shard> shards = new TreeMap<>();
    private final Map<Integer, OperatorSession> sessions = new TreeMap<>();
    private final Map<Integer, NameDirectory> names = new TreeMap<>();
    private final Map<Integer, IdleStrategy> idles = new TreeMap<>();
    private final String operator;
    private final Duration timeout;
    private final SessionLease lease;
    private long polledNs;

    /** Sends a definition under an id that the {@link ShardAdmin} chooses. May be called more than once. */
    @FunctionalInterface
    public interface DefinitionWriter {
        /** Sends the definition with this id, and returns the result of the session's method. */
        long send(ExchangeSession session, int id);
    }

    /**
     * Creates an administrator, which connects on first use.
     *
     * @param all      every shard of the exchange, each once
     * @param operator the name of the participant to act as
     * @param timeout  the timeout of each request
     * @throws IllegalArgumentException if the list is empty or repeats a shard, or the name is invalid
     */
    public ShardAdmin(List<Shard> all, String operator, Duration timeout) {
        all.forEach(shard -> shards.put(shard.number(), shard));
        if (all.isEmpty() || shards.size() < all.size()) {
            throw new IllegalArgumentException("expected each shard once, but got " + all);
        }
        this.operator = checked(operator);
        this.timeout = timeout;
        lease = all.get(0).exchange().leaseSession("admin");
        for (Shard shard : all) {
            sessions.put(
                    shard.number(),
                    new OperatorSession(shard.exchange(), operator, lease::name, timeout, SystemNanoClock.INSTANCE));
            names.put(shard.number(), new NameDirectory());
            idles.put(shard.number(), shard.exchange().idleStrategy());
        }
    }

    /**
     * Defines a participant, without accounts, on each shard that lacks the participant.
     *
     * @param represented the names of the participants that the new one may act for
     * @return the participant's id, or the failure, for each shard
     */
    public ShardResults<Integer> addParticipant(String name, Set<Role> roles, String... represented) {
        Participant firm = new Participant(0, checked(name), Role.bits(roles));
        Definition wanted = Definition.participant(firm, List.of(represented));
        return defineOnAll(Kind.PARTICIPANT, (rules, shard) -> {
            int[] others = Stream.of(represented)
                    .distinct()
                    .mapToInt(other -> participant(shard, other).id())
                    .toArray();
            return define(
                    rules, shard, wanted, (session, id) -> session.defineParticipant(id, name, firm.roles(), others));
        });
    }

    /**
     * Defines a participant's account on each shard that lacks the account.
     *
     * @param name the account's name; empty for the participant's anonymous account
     * @return the account's id, or the failure, for each shard
     */
    public ShardResults<Integer> addAccount(String participant, String name) {
        checked(name.isEmpty() ? participant : name);
        return defineOnAll(Kind.ACCOUNT, (rules, shard) -> {
            Participant owner = participant(shard, participant);
            Definition wanted = Definition.account(owner, name, names.get(shard).maxAccounts());
            return define(rules, shard, wanted, (session, id) -> session.defineAccount(id, owner.id(), name));
        });
    }

    /**
     * Defines an asset, with 0 to 18 decimals, on each shard that lacks the asset.
     *
     * @return the asset's id, or the failure, for each shard
     */
    public ShardResults<Integer> addAsset(String symbol, int decimals) {
        Definition wanted = Definition.asset(checked(symbol), decimals, 0);
        if (decimals < 0 || decimals > DecimalText.MAX_DECIMALS) {
            throw new IllegalArgumentException("an asset cannot have " + decimals + " decimals");
        }
        return defineOnAll(
                Kind.ASSET,
                (rules, shard) ->
                        define(rules, shard, wanted, (session, id) -> session.defineAsset(id, symbol, decimals)));
    }

    /**
     * Adds an instrument without clearing, with a tick size of 0.01 and a lot size of 1, gives it the
     * {@linkplain PriceProtection.Settings#DEFAULTS default collar and bands}, and opens continuous trading. Needs
     * version 3 of the rules.
     *
     * @param shard the shard's number; null lets {@link ShardRules#place} choose
     * @throws ShardException if the symbol is taken, any shard is unavailable, or a command is rejected
     */
    public ShardRules.Placement addInstrument(String symbol, Integer shard) {
        ShardRules.Placement place = addInstrument(
                symbol,
                shard,
                null,
                (session, id) ->
                        session.defineInstrument(id, symbol, "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, MAX_QUANTITY));
        OperatorCommand protection =
                ProtectionCommands.of(PriceProtection.Settings.DEFAULTS).set("instrumentId", place.id());
        send(place.shard(), session -> session.command(protection));
        send(place.shard(), session -> session.tradingPhase(place.id(), TradingPhase.CONTINUOUS));
        return place;
    }

    /**
     * Adds an instrument of any kind to one shard, in the phase {@code CLOSED}, and returns the shard and the id.
     *
     * @param symbol the symbol that the writer sends
     * @param shard  the shard's number; null lets {@link ShardRules#place} choose
     * @param quote  the symbol of the quote asset; null if the instrument is not cleared
     * @param writer calls the session's {@code defineInstrument} or {@code defineClearedInstrument}
     * @throws ShardException if the symbol is taken, any shard is unavailable, or the definition is rejected
     */
    public ShardRules.Placement addInstrument(String symbol, Integer shard, String quote, DefinitionWriter writer) {
        checked(symbol);
        ShardResults<NameDirectory> known = read(Kind.INSTRUMENT);
        ShardRules rules = rules(known, shard);
        ShardRules.Placement place;
        try {
            place = rules.place(symbol, quote);
        } catch (ShardException e) {
            if (e.is(RejectReason.DUPLICATE_ID)) {
                throw e;
            }
            // The shard's own failure names the cause, which may be a rejected key.
            ShardException failure = known.failures().get(known.decisiveShard());
            failure.addSuppressed(e);
            throw failure;
        }
        ShardRules.Defined added =
                define(rules(known, place.shard()), place.shard(), Definition.instrument(symbol, place.id()), writer);
        if (!added.isNew()) {
            throw new ShardException(RejectReason.DUPLICATE_ID.name(), symbol + " was just added by another client.");
        }
        return new ShardRules.Placement(place.shard(), added.id(), place.reason());
    }

    /**
     * Reads the names of one kind from every shard. The directories are valid until the next call on this object.
     *
     * @return the directories by shard number
     * @throws ShardException if a shard cannot be read
     */
    public Map<Integer, NameDirectory> directories(Kind kind) {
        ShardResults<NameDirectory> known = read(kind);
        known.orThrow();
        return known.done();
    }

    /**
     * Moves an instrument to another shard; see {@link InstrumentMove}. Repeat an interrupted move to complete it.
     *
     * @param finalPrice the price at which open positions are settled, without the decimal point; or
     *                   {@link OperatorCommand#ABSENT} if there are no open positions
     * @throws ShardException if a shard is unavailable, or the move is impossible or interrupted
     */
    public InstrumentMove.Moved moveInstrument(String symbol, int toShard, long finalPrice) {
        return new InstrumentMove(directories(Kind.INSTRUMENT), shard -> writer -> send(shard, writer), symbol, toShard)
                .run(any -> finalPrice);
    }

    /**
     * Closes a participant on each shard that has the participant, after checking that all those shards would agree.
     *
     * @throws ShardException if any shard is unavailable or would reject the closure, or none has the participant.
     *     Nothing was closed then
     */
    public ShardResults<RequestOutcome> closeParticipant(String name) {
        return closeOnAll(name, null);
    }

    /**
     * Closes an account on each shard that has the account, after checking that all those shards would agree.
     *
     * @param name the account's name; empty for the participant's anonymous account
     * @throws ShardException if any shard is unavailable or would reject the closure, or none has the account. Nothing
     *     was closed then
     */
    public ShardResults<RequestOutcome> closeAccount(String participant, String name) {
        return closeOnAll(participant, Objects.requireNonNull(name));
    }

    private ShardResults<RequestOutcome> closeOnAll(String participant, String account) {

        Map<Integer, OperatorCommand> closures = new TreeMap<>();
        directories(Kind.ACCOUNT).forEach((shard, known) -> {
            Participant owner = known.participants().get(participant);
            if (owner != null
                    && (account == null || known.accountsOf(owner.id()).containsKey(account))) {
                long accountId = account == null
                        ? OperatorCommand.ABSENT
                        : known.accountsOf(owner.id()).get(account).id();
                send(
                        shard,
                        session -> session.command(OperatorCommand.of("ClosureCheck")
                                .set("participantId", owner.id())
                                .set("accountId", accountId)));
                closures.put(
                        shard,
                        account == null
                                ? OperatorCommand.of("ParticipantClosureRequest")
                                        .set("participantId", owner.id())
                                : OperatorCommand.of("AccountClosureRequest").set("accountId", accountId));
            }
        });
        if (closures.isEmpty()) {
            throw new ShardException(
                    (account == null ? RejectReason.UNKNOWN_PARTICIPANT : RejectReason.UNKNOWN_ACCOUNT).name(),
                    "no shard has " + participant + (account == null ? "" : "/" + account));
        }
        ShardResults<RequestOutcome> results = new ShardResults<>();
        closures.forEach((shard, closure) ->
                collect(results, shard, () -> send(shard, session -> session.command(closure))));
        return results;
    }

    /**
     * Sends a command, such as a kill or a limit, to all shards at once. An unavailable shard delays no other.
     *
     * @param command sends one message on the given session, and returns the result of the session's method
     * @return the outcome, or the failure, for each shard
     */
    public ShardResults<RequestOutcome> sendToAll(ToLongFunction<ExchangeSession> command) {
        return ask(shards.keySet(), at -> sessions.get(at).request(command).thenApply(ShardAdmin::applied));
    }

    /**
     * Sends a command to one shard, and returns the outcome.
     *
     * @param command sends one message on the given session, and returns the result of the session's method
     * @throws ShardException if the command is rejected or gets no response, or the shard is unavailable
     * @throws IllegalArgumentException if there is no such shard
     */
    public RequestOutcome send(int shard, ToLongFunction<ExchangeSession> command) {
        if (!shards.containsKey(shard)) {
            throw new IllegalArgumentException("The exchange has no shard " + shard + ", only " + shards.keySet());
        }
        return ask(Set.of(shard), at -> sessions.get(at).request(command).thenApply(ShardAdmin::applied))
                .orThrow();
    }

    /**
     * Returns the differences between the shards' rules, definitions, keys, API tokens, trading blocks and freezes.
     *
     * @throws ShardException if a shard cannot be read
     */
    public List<ShardDifferences.Difference> differences() {
        SortedMap<Integer, ShardState> states = new TreeMap<>();
        for (int shard : shards.keySet()) {
            ShardResults<ShardState> state = ask(Set.of(shard), at -> {
                ListReader lists = new ListReader(page ->
                        CompletableFuture.completedFuture(await(sessions.get(at).ask(page))));
                return CompletableFuture.completedFuture(
                        ShardState.read(lists, kinds -> await(names.get(at).read(lists, kinds))));
            });
            states.put(shard, empty(state).isEmpty() ? state.orThrow() : ShardState.EMPTY);
        }
        return ShardDifferences.among(states, shard -> "--shard " + shard);
    }

    private ShardResults<Integer> defineOnAll(Kind kind, BiFunction<ShardRules, Integer, ShardRules.Defined> step) {
        ShardResults<NameDirectory> known = read(kind);
        ShardRules rules = rules(known, null);
        ShardResults<Integer> results = new ShardResults<>(new TreeMap<>(), known.failures());
        known.done()
                .keySet()
                .forEach(shard ->
                        collect(results, shard, () -> step.apply(rules, shard).id()));
        return results;
    }

    private ShardRules.Defined define(ShardRules rules, int shard, Definition wanted, DefinitionWriter writer) {

        ShardRules.Defined defined = rules.define(
                shard,
                wanted,
                id -> await(sessions.get(shard).request(session -> writer.send(session, id))),
                () -> await(read(shard, wanted.kind())));
        if (defined.isNew()) {
            applied(defined.outcome());
        }
        return defined;
    }

    private Participant participant(int shard, String name) {
        return Optional.ofNullable(names.get(shard).participants().get(name))
                .orElseThrow(() ->
                        new ShardException(RejectReason.UNKNOWN_PARTICIPANT.name(), "there is no participant " + name));
    }

    private static ShardRules rules(ShardResults<NameDirectory> known, Integer chosen) {
        return new ShardRules(known.done(), known.failures().keySet(), chosen);
    }

    private ShardResults<NameDirectory> read(Kind kind) {
        ShardResults<NameDirectory> known = ask(shards.keySet(), at -> read(at, kind));
        empty(known).stream().map(shards::get).forEach(this::sendGenesis);
        return empty(known).isEmpty() ? known : ask(shards.keySet(), at -> read(at, kind));
    }

    private CompletableFuture<NameDirectory> read(int shard, Kind kind) {
        return names.get(shard).read(sessions.get(shard).lists(), kind.lists());
    }

    /** A rejection needs no check: the next session then fails with NO_GENESIS. */
    private void sendGenesis(Shard shard) {
        try (BlockingClient<ShardException> client = new BlockingClient<>(
                shard.exchange().open(operator, new ConnectionListener() {}),
                idles.get(shard.number())::idle,
                timeout,
                why -> new ShardException(ShardException.UNAVAILABLE, shard + ": " + why))) {
            client.sendGenesis(
                    GenesisParameters.of(new SecureRandom().nextLong(1, Long.MAX_VALUE), ClockMode.LOG, operator));
        }
    }

    private static List<Integer> empty(ShardResults<?> results) {
        return results.missed().stream()
                .filter(shard -> results.failures().get(shard).is(RejectReason.NO_GENESIS))
                .toList();
    }

    private static RequestOutcome applied(RequestOutcome outcome) {
        if (outcome.reason() != RejectReason.NONE) {
            throw new ShardException(
                    outcome.reason().name(),
                    "rejected with " + outcome.reason()
                            + (outcome.badField() == null ? "" : " in " + outcome.badField()));
        }
        return outcome;
    }

    private <T> ShardResults<T> ask(Set<Integer> numbers, Function<Integer, CompletableFuture<T>> question) {
        // A session would resend an unanswered command whenever its shard returns.
        if (System.nanoTime() - polledNs > REUSE_NS
                || sessions.values().stream().anyMatch(each -> each.isOpen() && !each.isIdle())) {
            sessions.values().forEach(OperatorSession::close);
        }

        Map<Integer, CompletableFuture<T>> answers = new TreeMap<>();
        for (int shard : numbers) {
            sessions.get(shard).open();
            answers.put(shard, CompletableFuture.completedFuture(shard).thenCompose(question));
        }
        ShardResults<T> results = new ShardResults<>();
        answers.forEach((shard, answer) -> collect(results, shard, () -> await(answer)));
        return results;
    }

    private static <T> void collect(ShardResults<T> results, int shard, Supplier<T> answer) {
        try {
            results.done().put(shard, answer.get());
        } catch (ShardException | IllegalStateException | AeronException e) {
            String code = e instanceof ListReader.PageException page
                    ? page.outcome().reason().name()
                    : e instanceof ShardException known ? known.code() : ShardException.UNAVAILABLE;
            results.failures().put(shard, new ShardException(code, "shard " + shard + ": " + e.getMessage()));
        }
    }

    private <T> T await(CompletableFuture<T> answer) {
        while (!answer.isDone()) {
            sessions.forEach((shard, session) -> {
                if (session.isOpen()) {
                    idles.get(shard).idle(session.poll());
                }
            });
            polledNs = System.nanoTime();
        }
        return ListReader.resultOf(answer);
    }

    private static String checked(String name) {
        if (!name.matches("[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}")) {
            throw new IllegalArgumentException("'" + name + "': expected 1 to " + MessageLimits.MAX_NAME_LENGTH
                    + " printable ASCII characters without spaces");
        }
        return name;
    }

    @Override
    public void close() {
        sessions.values().forEach(OperatorSession::close);
        lease.close();
    }
}

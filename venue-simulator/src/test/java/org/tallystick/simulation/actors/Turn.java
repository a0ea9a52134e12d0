package org.tallystick.simulation.actors;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Session;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Shard;

/** One step of an actor: a trader, an account and an instrument drawn from what exists, and values that suit them. */
final class Turn {
    private static final long HIGHEST_USUAL_PRICE = 100 * Cast.PRICE;

    final Shard shard;
    final Dice dice;
    final Clients clients;
    Participant trader;
    int accountId;

    private final String message;
    private Instrument instrument;

    Turn(Clients clients, String message, Shard shard, Dice dice) {
        this.clients = clients;
        this.message = message;
        this.shard = shard;
        this.dice = dice;
        boolean mayBeGuest = dice.oneIn(2);
        among(each ->
                each.id() >= Cast.FIRST_REGULAR && each.id() <= Cast.LAST_REGULAR || mayBeGuest && Cast.isGuest(each));
        in(any -> true);
    }

    /** Draws the trader again; false if none fits. */
    boolean among(Predicate<Participant> fits) {
        List<Participant> all = Live.participants(shard);
        all.removeIf(fits.negate());
        if (!all.isEmpty()) {
            trader = dice.pick(all, Participant::id);
            accountId = anyAccount();
        }
        return !all.isEmpty();
    }

    int anyAccount() {
        return Objects.requireNonNullElse(
                dice.pick(Live.accounts(shard, trader.id()), id -> id), MessageLimits.MAX_ACCOUNTS);
    }

    void as(int account) {
        accountId = account;
        trader = state().accounts().has(account)
                ? state().participants().get(state().accounts().ownerOf(account))
                : trader;
    }

    /** Draws the instrument again, if any fits, and returns its id. */
    int in(Predicate<Instrument> fits) {
        List<Instrument> all = Live.instruments(shard);
        all.removeIf(each -> Cast.isColluded(each) || !fits.test(each));
        instrument = all.isEmpty() ? instrument : dice.pick(all, Instrument::id);
        return id();
    }

    int derivative() {
        return in(Instrument::isDerivative);
    }

    /** Of the instrument. If all are delisted, that of an asset. */
    int id() {
        return instrument == null ? Cast.USD : instrument.id();
    }

    Optional<Instrument> instrument() {
        return Optional.ofNullable(instrument);
    }

    TradingVenue state() {
        return shard.engine().venue();
    }

    int asset() {
        return dice.oneIn(4) ? Cast.GOLD : Cast.USD;
    }

    /** Within so many ticks of the instrument's present price. */
    long price(int ticks) {
        return priceAt(dice.between(-ticks, ticks));
    }

    long priceAt(int ticks) {
        if (instrument == null) {
            return Cast.PRICE;
        }
        ClearedInstrument cleared = instrument.cleared();
        long present =
                instrument.isDerivative() && cleared.hasMark() ? cleared.price(cleared.prices().mark) : Cast.PRICE;
        long tick = instrument.definition().tickSize();
        return Math.max(
                        1,
                        (present > HIGHEST_USUAL_PRICE || present < Cast.PRICE / 4 ? Cast.PRICE : present) / tick
                                + ticks)
                * tick;
    }

    long lots(int count) {
        return count * (instrument == null ? 1 : instrument.definition().lotSize());
    }

    /** At times so large that a small move liquidates it. */
    long quantity() {
        return lots(dice.between(2, dice.oneIn(6) ? 1_500 : 20));
    }

    /** Seconds, hours or months from now. */
    long later() {
        return shard.engine().engineTimeNs()
                + TimeUnit.SECONDS.toNanos(dice.between(1, dice.of(10, 50_000, 5_000_000)));
    }

    <T> T maybe(T value) {
        return dice.oneIn(2) ? value : null;
    }

    /** The id of one of the sessions that the trader's programs use, or null. */
    Integer sessionId() {
        Session session = dice.pick(
                state().sessions().of(trader.id()).stream()
                        .filter(each -> List.of(Clients.MAIN, Clients.QUOTING).contains(each.name()))
                        .toList(),
                Session::id);
        return session == null ? null : session.id();
    }

    Client client() {
        return clients.of(shard, trader.name(), dice.oneIn(5) ? Clients.QUOTING : Clients.MAIN);
    }

    /** Sends as the trader, and does not wait for what the network has lost. */
    void trade(Consumer<ExchangeSession> writer) {
        Client client = client();
        client.session.defaultAccount(accountId);
        writer.accept(client.session);
        client.poll();
    }

    RejectReason ask(ToLongFunction<ExchangeSession> writer) {
        return clients.ask(shard, writer);
    }

    /** The step's own command; see {@link Clients#command}. */
    OperatorCommand command(Object... values) {
        return Clients.command(message, values);
    }

    /** Sends the step's own command as the operator. */
    RejectReason operate(Object... values) {
        return clients.ask(shard, message, values);
    }

    /** The same, but at times with an extreme value, or from a trader. */
    void operateCarelessly(Object... values) {
        OperatorCommand command = command(values);
        List<CommandParameter> parameters = command.definition().parameters();
        CommandParameter slip = parameters.get(dice.below(parameters.size()));
        long extreme = dice.of(0L, -1L, (long) Integer.MAX_VALUE, Long.MAX_VALUE / 2, Long.MAX_VALUE);
        if (dice.oneIn(12) && slip.kind() != FieldKind.TEXT) {
            try {
                command.set(slip, extreme);
            } catch (IllegalArgumentException e) {
                // The library keeps it from being sent.
                return;
            }
        }
        if (dice.oneIn(20)) {
            trade(session -> session.command(command));
        } else {
            ask(session -> session.command(command));
        }
    }
}

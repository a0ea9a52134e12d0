package org.tallystick.simulation.actors;

import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.index.IdRegistry;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.LimitSetting;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.risk.LimitSet;
import org.tallystick.engine.risk.TraderBlocks;
import org.tallystick.engine.session.Account;
import org.tallystick.engine.session.Participant;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;

/** The operator's procedures of several commands. Each can be repeated, and completes what a restore has undone. */
public final class Office {
    private static final long MAX_QUANTITY = 1_000_000;

    private final Venue venue;
    private final Clients clients;

    public Office(Venue venue, Clients clients) {
        this.venue = venue;
        this.clients = clients;
    }

    static boolean clears(Shard shard) {
        return shard.rules().has(Rules.Feature.CONTROLS);
    }

    /** An id that no shard has used, from a least one on. */
    int freeId(Function<TradingVenue, IdRegistry> kind, int least) {
        int id = least;
        for (Shard shard : venue.shards()) {
            IdRegistry ids = kind.apply(shard.engine().venue());
            id = Math.max(id, Math.max(ids.last() + 1, ids.retired().length()));
        }
        return id;
    }

    int freeInstrumentId() {
        return freeId(state -> state.exchange().instruments().ids(), Cast.CHIP + 1);
    }

    /** Defines an instrument and opens it. Without clearing parameters it is not cleared. */
    RejectReason list(Shard shard, int id, String symbol, ClearingTerms terms) {
        RejectReason reason = clients.ask(
                shard,
                session -> terms == null
                        ? session.defineInstrument(id, symbol, "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, MAX_QUANTITY)
                        : session.defineClearedInstrument(id, symbol, "", 2, 1, 0, 1, 1, MAX_QUANTITY, terms));
        if (reason == RejectReason.NONE) {
            if (terms != null && terms.isDerivative()) {
                clients.ask(shard, "MarkRequest", id, Cast.PRICE);
                clients.ask(shard, "IndexRequest", id, Cast.PRICE);
            }
            clients.ask(shard, "TradingPhaseRequest", id, TradingPhase.CONTINUOUS);
        }
        return reason;
    }

    static ClearingTerms terms(ClearingKind kind) {
        return kind == ClearingKind.SPOT
                ? ClearingTerms.spot(Cast.GOLD, Cast.USD, 1_000, 2_500)
                : ClearingTerms.derivative(kind, Cast.USD, -100, 500, Cast.TIERS);
    }

    /** Gives a shard the assets and the permanent instruments that it lacks. */
    void furnish(Shard shard) {
        keepListed(shard, "PLAIN", null);
        if (clears(shard)) {
            if (shard.ledger().assets().get(Cast.CHIP) == null) {
                clients.ask(shard, "AssetDefinition", Cast.USD, "USD", 2);
                clients.ask(shard, "AssetDefinition", Cast.GOLD, "GOLD", 0);
                clients.ask(shard, "AssetDefinition", Cast.CHIP, "CHIP", 2);
            }
            keepListed(shard, "SPOT", terms(ClearingKind.SPOT));
            keepListed(shard, "PERP", terms(ClearingKind.PERPETUAL).withMarkInterval(3_600_000));
            IntStream.rangeClosed(Cast.FIRST_REGULAR, Cast.LAST_REGULAR).forEach(account -> fund(shard, account));
        }
    }

    private void keepListed(Shard shard, String kind, ClearingTerms terms) {
        String symbol = kind + shard.number();
        if (Live.instruments(shard).stream().noneMatch(each -> each.symbol().equals(symbol))) {
            list(shard, freeInstrumentId(), symbol, terms);
        }
    }

    static boolean isStanding(Instrument instrument) {
        return Stream.of("PLAIN", "SPOT", "PERP").anyMatch(instrument.symbol()::startsWith)
                || Cast.isColluded(instrument);
    }

    void fund(Shard shard, int accountId) {
        topUp(shard, Cast.USD, accountId, Cast.FUNDS);
        topUp(shard, Cast.GOLD, accountId, Cast.FUNDS / Cast.PRICE);
    }

    void topUp(Shard shard, int assetId, int accountId, long amount) {
        if (clears(shard) && Live.available(shard, assetId, accountId) < amount / 4) {
            clients.ask(shard, "DepositRequest", assetId, accountId, amount);
        }
    }

    /** Gives a new customer an account with money on both shards. Names come back, and ids do not. */
    Account welcome() {
        // Some venues have already seen more customers than they can hold at once.
        boolean isOld = venue.seed() % 8 == 5
                && venue.shards().stream().allMatch(shard -> shard.rules().has(Rules.Feature.CHANGES));
        int id = freeId(state -> state.participants().ids(), isOld ? MessageLimits.MAX_PARTICIPANTS + 1 : 1);
        int accountId = freeId(state -> state.accounts().ids(), 1);
        String name = IntStream.iterate(1, i -> i + 1)
                .mapToObj(i -> Cast.GUEST + i)
                .filter(each -> venue.shards().stream()
                        .allMatch(shard -> shard.engine().venue().participants().byName(each) == null))
                .findFirst()
                .orElseThrow();
        for (Shard shard : venue.shards()) {
            clients.ask(shard, session -> session.defineParticipant(id, name, Participant.TRADER));
            clients.ask(shard, session -> session.defineAccount(accountId, id, Clients.MAIN));
            fund(shard, accountId);
        }
        return new Account(accountId, id, name);
    }

    /** Cancels the orders of an account, and pays out its money. */
    void empty(Shard shard, Participant owner, int accountId) {
        clients.ask(
                shard,
                session -> session.cancelWhere()
                        .participant(owner.id())
                        .account(accountId)
                        .send());
        for (int assetId : List.of(Cast.USD, Cast.GOLD)) {
            long amount = Live.available(shard, assetId, accountId);
            if (amount > 0) {
                clients.ask(shard, "WithdrawalRequest", assetId, accountId, amount);
            }
        }
    }

    void dismiss(Shard shard, Participant guest) {
        release(shard, guest.id());
        Live.accounts(shard, guest.id()).forEach(accountId -> empty(shard, guest, accountId));
        clients.ask(shard, "ParticipantClosureRequest", guest.id());
    }

    /** Lifts all blocks, freezes and limits of a participant. */
    void release(Shard shard, int participantId) {
        TraderBlocks blocks = shard.exchange().blocks();
        for (TraderBlocks.Block block : List.copyOf(blocks.from(participantId, 0))) {
            clients.ask(
                    shard,
                    "ReleaseRequest",
                    participantId,
                    block.owner().accountId(),
                    block.owner().sessionId());
        }
        for (Owner owner : List.copyOf(blocks.freezesFrom(participantId, 0))) {
            clients.ask(shard, "UnfreezeRequest", participantId, owner.accountId());
        }
        for (LimitSet set : Live.limits(shard, participantId)) {
            for (LimitSetting limit : set.settings()) {
                clients.ask(
                        shard,
                        "LimitRequest",
                        participantId,
                        limit.owner().accountId(),
                        limit.owner().sessionId(),
                        limit.instrumentId(),
                        limit.kind());
            }
        }
    }

    /** Ends an instrument as far as the rules allow. */
    void end(Shard shard, Instrument instrument, int ticksMoved) {
        if (instrument.isDerivative()) {
            long tick = instrument.definition().tickSize();
            long price = Math.max(1, Cast.PRICE / tick + ticksMoved) * tick;
            if (clients.ask(shard, "FinalPriceRequest", instrument.id(), price) == RejectReason.PRICE_JUMP) {
                clients.ask(shard, "PriceConfirmationRequest", instrument.id(), price);
            }
        } else if (shard.rules().has(Rules.Feature.CHANGES)) {
            clients.ask(shard, "DelistRequest", instrument.id());
        }
    }

    void reopen(Shard shard, Instrument instrument) {
        if (instrument.phase() != TradingPhase.CONTINUOUS
                && clients.ask(shard, "TradingPhaseRequest", instrument.id(), TradingPhase.CONTINUOUS)
                        != RejectReason.NONE) {
            clients.ask(shard, "TradingPhaseRequest", instrument.id(), TradingPhase.OPENING_AUCTION);
            clients.ask(shard, "UncrossRequest", instrument.id());
            clients.ask(shard, "TradingPhaseRequest", instrument.id(), TradingPhase.CONTINUOUS);
        }
    }
}

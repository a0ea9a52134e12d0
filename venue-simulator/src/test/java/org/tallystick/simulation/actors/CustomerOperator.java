package org.tallystick.simulation.actors;

import static org.tallystick.simulation.venue.Action.Rate.MONTHLY;
import static org.tallystick.simulation.venue.Action.Rate.WEEKLY;
import static org.tallystick.simulation.venue.Action.Rate.YEARLY;

import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.Permission;
import org.tallystick.codecs.types.Scope;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.RegisteredKey;
import org.tallystick.engine.session.Tokens;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;

/** The operator's commands about participants: their accounts, rights, restrictions and keys. */
public final class CustomerOperator extends Generators {
    private static final Set<KeyRole> TRADING = Set.of(KeyRole.TRADE, KeyRole.READ);

    public CustomerOperator(Venue venue, Clients clients) {
        super(venue, clients);
        addComingAndGoing(new Office(venue, clients));
        addRestrictions();
        addCredentials();
    }

    private void addComingAndGoing(Office office) {
        add("ParticipantDefinition", WEEKLY, turn -> office.welcome());
        add("AccountDefinition", MONTHLY, turn -> {
            int id = office.freeId(state -> state.accounts().ids(), 1);
            for (Shard shard : turn.dice.oneIn(4) ? List.of(turn.shard) : venue.shards()) {
                clients.ask(shard, session -> session.defineAccount(id, turn.trader.id(), "hedge"));
            }
            office.fund(turn.shard, id);
        });
        add("AccountClosureRequest", MONTHLY, turn -> {
            turn.among(each -> each.id() != Cast.OPENER
                    && Live.accounts(turn.shard, each.id()).size() > 1);
            if (turn.accountId > Cast.OPENER) {
                office.empty(turn.shard, turn.trader, turn.accountId);
                turn.operate(turn.accountId);
            }
        });
        addForGuest("ParticipantClosureRequest", turn -> office.dismiss(turn.shard, turn.trader));
        addForGuest("ClosureCheck", turn -> {
            if (turn.dice.oneIn(2)) {
                office.empty(turn.shard, turn.trader, turn.accountId);
            }
            turn.operate(turn.trader.id(), turn.maybe(turn.accountId));
        });
        addForGuest(
                "RolesRequest",
                turn -> turn.operate(
                        turn.trader.id(),
                        turn.dice.of(
                                Participant.TRADER,
                                Participant.AUDITOR,
                                Participant.TRADER | Participant.CONSUMER,
                                Participant.TRADER | Participant.SIGNUP)));
        add("RepresentRequest", MONTHLY, turn -> turn.operateCarelessly(Cast.GATEWAY, turn.trader.id()));
        add("UnrepresentRequest", MONTHLY, turn -> turn.operateCarelessly(Cast.GATEWAY, turn.trader.id()));
    }

    private void addForGuest(String name, Consumer<Turn> body) {
        add(name, MONTHLY, turn -> {
            if (turn.among(Cast::isGuest)) {
                body.accept(turn);
            }
        });
    }

    private void addRestrictions() {
        add(
                "SelfTradeDefaultRequest",
                MONTHLY,
                turn -> turn.operateCarelessly(turn.trader.id(), turn.dice.value(SelfTradePrevention.values())));
        add("BlockRequest", YEARLY, turn -> turn.operateCarelessly(owner(turn)));
        add("KillRequest", MONTHLY, turn -> turn.operateCarelessly(owner(turn)));
        add("ReleaseRequest", WEEKLY, turn -> {
            turn.among(each -> turn.shard.exchange().blocks().concern(each.id()));
            turn.operateCarelessly(owner(turn));
        });
        add("FreezeRequest", YEARLY, turn -> turn.operateCarelessly(turn.trader.id(), turn.maybe(turn.accountId)));
        add("UnfreezeRequest", MONTHLY, turn -> turn.operateCarelessly(turn.trader.id(), turn.maybe(turn.accountId)));
        add("LimitRequest", WEEKLY, turn -> {
            Object[] owner = owner(turn);
            LimitKind kind = turn.dice.value(LimitKind.values());
            boolean isPermission = kind == LimitKind.MARKET || kind == LimitKind.SHORT_SALES;
            turn.operateCarelessly(
                    owner[0],
                    owner[1],
                    owner[2],
                    turn.maybe(turn.id()),
                    kind,
                    isPermission ? null : turn.dice.of(2, 30, 2_000) * MessageLimits.DECIMAL_ONE,
                    isPermission ? turn.dice.value(Permission.values()) : null);
        });
    }

    private static Object[] owner(Turn turn) {
        Scope scope = turn.dice.value(Scope.values());
        return new Object[] {
            turn.trader.id(),
            scope == Scope.ACCOUNT ? turn.accountId : null,
            scope == Scope.SESSION ? turn.sessionId() : null
        };
    }

    private void addCredentials() {
        addForGuest(
                "KeyRegistration",
                turn -> withKey(
                        turn,
                        session ->
                                session.registerKey(turn.trader.name(), "desk", new VerifyingKey(hex(turn)), TRADING)));
        add("KeyRevocation", MONTHLY, turn -> {
            RegisteredKey key = turn.dice.pick(
                    turn.shard.engine().connections().keys().from(1).stream()
                            .filter(each ->
                                    !each.isRevoked() && each.ownerName().startsWith(Cast.GUEST))
                            .toList(),
                    RegisteredKey::id);
            withKey(turn, session -> session.revokeKey(new VerifyingKey(key == null ? hex(turn) : key.publicKey())));
        });
        add(
                "TokenRegistration",
                MONTHLY,
                turn -> withKey(
                        turn,
                        session -> session.registerToken(
                                hex(turn),
                                turn.trader.name(),
                                TRADING,
                                "phone",
                                venue.clock().nanoTime())));
        add("TokenRevocation", MONTHLY, turn -> {
            Tokens.Token token = turn.dice.pick(
                    turn.shard.engine().connections().tokens().byChange().values().stream()
                            .filter(each -> !each.isRevoked())
                            .toList(),
                    Tokens.Token::createdNs);
            withKey(
                    turn,
                    session -> session.revokeToken(token == null ? hex(turn) : token.sha256(), turn.trader.name()));
        });
        add("KeyListRequest", MONTHLY, turn -> turn.trade(session -> session.listKeys(1)));
        add("TokenListRequest", MONTHLY, turn -> turn.trade(session -> session.listTokens(1)));
        add("LogOut", MONTHLY, turn -> turn.trade(session -> session.logOut(turn.dice.below(1_000), turn.later())));
    }

    private void withKey(Turn turn, ToLongFunction<ExchangeSession> writer) {
        clients.of(turn.shard, Venue.OPERATOR, Clients.KEYS).ask(writer);
    }

    private static String hex(Turn turn) {
        return HexFormat.of().toHexDigits(turn.dice.nextLong()).repeat(4);
    }
}

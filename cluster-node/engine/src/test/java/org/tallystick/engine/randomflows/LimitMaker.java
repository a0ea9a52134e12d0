package org.tallystick.engine.randomflows;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.Permission;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Makes the random limits of one flow, of a size at which orders sometimes reach them. */
final class LimitMaker {
    private static final long ONE = 10_000;
    private static final BigInteger GREATEST = BigInteger.TEN.pow(18);

    private final Dice dice;
    private final OrderMaker orders;
    private final MarketTerms terms;

    /** Few kinds, so that limits of one kind meet each other. */
    private final List<LimitKind> kinds = new ArrayList<>();

    private final List<Fields> made = new ArrayList<>();

    LimitMaker(Dice dice, OrderMaker orders, MarketTerms terms) {
        this.dice = dice;
        this.orders = orders;
        this.terms = terms;
        for (int i = dice.between(1, 5); i > 0; i--) {
            kinds.add(LimitKind.get((short) (1 + dice.weighted(1, 3, 2, 1, 2, 1, 2, 4, 2, 3))));
        }
    }

    /** A message that names a participant, an account or a session, which is seldom wrong. */
    Fields owner(String message) {
        int account = dice.between(1, terms.accounts());
        int session = dice.oneOf(List.of(VenueAccess.OPERATOR, VenueAccess.TRADER, VenueAccess.SESSIONS));
        Fields command = Fields.of(message).with("participantId", VenueAccess.sessionOf(account));
        return switch (dice.weighted(40, 27, 27, 1, 1, 1, 1)) {
            case 0 -> command;
            case 1 -> command.with("accountId", account);
            case 2 ->
                command.with("participantId", VenueAccess.participantOf(session))
                        .with("targetSessionId", session);
            case 3 -> command.with("participantId", 9);
            case 4 -> command.with("accountId", account + 1);
            case 5 -> command.with("targetSessionId", dice.between(3, 6));
            default -> command.with("accountId", account).with("targetSessionId", VenueAccess.sessionOf(account));
        };
    }

    Fields limit(MarketTerms.Listing listing) {
        if (!made.isEmpty() && dice.between(0, 14) < made.size()) {
            return made.remove(dice.between(0, made.size() - 1));
        }
        LimitKind kind = dice.oneOf(kinds);
        Fields command = dice.percent(30) && !made.isEmpty() ? dice.oneOf(made) : owner("LimitRequest");
        boolean isShort = kind == LimitKind.SHORT_SALES;
        command = command.with("limitKind", kind)
                .with("instrumentId", dice.percent(isShort ? 85 : 45) ? listing.id() : null);
        made.add(command);
        if (isShort || kind == LimitKind.MARKET) {
            Permission permission = Permission.get((short) (1 + dice.weighted(isShort ? 1 : 4, isShort ? 4 : 0, 3)));
            boolean holds =
                    isShort && permission != Permission.ALLOWED && command.has("instrumentId") && dice.percent(70);
            command = command.with("permission", permission).with("limitValue", holds ? value(kind, listing) : null);
        } else {
            boolean isDaily = kind == LimitKind.DAY_QUANTITY || kind == LimitKind.DAY_VALUE;
            command = command.with("limitValue", value(kind, listing))
                    .with("dayStartHour", isDaily && dice.percent(40) ? dice.between(0, 23) : null);
        }
        return dice.percent(94) ? command : spoiled(command);
    }

    /** A limit on a sum for the operator's participant. It comes back later as its removal. */
    Fields sumOfOperator(MarketTerms.Listing listing) {
        LimitKind kind =
                LimitKind.get((short) dice.between(LimitKind.OPEN_ORDERS.value(), LimitKind.DAY_VALUE.value()));
        Fields command = Fields.of("LimitRequest")
                .with("participantId", VenueAccess.OPERATOR)
                .with("limitKind", kind);
        made.add(command);
        return command.with("limitValue", value(kind, listing));
    }

    /** Sets or removes a limit on positions. */
    Fields position(MarketTerms.Listing listing) {
        Fields command = owner("LimitRequest")
                .with("limitKind", LimitKind.POSITION)
                .with("instrumentId", dice.percent(5) ? null : listing.id())
                .with("limitValue", dice.percent(25) ? null : value(LimitKind.POSITION, listing));
        return dice.percent(94) ? command : spoiled(command);
    }

    private Fields spoiled(Fields command) {
        return switch (dice.between(0, 4)) {
            case 0 -> command.with("permission", command.has("permission") ? null : Permission.FORBIDDEN);
            case 1 -> command.with("permission", Permission.MARKED);
            case 2 -> command.with("limitValue", dice.percent(50) ? 15_000 : GREATEST);
            case 3 -> command.with("dayStartHour", 1);
            default -> command.with("instrumentId", 9);
        };
    }

    private long value(LimitKind kind, MarketTerms.Listing listing) {
        if (kind == LimitKind.MESSAGE_RATE || kind == LimitKind.OPEN_ORDERS) {
            return (dice.percent(5) ? 1_000_000_000 : dice.between(0, 15)) * ONE;
        }
        if (dice.percent(orders.hugeQuantities ? 30 : 4)) {
            return GREATEST.longValue();
        }
        boolean isValue = kind.name().endsWith("VALUE");
        int count = kind.name().startsWith("ORDER")
                ? 2
                : kind.name().startsWith("DAY") ? 40 : kind == LimitKind.POSITION ? 5 : 12;
        BigInteger units = BigInteger.valueOf(orders.quantity(listing))
                .multiply(BigInteger.valueOf(isValue ? orders.price(listing) : 1))
                .multiply(BigInteger.valueOf(dice.between(1, count) * ONE))
                .abs();
        BigInteger scale = BigInteger.TEN.pow(listing.qtyDecimals() + (isValue ? listing.priceDecimals() : 0));
        BigInteger least = BigInteger.valueOf(dice.between(0, count));
        return units.divide(scale).max(least).min(GREATEST).longValue();
    }
}

package org.tallystick.perf.venue;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.perf.mix.Mix;

/**
 * The market of a measured venue, and the commands of its traders. In whatever order the sessions' commands arrive, none
 * is rejected: only orders that cannot have traded are cancelled, and each firm takes one side of an instrument.
 */
final class TradingPlan {
    static final List<String> SYMBOLS = List.of("AAA", "BBB", "CCC", "DDD");
    static final List<String> FIRMS = List.of("FIRM1", "FIRM2", "FIRM3", "FIRM4");
    static final List<String> MAKERS = List.of("MAKER1", "MAKER2");
    static final int SESSIONS_OF_A_FIRM = 4;

    /** The customer of the HTTP gateway. */
    static final String CUSTOMER = "WEB";

    /** A limit in messages a second, which is checked and never reached. */
    static final long MESSAGE_RATE = 1_000_000;

    /** The body of an HTTP order that takes the best ask. */
    static final String CUSTOMER_ORDER =
            "{\"side\":\"buy\",\"type\":\"limit\",\"qty\":1,\"limit\":\"100.05\",\"time_in_force\":\"ioc\"}";

    // In ticks of 0.01. Quotes are nearer to the middle than REACH, and resting orders are farther from it.
    private static final long MIDDLE = 10_000;
    private static final long REACH = 5;
    private static final int QUOTED_PRICES = 3;
    private static final int RESTING_PRICES = 100;

    /** Has no factor in common with the number of resting prices. */
    private static final int STRIDE = 37;

    private static final int RESTING_IN_A_SESSION = 64;
    private static final int QUOTED_QUANTITY = 100;

    /** So many commands of a firm's session have one order at the middle, and one that takes liquidity. */
    private static final int CYCLE = 20;

    private static final List<String> LIMITS = List.of(
            "order-quantity 10000",
            "order-value 1000000",
            "open-orders 100000",
            "open-value 1000000000",
            "day-value 1000000000000",
            "message-rate " + MESSAGE_RATE);

    private TradingPlan() {}

    static String describe() {
        return FIRMS.size() + " firms with " + SESSIONS_OF_A_FIRM + " sessions each and " + MAKERS.size()
                + " protected market makers trade in " + SYMBOLS.size() + " cleared instruments, with keys, fees,"
                + " risk limits, collars and bands. The sessions send in turn. Of a firm's " + CYCLE
                + " commands, 2 can trade, and the others add or cancel a resting order";
    }

    /** The terminal commands that list the instruments. A baseline of 0.5.0 protects them only if it is told to. */
    static List<String> listing() {
        List<String> commands = new ArrayList<>(List.of("money asset USD 6"));
        for (String symbol : SYMBOLS) {
            commands.add("money asset " + symbol + "-SHARE 0");
            commands.add("instrument add " + symbol + " --base " + symbol + "-SHARE --quote USD"
                    + " --maker-fee 0.01 --taker-fee 0.02 --protect --reference 100");
        }
        return commands;
    }

    /** The terminal commands that give a trader its limits and its money. */
    static List<String> onboarding(String trader) {
        List<String> commands = new ArrayList<>();
        LIMITS.forEach(limit -> commands.add("participant limit " + trader + " " + limit));
        commands.add("money deposit USD " + trader + " 10000000000");
        SYMBOLS.forEach(symbol -> commands.add("money deposit " + symbol + "-SHARE " + trader + " 100000000"));
        if (MAKERS.contains(trader)) {
            commands.add("mmp set --account " + trader + "/" + trader
                    + " --quantity-limit 100000000 --net-limit 100000000 --window-ms 100");
        }
        return commands;
    }

    /** Each message moves the bid and the ask in one instrument. */
    static Mix.Sender quotes(ExchangeSession session, int accountId, int... instruments) {
        return number -> {
            long away = 1 + number / instruments.length % QUOTED_PRICES;
            return session.quote(instruments[(int) (number % instruments.length)])
                    .account(accountId)
                    .bid(QUOTED_QUANTITY, MIDDLE - away)
                    .ask(QUOTED_QUANTITY, MIDDLE + away)
                    .send();
        };
    }

    /** The orders of one session of a firm. */
    static final class Orders implements Mix.Sender {
        private final ExchangeSession session;
        private final int accountId;
        private final int[] instruments;
        private final int firm;
        private final int phase;
        private final long firstId;
        private long added;
        private long cancelled;

        /** Sessions with different phases do not all trade at the same moment. */
        Orders(ExchangeSession session, int accountId, int firm, int phase, int... instruments) {
            this.session = session;
            this.accountId = accountId;
            this.instruments = instruments.clone();
            this.firm = firm;
            this.phase = phase;
            firstId = OrderBuilder.givenId(session.sessionId(), 1);
        }

        @Override
        public long send(long number) {
            long step = number + phase;
            if (step % (CYCLE / 2) == 0) {
                return trade(firstId + 2 * number + 1, (int) (step / CYCLE % instruments.length), step % CYCLE == 0);
            }
            if (added - cancelled < RESTING_IN_A_SESSION) {
                long result = rest();
                added += result < 0 ? 0 : 1;
                return result;
            }
            long result = session.cancel(
                    accountId, firstId + 2 * cancelled, ExchangeCommands.ABSENT, instrumentOf(cancelled));
            cancelled += result < 0 ? 0 : 1;
            return result;
        }

        /** An order at the middle meets another firm's. One that reaches further may meet a quote instead. */
        private long trade(long id, int instrument, boolean isAtTheMiddle) {
            boolean isBuy = (firm + instrument) % 2 == 0;
            return isAtTheMiddle
                    ? order(id, instruments[instrument], isBuy, TimeInForce.GTC, 0)
                    : order(id, instruments[instrument], isBuy, TimeInForce.IOC, REACH);
        }

        private long rest() {
            long away = REACH + 1 + added * STRIDE / instruments.length % RESTING_PRICES;
            boolean isBuy = added / instruments.length % 2 == 0;
            return order(firstId + 2 * added, instrumentOf(added), isBuy, TimeInForce.GTC, -away);
        }

        private int instrumentOf(long restingOrder) {
            return instruments[(int) (restingOrder % instruments.length)];
        }

        private long order(long id, int instrumentId, boolean isBuy, TimeInForce timeInForce, long reach) {
            long price = isBuy ? MIDDLE + reach : MIDDLE - reach;
            return session.newOrder(
                    accountId, id, instrumentId, isBuy ? Side.BUY : Side.SELL, OrdType.LIMIT, timeInForce, price, 1, 0);
        }
    }
}

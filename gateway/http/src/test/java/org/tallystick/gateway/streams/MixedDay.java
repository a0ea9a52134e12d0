package org.tallystick.gateway.streams;

import java.util.List;
import java.util.Random;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.TradingPhase;

/**
 * A random day of all order types and liquidations, on which three more firms trade a cleared share, with and without text ids.
 * The session of the last firm has the name of an HTTP gateway's.
 */
final class MixedDay {
    static final List<String> TICKERS = List.of("ELM", "FIR", "FUT", "OAK");
    static final int NAMES = 12;

    private static final int USD = 4;
    private static final int SHARE = 5;
    private static final int OAK = 6;
    private static final int MIDDLE = 1_000;

    final EngineDay engine;
    final List<Firm> firms;
    private final Random random;
    private long lastId;
    private int lastAccountId = 200_000;

    MixedDay(Random random) {
        this.random = random;
        engine = new EngineDay(2_000, random.nextInt(1_000));
        engine.run(300);
        engine.openPositions(3);
        engine.session.defineAsset(SHARE, "OAK-SHARE", 0);
        engine.session.defineClearedInstrument(
                OAK, "OAK", "", 0, 1, 0, 1, 1, 1_000, ClearingTerms.spot(SHARE, USD, -1_000, 2_000));
        engine.session.tradingPhase(OAK, TradingPhase.CONTINUOUS);
        command("ProtectionRequest", "instrumentId", OAK, "collar", "5");
        firms = List.of(
                new Firm(engine, 3, 2, "desk"), new Firm(engine, 4, 3, "fix"), new Firm(engine, 5, 4, "http-1"));
        for (Firm firm : firms) {
            engine.session.defineAccount(accountOf(firm), firm.id, "main");
            engine.deposit(accountOf(firm), 100_000_000);
            engine.session.command(OperatorCommand.of("DepositRequest")
                    .set("assetId", SHARE)
                    .set("accountId", accountOf(firm))
                    .set("amount", 100_000));
        }
    }

    private static int accountOf(Firm firm) {
        return 150_000 + firm.id;
    }

    static String name(int number) {
        return "order-" + number;
    }

    private void command(String request, String idField, int id, String field, String value) {
        engine.session.command(OperatorCommand.of(request).set(idField, id).set(field, value));
    }

    /** Sends one command, or a few. */
    void step() {
        Firm firm = firms.get(random.nextInt(firms.size()));
        int choice = random.nextInt(100);
        if (choice < 30) {
            engine.run(2);
        } else if (choice < 65) {
            enter(firm);
        } else if (choice < 88) {
            change(firm);
        } else if (choice < 90) {
            firm.alert().account(accountOf(firm)).on(OAK).whenAtOrAbove(price()).send();
        } else if (choice < 96) {
            int away = 1 + random.nextInt(3);
            firm.quote(OAK)
                    .account(accountOf(firm))
                    .bid(5, MIDDLE - away)
                    .ask(5, MIDDLE + away)
                    .send();
        } else if (choice < 98) {
            long tradeId = engine.session.engine().venue().exchange().nextTradeId() - 1 - random.nextInt(3);
            engine.session.command(OperatorCommand.of("TradeBustRequest")
                    .set("instrumentId", OAK)
                    .set("tradeId", Math.max(1, tradeId)));
        } else {
            engine.mark(85 + random.nextInt(20));
        }
    }

    private void enter(Firm firm) {
        OrderBuilder order = firm.order(OAK).account(accountOf(firm)).id(++lastId);
        long quantity = 3 + random.nextInt(20);
        (random.nextBoolean() ? order.buy(quantity) : order.sell(quantity)).limit(price());
        if (random.nextBoolean()) {
            order.text(name(random.nextInt(NAMES)));
        }
        if (random.nextInt(5) == 0) {
            order.display(2);
        }
        order.send();
    }

    private long price() {
        return MIDDLE - 5 + random.nextInt(11);
    }

    private void change(Firm firm) {
        ChangeBuilder change = firm.change(OAK).account(accountOf(firm)).text(name(random.nextInt(NAMES)));
        switch (random.nextInt(4)) {
            case 0 -> change.cancel();
            case 1 -> change.reduce(1);
            case 2 -> change.newId(++lastId).open(1).replace();
            default ->
                change.newId(++lastId)
                        .newText(name(random.nextInt(NAMES)))
                        .limit(price())
                        .open(9)
                        .replace();
        }
    }

    /** The first firm opens and closes so many accounts. It enters and cancels an order in each of the first three. */
    void useAndCloseAccounts(int count) {
        Firm firm = firms.get(0);
        for (int i = 0; i < count; i++) {
            engine.session.defineAccount(++lastAccountId, firm.id, "brief" + lastAccountId);
            if (i < 3) {
                firm.order(1)
                        .account(lastAccountId)
                        .id(++lastId)
                        .buy(100)
                        .limit(1)
                        .send();
                firm.change(1).account(lastAccountId).id(lastId).cancel();
            }
            engine.session.command(OperatorCommand.of("AccountClosureRequest").set("accountId", lastAccountId));
        }
    }
}

package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.client.protection.Refusal;
import org.tallystick.client.trading.Bust;
import org.tallystick.client.trading.CancelCounts;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.testing.Seeded;

/** Quotes, mass cancels, rejections, busts and links of a trader, against the real engine. */
@Timeout(60)
final class QuotingTraderTest {
    private static final int ABC = 1;

    private final List<Bust> busts = new ArrayList<>();
    private final CheckedDialogs heard = new CheckedDialogs() {
        @Override
        public void onBust(Bust bust) {
            busts.add(bust);
        }

        @Override
        public void onRequestFailed(long requestId, TradingException cause) {
            calls.add(cause.getMessage());
        }
    };
    private LossyVenue venue;
    private Trader trader;

    @BeforeEach
    void connect() {
        venue = new LossyVenue(new Random(Seeded.seed(1)), 256 << 10, 3);
        restart();
    }

    private void restart() {
        trader = Trader.connect(venue, TraderConfig.of("operator", "desk"), heard);
        trader.await(venue.other::isEstablished);
        heard.calls.clear();
    }

    private long quote(long quantity, long bid, long ask) {
        return trader.quote("ABC").bid(quantity, bid).ask(quantity, ask).send();
    }

    private void sell(long quantity, long price) {
        assertTrue(venue.other.order(ABC).sell(quantity).limit(price).send() > 0);
    }

    private void command(OperatorCommand command) {
        assertTrue(venue.other.command(command) > 0);
    }

    private void limit(LimitKind kind, long value) {
        command(OperatorCommand.of("LimitRequest")
                .set("participantId", 1)
                .set("accountId", 1)
                .set("limitKind", kind.name())
                .set("limitValue", value * MessageLimits.DECIMAL_ONE));
    }

    private void assertHeard(String... calls) {
        for (int i = 0; i < 200; i++) {
            trader.idle(trader.poll());
        }
        assertEquals(List.of(calls), heard.calls);
        assertEquals(List.of(), heard.discrepancies);
        heard.calls.clear();
    }

    private TradingException failure(CompletableFuture<?> future) {
        return assertThrows(TradingException.class, () -> trader.await(future));
    }

    @Test
    void shouldPlaceKeepReplaceAndRefuseTheSidesOfAQuote() {
        long bid = quote(10, 99, 101);
        sell(3, 99);
        assertHeard("placed", "placed", "3 at 99");

        long second = quote(5, 99, 102);
        assertSame(trader.dialog(bid), trader.answered(second).join());
        assertHeard("changed", "KEPT", "CANCELLED", "placed");
        assertEquals(bid, trader.dialog(second).keptId());
        assertEquals(
                List.of(8L, 5L),
                List.of(trader.dialog(bid).quantity(), trader.dialog(bid).open()));
        assertEquals(CancelReason.QUOTE_REPLACED, trader.dialog(bid + 1).cancelReason());
        assertEquals(second + 1, trader.quoted("ABC", Side.SELL).id());

        assertEquals(
                RejectReason.QUOTE_CROSSED,
                failure(trader.answered(quote(5, 103, 102))).reason());
        assertHeard("CANCELLED", "REJECTED", "CANCELLED", "REJECTED");
        assertNull(trader.quoted("ABC", Side.BUY));
        assertEquals(0, venue.feed.market().openOrders());
    }

    @Test
    void shouldTakeAQuoteBackThatAnEarlierProgramLeft() {
        quote(10, 99, 101);
        assertHeard("placed", "placed");
        restart();
        assertTrue(trader.quoted("ABC", Side.BUY).isRecovered());
        trader.quote("ABC").send();
        assertHeard("CANCELLED", "CANCELLED");
        assertEquals(0, venue.feed.market().openOrders());
    }

    @Test
    void shouldCancelTheOrderThatIsKeptForASide() {
        quote(10, 99, 101);
        long again = quote(10, 99, 101);
        trader.cancel(again);
        assertHeard("placed", "placed", "KEPT", "KEPT", "CANCELLED");
        trader.cancel(again + 1);
        assertHeard("CANCELLED");
        assertEquals(0, venue.feed.market().openOrders());
    }

    @Test
    void shouldTellAQuoteWhoseAnswerALostConnectionHeldUp() {
        quote(10, 99, 101);
        assertHeard("placed", "placed");
        quote(10, 99, 102);
        venue.exchange.applyAndDropAnswers();
        venue.exchange.disconnect();
        CompletableFuture<CancelCounts> held =
                trader.cancel(trader.cancelWhere().side(Side.SELL));
        venue.exchange.connect();
        assertEquals(new CancelCounts(1, 0), trader.await(held));
        assertHeard("KEPT", "CANCELLED", "placed", "ready", "CANCELLED");
    }

    @Test
    void shouldCancelByConditionsAndCount() {
        long orderId = trader.place(trader.order("ABC").buy(1).limit(90)).join().orderId();
        trader.order("ABC").buy(1).limit(91).send();
        sell(1, 110);
        assertEquals(
                new CancelCounts(1, 1),
                trader.cancel(trader.cancelWhere().orderIds(orderId, 999)).join());
        assertEquals(2, trader.cancel(trader.cancelWhere("ABC")).join().found());
        assertEquals(
                RejectReason.UNKNOWN_ACCOUNT,
                failure(trader.cancel(trader.cancelWhere().account(9))).reason());
        assertHeard("placed", "placed", "CANCELLED", "CANCELLED");
    }

    @Test
    void shouldSayWhichLimitRefusedAnOrderAChangeOrASide() {
        limit(LimitKind.ORDER_QUANTITY, 10);
        TradingException refused =
                failure(trader.place(trader.order("ABC").buy(15).limit(90)));
        assertEquals(
                new Refusal(
                        LimitKind.ORDER_QUANTITY, Scope.ACCOUNT, 10_0000, 15_0000, Refusal.ABSENT, Refusal.ABSENT, 0),
                refused.refusal());
        assertTrue(
                refused.getMessage()
                        .contains("the account's limit ORDER_QUANTITY (quantity of one order) is 10, and 15 was asked"),
                refused::getMessage);

        long id = trader.order("ABC").buy(10).limit(90).send();
        assertEquals(
                11_0000,
                failure(trader.answered(trader.change(id).total(11).replace()))
                        .refusal()
                        .asked());
        assertNull(trader.answered(trader.change(id).reduce(1)).join().refusal());

        long bid = trader.quote("ABC").bid(10, 99).ask(12, 101).send();
        assertEquals(12_0000, failure(trader.answered(bid + 1)).refusal().asked());
        assertTrue(trader.dialog(bid).isPlaced());
    }

    @Test
    void shouldSayThatACollarOrABlockRefused() {
        command(OperatorCommand.of("ProtectionRequest")
                .set("instrumentId", ABC)
                .set("collar", 10 * MessageLimits.DECIMAL_ONE));
        command(OperatorCommand.of("ReferencePriceRequest")
                .set("instrumentId", ABC)
                .set("price", 100));
        assertEquals(
                "the price is beyond the collar, which ends at 1.10",
                failure(trader.place(trader.order("ABC").buy(1).limit(111)))
                        .refusal()
                        .text(2));
        command(OperatorCommand.of("BlockRequest").set("participantId", 1));
        assertEquals(
                "the participant is blocked until an operator releases it",
                failure(trader.place(trader.order("ABC").buy(1).limit(100)))
                        .refusal()
                        .text(2));
    }

    @Test
    void shouldTellABustAfterTheEndOfItsOrderAndTakeItOutOfTheFeed() {
        sell(4, 100);
        sell(6, 900);
        Dialog order = trader.execute(trader.order("ABC").buy(10).market()).join();
        long tradeId = order.report().tradeId();
        command(OperatorCommand.of("TradeBustRequest").set("instrumentId", ABC).set("tradeId", tradeId));
        assertHeard("placed", "4 at 100", "6 at 900", "FILLED");

        assertEquals(
                List.of(new Bust("ABC", tradeId, Side.BUY, 900, 6, 1, order.orderId(), order.id(), Dialog.ABSENT)),
                busts);
        assertEquals(
                "ABC 4 at 1.00, realized 0.00, unrealized 32.00",
                venue.feed.positions().of(1, ABC).toString());
        assertEquals(BigInteger.valueOf(400), venue.feed.book("ABC").tradedNotional());
    }

    @Test
    void shouldLeaveTheStopOfABracketWhatTheTakeProfitHasNotSold() {
        sell(100, 100);
        long entry = trader.order("ABC")
                .buy(100)
                .limit(100)
                .takeProfit(110)
                .stopLoss(90)
                .oneReducesOther()
                .send();
        venue.other.order(ABC).buy(1).limit(110).send();
        trader.await(() -> trader.dialog(entry + 1).filled() == 1);
        trader.catchUp();
        assertEquals(99, trader.dialog(entry + 2).open());
    }

    @Test
    void shouldSendBracketsWithOneLegAndWithATrailingStop() {
        long entry = trader.order("ABC").buy(5).limit(100).takeProfit(110).send();
        trader.order("ABC")
                .buy(5)
                .limit(100)
                .trailingStopLoss(7, TrailUnit.TICKS)
                .send();
        sell(10, 100);
        trader.catchUp();
        assertEquals(Standing.ACTIVE, trader.dialog(entry + 1).report().terms().standing());
        assertEquals(93, trader.dialog(entry + 3).report().terms().stopPx());
    }

    @Test
    void shouldRejectOnlyTheRequestsThatOlderRulesDoNotKnow() {
        venue = new LossyVenue(new Random(Seeded.seed(1)), 256 << 10, 2);
        restart();
        assertEquals(2, trader.rules("ABC").version());
        assertEquals(
                RejectReason.UNSUPPORTED_RULES,
                failure(trader.answered(quote(1, 99, 101))).reason());
        assertEquals(
                RejectReason.UNSUPPORTED_RULES,
                failure(trader.cancel(trader.cancelWhere())).reason());
        trader.quote("ABC").send();
        trader.order("ABC").buy(1).limit(99).send();
        assertHeard("REJECTED", "REJECTED", "the quote was rejected (UNSUPPORTED_RULES)", "placed");
    }
}

package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.TradingPhase;

/** Cancels over FIX and from a {@link Trader} wait for an uncross that makes one trade with each timer event. */
final class PendingCancelTest {
    private static final String ABC = "ABC";

    /** The uncross would take a minute, so the halt ends it. */
    private static final int LOTS = 600;

    @Test
    void shouldKeepACancelPendingUntilTheUncrossHasEnded() throws IOException {
        try (FixFixture fixture = new FixFixture(genesis -> genesis.maxFillsPerCommand(1));
                MarketSetup market = MarketSetup.on(fixture.admin());
                RawFixClient alice = fixture.client("ALICE").logOn(fixture.start())) {
            market.phase(ABC, TradingPhase.CLOSING_AUCTION);
            Trader bob = market.trader("BOB");
            Dialog first = bob.await(bob.place(bob.order(ABC).buy(LOTS).limit(1000)));
            bob.await(bob.place(bob.order(ABC).sell(LOTS).limit(1000).display(1)));
            alice.order("behind", 1, "5", "10");
            alice.expect("150=0");
            market.uncross(ABC);

            alice.send("F", "11=cancel|41=behind|55=ABC|54=1|60=" + RawFixClient.now());
            alice.expect("35=8|150=6|39=6|11=cancel|41=behind|151=5");
            bob.cancel(first.id());
            CompletableFuture<Dialog> answered = bob.answered(first.id());
            bob.catchUp();
            assertTrue(first.isCancelPending());
            assertFalse(answered.isDone());

            fixture.operate(session -> session.command(OperatorCommand.of("HaltRequest")));
            alice.expect("35=8|150=4|39=4|11=behind|151=0");
            assertEquals(CancelReason.REQUESTED, bob.await(answered).cancelReason());
        }
    }
}

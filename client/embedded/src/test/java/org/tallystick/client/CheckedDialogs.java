package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Discrepancy;
import org.tallystick.client.trading.Ending;
import org.tallystick.client.trading.PriceAlert;
import org.tallystick.client.trading.Tradable;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.RejectReason;

/** Notes what a trader says, and fails where that breaks the grammar of a dialog. */
class CheckedDialogs implements TraderListener {
    static final class Life {
        long orderId = Dialog.ABSENT;
        long clOrdId;
        long filled;
        Ending ending;
    }

    final Map<Long, Life> lives = new LinkedHashMap<>();
    final List<String> calls = new ArrayList<>();
    final List<Discrepancy> discrepancies = new ArrayList<>();

    /** After each call about an order. */
    void after(Dialog order) {}

    private Life life(Dialog order) {
        Life life = lives.computeIfAbsent(order.id(), id -> new Life());
        assertNull(life.ending, () -> "a call after the end of " + order);
        life.clOrdId = order.clOrdId();
        return life;
    }

    private void note(Dialog order, String call) {
        Life life = life(order);
        assertEquals(life.orderId, order.orderId(), () -> call + " of " + order);
        assertTrue(order.isPlaced() || order.isEnded(), () -> call + " before the placing of " + order);
        assertEquals(life.filled, order.filled(), () -> "fills of " + order);
        life.ending = order.ending();
        calls.add(call);
        after(order);
    }

    @Override
    public void onPlaced(Dialog order) {
        Life life = life(order);
        assertEquals(Dialog.ABSENT, life.orderId, "placed once");
        life.orderId = order.orderId();
        life.filled = order.isRecovered() ? order.filled() : 0;
        note(order, order.isRecovered() ? "found" : "placed");
    }

    @Override
    public void onFill(Dialog order, long price, long quantity) {
        life(order).filled += quantity;
        note(order, price == Dialog.ABSENT ? "lost fills" : quantity + " at " + price);
    }

    @Override
    public void onChanged(Dialog order) {
        note(order, "changed");
    }

    @Override
    public void onTriggered(Dialog order) {
        note(order, "triggered");
    }

    @Override
    public void onChangeRefused(Dialog order, ChangeKind request, RejectReason reason) {
        note(order, request + " " + reason);
    }

    @Override
    public void onEnded(Dialog order) {
        note(order, order.ending().name());
    }

    @Override
    public void onInstrument(Tradable instrument) {
        calls.add(instrument.symbol());
    }

    @Override
    public void onReady(String venue) {
        calls.add("ready");
    }

    @Override
    public void onStopped(String venue, TradingException cause) {
        calls.add(cause.getMessage());
    }

    @Override
    public void onAlert(PriceAlert alert) {
        calls.add("alert " + alert.status());
    }

    @Override
    public void onIgnored(long dialogId, Dialog order) {
        calls.add("ignored");
    }

    @Override
    public void onDiscrepancy(Discrepancy discrepancy) {
        discrepancies.add(discrepancy);
    }
}

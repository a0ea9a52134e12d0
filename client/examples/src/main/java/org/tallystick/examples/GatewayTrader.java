package org.tallystick.examples;

import java.nio.file.Path;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Tradable;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;

/** Reads a book and buys the smallest quantity at the market, through binary gateways. It needs only a trader's key. */
public final class GatewayTrader {
    private GatewayTrader() {}

    /** Arguments: the gateways, the certificate to trust, a key whose file names its participant, and a symbol. */
    public static void main(String[] args) {
        if (args.length != 4) {
            System.err.println("usage: GatewayTrader tls://HOST:PORT,... CA_FILE KEY_FILE SYMBOL");
            System.exit(2);
        }
        ClientKey key = ClientKey.read(Path.of(args[2]));
        String symbol = args[3];
        GatewayEndpoint exchange =
                GatewayEndpoint.at(args[0]).trust(Path.of(args[1])).withKey(key);
        try (Trader trader = Trader.connect(exchange, TraderConfig.of(key.participant(), "example"))) {
            Tradable instrument = trader.instrument(symbol);
            trader.await(() -> trader.book(symbol) != null);
            System.out.println(
                    symbol + " is in the phase " + trader.book(symbol).phase());
            Dialog order = trader.execute(
                            trader.order(symbol).buy(instrument.minQty()).market())
                    .join();
            System.out.println("bought " + instrument.quantityText(order.filled()));
        }
    }
}

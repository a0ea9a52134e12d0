package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.WebClient;

@Tag("slow")
class WebDemoTest {
    private final BlockingQueue<List<String>> said = new LinkedBlockingQueue<>();
    private final int port = TestPorts.free();

    @Test
    void shouldLetANewcomerTradeAndStartAfreshAtItsBound() throws Exception {
        WebDemo demo = new WebDemo(port, 1, 30_000, said::add, System.err::println);
        FutureTask<Integer> run = new FutureTask<>(demo);
        new Thread(run).start();
        try {
            Matcher curl = Pattern.compile("curl (\\S+)/api/v1(\\S+) -d '(.*)'").matcher(next());
            assertTrue(curl.find());
            WebClient visitor = new WebClient(URI.create(curl.group(1)));
            assertEquals("FILLED", visitor.post(curl.group(2), curl.group(3)).text("status"));
            assertEquals(
                    100,
                    visitor.await("/assets/GOLD/data/priceHistory?timescale=1m", answer -> answer.status() == 200)
                            .ok()
                            .get("candles")
                            .size());
            visitor.await("/assets/AUCT", asset -> asset.text("phase").equals("OPENING_AUCTION"));

            WebClient bob = visitor.with(
                    "Cookie",
                    visitor.post("/session", "{'demoUser':'BOB'}")
                            .header("Set-Cookie")
                            .split(";")[0]);
            bob.post(curl.group(2), "{'side':'buy','type':'limit','qty':100000,'limit':99,'displayQty':1}")
                    .ok();
            visitor.send(
                    "POST", curl.group(2), curl.group(3).replace("buy", "sell").replace(":10,", ":8000,"));
            assertTrue(next().contains("afresh"));
            assertTrue(next().contains(curl.group()));
            assertEquals(0, bob.get("/orders/open").ok().size());
        } finally {
            demo.stop();
            assertEquals(0, run.get(1, TimeUnit.MINUTES));
        }
    }

    private String next() throws InterruptedException {
        return String.join("\n", said.poll(1, TimeUnit.MINUTES));
    }
}

package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.seal.SealSource;
import org.tallystick.archive.seal.SealTerms;
import org.tallystick.archive.seal.SealWriter;
import org.tallystick.archive.seal.Sealer;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.client.seal.ConsistencyProof;
import org.tallystick.client.seal.InclusionProof;
import org.tallystick.client.seal.Proven;
import org.tallystick.client.seal.SealKey;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.testing.WebClient;

@Tag("slow")
final class SealRoutesTest {
    private static final String ORDER = "/assets/ABC/orders/makeOrder";

    @TempDir
    private Path folder;

    @Test
    void shouldServeEachSideItsOwnProof() throws IOException, InterruptedException {
        try (GatewayFixture fixture = new GatewayFixture()) {
            Gateway gateway = fixture.start(config -> config.seal(folder));
            WebClient visitor = new WebClient(gateway.address());
            WebClient alice = fixture.user("ALICE", gateway);
            WebClient bob = fixture.user("BOB", gateway);
            assertEquals("404 NO_SEAL", visitor.get("/seal/checkpoint").error());
            seal(fixture);
            SealKey key = SealKey.parse(text(visitor, "/seal/key"));
            SignedCheckpoint kept = SignedCheckpoint.parse(text(visitor, "/seal/checkpoint"));

            bob.post(ORDER, "{'side':'sell','type':'limit','qty':1000,'limit':11,'clientOrderID':'secret'}")
                    .ok();
            String seq = alice.post(ORDER, "{'side':'buy','type':'market','qty':1,'clientOrderID':'mine'}")
                    .text("fills/0/seq");
            String path = "/fills/" + seq + "/proof?side=";
            assertEquals("409 NOT_SEALED_YET", alice.get(path + "buy").error());
            for (int i = 0; i < 90; i++) {
                alice.post(ORDER, "{'side':'buy','type':'market','qty':1}").ok();
                alice.post(ORDER, "{'side':'buy','type':'limit','qty':1,'limit':9}")
                        .ok();
            }
            seal(fixture);

            assertEquals("mine", fill(alice, path + "buy", key).clOrdText());
            assertEquals("secret", fill(bob, path + "SELL", key).clOrdText());
            assertEquals(
                    "secret",
                    fill(fixture.user("OPERATOR", gateway), path + "sell", key).clOrdText());
            assertEquals("404 UNKNOWN_TRADE seq", alice.get(path + "sell").error());
            assertEquals(
                    "404 UNKNOWN_TRADE seq",
                    alice.get("/fills/1/proof?side=buy").error());
            assertEquals("401 UNAUTHENTICATED", visitor.get(path + "buy").error());
            ConsistencyProof.parse(text(visitor, "/seal/consistency?from=" + kept.size()))
                    .verify(key, kept);
            assertEquals(key.text(), text(visitor, "/seal/key?origin=" + kept.origin()));
            assertEquals(
                    "400 BAD_VALUE origin", visitor.get("/seal/key?origin=x").error());
            assertEquals(
                    "409 SEAL_MISMATCH",
                    visitor.get("/seal/consistency?from=1&origin=" + kept.origin() + "7")
                            .error());
            assertEquals(
                    "404 UNKNOWN_CHECKPOINT",
                    visitor.get("/seal/consistency?from=1").error());
        }
    }

    private void seal(GatewayFixture fixture) throws IOException {
        try (SealWriter writer = SealWriter.open(SealTerms.in(folder))) {
            new Sealer(writer, Duration.ofMinutes(1), JobProgress.NONE)
                    .run(SealSource.ofNodes(fixture.admin()::eventStreamConfig), List.of(), false);
        }
    }

    private static Proven.Fill fill(WebClient user, String path, SealKey key) throws IOException, InterruptedException {
        return (Proven.Fill) InclusionProof.parse(text(user, path)).verify(key);
    }

    private static String text(WebClient user, String path) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(user.address() + "/api/v1" + path));
        user.headers().forEach(request::header);
        HttpResponse<String> response = WebClient.HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response::body);
        return response.body();
    }
}

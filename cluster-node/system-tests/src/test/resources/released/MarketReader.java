import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.PublicFeedConfig;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.ListKind;

/** Arguments: media driver, ingress, archive, feed, key file. Follows both feeds, and at a line of input prints what it knows. */
public final class MarketReader {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final MarketFeed open = new MarketFeed();
    private final MarketFeed own = new MarketFeed();
    private final List<Object> cancels = new ArrayList<>();

    private MarketReader(EventStreamConfig config) {
        own.dropCopy().subscribeAll((participantId, report) -> {
            report.toString();
            if (report.execType() == ExecType.CANCELED) {
                cancels.add(report.cancelReason());
            }
        });
        open.connect(PublicFeedConfig.of(config)).awaitCaughtUp(TIMEOUT);
        own.connect(config).awaitCaughtUp(TIMEOUT);
    }

    public static void main(String[] args) throws Exception {
        ClientKey key = ClientKey.read(Path.of(args[4]));
        EventStreamConfig config = EventStreamConfig.of(args[0], List.of(args[2])).feeds(List.of(args[3])).key(key);
        MarketReader early = new MarketReader(config);
        System.out.println("following");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        while (!input.ready()) {
            early.open.poll();
            early.own.poll();
            Thread.sleep(5);
        }
        var client = new BlockingClient<>(
                ExchangeConnection.connect(ConnectionConfig.of(args[0], args[1], "FIRM").key(key), new ConnectionListener() {}),
                new SleepingMillisIdleStrategy(1)::idle, TIMEOUT, IllegalStateException::new);
        var session = client.attach(SessionConfig.of("FIRM", input.readLine()), new SessionListener() {});
        System.out.println(client.list(session.listing().begin(ListKind.LIMITS), ListedLimitDecoder::new).stream()
                .map(limit -> limit.limitKind().name()).sorted().toList());
        ClearedInstrument listed = new Treasury<>(client).ledger().instrument(1);
        System.out.println(text(listed));
        early.print(listed);
        new MarketReader(config).print(listed);
    }

    private void print(ClearedInstrument listed) {
        for (MarketFeed feed : List.of(open, own)) {
            feed.pollUntil(() -> listed.mark().equals(feed.ledger().instrument(1).mark()), TIMEOUT);
            System.out.println(text(feed.ledger().instrument(1)));
        }
        System.out.println(cancels + " " + own.positions().all().stream().map(position -> position.quantity().signum()).toList());
    }

    private static String text(ClearedInstrument instrument) {
        return instrument.mark() + " " + instrument.contract().terms().tiers().get(0).initialPpm();
    }
}

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/** Arguments: media driver, ingress, participant, account, key file. Obeys its input, and prints reports. */
public final class OrderClient implements SessionListener {
    public static void main(String[] args) throws Exception {
        ConnectionConfig way = ConnectionConfig.of(args[0], args[1], args[2]).key(ClientKey.read(Path.of(args[4])));
        var connection = ExchangeConnection.connect(way, new ConnectionListener() {});
        SessionConfig config = SessionConfig.of(args[2], "desk").fromReportSeq(1);
        ExchangeSession session = connection.openSession(config, new OrderClient());
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        while (connection.isOpen()) {
            int work = connection.poll();
            String[] words = (session.isEstablished() && input.ready() ? input.readLine() : "wait").split(" ");
            switch (words[0]) {
                case "wait" -> Thread.sleep(work > 0 ? 0 : 5);
                case "replay" -> session = connection.openSession(config, new OrderClient());
                case "cancel" -> {
                    while (session.massCancel(Integer.parseInt(args[3]), 1, 1, Side.BUY) < 0) {
                        connection.poll();
                    }
                }
                case "bundle" -> {
                    connection.beginBundle();
                    order(session, args[3], "SELL", "1", "10000", "0");
                    order(session, args[3], "SELL", "60", "10000", "0");
                }
                default -> {
                    while (order(session, args[3], words) < 0) {
                        connection.poll();
                        Thread.sleep(5);
                    }
                }
            }
        }
    }

    /** The words are side, quantity, price and flags. */
    private static long order(ExchangeSession session, String account, String... words) {
        return session.newOrder(Integer.parseInt(account), session.nextClientSeq(), 1, Side.valueOf(words[0]), OrdType.LIMIT,
                TimeInForce.GTC, Long.parseLong(words[2]), Long.parseLong(words[1]), Integer.parseInt(words[3]));
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        // This decodes every field.
        report.toString();
        ExecType type = report.execType();
        System.out.println(type == ExecType.REJECTED ? report.rejectReason() : type == ExecType.CANCELED ? report.cancelReason() : type);
    }

    @Override
    public void onDetached() {
        System.err.println("the client has lost its connection");
    }
}

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/**
 * Reports an empty backup in the place of the backup's process, which cannot start before its key is registered. New
 * members wait for that report: see check-backup.sh. It runs from source, because a JDK is the one HTTP server that
 * every image has.
 */
final class NoBackup {
    private NoBackup() {}

    public static void main(String[] arguments) throws IOException {
        byte[] metrics = "tallystick_backup_runs 0\n".getBytes(StandardCharsets.US_ASCII);
        HttpServer server = HttpServer.create(new InetSocketAddress(9100), 0);
        server.createContext("/metrics", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, metrics.length);
                exchange.getResponseBody().write(metrics);
            }
        });
        server.start();
    }
}

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Copies a member's settings, and adds the zone of its machine as its site. It runs from source, because a JDK is the
 * one HTTPS client that every image has.
 *
 * <p>Arguments: the machine's URL in the Kubernetes API, a directory with token and ca.crt, the settings, and the copy.
 */
final class LearnSite {
    private static final Pattern ZONE = Pattern.compile("\"topology\\.kubernetes\\.io/zone\"\\s*:\\s*\"([\\w.-]+)\"");

    /** Kubernetes gives the API's IPv6 address without the brackets that a URL needs. */
    private static final Pattern BARE_IPV6 = Pattern.compile("(?<=//)[\\p{XDigit}.]*:[\\p{XDigit}.:]*(?=:\\d+/)");

    private LearnSite() {}

    public static void main(String[] arguments) throws IOException, GeneralSecurityException, InterruptedException {
        Path account = Path.of(arguments[1]);
        String token = Files.readString(account.resolve("token")).strip();
        URI machine = URI.create(BARE_IPV6.matcher(arguments[0]).replaceFirst("[$0]"));
        HttpRequest request = HttpRequest.newBuilder(machine)
                .header("Authorization", "Bearer " + token)
                .timeout(Duration.ofSeconds(30))
                .build();
        HttpResponse<String> response = HttpClient.newBuilder()
                .sslContext(trusting(account.resolve("ca.crt")))
                .build()
                .send(request, HttpResponse.BodyHandlers.ofString());
        Matcher zone = ZONE.matcher(response.body());
        if (!zone.find()) {
            throw new IOException(machine + " names no zone: " + response.statusCode() + " " + response.body());
        }
        String settings = Files.readString(Path.of(arguments[2]));
        Files.writeString(Path.of(arguments[3]), settings + "\nsite=" + zone.group(1) + "\n");
    }

    private static SSLContext trusting(Path authorities) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate authority : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(authorities)))) {
            store.setCertificateEntry("authority" + store.size(), authority);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}

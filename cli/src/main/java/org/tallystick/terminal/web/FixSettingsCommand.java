package org.tallystick.terminal.web;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.X509TrustManager;
import org.tallystick.gateway.fix.FixConfig;
import org.tallystick.gateway.fix.message.FixDictionary;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.session.SessionSchedule;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.ServerOptions;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally fix settings}. */
@Command(
        name = "settings",
        description = {
            "Prints a settings file for QuickFIX C++ and QuickFIX/J, and writes the dictionary that it names.",
            "The API token is taken from TALLY_TOKEN. A gateway beyond loopback needs --tls-ca or --allow-plain."
        },
        footer = "  tally fix settings ALICE --schedule 00:00 > alice.cfg")
final class FixSettingsCommand extends TallyCommand {
    /** The trust store holds no secret, but its format needs a password. */
    private static final String STORE_PASSWORD = "tallystick";

    @Parameters(paramLabel = "SENDER", description = "SenderCompID: the participant, or PARTICIPANT.name.")
    private String compId;

    @Option(
            names = "--schedule",
            paramLabel = "SCHEDULE",
            required = true,
            description = "The session's schedule, as the gateways have it. 'none' does not suit QuickFIX C++ 1.15.")
    private String schedule;

    @Option(
            names = "--connect",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "The gateways, in the order in which they are tried; default: ${DEFAULT-VALUE}.",
            defaultValue = "127.0.0.1:" + FixConfig.PORT)
    private List<String> gateways;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "For the dictionary and the client's message store; default: the current directory.")
    private Path folder = Path.of("");

    @Mixin
    private FixClientOptions security;

    @Override
    public Integer call() throws IOException, GeneralSecurityException {
        SessionSchedule periods =
                "none".equals(schedule) ? null : checked("--schedule: ", () -> SessionSchedule.parse(schedule));
        List<String> connection = checked("--connect ", () -> hosts(gateways));
        boolean needsTls = gateways.stream()
                .anyMatch(each -> security.needsTls(ServerOptions.address(each).getHostString()));
        // Without a trust store, QuickFIX/J accepts any certificate.
        check(
                !needsTls || security.certificates().isPresent(),
                "Beyond loopback, the API token would cross the network in plain text. Name the gateway's certificate"
                        + " with --tls-ca, or give --allow-plain behind a tunnel that encrypts");
        if (needsTls) {
            connection.addAll(tls((X509TrustManager) security.trust()[0]));
        }
        String token = Objects.requireNonNullElse(System.getenv("TALLY_TOKEN"), "TOKEN");
        settings(connection, compId, periods, token, Files.createDirectories(folder.toAbsolutePath()))
                .forEach(line -> say("%s", line));
        return ExitCodes.DONE;
    }

    /** Writes a trust store for QuickFIX/J, and returns the lines that turn TLS on. */
    private List<String> tls(X509TrustManager trust) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (X509Certificate issuer : trust.getAcceptedIssuers()) {
            store.setCertificateEntry(Integer.toString(store.size()), issuer);
        }
        Path file = Files.createDirectories(folder.toAbsolutePath()).resolve("tallystick-trust.jks");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, STORE_PASSWORD.toCharArray());
        }
        return List.of(
                "SocketUseSSL=Y",
                "SocketTrustStore=" + file,
                "SocketTrustStorePassword=" + STORE_PASSWORD,
                "EndpointIdentificationAlgorithm=HTTPS",
                "# QuickFIX C++ ignores these four. Use its SSLSocketInitiator, which reads the next line.",
                "CertificationAuthoritiesFile="
                        + security.certificates().orElseThrow().toAbsolutePath());
    }

    /** The lines that name the gateways. */
    static List<String> hosts(List<String> gateways) {
        List<String> lines = new ArrayList<>();
        for (String gateway : gateways) {
            InetSocketAddress address = ServerOptions.address(gateway);
            String number = lines.isEmpty() ? "" : Integer.toString(lines.size() / 2);
            lines.add(
                    "SocketConnectHost" + number + "=" + address.getHostString().replaceAll("[\\[\\]]", ""));
            lines.add("SocketConnectPort" + number + "=" + address.getPort());
        }
        return lines;
    }

    /** The schedule may be null. The engines send no password by themselves, except QuickFIX/J with LogonTag. */
    static List<String> settings(List<String> hosts, String compId, SessionSchedule schedule, String token, Path folder)
            throws IOException {
        Path dictionary = Files.writeString(folder.resolve("TALLYSTICK44.xml"), FixDictionary.xml());
        List<String> lines = new ArrayList<>(List.of("[DEFAULT]", "ConnectionType=initiator"));
        lines.addAll(hosts);
        lines.addAll(List.of("HeartBtInt=30", "ReconnectInterval=1"));
        lines.addAll(
                schedule == null
                        ? List.of("# QuickFIX C++ 1.15 ignores this, and needs a schedule.", "NonStopSession=Y")
                        : schedule.quickFixSettings());
        lines.addAll(List.of(
                "FileStorePath=" + folder.resolve("quickfix"),
                "DataDictionary=" + dictionary,
                "[SESSION]",
                "BeginString=FIX.4.4",
                "SenderCompID=" + compId,
                "TargetCompID=" + FixFields.COMP_ID,
                "# QuickFIX/J sends this tag by itself. In other engines, set Password(554) in toAdmin.",
                "LogonTag=554=" + token));
        return lines;
    }
}

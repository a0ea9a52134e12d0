package org.tallystick.venue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.base.AtomicFile;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.storage.WholeFile;

/**
 * The secrets of a venue with several hosts. They are created once, beside the operator's key, and copied: a host that created
 * its own would be a stranger to the others.
 */
public record VenueSecrets(Venue venue) {
    /** The key store that the venue creates if a gateway's options name it. */
    public static final String SELF_SIGNED = "self-signed.p12";

    public static final String SELF_SIGNED_PEM = "self-signed.pem";
    public static final String TLS_PASSWORD = "TALLY_TLS_PASSWORD";
    static final String HOW_TO_CREATE = "Copy it from the host with " + LocalCluster.DEVELOPMENT_KEY
            + ", where 'tally venue secrets --create' adds what is missing";

    static boolean usesSelfSigned(Venue venue) {
        return venue.allParts.stream()
                .flatMap(part -> part.values(Venue.KEY_STORE))
                .anyMatch(SELF_SIGNED::equals);
    }

    /** Changes when a key of the part is replaced. */
    static String fingerprints(Venue venue, Part part) {
        return new VenueSecrets(venue)
                .of(part)
                .filter(file -> file.toString().endsWith(".key"))
                .map(VenueSecrets::publicKeyIn)
                .collect(Collectors.joining());
    }

    /** Empty if the file is missing or damaged, which the key's own part reports. */
    static String publicKeyIn(Path file) {
        try {
            return Files.isReadable(file) ? VerifyingKey.read(file).hex() : "";
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** The secret files that one part reads. */
    Stream<Path> of(Part part) {
        List<Path> files = new ArrayList<>();
        if (part.isNode() || part.kind() == PartKind.FEED) {
            files.add(venue.folder(part.shard()).resolve(VenueKeys.NODES_KEY));
        }
        if (part.key() != null) {
            files.add(part.key().file(venue.folder));
        }
        VenueKeys.OPTIONS.stream()
                .sorted()
                .flatMap(part::values)
                .forEach(name -> files.add(venue.folder.resolve(name).normalize()));
        Path passwords = venue.folder.resolve(Venue.SECRETS);
        boolean takesPassword =
                part.hasOption(Venue.KEY_STORE) || part.kind() == PartKind.EXPORT && venue.file.exportFile() == null;
        if (takesPassword && Files.exists(passwords)) {
            files.add(passwords);
        }
        return files.stream();
    }

    /** The hosts that need each file. The operator's key is needed on none. */
    public SortedMap<Path, List<String>> hostsByFile() {
        return venue.allParts.stream()
                .flatMap(part -> of(part).map(file -> Map.entry(file, part.host())))
                .distinct()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, TreeMap::new, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** Throws if this host lacks a file that one of its parts reads. */
    public void checkPresent() {
        venue.file.conf.require(
                venue.file.conf.line(VenueFile.BOOTSTRAP_KEY) > 0,
                VenueFile.BOOTSTRAP_KEY,
                "hosts needs the operator's public key here. Run 'tally venue secrets --create' before you copy the directory");
        for (Part part : venue.parts) {
            of(part).filter(Files::notExists).findFirst().ifPresent(file -> {
                throw new IllegalArgumentException(
                        venue.host + " lacks " + file + ", which " + part.name() + " needs. " + HOW_TO_CREATE);
            });
        }
    }

    /** The operator's key in the venue's directory, and in that of each shard. */
    public List<Path> operatorKeys() {
        return Stream.concat(Stream.of(venue.folder), shardFolders())
                .distinct()
                .map(folder -> folder.resolve(LocalCluster.DEVELOPMENT_KEY))
                .toList();
    }

    private Stream<Path> shardFolders() {
        return IntStream.range(0, venue.file.shards).mapToObj(venue::folder);
    }

    /** Creates the files that are missing, and returns them. The keys of parts that are off are created too. */
    public List<Path> create() throws IOException {
        List<Path> created = new ArrayList<>();
        new VenueKeys(venue).createFolder();
        createShared(operatorKeys(), created);
        createShared(
                shardFolders()
                        .map(folder -> folder.resolve(VenueKeys.NODES_KEY))
                        .toList(),
                created);
        for (PartKey key : PartKey.values()) {
            add(key.file(venue.folder), ClientKey.generate(key.participant()).pem(), created);
        }
        for (int shard = 0; shard < venue.file.shards; shard++) {
            // A venue that comes from one machine has signed with this key.
            Path used = venue.seal(shard).resolve(VenueKeys.SIGNING_KEY);
            add(
                    venue.signingKey(shard),
                    Files.exists(used)
                            ? Files.readString(used)
                            : SigningKey.generate().pem(),
                    created);
        }
        add(venue.cookieSecret(), randomText(), created);
        if (usesSelfSigned(venue) && Files.notExists(venue.folder.resolve(SELF_SIGNED))) {
            createCertificate(created);
        }
        return created;
    }

    /** The backup of a venue on one machine comes without this secret. Until the hosts share one, a login holds at one host. */
    public void addCookieSecret() throws IOException {
        add(venue.cookieSecret(), randomText(), new ArrayList<>());
    }

    private static void createShared(List<Path> copies, List<Path> created) throws IOException {
        Path existing = copies.stream().filter(Files::exists).findFirst().orElse(null);
        String pem = existing == null ? SigningKey.generate().pem() : Files.readString(existing);
        for (Path copy : copies) {
            add(copy, pem, created);
        }
    }

    private void createCertificate(List<Path> created) throws IOException {
        Path passwords = venue.folder.resolve(Venue.SECRETS);
        if (!venue.secrets().containsKey(TLS_PASSWORD)) {
            String before =
                    Files.exists(passwords) ? Files.readString(passwords).stripTrailing() + "\n" : "";
            AtomicFile.ownerOnly(passwords).forced().write(before + TLS_PASSWORD + "=" + randomText());
            created.add(passwords);
        }
        String password = venue.secrets().get(TLS_PASSWORD);
        Path store = venue.folder.resolve(SELF_SIGNED);
        ServerCertificate.generate(store, password, venue.file.hosts.all());
        created.add(store);
        Path pem = venue.folder.resolve(SELF_SIGNED_PEM);
        WholeFile.writeForced(pem, new ServerCertificate(store, password).pem());
        created.add(pem);
    }

    private static String randomText() {
        byte[] bytes = new byte[32];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes) + "\n";
    }

    private static void add(Path file, String content, List<Path> created) throws IOException {
        if (Files.notExists(file)) {
            Files.createDirectories(file.getParent());
            AtomicFile.ownerOnly(file).forced().write(content);
            created.add(file);
        }
    }

    /** Null unless the self-signed certificate lacks this host, as it does after the host has replaced another. */
    String certificateWarning() throws IOException {
        Path pem = venue.folder.resolve(SELF_SIGNED_PEM);
        if (!usesSelfSigned(venue) || venue.host == null || Files.notExists(pem)) {
            return null;
        }
        try (InputStream in = Files.newInputStream(pem)) {
            X509Certificate certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            Set<String> names =
                    Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of()).stream()
                            .map(name -> name.get(1).toString())
                            .collect(Collectors.toSet());
            return names.contains(venue.host) || venue.host.startsWith("[")
                    ? null
                    : SELF_SIGNED + " does not name " + venue.host
                            + ", so clients reject this host's gateways. Delete it,"
                            + " run 'tally venue secrets --create', and copy it and " + SELF_SIGNED_PEM
                            + " to all hosts";
        } catch (CertificateException e) {
            return pem + " is not a certificate";
        }
    }
}

package org.tallystick.node.access;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.base.AtomicFile;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.node.Member;

/**
 * The signed statement that another site has taken over a cluster. It is one line, in a file or on a member's first port.
 *
 * @param restoredHash the running hash after event {@code restoredSeq}, which is the last that the new site has restored
 * @param signatures   by public key, both in hexadecimal digits
 */
public record TakeoverMark(
        long clusterId,
        long id,
        long restoredSeq,
        long restoredHash,
        List<Member> oldMembers,
        List<Member> newMembers,
        Map<String, String> signatures) {
    /** In a backup, and in a node's directory. */
    public static final String FOLDER = "takeovers";

    public static final String PREFIX = "tallystick-takeover-1 ";
    public static final int MAX_LENGTH = 16_384;

    private static final String SUFFIX = ".mark";
    private static final Pattern LINE = Pattern.compile(PREFIX
            + "cluster=(-?\\d{1,19}) id=(\\d{1,15}) event=(\\d{1,18}) hash=([0-9a-f]{16}) old=([!-~]*) new=([!-~]*)"
            + "((?: [0-9a-f]{64}:[0-9a-f]{128}){0,8})");

    /** Throws an {@link IllegalArgumentException} for any other text. It checks no signature. */
    public static TakeoverMark parse(String line) {
        Matcher parts = LINE.matcher(line.replace("\uFEFF", "").strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("it is not the mark of a takeover");
        }
        Map<String, String> signatures = new TreeMap<>();
        Stream.of(parts.group(7).split(" "))
                .skip(1)
                .map(pair -> pair.split(":"))
                .forEach(pair -> signatures.put(pair[0], pair[1]));
        return new TakeoverMark(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                HexFormat.fromHexDigitsToLong(parts.group(4)),
                members(parts.group(5)),
                members(parts.group(6)),
                signatures);
    }

    private static List<Member> members(String text) {
        return text.isEmpty() ? List.of() : Member.parse(text);
    }

    /** The marks of a backup or a node's directory, by file. Each file that holds none gets a warning. */
    public static Map<Path, TakeoverMark> readAll(Path owner, Consumer<String> warnings) {
        Map<Path, TakeoverMark> marks = new TreeMap<>();
        Path folder = owner.resolve(FOLDER);
        if (!Files.isDirectory(folder)) {
            return marks;
        }
        try (Stream<Path> files = Files.list(folder)) {
            files.filter(file -> Files.isRegularFile(file) && !file.toString().endsWith(AtomicFile.DRAFT))
                    .forEach(file -> {
                        try (InputStream in = Files.newInputStream(file)) {
                            marks.put(file, parse(new String(in.readNBytes(MAX_LENGTH), StandardCharsets.UTF_8)));
                        } catch (IllegalArgumentException e) {
                            warnings.accept(ignored(file, e.getMessage()));
                        } catch (IOException e) {
                            warnings.accept(ignored(file, "it cannot be read (" + e + ")"));
                        }
                    });
        } catch (IOException | UncheckedIOException e) {
            warnings.accept(ignored(folder, "it cannot be read (" + e + ")"));
        }
        return marks;
    }

    /** The warning about a mark that does not count. */
    public static String ignored(Object source, String why) {
        return source + " is ignored: " + why;
    }

    /** Saves it durably in a backup or a node's directory. Its name follows its content, so it replaces no other mark. */
    public Path write(Path owner) throws IOException {
        Path folder = owner.resolve(FOLDER);
        Path file = folder.resolve(id + "-" + HexFormat.of().toHexDigits(line().hashCode()) + SUFFIX);
        if (!readAll(owner, warning -> {}).containsValue(this)) {
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(folder);
            }
            // Several members may write the same mark to one backup at once.
            AtomicFile.of(file, "." + UUID.randomUUID() + AtomicFile.DRAFT)
                    .forced()
                    .write(line() + "\n");
            AtomicFile.force(owner);
        }
        return file;
    }

    public TakeoverMark signedWith(Collection<SigningKey> keys) {
        Map<String, String> signed = new TreeMap<>();
        keys.forEach(key -> signed.put(
                key.publicKey().hex(),
                HexFormat.of().formatHex(key.sign(statement().getBytes(StandardCharsets.UTF_8)))));
        return new TakeoverMark(clusterId, id, restoredSeq, restoredHash, oldMembers, newMembers, signed);
    }

    public boolean isSignedBy(Predicate<String> isTrusted) {
        return !withSignaturesOf(isTrusted).signatures.isEmpty();
    }

    /** Keeps the valid signatures of trusted public keys. It verifies no others. */
    public TakeoverMark withSignaturesOf(Predicate<String> isTrusted) {
        Map<String, String> valid = new TreeMap<>(signatures);
        valid.entrySet()
                .removeIf(each -> !isTrusted.test(each.getKey())
                        || !new VerifyingKey(each.getKey())
                                .verify(
                                        statement().getBytes(StandardCharsets.UTF_8),
                                        HexFormat.of().parseHex(each.getValue())));
        return new TakeoverMark(clusterId, id, restoredSeq, restoredHash, oldMembers, newMembers, valid);
    }

    public String line() {
        return signatures.entrySet().stream()
                .map(each -> " " + each.getKey() + ":" + each.getValue())
                .collect(Collectors.joining("", statement(), ""));
    }

    private String statement() {
        return PREFIX + "cluster=" + clusterId + " id=" + id + " event=" + restoredSeq + " hash="
                + HexFormat.of().toHexDigits(restoredHash) + " old=" + text(oldMembers) + " new=" + text(newMembers);
    }

    private static String text(List<Member> members) {
        return members.stream().map(Member::toString).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return "takeover " + id + " from event " + restoredSeq
                + (newMembers.isEmpty() ? "" : " by " + text(newMembers));
    }
}

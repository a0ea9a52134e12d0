package org.tallystick.terminal.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.InheritedCollector;

/** The launcher and its class-data archive, in an installation whose program does nothing else. */
@Timeout(300)
@Tag("process")
final class ClassArchiveTest {
    private static final Path JDK = Path.of(System.getProperty("java.home"));
    private static final int OTHERS_WRITE = 0b000_010_010;
    private static final int STICKY = 1 << 9;

    @TempDir
    private Path home;

    private Path launcher;
    private Path library;

    /** Ends with the exit code that is its second word. */
    static final class Program {
        private Program() {}

        public static void main(String... words) {
            ClassArchive.updateAfter(Integer.parseInt(words[1]));
            System.exit(Integer.parseInt(words[1]));
        }
    }

    @BeforeEach
    void install() throws IOException {
        assumeTrue(Files.exists(JDK.resolve("lib/classlist")), "this JDK has no class-data sharing");
        Path root = home.resolve("tallystick");
        launcher = Files.createDirectories(root.resolve("bin")).resolve("tally");
        Files.copy(Path.of(System.getProperty("tallystick.root"), "scripts/tally"), launcher);
        library = Files.createDirectories(root.resolve("lib")).resolve("library.jar");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        writeJar(library, manifest, ClassArchive.class, InheritedCollector.class, AtomicFile.class);
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Program.class.getName());
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "lib/library.jar");
        writeJar(root.resolve("tally.jar"), manifest, Program.class);
    }

    private static void writeJar(Path file, Manifest manifest, Class<?>... types) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (Class<?> type : types) {
                String name = type.getName().replace('.', '/') + ".class";
                try (InputStream in = type.getResourceAsStream("/" + name)) {
                    out.putNextEntry(new JarEntry(name));
                    in.transferTo(out);
                }
            }
        }
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    }

    @Test
    void shouldArchiveARepeatedCommandAndUseOnlyAPrivateArchiveOfTheSameJars() throws IOException {
        for (Path each = home.toRealPath(); each != null; each = each.getParent()) {
            int mode = (int) Files.getAttribute(each, "unix:mode");
            boolean isOwn = Files.getAttribute(each, "unix:uid").equals(0)
                    || Files.getOwner(each).equals(Files.getOwner(home));
            assumeTrue(isOwn && ((mode & OTHERS_WRITE) == 0 || (mode & STICKY) != 0), "others can write to " + each);
        }
        for (int exitCode : List.of(0, 0, 1, 0)) {
            assertFalse(isShared("order", exitCode));
        }
        assertEquals(
                List.of(true, true, false), List.of(isShared("order", 0), isShared("log", 0), isShared("node", 0)));
        assertFalse(isShared("order", 0, "-J-Xshare:auto"));
        assertFalse(isShared("order", 0, "-J-XX:ObjectAlignmentInBytes=16"));

        for (Path folder : List.of(home.resolve(".cache"), home.resolve(".cache/tallystick"))) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwx---"));
            boolean isSharedWhileOpen = isShared("order", 0);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            assertEquals(List.of(false, true), List.of(isSharedWhileOpen, isShared("order", 0)));
        }

        Path ofSameSizeAndTime = Files.copy(library, home.resolve("next.jar"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.move(ofSameSizeAndTime, library, StandardCopyOption.REPLACE_EXISTING);
        assertFalse(isShared("order", 0));
    }

    @Test
    void shouldRunWhereThereCanBeNoCache() throws IOException {
        Files.createFile(home.resolve(".cache"));

        assertFalse(isShared("order", 0));
    }

    /** Runs a command, which must print nothing. Returns whether its classes came from an archive. */
    private boolean isShared(String command, int exitCode, String... flags) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                "bash", launcher.toString(), command, String.valueOf(exitCode), "-J-Xlog:class+load:file=loaded");
        builder.command().addAll(List.of(flags));
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().put("HOME", home.toString());
        builder.environment().put("JAVA_HOME", JDK.toString());
        Process process =
                builder.directory(home.toFile()).redirectErrorStream(true).start();
        assertEquals("", new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(exitCode, process.onExit().join().exitValue());
        return Files.readString(home.resolve("loaded")).contains(ClassArchive.class.getName() + " source: shared");
    }
}

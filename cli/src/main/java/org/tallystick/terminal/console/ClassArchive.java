package org.tallystick.terminal.console;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.InheritedCollector;

/**
 * Adds the classes that a command has loaded to the class-data archive from which later commands start. The launcher chooses
 * a private folder for this build and JDK, and has the JVM list its classes there in {@code COMMAND.PID}. It does so until
 * {@code COMMAND.done} exists.
 */
public final class ClassArchive {
    /** Fewer do not pay for writing the archive again. */
    private static final int LEAST_NEW_CLASSES = 300;

    private static final int KEPT_FOLDERS = 4;
    private static final long DUMP_TIMEOUT_S = 60;

    private final Path jdk = Path.of(System.getProperty("java.home"));
    private final Path loaded;
    private final Path archive;
    private final Path classes;

    private ClassArchive(Path loaded) {
        this.loaded = loaded;
        archive = loaded.resolveSibling("classes.jsa");
        classes = loaded.resolveSibling("classes.txt");
    }

    /** Does nothing unless the launcher has asked for it. A command that failed has not loaded what it usually needs. */
    public static void updateAfter(int exitCode) {
        String list = System.getProperty("tallystick.classList");
        if (list == null) {
            return;
        }
        Path loaded = Path.of(list);
        try (FileChannel lock =
                FileChannel.open(loaded.resolveSibling("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            loaded.toFile().deleteOnExit();
            if (exitCode == ExitCodes.DONE && lock.tryLock() != null) {
                // This comes first, so that a JDK or a disk that cannot do it delays only one run.
                Files.createFile(Path.of(list.replaceFirst("\\d+$", "done")));
                new ClassArchive(loaded).update();
            }
        } catch (IOException | IllegalStateException e) {
            // The write failed, or the JVM is shutting down. The command has done its job, and needs no archive.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void update() throws IOException, InterruptedException {
        boolean isFirst = !Files.exists(archive);
        // The archive replaces that of the JDK, so it begins with the same classes.
        Set<String> all = new LinkedHashSet<>(read(isFirst ? jdk.resolve("lib/classlist") : classes));
        int before = all.size();
        all.addAll(read(loaded));
        if (isFirst || all.size() - before >= LEAST_NEW_CLASSES) {
            Files.write(classes, all);
            dump();
            removeOldFolders();
        }
    }

    /** The JVM may still be writing the last line. Ids hold within one list only, and classes of other loaders need them. */
    private static List<String> read(Path list) throws IOException {
        String text = Files.readString(list);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> !line.contains(" source: ") && !line.startsWith("@cp "))
                .map(line -> line.contains(" id: ") ? line.substring(0, line.indexOf(' ')) : line)
                .toList();
    }

    private void dump() throws IOException, InterruptedException {
        if (System.console() != null) {
            System.err.println("tally: archiving classes, so that later commands start faster");
        }
        Path draft = Path.of(loaded + ".jsa");
        draft.toFile().deleteOnExit();
        ProcessBuilder builder = new ProcessBuilder(
                        jdk.resolve("bin/java").toString(),
                        "-Xshare:dump",
                        "-XX:SharedClassListFile=" + classes,
                        "-XX:SharedArchiveFile=" + draft,
                        "-cp",
                        System.getProperty("java.class.path"))
                .directory(loaded.getParent().toFile())
                .redirectErrorStream(true)
                .redirectOutput(loaded.resolveSibling("dump.log").toFile());
        // Most collectors could not use an archive that ZGC has written.
        Process dump = InheritedCollector.removeFrom(builder).start();
        Runtime.getRuntime().addShutdownHook(new Thread(dump::destroyForcibly));
        if (dump.waitFor(DUMP_TIMEOUT_S, TimeUnit.SECONDS) && dump.exitValue() == 0) {
            // A JVM may crash on an archive that is incomplete.
            AtomicFile.renameForced(draft, archive);
        }
    }

    private void removeOldFolders() {
        Stream.ofNullable(loaded.getParent().getParent().toFile().listFiles())
                .flatMap(Stream::of)
                .filter(folder -> folder.getName().matches("classes-\\d+"))
                .sorted(Comparator.comparingLong(File::lastModified).reversed())
                .skip(KEPT_FOLDERS)
                .forEach(folder -> IoUtil.delete(folder, true));
    }
}

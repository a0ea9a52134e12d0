package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.base.Spelling;
import org.tallystick.node.NodeSettings.Key;
import org.tallystick.node.storage.Reseed;

/** The text of each setting of a node, and where it was stated: in the file, the environment, or a system property. */
final class StatedSettings {
    private static final String PROPERTY_PREFIX = "tallystick.";
    private static final Set<Key> PATHS = Set.of(Key.FOLDER, Key.NODE_KEY, Key.LOG);

    private final Map<Key, String> values = new TreeMap<>();
    private final Map<Key, String> sources = new TreeMap<>();

    /** Null if there is none. */
    private final Path file;

    /** The keys that have two values in the file. */
    private final List<String> repeated = new ArrayList<>();

    /** Reads all sources, of which the later one wins. Throws for an unknown key, and for text that was not meant as a value. */
    StatedSettings(Path file, Map<String, String> environment, Properties system) {
        this.file = file;
        if (file != null) {
            readFile(system);
        }
        readEnvironment(environment);
        readSystem(system);
        checkValues();
    }

    Map<Key, String> values() {
        return values;
    }

    String sourceOf(Key key) {
        return sources.get(key);
    }

    private void readFile(Properties system) {
        byte[] bytes;
        PropertyFile read;
        try {
            bytes = Files.readAllBytes(file);
            read = PropertyFile.parse(bytes);
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException("there is no configuration file " + file, e);
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
        }
        read.values().forEach((name, value) -> {
            if (name.startsWith("aeron.")) {
                PropertyFile.checkPlain(file.toString(), name, value);
                system.putIfAbsent(name, value);
            } else {
                put(name, value, file.toString());
            }
        });
        read.repeated().stream()
                .filter(name -> !NodeSettings.RETIRED.contains(name))
                .forEach(repeated::add);
        for (Key key : PATHS) {
            values.computeIfPresent(
                    key,
                    (any, path) -> StatedPath.createdEarlier(bytes, key.text).orElse(path));
        }
    }

    private void checkValues() {
        values.forEach((key, value) -> {
            if (PATHS.contains(key)) {
                StatedPath.mistakeIn(value).ifPresent(mistake -> {
                    throw new IllegalArgumentException(
                            sources.get(key) + ": " + key.text + "=" + value + ": " + mistake);
                });
            } else {
                PropertyFile.checkPlain(sources.get(key), key.text, value);
            }
        });
    }

    /** An ambiguous file still opens the data that it has created, but starts no empty node. */
    void checkUnambiguous(Path folder) {
        if (!repeated.isEmpty() && Reseed.isEmpty(folder)) {
            throw new IllegalArgumentException(
                    file + ": " + repeated.get(0) + " appears twice. Remove one of the lines");
        }
        Path here = Path.of("").toAbsolutePath();
        if (!folder.isAbsolute()
                && file != null
                && file.toString().equals(sources.get(Key.FOLDER))
                && !here.equals(file.toAbsolutePath().normalize().getParent())
                && Reseed.isEmpty(folder)) {
            throw new IllegalArgumentException(file + ": folder=" + folder + " is relative, and the working directory "
                    + here + " has no data there. Write the full path");
        }
    }

    private void readEnvironment(Map<String, String> environment) {
        for (Key key : Key.values()) {
            String value = environment.get(key.variable());
            if (value != null) {
                put(key.text, value, "variable " + key.variable());
            }
        }
    }

    private void readSystem(Properties system) {
        for (String name : system.stringPropertyNames()) {
            if (name.startsWith(PROPERTY_PREFIX)) {
                put(name.substring(PROPERTY_PREFIX.length()), system.getProperty(name), "-D" + name);
            }
        }
    }

    private void put(String name, String value, String source) {
        if (NodeSettings.RETIRED.contains(name)) {
            return;
        }
        Key key = Key.of(name);
        if (key == null) {
            List<String> known = Stream.of(Key.values()).map(each -> each.text).toList();
            throw new IllegalArgumentException(source + ": there is no setting '" + name + "'"
                    + Spelling.hint(name, known) + ", there are " + String.join(", ", known));
        }
        values.put(key, value.strip());
        sources.put(key, source);
    }
}

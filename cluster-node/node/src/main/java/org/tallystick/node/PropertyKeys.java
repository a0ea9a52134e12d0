package org.tallystick.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Predicate;
import org.tallystick.codecs.internal.Spelling;

/** Finds the lines of a properties file that have no effect. */
public final class PropertyKeys {
    private PropertyKeys() {}

    /** Returns a warning for each key that is unknown or has two values, and none if the file cannot be read. */
    public static List<String> warnings(Path file, Predicate<String> isKnown, List<String> suggested) {
        List<String> warnings = new ArrayList<>();
        if (!Files.isRegularFile(file)) {
            return warnings;
        }
        Properties lines = new Properties() {
            private static final long serialVersionUID = 1;

            @Override
            public Object put(Object key, Object value) {
                Object earlier = super.put(key, value);
                if (!isKnown.test(key.toString())) {
                    warnings.add(file + ": unknown key, ignored: " + Spelling.withHint(key.toString(), suggested));
                } else if (earlier != null && !earlier.equals(value)) {
                    warnings.add(file + ": " + key + " appears twice, and its earlier value is ignored");
                }
                return earlier;
            }
        };
        try (InputStream in = Files.newInputStream(file)) {
            lines.load(in);
            return warnings;
        } catch (IOException | IllegalArgumentException e) {
            return List.of();
        }
    }
}

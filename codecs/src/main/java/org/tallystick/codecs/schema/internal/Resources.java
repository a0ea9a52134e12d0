package org.tallystick.codecs.schema.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads files that are packed in a jar. */
public final class Resources {
    private Resources() {}

    /**
     * {@return the text of a file in UTF-8}
     *
     * @param owner a class of the same jar
     * @param name as for {@link Class#getResourceAsStream}
     */
    public static String text(Class<?> owner, String name) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

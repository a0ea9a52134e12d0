package org.tallystick.node.internal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Opens files past the page cache. The option is looked up by name: newer compilers warn of it, which cannot be suppressed. */
public final class DirectIo {
    private static final Object DIRECT = new Lookups().constant("com.sun.nio.file.ExtendedOpenOption", "DIRECT");

    private DirectIo() {}

    /** Throws {@link UnsupportedOperationException} if the JDK lacks the option. */
    public static FileChannel openForReading(Path file) throws IOException {
        if (DIRECT == null) {
            throw new UnsupportedOperationException("this JDK has no direct I/O");
        }
        return FileChannel.open(file, StandardOpenOption.READ, (OpenOption) DIRECT);
    }
}

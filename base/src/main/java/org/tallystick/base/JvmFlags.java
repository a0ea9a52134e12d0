package org.tallystick.base;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The flags that Java has to be started with. Agrona's buffers and checksums use two packages that the JDK keeps closed, and
 * no program can open them for itself. Without these checks the first use of a buffer fails, in whichever thread that is, and
 * with an error that names no flag.
 */
public final class JvmFlags {
    /** All of them, as words of a command line. */
    public static final List<String> REQUIRED = List.of(
            "--add-opens",
            "java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens",
            "java.base/java.util.zip=ALL-UNNAMED");

    private static final String BUFFERS = "jdk.internal.misc";
    private static final String CHECKSUMS = "java.util.zip";

    private JvmFlags() {}

    /**
     * Checks what a client needs, which is the buffers.
     *
     * @throws IllegalStateException where Java was started without the flag; the message has both
     */
    public static void checkClient() {
        Module agrona = UnsafeBuffer.class.getModule();
        // Compiled code uses these classes, for which it is enough that the package is exported.
        check(BUFFERS, Object.class.getModule().isExported(BUFFERS, agrona));
    }

    /**
     * Checks what a node needs: the buffers, and the checksums of its archive.
     *
     * @throws IllegalStateException where Java was started without one of the flags; the message has both
     */
    public static void checkNode() {
        checkClient();
        check(CHECKSUMS, Object.class.getModule().isOpen(CHECKSUMS, UnsafeBuffer.class.getModule()));
    }

    private static void check(String packageName, boolean isUsable) {
        if (!isUsable) {
            throw new IllegalStateException("Java keeps " + packageName
                    + " closed, which Tallystick needs. Start it with: java " + String.join(" ", REQUIRED) + " ..."
                    + " In Maven, the flags go into the property argLine; in Gradle, into jvmArgs.");
        }
    }
}

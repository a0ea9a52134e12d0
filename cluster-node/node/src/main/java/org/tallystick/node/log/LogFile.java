package org.tallystick.node.log;

import ch.qos.logback.core.ContextBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.layout.EchoLayout;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.RollingPolicyBase;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.status.Status;
import ch.qos.logback.core.util.Duration;
import ch.qos.logback.core.util.FileSize;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.tallystick.base.OwnerOnly;

/** Logback's rolling file, for its owner only. A full file becomes {@code name.1}. */
final class LogFile {
    private LogFile() {}

    static RollingFileAppender<String> open(Path path, long maxBytes, int kept, Consumer<String> warn)
            throws IOException {
        LayoutWrappingEncoder<String> encoder = new LayoutWrappingEncoder<>();
        encoder.setLayout(new EchoLayout<>());
        encoder.setCharset(StandardCharsets.UTF_8);
        SizeBasedTriggeringPolicy<String> whenFull = new SizeBasedTriggeringPolicy<>();
        whenFull.setMaxFileSize(new FileSize(maxBytes));
        whenFull.setCheckIncrement(new Duration(0));
        whenFull.start();

        RollingFileAppender<String> file = new RollingFileAppender<>();
        file.setContext(new ContextBase());
        file.setName(path.toString());
        file.setFile(OwnerOnly.claimFile(path).toString());
        file.setEncoder(encoder);
        file.setTriggeringPolicy(whenFull);
        // Logback's own policies take a % in the path for a pattern, and leave the new file's mode to the umask.
        file.setRollingPolicy(new RollingPolicyBase() {
            @Override
            public void rollover() {
                try {
                    OwnerOnly.rotate(path, kept);
                } catch (IOException e) {
                    warn.accept("the log file " + path + " cannot be rotated: " + e);
                }
            }

            @Override
            public String getActiveFileName() {
                return path.toString();
            }
        });
        file.start();
        if (!file.isStarted()) {
            throw new IOException("it cannot be opened for appending");
        }
        file.getStatusManager().add(status -> {
            if (status.getLevel() > Status.INFO && status.getThrowable() != null) {
                warn.accept("the log file " + path + " cannot be written: "
                        + status.getThrowable().getMessage());
            }
        });
        return file;
    }
}

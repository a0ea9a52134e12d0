package org.tallystick.terminal.console;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.tallystick.gateway.common.GuardedLog;

/**
 * Sends what is logged through SLF4J to standard error. Logback loads it when the first logger is requested, so most
 * commands never do. It is also packed alone as {@code lib/tally-logging.jar}, for programs that run with {@code lib/*},
 * and so must use no other class of this module.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static final String VARIABLE = "TALLY_LOG_LEVEL";

    /** Below INFO, these dump network buffers in pieces, in which no filter could find the credentials. */
    private static final List<String> WIRE_LOGGERS =
            List.of("org.eclipse.jetty", "org.apache.mina", "io.netty", "quickfix");

    @Override
    public ExecutionStatus configure(LoggerContext loggers) {
        if (System.getProperty("logback.configurationFile") != null
                || ClassLoader.getSystemResource("logback.xml") != null
                || ClassLoader.getSystemResource("logback-test.xml") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        String wanted = System.getenv().getOrDefault(VARIABLE, "");
        Level level = Level.toLevel(wanted, Level.WARN);
        StandardError appender = new StandardError();
        appender.setContext(loggers);
        appender.start();
        Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(level);
        root.addAppender(appender);
        if (!level.isGreaterOrEqual(Level.INFO)) {
            WIRE_LOGGERS.forEach(name -> loggers.getLogger(name).setLevel(Level.INFO));
        }
        // It warns on a host without a MAC address, which Netty only wants for the ids of its channels.
        loggers.getLogger("io.netty.util.internal.MacAddressUtil").setLevel(Level.OFF);
        if (!wanted.isBlank() && Level.toLevel(wanted, null) == null) {
            root.warn("{}={} is ignored: expected off, error, warn, info or debug", VARIABLE, wanted);
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Each logger and level has its own limit, so that a flood in one hides no other. */
    private static final class StandardError extends AppenderBase<ILoggingEvent> {
        private static final int FRAMES = 3;

        private final Map<String, GuardedLog> logs = new HashMap<>();

        @Override
        protected void append(ILoggingEvent event) {
            StringBuilder text = new StringBuilder().append(event.getFormattedMessage());
            for (IThrowableProxy cause = event.getThrowableProxy(); cause != null; cause = cause.getCause()) {
                text.append("; ").append(cause.getClassName()).append(": ").append(cause.getMessage());
                Stream.of(cause.getStackTraceElementProxyArray())
                        .limit(FRAMES)
                        .forEach(frame -> text.append(' ').append(frame));
            }
            logs.computeIfAbsent(event.getLevel() + " " + event.getLoggerName(), StandardError::logOf)
                    .accept(text.toString());
        }

        private static GuardedLog logOf(String source) {
            return new GuardedLog(line ->
                    System.err.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + source + ": " + line));
        }
    }
}

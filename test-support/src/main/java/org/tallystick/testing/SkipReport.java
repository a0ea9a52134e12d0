package org.tallystick.testing;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Prints why tests were skipped, once per class and reason. Surefire prints only their number. */
public final class SkipReport implements TestExecutionListener {
    /** Surefire redirects {@code System.err} to a file, but not the stream of the process. */
    private final PrintStream console =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

    private final Set<String> printed = ConcurrentHashMap.newKeySet();

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        String className = test.getUniqueId().replaceFirst(".*\\[class:[^]]*\\.(\\w+)].*", "$1");
        String line = "Skipped in " + className + ": " + reason;
        if (printed.add(line)) {
            console.println(line);
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            String reason = result.getThrowable().map(Throwable::getMessage).orElse("no reason given");
            executionSkipped(test, reason.replaceFirst("^Assumption failed: (skipped, )?", ""));
        }
    }
}

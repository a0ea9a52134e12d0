package org.tallystick.gateway.common;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** A log for messages that a client can cause or influence: no secrets, one bounded line each, and few per minute. */
public final class GuardedLog implements Consumer<String> {
    static final int LINES_PER_MINUTE = 20;

    private static final int MAX_LENGTH = 2000;

    /** Credentials of HTTP requests, and all from the start of a buffer dump by Jetty or MINA. */
    private static final Pattern SECRET = Pattern.compile(
            "(?is)(Bearer\\s+|api_key\\W+|tally-\\p{XDigit}{8}=)[^\\s&]+|(Buffer\\w*(?=[@\\[])|Hexdump).*");

    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]+");

    private final Consumer<String> out;
    private final LongSupplier nanoClock;
    private long minuteNs;
    private int written;
    private long suppressed;

    public GuardedLog(Consumer<String> out) {
        this(out, System::nanoTime);
    }

    GuardedLog(Consumer<String> out, LongSupplier nanoClock) {
        this.out = out;
        this.nanoClock = nanoClock;
        minuteNs = nanoClock.getAsLong();
    }

    @Override
    public synchronized void accept(String message) {
        if (nanoClock.getAsLong() - minuteNs >= TimeUnit.MINUTES.toNanos(1)) {
            minuteNs = nanoClock.getAsLong();
            written = 0;
        }
        if (written == LINES_PER_MINUTE) {
            suppressed++;
            return;
        }
        written++;
        String start = message.substring(0, Math.min(message.length(), MAX_LENGTH));
        String masked = SECRET.matcher(Secrets.mask(start)).replaceAll("$1$2***");
        out.accept(UNPRINTABLE.matcher(masked).replaceAll("|")
                + (suppressed > 0 ? " (" + suppressed + " earlier messages were suppressed)" : "")
                + (written == LINES_PER_MINUTE ? " (further messages are suppressed for up to a minute)" : ""));
        suppressed = 0;
    }
}

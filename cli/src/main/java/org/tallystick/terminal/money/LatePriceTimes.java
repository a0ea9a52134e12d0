package org.tallystick.terminal.money;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * Keeps the time of the last price that a price feed sent late, for the next run. The exchange knows only when it
 * accepted a price, which for a settlement price may be after the time of the next one.
 *
 * <p>A file is named after the instrument and the nanosecond of acceptance. So the file applies to one exchange, and
 * only until that exchange accepts another price.
 */
record LatePriceTimes(Path folder) {
    static LatePriceTimes ofUser() {
        String state = System.getenv().getOrDefault("XDG_STATE_HOME", "");
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        Path base = state.isEmpty() ? Path.of(home, ".local", "state") : Path.of(state);
        return new LatePriceTimes(base.resolve("tallystick").resolve("prices"));
    }

    /** The time of the price that the exchange accepted then; empty unless this user sent that price late. */
    Optional<Instant> find(int instrumentId, long acceptedNs) {
        try {
            return Optional.of(Instant.parse(Files.readString(file(instrumentId, acceptedNs))));
        } catch (IOException | DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Notes the time of an accepted price, and forgets the price before. */
    void replace(int instrumentId, long previousNs, long acceptedNs, Instant time) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(file(instrumentId, acceptedNs), time.toString());
        if (previousNs != acceptedNs) {
            Files.deleteIfExists(file(instrumentId, previousNs));
        }
    }

    private Path file(int instrumentId, long acceptedNs) {
        return folder.resolve(instrumentId + "-" + acceptedNs);
    }
}

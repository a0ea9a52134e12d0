package org.tallystick.archive.purge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How an operator writes what is to be kept. */
class KeptPartTest {
    @ParameterizedTest
    @CsvSource({
        "500M,500,0",
        "500MiB,500,0",
        "500mb,500,0",
        "2g,2048,0",
        "2 GB,2048,0",
        "1T,1048576,0",
        "12h,0,12",
        "30d,0,720"
    })
    void shouldReadSizesAndAges(String text, long mebibytes, long hours) {
        assertEquals(new KeptPart(text, mebibytes << 20, Duration.ofHours(hours)), KeptPart.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "30", "30m", "0d", "-1G", "1.5G", "9999999T"})
    void shouldRefuseWhatIsAmbiguousOrNoAmount(String text) {
        assertThrows(IllegalArgumentException.class, () -> KeptPart.parse(text));
    }
}

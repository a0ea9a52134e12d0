package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.testing.StoredNode;

/** Each damage of the catalogue, planted into the folder of a node: found, named, placed, and told once. */
@Timeout(300)
@Tag("slow")
class DamageCatalogueTest {
    @TempDir
    static Path folder;

    @ParameterizedTest
    @MethodSource("org.tallystick.archive.verify.Damage#all")
    void shouldFindAndNameTheDamage(Damage damage) {
        StoredNode node = new StoredNode(RecordedCluster.get().node(1))
                .copyTo(folder.resolve(damage.name().toLowerCase(Locale.ROOT)));
        long place = damage.plant(node);

        VerifyReport report = new RecordVerification(List.of(node.path), false, JobProgress.NONE).run();

        String text = String.join("\n", ReportText.lines(report));
        List<Finding> bad = report.findings().stream()
                .filter(finding -> finding.severity().isBad()
                        || finding.problem().severity() == damage.problem().severity())
                .toList();
        assertEquals(1, bad.size(), text);
        Finding found = bad.get(0);
        assertEquals(damage.problem(), found.problem(), text);
        assertEquals(node.path.toString(), found.node());
        assertTrue(damage.part() == null || found.place().part().startsWith(damage.part()), text);
        assertTrue(
                place == Damage.NO_PLACE || found.place().position() == place,
                () -> "planted at " + place + "\n" + text);
        assertFalse(found.found().isEmpty(), text);
        assertFalse(found.expected().isEmpty(), text);
        assertFalse(found.advice().isEmpty(), text);
        assertEquals(damage.problem().severity().isBad(), report.verdict() != VerifyReport.Verdict.CLEAN, text);
        IoUtil.delete(node.path.toFile(), false);
    }
}

package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.node.access.Gate;
import org.tallystick.node.consensus.Placement;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.status.SiteNote;
import org.tallystick.node.status.StatusReader;

class SiteSettingsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"eu-west-1a, eu-west-1a", "'a, b, c', b", "'a,b,c,a,b', b", "'', ''"})
    void shouldTakeTheMembersOwnSite(String stated, String site) {
        assertEquals(new Placement(site, "a"), ofSecondMember(stated, "a").placement());
    }

    @ParameterizedTest
    @CsvSource({
        "'a,b', a, no site for member 2",
        "'a,,c', a, 'site=a,,c'",
        "a b, a, site=a b",
        "a, 'a,b', preferredSite="
    })
    void shouldNameWhatIsWrong(String site, String preferred, String cause) {
        Exception error = assertThrows(IllegalArgumentException.class, () -> ofSecondMember(site, preferred));

        assertTrue(error.getMessage().contains(cause), error::getMessage);
    }

    @Test
    void shouldKeepSitesOutOfBackups() {
        NodeSettings settings = ofSecondMember("b", "a");
        NodeConfig config = settings.config(false);

        new SettingsNote(settings, config).write(new Gate(config.access(), config.self(), warning -> {}));

        assertEquals(Set.of("members", "requireKeys"), SettingsNote.read(folder).keySet());
    }

    @Test
    void shouldReportTheSitesOfTheLastStart() {
        SiteNote.write(folder, new Placement("b", ""));
        assertEquals(new NodeStatus.Site("b", "", ""), StatusReader.of(1, null).site(folder));

        SiteNote.write(folder, Placement.NONE);
        assertEquals(NodeStatus.Site.NONE, StatusReader.of(1, null).site(folder));
    }

    private NodeSettings ofSecondMember(String site, String preferred) {
        return NodeSettings.from(
                null,
                Map.of(
                        "TALLYSTICK_FOLDER",
                        folder.toString(),
                        "TALLYSTICK_MEMBERS",
                        "127.0.0.1:9000,127.0.0.1:9010,127.0.0.1:9020",
                        "TALLYSTICK_MEMBER_ID",
                        "1",
                        "TALLYSTICK_SITE",
                        site,
                        "TALLYSTICK_PREFERRED_SITE",
                        preferred),
                new Properties());
    }
}

package org.tallystick.node.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.base.AtomicFile;
import org.tallystick.node.consensus.Placement;

/** The site and the preferred site of a node's last start, a line each. Its settings may have changed since. */
public final class SiteNote {
    private static final String NAME = "site.txt";

    private SiteNote() {}

    /** While the node holds its folder. A node that names neither site leaves no file. */
    public static void write(Path folder, Placement placement) {
        try {
            if (placement.equals(Placement.NONE)) {
                Files.deleteIfExists(folder.resolve(NAME));
            } else if (!placement.equals(read(folder))) {
                String text = placement.site() + "\n" + placement.preferredSite() + "\n";
                AtomicFile.of(folder.resolve(NAME), AtomicFile.DRAFT).write(text);
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot write to " + folder + ": " + e.getMessage(), e);
        }
    }

    /** {@link Placement#NONE} if the file is missing or damaged. */
    static Placement read(Path folder) {
        try {
            List<String> names = Files.readAllLines(folder.resolve(NAME));
            return names.size() == 2 && names.stream().allMatch(name -> name.isEmpty() || Placement.isName(name))
                    ? new Placement(names.get(0), names.get(1))
                    : Placement.NONE;
        } catch (IOException e) {
            return Placement.NONE;
        }
    }
}

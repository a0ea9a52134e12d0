package org.tallystick.archive.verify;

import java.util.stream.Stream;
import org.tallystick.testing.StoredNode;

/**
 * One of the catalogue of damages: what it does to the folder of a node that was stopped, and as what it must be found.
 */
interface Damage {
    /** The damage is in no recording, or found where its effect is. */
    long NO_PLACE = -1;

    /** All of them. */
    static Stream<Damage> all() {
        return Stream.of(FrameDamage.values(), RecordDamage.values(), FolderDamage.values())
                .flatMap(Stream::of);
    }

    /** Its name. */
    String name();

    /** As what it must be found. */
    Problem problem();

    /** Part in which it must be found, or how that begins; null for any. */
    String part();

    /**
     * Does the damage.
     *
     * @param node copy of a folder, to be damaged
     * @return position at which it must be found, {@link #NO_PLACE} for any
     */
    long plant(StoredNode node);
}

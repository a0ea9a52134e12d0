package org.tallystick.archive.diff;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.source.Text;

/**
 * What is different between what two nodes recorded: in log, event stream and the snapshots that both have. Nothing is wrong
 * with the differences in the notes, which are about high-water marks and snapshots that only one has.
 */
public record FolderDiffResult(String first, String second, List<Part> parts, List<String> notes) {
    /**
     * A recording of both, which is the same up to a position. Behind that each has so many more units. The first difference
     * is null where one only has more than the other; it is uncommitted where it lies behind what either is known to have
     * committed. The damage is what ended a recording, null where nothing more was written.
     */
    public record Part(
            String name,
            String unit,
            long same,
            long sameEnd,
            long moreOfFirst,
            long moreOfSecond,
            String difference,
            boolean isUncommitted,
            String damageOfFirst,
            String damageOfSecond) {
        private boolean isSame() {
            return (difference == null || isUncommitted) && damageOfFirst == null && damageOfSecond == null;
        }

        private void addTo(List<String> lines) {
            lines.add(Text.of("%s: %,d %s the same, up to position %,d", name, same, unit, sameEnd));
            if (moreOfFirst + moreOfSecond > 0) {
                lines.add(Text.of("  after it the first has %,d %s, the second %,d", moreOfFirst, unit, moreOfSecond));
            }
            if (difference != null) {
                lines.add("  first difference " + (isUncommitted ? "(after what is committed) " : "") + difference);
            }
            if (damageOfFirst != null) {
                lines.add("  the first is ended by damage: " + damageOfFirst);
            }
            if (damageOfSecond != null) {
                lines.add("  the second is ended by damage: " + damageOfSecond);
            }
        }
    }

    /** Whether both have the same, as far as both have something; an uncommitted end of a log may differ. */
    public boolean isSame() {
        return parts.stream().allMatch(Part::isSame);
    }

    /** Whether any frame or log entry is the same in both. */
    public boolean hasCommonPart() {
        return parts.stream().anyMatch(part -> part.same > 0);
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>(List.of("first   " + first, "second  " + second));
        parts.forEach(part -> part.addTo(lines));
        lines.addAll(notes);
        return lines;
    }
}

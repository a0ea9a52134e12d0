package org.tallystick.archive.backup;

import java.util.regex.Pattern;

/**
 * Files that a backup holds beside the record, as a ZIP file among an increment's data. Every manifest lists the current
 * attachments, so an increment needs no earlier manifest. The components are the keys of its JSON.
 *
 * @param id          tells seals apart; empty for other kinds
 * @param version     changes whenever the files do
 * @param run         the increment that has the ZIP file. If that is merged, the merged manifest names the file
 * @param extendsRun  an earlier increment whose attachment this one adds to; 0 if it is whole
 * @param seal        {@link Seal#NONE} for other kinds
 */
record Attachment(
        String kind, String id, String version, long run, long extendsRun, Manifest.DataFile file, Seal seal) {
    static final String NODE = "node";
    static final String SETTINGS = "settings";
    static final String TOKENS = "tokens";
    static final String REVOCATIONS = "revocations";
    static final String SEAL = "seal";

    /** Of a file or directory in an attachment. It cannot lead out of the target. */
    static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,99}");

    /**
     * One generation of a seal.
     *
     * @param folder in the seal's directory; empty for the current generation
     * @param tails  SHA-256 of the last bytes of its two growing files, which shows whether a directory continues them
     */
    record Seal(String origin, String folder, long size, long hashesLength, long pathsLength, String tails) {
        static final Seal NONE = new Seal("", "", 0, 0, 0, "");
    }

    String key() {
        return kind + id;
    }

    Attachment movedTo(String folder) {
        return new Attachment(
                kind,
                id,
                version,
                run,
                extendsRun,
                file,
                new Seal(seal.origin, folder, seal.size, seal.hashesLength, seal.pathsLength, seal.tails));
    }

    boolean isWellFormed(long newestRun) {
        return extendsRun >= 0
                && extendsRun < run
                && run <= newestRun
                && file.name().matches("[0-9]{9}-[a-z]+-[0-9a-f]{16}\\.zip")
                && (seal.folder.isEmpty() || NAME.matcher(seal.folder).matches());
    }
}

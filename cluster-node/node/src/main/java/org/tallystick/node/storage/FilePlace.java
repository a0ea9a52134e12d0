package org.tallystick.node.storage;

/** Names a file of an archive, as {@code RECORDING-POSITION}. */
@SuppressWarnings("PMD.OverrideBothEqualsAndHashCodeOnComparable")
record FilePlace(long recordingId, long begin) implements Comparable<FilePlace> {
    static final FilePlace FIRST = new FilePlace(0, 0);
    static final String FORM = "[0-9]{1,18}-[0-9]{1,18}";

    static FilePlace parse(String text) {
        String[] parts = text.split("-");
        return new FilePlace(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
    }

    @Override
    public int compareTo(FilePlace other) {
        return recordingId == other.recordingId
                ? Long.compare(begin, other.begin)
                : Long.compare(recordingId, other.recordingId);
    }

    @Override
    public String toString() {
        return recordingId + "-" + begin;
    }
}

package org.tallystick.archive.store;

import java.util.Locale;

/** Format of a file of rows. */
public enum FileFormat {
    /** With a line of headings. */
    CSV("FORMAT csv, HEADER, TIMESTAMPFORMAT '" + FileFormat.TIMESTAMP + "'"),
    /** One JSON object a line. Decimals are texts, so that no reader takes them for floating point. */
    JSONL("FORMAT json"),
    PARQUET("FORMAT parquet, COMPRESSION zstd");

    /** ISO-8601 in UTC with microseconds. */
    static final String TIMESTAMP = "%Y-%m-%dT%H:%M:%S.%fZ";

    /** Options of DuckDB's {@code COPY}. */
    final String options;

    FileFormat(String options) {
        this.options = options;
    }

    public String ending() {
        return "." + name().toLowerCase(Locale.ROOT);
    }
}

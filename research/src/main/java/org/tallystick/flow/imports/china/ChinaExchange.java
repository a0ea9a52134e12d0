package org.tallystick.flow.imports.china;

/** The exchanges of which {@link ChinaImporter} reads the data. */
public enum ChinaExchange {
    SHANGHAI("Shanghai", "sse"),
    SHENZHEN("Shenzhen", "szse");

    private final String place;

    /** What the importer's users call the format. */
    public final String format;

    ChinaExchange(String place, String format) {
        this.place = place;
        this.format = format;
    }

    @Override
    public String toString() {
        return place;
    }
}

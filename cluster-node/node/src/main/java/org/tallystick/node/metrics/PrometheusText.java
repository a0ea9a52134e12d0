package org.tallystick.node.metrics;

import java.math.BigDecimal;
import java.util.StringJoiner;

/** Writes metrics in Prometheus' text format, version 0.0.4: each family once, with its help and its type. */
public final class PrometheusText {
    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final StringBuilder text = new StringBuilder(16 * 1024);
    private final String member;
    private String family;

    /** For what is no member of a cluster: its samples have no such label. */
    public PrometheusText() {
        this.member = null;
    }

    PrometheusText(int memberId) {
        this.member = Integer.toString(memberId);
    }

    public PrometheusText family(String name, String type, String help) {
        family = "tallystick_" + name;
        text.append("# HELP ")
                .append(family)
                .append(' ')
                .append(help.replace("\\", "\\\\").replace("\n", "\\n"));
        text.append("\n# TYPE ").append(family).append(' ').append(type).append('\n');
        return this;
    }

    /** The metrics of free space, which every process has. It is negative if unknown. */
    public PrometheusText disk(long freeBytes, long warningBytes) {
        if (freeBytes >= 0) {
            family("disk_free_bytes", "gauge", "Free space on the disk of the data folder.")
                    .sample(freeBytes);
        }
        return family("disk_warning_bytes", "gauge", "Free space below which the process warns, 0 for never.")
                .sample(warningBytes);
    }

    public PrometheusText sample(long value) {
        return sample("", BigDecimal.valueOf(value));
    }

    /** A sample in the unit that lies so many decimals above the value's. */
    public PrometheusText sample(long value, int decimals) {
        return sample("", BigDecimal.valueOf(value, decimals));
    }

    /** The same with labels, which are names and values. */
    public PrometheusText labelled(long value, int decimals, String... labels) {
        return sample("", BigDecimal.valueOf(value, decimals), labels);
    }

    /** A sample. The suffix tells the parts of a histogram; labels, after the member's, are names and values. */
    PrometheusText sample(String suffix, BigDecimal value, String... labels) {
        StringJoiner all = new StringJoiner(",", "{", "}").setEmptyValue("");
        if (member != null) {
            all.add("member=\"" + member + '"');
        }
        for (int i = 0; i < labels.length; i += 2) {
            all.add(labels[i] + "=\"" + escaped(labels[i + 1]) + '"');
        }
        text.append(family)
                .append(suffix)
                .append(all)
                .append(' ')
                .append(plain(value))
                .append('\n');
        return this;
    }

    static String plain(BigDecimal value) {
        return value.signum() == 0 ? "0" : value.stripTrailingZeros().toPlainString();
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

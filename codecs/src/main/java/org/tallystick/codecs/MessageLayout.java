package org.tallystick.codecs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.types.RejectReason;

/**
 * The fields of one message, or of one entry of its repeating group, as data, in the order of the schema and without
 * gaps.
 *
 * <p>A schema grows at the end of a block: a field added later has a {@code sinceVersion}, and the block length of an
 * older version is where the fields of that version end.
 */
final class MessageLayout {
    /** Offset of a field that a message does not have. */
    static final int ABSENT = -1;

    private static final FieldRule[] NO_RULES = {};

    final String name;
    final int templateId;
    final List<FieldRule> fields;

    /** Layout of the entries of the repeating group, or null. */
    final MessageLayout group;

    /** Offsets in the block of what says who sent a message and when, or {@link #ABSENT}. */
    final int tokenOffset;

    final int clientSeqOffset;
    final int transactTimeOffset;
    final int sessionIdOffset;

    /** SBE header, as one number, and length of a sequenced message of version 0 without a group; else a length of 0. */
    final long plainHeader;

    final int plainLength;
    private final int sinceVersion;
    private final int[] blockLengths;
    private final FieldRule[] headerRules;
    private final FieldRule[] bodyRules;
    private final FieldRule[] laterRules;

    /** Null unless this is the layout of tagged terms. */
    private final TaggedTermRules taggedTerms;

    private MessageLayout(Builder builder, int[] blockLengths) {
        this.name = builder.name;
        this.templateId = builder.templateId;
        this.sinceVersion = builder.sinceVersion;
        this.fields = List.copyOf(builder.fields);
        this.group = builder.group;
        this.taggedTerms = builder.taggedTerms;
        this.blockLengths = blockLengths;
        this.headerRules = rules(0, builder.headerFields);
        this.bodyRules = rules(builder.headerFields, fields.size());
        this.laterRules =
                Arrays.stream(bodyRules).filter(rule -> rule.sinceVersion > 0).toArray(FieldRule[]::new);
        this.tokenOffset = builder.offsetOf("token");
        this.clientSeqOffset = builder.offsetOf("clientSeq");
        this.transactTimeOffset = builder.offsetOf("transactTime");
        this.sessionIdOffset = builder.offsetOf("sessionId");
        this.plainHeader = blockLengths[0] | (long) templateId << 16 | (long) MessageHeaderDecoder.SCHEMA_ID << 32;
        this.plainLength = isSequenced() && group == null && sinceVersion == 0
                ? MessageHeaderDecoder.ENCODED_LENGTH + blockLengths[0]
                : 0;
    }

    private FieldRule[] rules(int from, int to) {
        return fields.subList(from, to).stream()
                .filter(field -> !field.acceptsEverything())
                .toList()
                .toArray(NO_RULES);
    }

    /** Whether the message begins with a command header, and so takes a number of its session. */
    boolean isSequenced() {
        return clientSeqOffset != ABSENT;
    }

    /** Whether a message (or group) of this version has this layout's parts at all. */
    boolean isPartOf(int version) {
        return sinceVersion <= version;
    }

    /** Length of the block in bytes as this version of the schema has it. */
    int blockLength(int version) {
        return blockLengths[version];
    }

    /** Checks the command header; {@code NONE} where the message has none. */
    RejectReason checkHeader(DirectBuffer buffer, int base, int version) {
        return check(headerRules, buffer, base, version);
    }

    /** Checks the fields behind the command header; the first failure counts. */
    RejectReason checkBody(DirectBuffer buffer, int base, int version) {
        return check(bodyRules, buffer, base, version);
    }

    /** Checks an entry of the group that this is the layout of, whose first entry is at {@code first}. */
    RejectReason checkEntry(DirectBuffer buffer, int first, int entry, int version) {
        return taggedTerms == null ? checkBody(buffer, entry, version) : taggedTerms.check(buffer, first, entry);
    }

    /** Name of the bad field of an entry that {@link #checkEntry} refuses. */
    String badEntryField(DirectBuffer buffer, int entry, int version) {
        return name + "."
                + (taggedTerms == null ? badField(buffer, entry, version) : taggedTerms.nameOf(buffer, entry));
    }

    /** Checks the fields that came after the first version of the schema. */
    RejectReason checkLaterFields(DirectBuffer buffer, int base, int version) {
        return check(laterRules, buffer, base, version);
    }

    private static RejectReason check(FieldRule[] rules, DirectBuffer buffer, int base, int version) {
        for (FieldRule rule : rules) {
            if (rule.sinceVersion <= version) {
                RejectReason reason = rule.check(buffer, base);
                if (reason != RejectReason.NONE) {
                    return reason;
                }
            }
        }
        return RejectReason.NONE;
    }

    /** Name of the first field behind the command header that is bad, null where none is. */
    String badField(DirectBuffer buffer, int base, int version) {
        for (FieldRule rule : bodyRules) {
            if (rule.sinceVersion <= version && rule.check(buffer, base) != RejectReason.NONE) {
                return rule.name;
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return name;
    }

    /** Collects the fields in the order of the schema. */
    static final class Builder {
        private final String name;
        private final int templateId;
        private final int newestVersion;
        private final int sinceVersion;
        private final List<FieldRule> fields = new ArrayList<>();
        private int headerFields;
        private MessageLayout group;
        private TaggedTermRules taggedTerms;

        Builder(String name, int templateId, int newestVersion) {
            this(name, templateId, newestVersion, 0);
        }

        private Builder(String name, int templateId, int newestVersion, int sinceVersion) {
            this.name = name;
            this.templateId = templateId;
            this.newestVersion = newestVersion;
            this.sinceVersion = sinceVersion;
        }

        private int offsetOf(String fieldName) {
            for (FieldRule field : fields) {
                if (field.name.equals(fieldName)) {
                    return field.offset;
                }
            }
            return ABSENT;
        }

        /** The composite in front of every sequenced message. */
        Builder commandHeader(List<FieldRule> parts) {
            headerFields = parts.size();
            return fields(parts);
        }

        Builder fields(List<FieldRule> more) {
            fields.addAll(more);
            return this;
        }

        /** The repeating group behind the block; a message has one at most. */
        Builder group(String field, int since, List<FieldRule> entry) {
            group = new Builder(field, templateId, newestVersion, since)
                    .fields(entry)
                    .build();
            return this;
        }

        /** The group of tagged terms, whose entries have rules by their tags. */
        Builder taggedTerms(TaggedTermRules rules) {
            Builder entry = new Builder("taggedTerms", templateId, newestVersion, TaggedTerms.VERSION);
            entry.taggedTerms = rules;
            int[] lengths = new int[newestVersion + 1];
            Arrays.fill(lengths, TaggedTerms.ENTRY_LENGTH);
            group = new MessageLayout(entry, lengths);
            return this;
        }

        MessageLayout build() {
            int[] blockLengths = new int[newestVersion + 1];
            for (FieldRule field : fields) {
                for (int version = field.sinceVersion; version <= newestVersion; version++) {
                    blockLengths[version] = field.offset + field.length;
                }
            }
            return new MessageLayout(this, blockLengths);
        }
    }
}

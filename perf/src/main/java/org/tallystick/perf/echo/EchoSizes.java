package org.tallystick.perf.echo;

/** Lengths in bytes of a message to the echo, of its answer and of what is recorded; they travel in the messages. */
public record EchoSizes(int messageBytes, int answerBytes, int recordBytes, Bundles bundles) {
    static final int NUMBER_OFFSET = 0;
    static final int COUNT_OFFSET = 8;
    static final int ANSWER_BYTES_OFFSET = 12;
    static final int RECORD_BYTES_OFFSET = 16;
    static final int DUE_OFFSET = 20;
    static final int LEAST_MESSAGE_BYTES = 28;
    static final int LEAST_ANSWER_BYTES = 12;

    /** The most messages in a bundle, and the bytes that a full bundle has, is answered with, and records. */
    public record Bundles(int count, int messageBytes, int answerBytes, int recordBytes) {
        /** Every message travels alone. */
        public static final Bundles NONE = new Bundles(1, 0, 0, 0);
    }

    /** Checks them. */
    public EchoSizes {
        if (messageBytes < LEAST_MESSAGE_BYTES || answerBytes < LEAST_ANSWER_BYTES || recordBytes < 0) {
            throw new IllegalArgumentException("an echo of " + messageBytes + " bytes answered with " + answerBytes
                    + ", of which " + recordBytes + " are recorded");
        }
    }

    /** Length of what carries so many messages. */
    int messageBytesOf(int count) {
        return count == 1 ? messageBytes : Math.max(messageBytes, count * bundles.messageBytes / bundles.count);
    }

    /** Length of what answers so many messages. */
    int answerBytesOf(int count) {
        return count == 1 ? answerBytes : Math.max(answerBytes, count * bundles.answerBytes / bundles.count);
    }

    /** Length of what is recorded for so many messages. */
    int recordBytesOf(int count) {
        return count == 1 ? recordBytes : Math.max(recordBytes, count * bundles.recordBytes / bundles.count);
    }
}

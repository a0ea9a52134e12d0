package org.tallystick.gateway.market;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import org.agrona.IoUtil;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.base.AtomicFile;

/**
 * The file from which gateways start. All gateways of a cluster have the same market after the same event, so those of one folder
 * share it. It is replaced whole, and ends with a CRC-32.
 */
public final class SavedMarket {
    /** {@code TSGATE01} in ASCII. */
    private static final long MARK = 0x5453_4741_5445_3031L;

    private static final String NAME = "market.state";
    private static final Duration OLDEST_DRAFT = Duration.ofHours(1);

    private final Path file;
    private final Consumer<String> log;
    private boolean hasFailed;

    /** The settings stand for the size of the windows and the columns of the rows. */
    private record Head(long settings, long seq, long afterSeq) {
        static final int LENGTH = 4 * Long.BYTES;

        /** Null where it is none. */
        static Head of(ByteBuffer in) {
            return in.remaining() >= LENGTH && in.getLong() == MARK
                    ? new Head(in.getLong(), in.getLong(), in.getLong())
                    : null;
        }

        byte[] bytes() {
            return ByteBuffer.allocate(LENGTH)
                    .putLong(MARK)
                    .putLong(settings)
                    .putLong(seq)
                    .putLong(afterSeq)
                    .array();
        }
    }

    private record Taken(Head head, Capture market) {}

    public SavedMarket(Path folder, Consumer<String> log) {
        this.file = folder.resolve(NAME);
        this.log = log;
    }

    private static long settings(int window) {
        long hash = window;
        for (ExportTable table : ExportTable.values()) {
            for (Column column : table.columns()) {
                hash = 31 * hash + (table.tableName() + column.name() + column.words()).hashCode();
            }
        }
        return hash;
    }

    /** The same for version 8 of the tables. Their rows read alike, as tables, columns and words were only appended since. */
    private static long settingsOfVersion8(int window) {
        return window * 4_459_200_974_472_359_681L - 5_759_890_073_546_340_038L;
    }

    /** The same without the words that version 5 of the rules has appended. */
    private static long settingsOfRules4(int window) {
        return window * -7_582_976_007_027_641_407L + 3_750_045_624_664_008_769L;
    }

    /** The same without the word that version 7 of the rules has appended. */
    private static long settingsOfRules6(int window) {
        return window * 5_110_854_859_391_145_729L + 1_344_168_625_393_184_563L;
    }

    private static boolean isReadable(Head head, int window) {
        return head.settings == settings(window)
                || head.settings == settingsOfVersion8(window)
                || head.settings == settingsOfRules4(window)
                || head.settings == settingsOfRules6(window);
    }

    /** {@return the saved market, which the exchange has yet to confirm; null where there is none that can be read} */
    public MarketState load(int window) {
        try {
            return read(window, Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            log.accept("cannot read " + file + ": " + e);
        } catch (IllegalArgumentException e) {
            refuse(e.getMessage());
        } catch (RuntimeException e) {
            refuse("it cannot be understood: " + e);
        }
        return null;
    }

    private static MarketState read(int window, byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        Head head = Head.of(in);
        if (head == null) {
            throw new IllegalArgumentException("it is damaged, or of another release");
        }
        CRC32 crc = new CRC32();
        crc.update(bytes, 0, bytes.length - Long.BYTES);
        if (crc.getValue() != in.getLong(bytes.length - Long.BYTES)) {
            throw new IllegalArgumentException("it does not match its checksum");
        }
        if (!isReadable(head, window)) {
            throw new IllegalArgumentException("it is of another release, or has windows of another size");
        }
        return new MarketState(window, MarketModel.load(window, new StateInput(in.limit(bytes.length - Long.BYTES))));
    }

    /** Deletes the file, and says why. */
    void refuse(String why) {
        log.accept("the saved snapshot in " + file + " is rejected and rebuilt: " + why);
        IoUtil.delete(file.toFile(), true);
    }

    /** Saves a market that follows the exchange. A failure is only logged, since the gateway serves without the file. */
    public void save(MarketState market) {
        save(market, false);
    }

    /** Leaves a peer's file that has more of the past, or is further than a market that is still catching up. */
    void save(MarketState market, boolean isBehind) {
        long settings = settings(market.window());
        try {
            Head present = head();
            if (present != null
                    && isReadable(present, market.window())
                    && (present.afterSeq < market.start().afterSeq()
                            || isBehind
                                    && present.afterSeq == market.start().afterSeq()
                                    && present.seq >= market.seq())) {
                return;
            }
            write(market.readPlaced(() -> new Taken(
                    new Head(settings, market.seq(), market.start().afterSeq()),
                    market.model().save())));
            hasFailed = false;
        } catch (IOException | UncheckedIOException e) {
            if (!hasFailed) {
                log.accept("cannot write " + file + ", so the next start takes longer: " + e);
            }
            hasFailed = true;
        }
    }

    private Head head() throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Head.of(ByteBuffer.wrap(in.readNBytes(Head.LENGTH)));
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** Only the owner can read a temporary file, and the state has everybody's orders. */
    private void write(Taken taken) throws IOException {
        deleteOldDrafts();
        try (AtomicFile next = AtomicFile.ownerOnly(file).forced()) {
            try (CheckedOutputStream checked =
                    new CheckedOutputStream(Files.newOutputStream(next.draft()), new CRC32())) {
                checked.write(taken.head.bytes());
                StateOutput out = new StateOutput(checked, taken.head.seq);
                taken.market.write(out);
                out.flush();
                checked.write(ByteBuffer.allocate(Long.BYTES)
                        .putLong(checked.getChecksum().getValue())
                        .array());
            }
            next.commit();
        }
    }

    /** A killed gateway leaves its draft. */
    private void deleteOldDrafts() throws IOException {
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(file.getParent(), NAME + "*" + AtomicFile.DRAFT)) {
            for (Path draft : drafts) {
                if (System.currentTimeMillis() - draft.toFile().lastModified() > OLDEST_DRAFT.toMillis()) {
                    Files.deleteIfExists(draft);
                }
            }
        }
    }
}

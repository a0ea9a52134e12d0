package org.tallystick.archive.segment;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.io.ExpandableDirectBufferOutputStream;
import org.apache.parquet.bytes.ByteBufferAllocator;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.values.ValuesWriter;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesWriterForInteger;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesWriterForLong;
import org.apache.parquet.column.values.plain.BooleanPlainValuesWriter;
import org.apache.parquet.column.values.plain.FixedLenByteArrayPlainValuesWriter;
import org.apache.parquet.column.values.plain.PlainValuesWriter;
import org.apache.parquet.column.values.rle.RunLengthBitPackingHybridEncoder;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DictionaryPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;
import org.apache.parquet.io.api.Binary;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.TableRows;

/**
 * Encodes one column of a row group as one Parquet page. Numbers are delta-packed, and words have a dictionary. Every page
 * is a zstd frame with a checksum, which every reader of Parquet checks, unlike the format's own.
 */
final class ColumnEncoder implements AutoCloseable {
    /** Decimals have 19 digits, one more than Parquet allows in 64 bits. */
    static final int DECIMAL_LENGTH = 9;

    /** The pages are packed already, and stronger compression saves little for its time. */
    private static final int ZSTD_LEVEL = -5;

    private static final int SLAB_LENGTH = 1024;
    private static final int PAGE_LENGTH = 1 << 20;
    private static final ByteBufferAllocator HEAP = HeapByteBufferAllocator.getInstance();

    private final ZstdCompressCtx zstd =
            new ZstdCompressCtx().setLevel(ZSTD_LEVEL).setChecksum(true);
    private final ValuesWriter longs = new DeltaBinaryPackingValuesWriterForLong(SLAB_LENGTH, PAGE_LENGTH, HEAP);
    private final ValuesWriter ints = new DeltaBinaryPackingValuesWriterForInteger(SLAB_LENGTH, PAGE_LENGTH, HEAP);
    private final ExpandableDirectBufferOutputStream page =
            new ExpandableDirectBufferOutputStream(new ExpandableArrayBuffer());
    private final ExpandableArrayBuffer compressed = new ExpandableArrayBuffer();
    private long[] gathered = {};

    /** The present column's numbers without its NULLs. */
    private long[] values;

    private int count;
    private long uncompressedLength;

    static Type typeOf(ColumnKind kind) {
        return switch (kind) {
            case ID -> Type.INT32;
            case FLAG -> Type.BOOLEAN;
            case DECIMAL -> Type.FIXED_LEN_BYTE_ARRAY;
            case WORD, TEXT, WIDE_AMOUNT, WIDE_QUANTITY -> Type.BYTE_ARRAY;
            case NUMBER, TIME, PRICE, QUANTITY, AMOUNT -> Type.INT64;
        };
    }

    /**
     * Appends a column's pages to a row group, and notes its values in the index of the file.
     *
     * @param presence whether all, some or none of the rows have a value
     * @param position of the row group in its file
     */
    ColumnChunk encode(
            TableRows rows,
            int index,
            Presence presence,
            TableIndex file,
            ExpandableDirectBufferOutputStream out,
            long position)
            throws IOException {
        Column column = rows.table().columns().get(index);
        long begin = position + out.position();
        uncompressedLength = 0;
        BytesInput levels = levels(rows, index, presence);
        ColumnMetaData meta = new ColumnMetaData()
                .setType(typeOf(column.kind()))
                .setPath_in_schema(List.of(column.storeName()))
                .setCodec(CompressionCodec.ZSTD)
                .setNum_values(rows.count())
                .setStatistics(new Statistics().setNull_count(rows.count() - count));
        Encoding encoding = Encoding.PLAIN;
        BytesInput data;
        if (count == 0) {
            data = BytesInput.empty();
        } else if (column.kind() == ColumnKind.WORD) {
            encoding = Encoding.RLE_DICTIONARY;
            meta.setDictionary_page_offset(begin);
            data = words(column, file, out);
        } else if (meta.type == Type.INT64 || meta.type == Type.INT32) {
            encoding = Encoding.DELTA_BINARY_PACKED;
            data = numbers(column, meta, file);
        } else {
            data = plain(rows, index);
            file.addRange(column, 0, 0);
        }
        meta.setData_page_offset(position + out.position());
        write(
                new PageHeader()
                        .setType(PageType.DATA_PAGE)
                        .setData_page_header(new DataPageHeader(rows.count(), encoding, Encoding.RLE, Encoding.RLE)),
                BytesInput.concat(BytesInput.fromInt((int) levels.size()), levels, data),
                out);
        return new ColumnChunk(0)
                .setMeta_data(meta.setEncodings(List.of(Encoding.RLE, encoding))
                        .setTotal_compressed_size(position + out.position() - begin)
                        .setTotal_uncompressed_size(uncompressedLength));
    }

    /** How many of a column's cells are not NULL. */
    enum Presence {
        NONE,
        SOME,
        ALL
    }

    /** Returns a bit for each row that has a value, and collects the values. */
    private BytesInput levels(TableRows rows, int index, Presence presence) throws IOException {
        boolean hasNumbers = presence != Presence.NONE
                && !rows.table().columns().get(index).kind().isText();
        values = hasNumbers ? rows.numbers(index) : null;
        if (presence != Presence.SOME) {
            count = presence == Presence.ALL ? rows.count() : 0;
            // One run, which the encoder would only find by visiting every row.
            return BytesInput.concat(
                    BytesInput.fromUnsignedVarInt(rows.count() << 1),
                    BytesInput.from(new byte[] {(byte) Math.min(count, 1)}));
        }
        gathered = gathered.length < rows.count() ? new long[rows.count()] : gathered;
        byte[] bits = new byte[(rows.count() + Byte.SIZE - 1) / Byte.SIZE];
        long[] all = hasNumbers ? values : gathered;
        int found = 0;
        for (int row = 0; row < rows.count(); row++) {
            int bit = (int) (rows.filled(row) >>> index) & 1;
            bits[row >>> 3] |= (byte) (bit << (row & 7));
            gathered[found] = all[row];
            found += bit;
        }
        count = found;
        values = gathered;
        return BytesInput.concat(BytesInput.fromUnsignedVarInt(bits.length << 1 | 1), BytesInput.from(bits));
    }

    private BytesInput numbers(Column column, ColumnMetaData meta, TableIndex file) {
        boolean isInt = meta.type == Type.INT32;
        long least = Long.MAX_VALUE;
        long most = Long.MIN_VALUE;
        for (int i = 0; i < count; i++) {
            // An unsigned id keeps its 32 bits.
            long value = isInt ? (int) values[i] : values[i];
            least = value < least ? value : least;
            most = value > most ? value : most;
        }
        meta.statistics.setMin_value(littleEndian(least, isInt)).setMax_value(littleEndian(most, isInt));
        file.addRange(column, least, most);
        if (isInt) {
            file.addIds(column, values, least == most ? 1 : count);
            ints.reset();
            for (int i = 0; i < count; i++) {
                ints.writeInteger((int) values[i]);
            }
            return ints.getBytes();
        }
        longs.reset();
        for (int i = 0; i < count; i++) {
            longs.writeLong(values[i]);
        }
        return longs.getBytes();
    }

    private static byte[] littleEndian(long value, boolean isInt) {
        return isInt ? BytesUtils.intToBytes((int) value) : BytesUtils.longToBytes(value);
    }

    /** Writes the dictionary of the words that occur, and returns the values as its indexes. */
    private BytesInput words(Column column, TableIndex file, ExpandableDirectBufferOutputStream out)
            throws IOException {
        int[] indexes = new int[column.words().size()];
        Arrays.fill(indexes, -1);
        int size = 0;
        try (ValuesWriter dictionary = new PlainValuesWriter(SLAB_LENGTH, PAGE_LENGTH, HEAP)) {
            for (int i = 0; i < count; i++) {
                int word = (int) values[i];
                if (indexes[word] < 0) {
                    indexes[word] = size++;
                    dictionary.writeBytes(Binary.fromString(column.words().get(word)));
                    file.addWord(column, column.words().get(word));
                }
            }
            write(
                    new PageHeader()
                            .setType(PageType.DICTIONARY_PAGE)
                            .setDictionary_page_header(new DictionaryPageHeader(size, Encoding.PLAIN)),
                    dictionary.getBytes(),
                    out);
        }
        int width = Math.max(1, BytesUtils.getWidthFromMaxInt(size - 1));
        RunLengthBitPackingHybridEncoder runs =
                new RunLengthBitPackingHybridEncoder(width, SLAB_LENGTH, PAGE_LENGTH, HEAP);
        for (int i = 0; i < count; i++) {
            runs.writeInt(indexes[(int) values[i]]);
        }
        return BytesInput.concat(BytesInput.from(new byte[] {(byte) width}), runs.toBytes());
    }

    private BytesInput plain(TableRows rows, int index) {
        ColumnKind kind = rows.table().columns().get(index).kind();
        ValuesWriter writer = switch (kind) {
            case FLAG -> new BooleanPlainValuesWriter();
            case DECIMAL -> new FixedLenByteArrayPlainValuesWriter(DECIMAL_LENGTH, SLAB_LENGTH, PAGE_LENGTH, HEAP);
            default -> new PlainValuesWriter(SLAB_LENGTH, PAGE_LENGTH, HEAP);
        };
        for (int row = 0; row < rows.count(); row++) {
            if (!rows.isFilled(row, index)) {
                continue;
            }
            long value = rows.number(row, index);
            switch (kind) {
                case FLAG -> writer.writeBoolean(value != 0);
                case DECIMAL ->
                    writer.writeBytes(Binary.fromConstantByteArray(ByteBuffer.allocate(DECIMAL_LENGTH)
                            .put((byte) (value >> Long.SIZE - 1))
                            .putLong(value)
                            .array()));
                default -> writer.writeBytes(Binary.fromString(rows.text(row, index)));
            }
        }
        return writer.getBytes();
    }

    private void write(PageHeader header, BytesInput content, ExpandableDirectBufferOutputStream out)
            throws IOException {
        page.wrap(page.buffer());
        content.writeAllTo(page);
        compressed.checkLimit((int) Zstd.compressBound(page.position()));
        int length = zstd.compressByteArray(
                compressed.byteArray(), 0, compressed.capacity(), page.buffer().byteArray(), 0, page.position());
        int begin = out.position();
        Util.writePageHeader(header.setUncompressed_page_size(page.position()).setCompressed_page_size(length), out);
        uncompressedLength += out.position() - begin + page.position();
        out.write(compressed.byteArray(), 0, length);
    }

    @Override
    public void close() {
        zstd.close();
    }
}

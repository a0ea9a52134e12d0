package org.tallystick.archive.segment;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.values.ValuesReader;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesReader;
import org.apache.parquet.column.values.dictionary.DictionaryValuesReader;
import org.apache.parquet.column.values.plain.BinaryPlainValuesReader;
import org.apache.parquet.column.values.plain.BooleanPlainValuesReader;
import org.apache.parquet.column.values.plain.FixedLenByteArrayPlainValuesReader;
import org.apache.parquet.column.values.rle.RunLengthBitPackingHybridValuesReader;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.Util;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;

/** Reads what a {@link ParquetWriter} wrote, for a merge. That takes a tenth of the time that DuckDB needs to hand over the rows. */
final class ParquetReader {
    private final byte[] file;

    /** The bytes have passed their checksum. */
    ParquetReader(byte[] file) {
        this.file = file;
    }

    /** Passes on each row group. A column that the file lacks is NULL. */
    void read(ExportTable table, Consumer<TableRows> sink) throws IOException {
        int end = file.length - Integer.BYTES - ParquetWriter.MAGIC.length;
        int footer = BytesUtils.readIntLittleEndian(file, end);
        TableRows rows = new TableRows(table);
        for (RowGroup group : Util.readFileMetaData(new ByteArrayInputStream(file, end - footer, footer)).row_groups) {
            Map<String, ColumnMetaData> chunks = new HashMap<>();
            group.columns.forEach(chunk -> chunks.put(chunk.meta_data.path_in_schema.get(0), chunk.meta_data));
            List<Column> columns = table.columns();
            Cells[] cells = new Cells[columns.size()];
            for (int i = 0; i < cells.length; i++) {
                cells[i] = new Cells(columns.get(i), chunks.get(columns.get(i).storeName()));
            }
            rows.clear();
            for (long row = 0; row < group.num_rows; row++) {
                rows.begin();
                for (Cells column : cells) {
                    column.next(rows);
                }
                rows.end();
            }
            sink.accept(rows);
        }
    }

    private ByteBufferInputStream page(long offset) throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(file, (int) offset, file.length - (int) offset);
        PageHeader header = Util.readPageHeader(in);
        int begin = file.length - in.available();
        return ByteBufferInputStream.wrap(ByteBuffer.wrap(Zstd.decompress(
                Arrays.copyOfRange(file, begin, begin + header.compressed_page_size), header.uncompressed_page_size)));
    }

    /** The cells of one column in a row group. */
    private final class Cells {
        private final Column column;
        private ValuesReader levels;
        private ValuesReader values;
        private int[] words;

        Cells(Column column, ColumnMetaData chunk) throws IOException {
            this.column = column;
            if (chunk == null || chunk.statistics.null_count == chunk.num_values) {
                return;
            }
            ByteBufferInputStream page = page(chunk.data_page_offset);
            ValuesReader bits = new RunLengthBitPackingHybridValuesReader(1);
            bits.initFromPage((int) chunk.num_values, page);
            levels = chunk.statistics.null_count == 0 ? null : bits;
            values = switch (column.kind()) {
                case WORD -> dictionary(page(chunk.dictionary_page_offset));
                case FLAG -> new BooleanPlainValuesReader();
                case DECIMAL -> new FixedLenByteArrayPlainValuesReader(ColumnEncoder.DECIMAL_LENGTH);
                case TEXT, WIDE_AMOUNT, WIDE_QUANTITY -> new BinaryPlainValuesReader();
                default -> new DeltaBinaryPackingValuesReader();
            };
            values.initFromPage((int) (chunk.num_values - chunk.statistics.null_count), page);
        }

        private ValuesReader dictionary(ByteBufferInputStream page) throws IOException {
            words = new int[column.words().size()];
            for (int i = 0; page.available() > 0; i++) {
                byte[] word = page.readNBytes(BytesUtils.readIntLittleEndian(page));
                words[i] = column.words().indexOf(new String(word, StandardCharsets.UTF_8));
            }
            return new DictionaryValuesReader(null);
        }

        void next(TableRows row) {
            if (values == null || levels != null && levels.readInteger() == 0) {
                row.number(TableRows.ABSENT);
                return;
            }
            switch (column.kind()) {
                case WORD -> row.number(words[values.readValueDictionaryId()]);
                case FLAG -> row.number(values.readBoolean() ? 1 : 0);
                case DECIMAL ->
                    row.number(ByteBuffer.wrap(values.readBytes().getBytes()).getLong(1));
                case TEXT, WIDE_AMOUNT, WIDE_QUANTITY ->
                    row.text(values.readBytes().toStringUsingUTF8());
                case ID -> row.number(values.readInteger());
                default -> row.number(values.readLong());
            }
        }
    }
}

package org.tallystick.archive.segment;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32C;
import org.agrona.io.ExpandableDirectBufferOutputStream;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnOrder;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.TypeDefinedOrder;
import org.apache.parquet.format.Util;
import org.tallystick.archive.segment.ColumnEncoder.Presence;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;
import org.tallystick.codecs.schema.FieldKind;

/** Writes the Parquet file of one table, with the columns and types that the table has in a store. */
final class ParquetWriter implements Closeable {
    static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);

    private static final int DECIMAL_DIGITS = 19;

    private final ExportTable table;
    private final FileChannel file;
    private final ExpandableDirectBufferOutputStream out;
    private final List<RowGroup> groups = new ArrayList<>();
    private final TableIndex index = new TableIndex();
    private final CRC32C checksum = new CRC32C();
    private long length;
    private long rowCount;

    /** The buffer is empty between calls, so writers may share it. */
    ParquetWriter(Path path, ExportTable table, ExpandableDirectBufferOutputStream buffer) throws IOException {
        this.table = table;
        out = buffer;
        file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    private void begin() {
        out.wrap(out.buffer());
        if (length == 0) {
            out.write(MAGIC, 0, MAGIC.length);
        }
    }

    void writeRowGroup(TableRows rows, ColumnEncoder encoder) throws IOException {
        begin();
        long always = -1;
        long ever = 0;
        for (int row = 0; row < rows.count(); row++) {
            always &= rows.filled(row);
            ever |= rows.filled(row);
        }
        List<ColumnChunk> chunks = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            Presence presence =
                    (always >>> i & 1) != 0 ? Presence.ALL : (ever >>> i & 1) != 0 ? Presence.SOME : Presence.NONE;
            chunks.add(encoder.encode(rows, i, presence, index, out, length));
        }
        long uncompressed = chunks.stream()
                .mapToLong(chunk -> chunk.meta_data.total_uncompressed_size)
                .sum();
        groups.add(new RowGroup(chunks, uncompressed, rows.count()));
        rowCount += rows.count();
        flush();
    }

    void force() throws IOException {
        file.force(false);
    }

    /** Writes the footer, and closes. */
    TableFile finish() throws IOException {
        try (file) {
            begin();
            List<SchemaElement> schema = new ArrayList<>();
            schema.add(new SchemaElement(table.tableName())
                    .setNum_children(table.columns().size()));
            table.columns().forEach(column -> schema.add(elementOf(column)));
            int begin = out.position();
            Util.writeFileMetaData(
                    new FileMetaData(2, schema, rowCount, groups)
                            .setCreated_by("Tallystick")
                            .setColumn_orders(Collections.nCopies(
                                    table.columns().size(), ColumnOrder.TYPE_ORDER(new TypeDefinedOrder()))),
                    out);
            out.write(ByteBuffer.allocate(Integer.BYTES + MAGIC.length)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(out.position() - begin)
                    .put(MAGIC)
                    .array());
            flush();
        }
        return new TableFile(rowCount, checksum.getValue(), index);
    }

    private static SchemaElement elementOf(Column column) {
        SchemaElement element = new SchemaElement(column.storeName())
                .setType(ColumnEncoder.typeOf(column.kind()))
                .setRepetition_type(FieldRepetitionType.OPTIONAL);
        if (element.type == Type.FIXED_LEN_BYTE_ARRAY) {
            element.setType_length(ColumnEncoder.DECIMAL_LENGTH)
                    .setConverted_type(ConvertedType.DECIMAL)
                    .setPrecision(DECIMAL_DIGITS)
                    .setScale(FieldKind.DECIMALS);
        }
        return element.type == Type.BYTE_ARRAY ? element.setConverted_type(ConvertedType.UTF8) : element;
    }

    private void flush() throws IOException {
        checksum.update(out.buffer().byteArray(), 0, out.position());
        for (ByteBuffer rest = ByteBuffer.wrap(out.buffer().byteArray(), 0, out.position()); rest.hasRemaining(); ) {
            length += file.write(rest);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

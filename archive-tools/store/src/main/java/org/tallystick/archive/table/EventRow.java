package org.tallystick.archive.table;

import static org.tallystick.archive.table.TableRows.ABSENT;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.archive.table.ExportColumn.Wide;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;

/** One row of a table, by the names that its columns have in files. The same whether an event or a store gave it. */
public final class EventRow {
    private static final List<ExportTable> TABLES = List.of(ExportTable.values());
    private static final Map<ExportTable, Map<String, Integer>> PLACES = new EnumMap<>(ExportTable.class);

    // By the ordinals of column and table. A reader of the live stream looks up dozens of columns for each event.
    private static final Integer[][] NUMERIC_PLACES;
    private static final Integer[][] ID_PLACES;
    private static final Integer[][] TEXT_PLACES;
    private static final Integer[][] WIDE_PLACES;

    static {
        for (ExportTable table : ExportTable.values()) {
            Map<String, Integer> places = new HashMap<>();
            table.columns().forEach(column -> places.put(column.name(), places.size()));
            if (places.size() > Long.SIZE) {
                throw new IllegalStateException(table.tableName() + " has more columns than a row has bits");
            }
            PLACES.put(table, places);
        }
        NUMERIC_PLACES = bind(Numeric.values(), kind -> !kind.isText() && kind != ColumnKind.WORD);
        ID_PLACES = bind(Id.values(), kind -> kind == ColumnKind.ID);
        TEXT_PLACES = bind(Text.values(), kind -> kind == ColumnKind.TEXT || kind == ColumnKind.WORD);
        WIDE_PLACES = bind(Wide.values(), ColumnKind::isWide);
        DataDictionary.fields().stream()
                .filter(field -> field.export() != null)
                .forEach(field -> placesOf(field.export(), kind -> true));
    }

    private final ExportTable table;
    // Most columns are NULL and many rows are kept, so only the others take room. A bit stands for a column.
    private final long hasNumber;
    private final long hasText;
    private final long[] numbers;
    private final String[] texts;

    /** Takes the only row out of the rows. */
    public EventRow(TableRows rows) {
        table = rows.table();
        long numberBits = rows.filled(0) & ~rows.textColumns();
        long textBits = rows.filled(0) & rows.textColumns();
        hasNumber = numberBits;
        hasText = textBits;
        numbers = new long[Long.bitCount(numberBits)];
        texts = textBits == 0 ? null : new String[Long.bitCount(textBits)];
        for (int i = 0; numberBits != 0; numberBits &= numberBits - 1) {
            numbers[i++] = rows.number(0, Long.numberOfTrailingZeros(numberBits));
        }
        for (int i = 0; textBits != 0; textBits &= textBits - 1) {
            texts[i++] = rows.text(0, Long.numberOfTrailingZeros(textBits));
        }
        rows.clear();
    }

    /** Reads what {@link #write} gave, in a release with the same tables. */
    public EventRow(LongSupplier savedNumbers, Supplier<String> savedTexts) {
        table = TABLES.get((int) savedNumbers.getAsLong());
        hasNumber = savedNumbers.getAsLong();
        hasText = savedNumbers.getAsLong();
        numbers = new long[Long.bitCount(hasNumber)];
        Arrays.setAll(numbers, i -> savedNumbers.getAsLong());
        texts = hasText == 0 ? null : new String[Long.bitCount(hasText)];
        if (texts != null) {
            Arrays.setAll(texts, i -> savedTexts.get());
        }
    }

    private static Integer[][] bind(ExportColumn[] columns, Predicate<ColumnKind> fits) {
        return Arrays.stream(columns)
                .map(column -> placesOf(column.name().toLowerCase(Locale.ROOT), fits))
                .toArray(Integer[][]::new);
    }

    static Integer[] placesOf(String name, Predicate<ColumnKind> fits) {
        List<ColumnKind> kinds = TABLES.stream()
                .filter(each -> PLACES.get(each).containsKey(name))
                .map(each -> each.columns().get(PLACES.get(each).get(name)).kind())
                .toList();
        if (kinds.isEmpty() || !kinds.stream().allMatch(fits)) {
            throw new IllegalStateException("no column " + name + " of that type; the tables have " + kinds);
        }
        return TABLES.stream().map(each -> PLACES.get(each).get(name)).toArray(Integer[]::new);
    }

    public void write(LongConsumer savedNumbers, Consumer<String> savedTexts) {
        savedNumbers.accept(table.ordinal());
        savedNumbers.accept(hasNumber);
        savedNumbers.accept(hasText);
        for (long number : numbers) {
            savedNumbers.accept(number);
        }
        for (int i = 0; i < Long.bitCount(hasText); i++) {
            savedTexts.accept(texts[i]);
        }
    }

    /** Adds it to rows of its table. */
    public void addTo(TableRows rows) {
        rows.begin();
        for (int column = 0; column < table.columns().size(); column++) {
            if (rank(hasText, column) < 0) {
                rows.number(numberAt(column));
            } else {
                rows.text(textAt(column));
            }
        }
        rows.end();
    }

    public ExportTable table() {
        return table;
    }

    public long seq() {
        return numbers[0];
    }

    public long timeNs() {
        return numbers[2];
    }

    /** The value of a column. Each {@code get} throws {@link IllegalArgumentException} if the row's table lacks it. */
    public long get(Numeric column) {
        return numberAt(required(NUMERIC_PLACES, column));
    }

    public int get(Id column) {
        return (int) numberAt(required(ID_PLACES, column));
    }

    public String get(Text column) {
        return textAt(required(TEXT_PLACES, column));
    }

    public BigInteger get(Wide column) {
        return wideAt(required(WIDE_PLACES, column));
    }

    /** For rows of several tables: each {@code find} reads NULL from a table that lacks the column. */
    public long find(Numeric column) {
        return numberAt(place(NUMERIC_PLACES, column));
    }

    public int find(Id column) {
        return (int) numberAt(place(ID_PLACES, column));
    }

    public String find(Text column) {
        return textAt(place(TEXT_PLACES, column));
    }

    public long find(FieldDefinition field) {
        return number(field.export());
    }

    /** Whether its table has the column of an order field. */
    public boolean has(FieldDefinition field) {
        return PLACES.get(table).containsKey(field.export());
    }

    private Integer place(Integer[][] places, Enum<?> column) {
        return places[column.ordinal()][table.ordinal()];
    }

    private Integer required(Integer[][] places, Enum<?> column) {
        Integer place = place(places, column);
        if (place == null) {
            throw new IllegalArgumentException(table.tableName() + " has no column " + column);
        }
        return place;
    }

    /** A number; {@link TableRows#ABSENT} if it is NULL or the table has no such column. */
    public long number(String column) {
        return numberAt(PLACES.get(table).get(column));
    }

    private long numberAt(Integer place) {
        int at = rank(hasNumber, place);
        return at < 0 ? ABSENT : numbers[at];
    }

    private BigInteger wideAt(Integer place) {
        String digits = textAt(place);
        return digits == null ? null : new BigInteger(digits);
    }

    /** A text or a word; null if it is NULL or the table has no such column. */
    public String text(String column) {
        return textAt(PLACES.get(table).get(column));
    }

    private String textAt(Integer place) {
        int word = rank(hasNumber, place);
        if (word >= 0) {
            return table.columns().get(place).words().get((int) numbers[word]);
        }
        int at = rank(hasText, place);
        return at < 0 ? null : texts[at];
    }

    private static int rank(long bits, Integer place) {
        return place == null || (bits >>> place & 1) == 0 ? -1 : Long.bitCount(bits & (1L << place) - 1);
    }
}

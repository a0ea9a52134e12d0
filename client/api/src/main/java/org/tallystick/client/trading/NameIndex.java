package org.tallystick.client.trading;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The entries of one list of a {@link NameDirectory}, by id and by name. A removed entry is no longer found by name.
 * The last 256 removed entries are still found by id, because late reports may refer to those ids. Not thread-safe;
 * lookups allocate nothing.
 *
 * @param <T> the type of the entries
 */
public final class NameIndex<T> {
    private static final int MAX_DEPARTED = 256;

    private final Int2ObjectHashMap<T> byId = new Int2ObjectHashMap<>();
    private final Map<String, T> byName = new LinkedHashMap<>();
    private final Deque<T> departed = new ArrayDeque<>();
    private final ToIntFunction<T> idOf;
    private final Function<T, String> nameOf;

    NameIndex(ToIntFunction<T> idOf, Function<T, String> nameOf) {
        this.idOf = idOf;
        this.nameOf = nameOf;
    }

    /** Adds, updates or renames an entry. Returns true if no entry had that name before. */
    public boolean put(T entry) {
        T old = byId.put(idOf.applyAsInt(entry), entry);
        if (old != null && !nameOf.apply(old).equals(nameOf.apply(entry))) {
            byName.remove(nameOf.apply(old), old);
        }
        T namesake = byName.put(nameOf.apply(entry), entry);
        if (namesake != null && idOf.applyAsInt(namesake) != idOf.applyAsInt(entry)) {
            depart(namesake);
        }
        return namesake == null;
    }

    void replace(Stream<T> entries) {
        List<T> before = all();
        byName.clear();
        entries.forEach(this::put);
        before.stream().filter(old -> !isListed(idOf.applyAsInt(old))).forEach(this::depart);
    }

    private boolean isListed(int id) {
        return get(id) != null && get(id).equals(byName.get(nameOf.apply(get(id))));
    }

    private void depart(T entry) {
        departed.add(entry);
        if (departed.size() > MAX_DEPARTED) {
            int id = idOf.applyAsInt(departed.remove());
            if (!isListed(id)) {
                byId.remove(id);
            }
        }
    }

    /** Returns the entry with this id, which may be a recently removed entry; null if there is none. */
    public T get(int id) {
        return byId.get(id);
    }

    /** Returns the current entry with exactly this name, or null. */
    public T get(String name) {
        return byName.get(name);
    }

    /** {@return a copy of the current entries, in list order} */
    public List<T> all() {
        return List.copyOf(byName.values());
    }

    /** {@return an unmodifiable view of the current entries' names} */
    public Set<String> names() {
        return Collections.unmodifiableSet(byName.keySet());
    }
}

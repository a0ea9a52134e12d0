package org.tallystick.gateway.common;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What waits for something scarce, in groups that take turns. A group may have groups of its own. So a group that brings many
 * delays the others no more than one that brings one. One thread at a time.
 */
public final class Turns<T> {
    private final Map<Object, Turns<T>> groups = new LinkedHashMap<>();
    private final Set<T> members = new LinkedHashSet<>();
    private int count;

    /** The path names its groups, the outermost first. All paths are of one length. Returns false if it was there. */
    public boolean add(List<?> path, T member) {
        boolean isNew = path.isEmpty()
                ? members.add(member)
                : groups.computeIfAbsent(path.get(0), name -> new Turns<>()).add(path.subList(1, path.size()), member);
        count += isNew ? 1 : 0;
        return isNew;
    }

    /** Returns whether it was there. */
    public boolean remove(List<?> path, T member) {
        Turns<T> group = path.isEmpty() ? null : groups.get(path.get(0));
        boolean wasThere = group == null ? members.remove(member) : group.remove(path.subList(1, path.size()), member);
        if (group != null && group.count == 0) {
            groups.remove(path.get(0));
        }
        count -= wasThere ? 1 : 0;
        return wasThere;
    }

    /** A copy of what waits at a path, oldest first. */
    public List<T> membersOf(List<?> path) {
        Turns<T> group = path.isEmpty() ? null : groups.get(path.get(0));
        return group == null ? List.copyOf(members) : group.membersOf(path.subList(1, path.size()));
    }

    /** The oldest of the group whose turn it is; null where none waits. It stays until it is removed. */
    public T next() {
        if (groups.isEmpty()) {
            return oldest();
        }
        Object name = groups.keySet().iterator().next();
        Turns<T> group = groups.remove(name);
        groups.put(name, group);
        return group.next();
    }

    public T oldestOfLargestGroup() {
        return groups.isEmpty()
                ? oldest()
                : Collections.max(groups.values(), Comparator.comparingInt(Turns::count))
                        .oldestOfLargestGroup();
    }

    private T oldest() {
        return members.isEmpty() ? null : members.iterator().next();
    }

    public int count() {
        return count;
    }
}

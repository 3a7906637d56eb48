package io.stowage.server.session;

import io.stowage.codecs.Role;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The holder of a connection or session, by which a full table is divided.
 *
 * @param client the credentials and address, which a fleet may have in common.
 * @param sender the ID of the extent manager or chunk, which tells the members of such a fleet apart.
 */
public record Share(Role role, Object client, int sender) {

    public Share {
        sender = role == Role.EXTENT_MANAGER || role == Role.CHUNK ? sender : 0;
    }

    /** Groups entries by a key, and keeps their order. */
    public static <T, K> Map<K, List<T>> group(final Collection<T> entries, final Function<T, K> key) {
        return entries.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns the entries with the most frequent key. There must be at least one entry. */
    public static <T> List<T> largestGroup(final Collection<T> entries, final Function<T, ?> key) {
        return Collections.max(group(entries, key).values(), Comparator.comparingInt(List::size));
    }

    Share ofClient() {
        return new Share(role, client, 0);
    }
}

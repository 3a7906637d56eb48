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
import org.jspecify.annotations.Nullable;

/**
 * The holder of a connection or session, by which a full table is divided (decision 0057).
 *
 * @param client the credentials and address, which a fleet may have in common.
 * @param sender the ID of the extent manager or chunk, which tells the members of such a fleet apart.
 */
public record Share(Role role, Object client, int sender) {
    /** An operator's first entries are not counted, so it can take them from anyone, and loses them to no other role. */
    private static final int OPERATOR_ALLOWANCE = 4;

    public Share {
        sender = role == Role.EXTENT_MANAGER || role == Role.CHUNK ? sender : 0;
    }

    /**
     * Returns the entry of a full table to evict for this holder: the first one of the largest holder, if that has at
     * least two more. Otherwise returns null, except that an operator replaces its own first entry, or any.
     *
     * @param mayReplace whether a holder of another role also replaces its own first entry.
     */
    public <T> @Nullable T victimAmong(
            final Collection<T> entries, final Function<T, Share> shareOf, final boolean mayReplace) {
        final Map<Share, List<T>> holders = group(entries, shareOf);
        final List<T> own = holders.getOrDefault(this, List.of());
        T victim = firstOfLarger(holders);
        if (victim == null && own.isEmpty()) {
            // A client may hold the table under many sender IDs.
            victim = ofClient().firstOfLarger(group(entries, shareOf.andThen(Share::ofClient)));
        }
        final Collection<T> lastResort = role == Role.OPERATOR && own.isEmpty() ? entries : own;
        final boolean replaces = victim == null && (mayReplace || role == Role.OPERATOR);
        return replaces ? lastResort.stream().findFirst().orElse(null) : victim;
    }

    /** Groups entries by a key, and keeps their order. */
    public static <T, K> Map<K, List<T>> group(final Collection<T> entries, final Function<T, K> key) {
        return entries.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns the entries with the most frequent key. There must be at least one entry. */
    public static <T> List<T> largestGroup(final Collection<T> entries, final Function<T, ?> key) {
        return Collections.max(group(entries, key).values(), Comparator.comparingInt(List::size));
    }

    private Share ofClient() {
        return new Share(role, client, 0);
    }

    private <T> @Nullable T firstOfLarger(final Map<Share, List<T>> holders) {
        final Share largest = holders.keySet().stream()
                .reduce(this, (one, next) -> next.countIn(holders) > one.countIn(holders) ? next : one);
        return largest.countIn(holders) > countIn(holders) + 1
                ? holders.getOrDefault(largest, List.of()).getFirst()
                : null;
    }

    private <T> int countIn(final Map<Share, List<T>> holders) {
        return holders.getOrDefault(this, List.of()).size() - (role == Role.OPERATOR ? OPERATOR_ALLOWANCE : 0);
    }
}

package io.stowage.server.session;

import io.stowage.codecs.Role;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Chooses what to evict from a full table, in logarithmic time. It stays empty until the table first fills up. */
public final class ShareIndex<T> {
    /** An operator's first entries are not counted, so it can take them from anyone, and loses them to no other role. */
    private static final int OPERATOR_ALLOWANCE = 4;

    private final Collection<T> table;
    private final Function<T, Share> shareOf;
    private final Ranking senders = new Ranking();
    private final Ranking clients = new Ranking();
    private long sequence;
    private boolean isBuilt;

    /** Creates the index of a live view of a table, whose owner must call {@link #update} for each change. */
    public ShareIndex(final Collection<T> table, final Function<T, Share> shareOf) {
        this.table = table;
        this.shareOf = shareOf;
    }

    /** Adds or removes an entry, and ignores null. An entry must be removed before its share changes. */
    public void update(final @Nullable T entry, final boolean isPresent) {
        if (isBuilt && entry != null) {
            final Share share = shareOf.apply(entry);
            senders.update(share, entry, isPresent);
            clients.update(share.ofClient(), entry, isPresent);
        }
    }

    /**
     * Returns the entry to evict for a holder: the first one of the largest holder, if that has at least two more.
     * Otherwise returns null, except that an operator replaces its own first entry, or any.
     *
     * @param mayReplace whether a holder of another role also replaces its own first entry.
     */
    public @Nullable T victimFor(final Share share, final boolean mayReplace) {
        if (!isBuilt) {
            isBuilt = true;
            table.forEach(entry -> update(entry, true));
        }
        final Set<T> own = senders.holder(share).entries;
        T victim = senders.firstOfLarger(share);
        if (victim == null && own.isEmpty()) {
            // A client may hold the table under many sender IDs.
            victim = clients.firstOfLarger(share.ofClient());
        }
        final Collection<T> lastResort = share.role() == Role.OPERATOR && own.isEmpty() ? table : own;
        final boolean replaces = victim == null && (mayReplace || share.role() == Role.OPERATOR);
        return replaces ? lastResort.stream().findFirst().orElse(null) : victim;
    }

    private record Holder<T>(Role role, long sequence, Set<T> entries) {
        int count() {
            return entries.size() - (role == Role.OPERATOR ? OPERATOR_ALLOWANCE : 0);
        }
    }

    private final class Ranking {
        private final Map<Share, Holder<T>> holders = new HashMap<>();
        private final TreeSet<Holder<T>> bySize = new TreeSet<>(
                Comparator.<Holder<T>>comparingInt(each -> -each.count()).thenComparingLong(Holder::sequence));

        Holder<T> holder(final Share share) {
            return holders.getOrDefault(share, new Holder<>(share.role(), sequence++, new LinkedHashSet<>(2)));
        }

        void update(final Share share, final T entry, final boolean isPresent) {
            final Holder<T> holder = holder(share);
            bySize.remove(holder);
            final var _ = isPresent ? holder.entries.add(entry) : holder.entries.remove(entry);
            if (holder.entries.isEmpty()) {
                holders.remove(share);
            } else {
                holders.put(share, holder);
                bySize.add(holder);
            }
        }

        @Nullable
        T firstOfLarger(final Share share) {
            return !bySize.isEmpty() && bySize.first().count() > holder(share).count() + 1
                    ? bySize.first().entries.iterator().next()
                    : null;
        }
    }
}

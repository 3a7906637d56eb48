package io.stowage.agent;

import io.stowage.agent.SpaceDemand.Offerer;
import io.stowage.probe.Announcement;
import io.stowage.probe.KernelRoots;
import io.stowage.probe.SpaceLimit;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;

/**
 * Announces a chunk's offer to the other processes of this machine, and finds out whether they offer the same space to
 * another cluster, which no server can know. Never blocks. Confined to one thread, apart from its own worker.
 */
final class OfferWatch implements AutoCloseable {
    /** The processes measure at different moments, so an excess below one part in this many does not count. */
    private static final int TOLERANCE_DIVISOR = 32;

    private static final AtomicInteger CHUNKS = new AtomicInteger();

    private final int chunk = CHUNKS.incrementAndGet();

    /** A comparison that fails, as without free file descriptors, leaves the last result in place. */
    private final BackgroundCall<Optional<String>> comparison = new BackgroundCall<>(_ -> Optional.empty());

    private String conflict = "";

    // The lock of this object guards these two.
    private final Map<String, Announcement> announced = new HashMap<>();
    private boolean isClosed;

    /** Repeats the announcement and the comparison if the interval has passed. */
    void poll(final SpaceOffer offer, final UUID cluster, final long nowNs, final long intervalNs) {
        final Optional<String> compared = Objects.requireNonNullElse(comparison.take(), Optional.empty());
        conflict = compared.orElse(conflict);
        if (comparison.isDue(nowNs, intervalNs)) {
            comparison.start(nowNs, () -> {
                final Offerer own = Offerer.serving(cluster);
                announce(SpaceDemand.of(offer, own, chunk));
                return Optional.of(conflictOf(offer, own, readDemands()));
            });
        }
    }

    /** Returns which space other processes also offer, as in "the file system at /mnt is also offered by process 7"; empty if none. */
    String conflict() {
        return conflict;
    }

    /** New texts are announced before the old ones are withdrawn, so that no reader misses the chunk. */
    private synchronized void announce(final List<SpaceDemand> demands) throws IOException {
        final List<String> texts = demands.stream().map(SpaceDemand::text).toList();
        for (final String text : texts) {
            if (!isClosed && !announced.containsKey(text)) {
                announced.put(text, new Announcement(text));
            }
        }
        for (final String text : List.copyOf(announced.keySet())) {
            if (!texts.contains(text)) {
                CloseHelper.close(announced.remove(text));
            }
        }
    }

    /** Returns one demand for each chunk and limit, although a chunk that is changing its offer shows two. */
    private static Collection<SpaceDemand> readDemands() throws IOException {
        return Announcement.read(KernelRoots.live(), SpaceDemand.PREFIX).stream()
                .flatMap(text -> SpaceDemand.parse(text).stream())
                .collect(Collectors.toMap(
                        demand -> List.of(demand.limit(), demand.offerer(), demand.chunk()),
                        demand -> demand,
                        (one, other) -> one.bytes() < other.bytes() ? one : other))
                .values();
    }

    /** Describes the first limit of an offer that this and other processes exceed together. The demands include its own. */
    static String conflictOf(final SpaceOffer offer, final Offerer own, final Collection<SpaceDemand> demands) {
        for (final SpaceLimit limit : offer.limits()) {
            final String identifier = SpaceDemand.identify(limit);
            final List<SpaceDemand> all = demands.stream()
                    .filter(demand -> demand.limit().equals(identifier) && demand.bytes() > 0)
                    .toList();
            final List<SpaceDemand> others = all.stream()
                    .filter(demand -> !own.dividesWith(demand.offerer()))
                    .toList();
            final long demandBytes = all.stream().mapToLong(SpaceDemand::bytes).reduce(0, SpaceView::sum);
            final boolean isExceeded = demandBytes > SpaceView.sum(limit.bytes(), limit.bytes() / TOLERANCE_DIVISOR);
            // While a process still offers all the space, the remedy lies with that one.
            final boolean hasRemedy = !offer.isSized() || all.stream().allMatch(SpaceDemand::isSized);
            if (isExceeded && hasRemedy && others.size() > 0 && others.size() < all.size()) {
                return limit.name() + " is also offered by " + describe(others);
            }
        }
        return "";
    }

    private static String describe(final List<SpaceDemand> demands) {
        final List<String> processIds = demands.stream()
                .map(SpaceDemand::offerer)
                .distinct()
                .map(Offerer::processId)
                .sorted()
                .map(String::valueOf)
                .toList();
        return (processIds.size() == 1 ? "process " : "processes ") + String.join(", ", processIds);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        announced.values().forEach(Announcement::close);
        announced.clear();
    }
}

package io.stowage.agent;

import io.stowage.probe.SpaceLimit;
import io.stowage.probe.SpaceLimit.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Divides free space among chunks, so that all can be filled together. Their capacities are as equal as their limits allow,
 * and none is below what the chunk already holds. A pure calculation.
 *
 * <p>The limits are applied from the chunks downwards. Each can only lower the capacities of the chunks that it covers, so
 * what one of them cannot use remains for the others.
 */
final class SpaceDivision {
    /** A limit that takes less than one part in this many is not worth reporting. */
    private static final int NOTICEABLE_DIVISOR = 32;

    private final Map<String, Constraint> constraints = new LinkedHashMap<>();
    private final List<Share> shares = new ArrayList<>();
    private final LongUnaryOperator usable;

    /**
     * One chunk's view of its space.
     *
     * @param ownBytes the space of its files.
     * @param usedBytes all that is used of its first limit. Reflinked files can add up to more.
     * @param limits its limits, beginning with its own quota or file system.
     * @param groups further limits, which lie outside that order and honour no reservation.
     */
    record Claim(long ownBytes, long usedBytes, List<SpaceLimit> limits, List<SpaceLimit> groups) {}

    /** A limit other than a chunk's first that lowers its capacity, and the number of chunks that it covers. */
    record Cause(SpaceLimit limit, int chunkCount) {}

    /** One chunk's result. */
    static final class Share {
        private long ownBytes;

        /** What the chunk gets without drawing on the remaining limits: its files and its part of any reservation. */
        private long securedBytes;

        private long capacityBytes = Long.MAX_VALUE;
        private @Nullable Cause cause;

        long capacityBytes() {
            return capacityBytes;
        }

        @Nullable
        Cause cause() {
            return cause;
        }
    }

    /** A limit as one chunk sees it, at a position in that chunk's list. */
    private record View(Share share, Claim claim, SpaceLimit limit, int position) {}

    /** All views of one limit. */
    private record Constraint(List<View> views) {
        int position() {
            return views.stream().mapToInt(View::position).max().orElseThrow();
        }

        List<Share> shares() {
            return views.stream().map(View::share).toList();
        }

        /** The chunks measure at different moments, so the smallest figure is the safe one. */
        long bytes() {
            return views.stream().mapToLong(view -> view.limit().bytes()).min().orElseThrow();
        }

        long reservedBytes() {
            return views.stream()
                    .mapToLong(view -> view.limit().reservedBytes())
                    .min()
                    .orElseThrow();
        }

        boolean has(final Kind kind) {
            return views.stream().anyMatch(view -> view.limit().kind() == kind);
        }
    }

    private SpaceDivision(final LongUnaryOperator usable) {
        this.usable = usable;
    }

    /**
     * Returns the share of each claim.
     *
     * @param usable returns how much of some free space may be offered.
     */
    static List<Share> divide(final List<Claim> claims, final LongUnaryOperator usable) {
        final SpaceDivision division = new SpaceDivision(usable);
        claims.forEach(division::add);
        division.countFilesOnce();
        division.constraints.values().stream()
                .sorted(Comparator.comparingInt(Constraint::position))
                .forEach(division::apply);
        return division.shares;
    }

    private void add(final Claim claim) {
        final Share share = new Share();
        shares.add(share);
        for (int i = 0; i < claim.limits().size(); i++) {
            final SpaceLimit limit = claim.limits().get(i);
            add(new View(share, claim, limit, limit.kind() == Kind.SIZE ? Integer.MAX_VALUE : i));
        }
        claim.groups().forEach(group -> add(new View(share, claim, group, Integer.MAX_VALUE)));
    }

    private void add(final View view) {
        constraints
                .computeIfAbsent(view.limit().key(), _ -> new Constraint(new ArrayList<>()))
                .views()
                .add(view);
    }

    /** Scales down the files of chunks that together seem to hold more than their file system does. */
    private void countFilesOnce() {
        for (final Constraint constraint : constraints.values()) {
            final List<View> first = constraint.views().stream()
                    .filter(view -> view.position() == 0)
                    .toList();
            final double ownBytes =
                    first.stream().mapToDouble(view -> view.claim().ownBytes()).sum();
            final long usedBytes = first.stream()
                    .mapToLong(view -> view.claim().usedBytes())
                    .max()
                    .orElse(0);
            for (final View view : first) {
                final long bytes = view.claim().ownBytes();
                view.share().ownBytes = ownBytes <= usedBytes ? bytes : (long) (usedBytes * (bytes / ownBytes));
                view.share().securedBytes = view.share().ownBytes;
            }
        }
    }

    private void apply(final Constraint constraint) {
        final List<Share> covered = constraint.shares();
        final long[] beforeBytes =
                covered.stream().mapToLong(Share::capacityBytes).toArray();
        if (constraint.position() == Integer.MAX_VALUE) {
            covered.forEach(share -> share.securedBytes = share.ownBytes);
        }
        if (constraint.has(Kind.SIZE)) {
            final long ownBytes =
                    covered.stream().mapToLong(share -> share.ownBytes).sum();
            lower(covered, Math.max(0, constraint.bytes() - ownBytes));
        } else if (constraint.has(Kind.VISIBLE)) {
            lowerToVisible(constraint);
        } else {
            lower(covered, constraint.bytes());
            final long level = level(covered, constraint.reservedBytes());
            covered.forEach(share -> share.securedBytes = Math.clamp(level, share.securedBytes, share.capacityBytes));
        }
        for (int i = 0; i < beforeBytes.length; i++) {
            final View view = constraint.views().get(i);
            if (view.position() > 0
                    && view.share().capacityBytes < beforeBytes[i] - beforeBytes[i] / NOTICEABLE_DIVISOR) {
                view.share().cause = new Cause(view.limit(), covered.size());
            }
        }
    }

    /**
     * Divides a pool of unknown structure: any chunks together get at most the largest figure among them. That fits however
     * they share, because a write lowers another's figure by no more than its own size.
     */
    private void lowerToVisible(final Constraint constraint) {
        final List<View> ascending = constraint.views().stream()
                .sorted(Comparator.comparingLong(view -> view.limit().bytes()))
                .toList();
        final List<Share> smaller = new ArrayList<>();
        for (final View view : ascending) {
            smaller.add(view.share());
            lower(smaller, view.limit().bytes());
        }
    }

    private void lower(final List<Share> covered, final long freeBytes) {
        final long level = level(covered, usable.applyAsLong(freeBytes));
        covered.forEach(share -> share.capacityBytes = Math.clamp(level, share.securedBytes, share.capacityBytes));
    }

    /** Returns the highest capacity to which some free space can raise all the chunks that are below it. */
    private static long level(final List<Share> covered, final long freeBytes) {
        long level = 0;
        for (long step = 1L << (Long.SIZE - 2); step > 0; step >>= 1) {
            level += fits(covered, level + step, freeBytes) ? step : 0;
        }
        return level;
    }

    private static boolean fits(final List<Share> covered, final long level, final long freeBytes) {
        long leftBytes = freeBytes;
        for (final Share share : covered) {
            leftBytes -= Math.clamp(level, share.securedBytes, share.capacityBytes) - share.securedBytes;
            if (leftBytes < 0) {
                return false;
            }
        }
        return true;
    }
}

package io.stowage.agent;

import io.stowage.agent.SpaceDivision.Cause;
import io.stowage.agent.SpaceDivision.Claim;
import io.stowage.agent.SpaceDivision.Share;
import io.stowage.probe.SpaceLimit;
import io.stowage.probe.SpaceLimit.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * Works out what one chunk may offer, from its own view and those of the chunks with which it shares space. A pure calculation.
 *
 * <p>The capacity is rounded down, and left unchanged while it is still available and close to the measured value, because the
 * free space of a shared disk changes constantly.
 */
final class SharedSpace {
    /** The free space divided by this number is left for the journal, logs and other users. */
    private static final int RESERVE_DIVISOR = 20;

    private static final long MAX_RESERVE_BYTES = 4L << 30;
    private static final int GRAIN_DIVISOR = 32;
    private static final long GRAIN_MAX = 1L << 30;

    /** The server refuses a larger tier, and some network file systems report 8 EiB. */
    private static final long MAX_CAPACITY_BYTES = 1L << 48;

    /** The chunk itself, followed by all that are connected to it through common limits. */
    private final List<SpaceView> members = new ArrayList<>();

    /** For each file system that seems to be the same as another, the name of their group. */
    private final Map<String, String> lookalikes = new HashMap<>();

    /** A chunk's capacity, and why that is less than its part of its own file system; empty if it is not. */
    record Offer(long capacityBytes, String note) {}

    SharedSpace(final SpaceView own, final List<SpaceView> others) {
        findLookalikes(Stream.concat(Stream.of(own), others.stream()).toList());
        final Map<String, List<Integer>> othersByKey = new HashMap<>();
        for (int i = 0; i < others.size(); i++) {
            for (final String key : keysOf(others.get(i))) {
                othersByKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(i);
            }
        }
        final Set<Integer> reached = new HashSet<>();
        members.add(own);
        for (int i = 0; i < members.size(); i++) {
            for (final String key : keysOf(members.get(i))) {
                othersByKey.getOrDefault(key, List.of()).stream()
                        .filter(reached::add)
                        .forEach(index -> members.add(others.get(index)));
                othersByKey.remove(key);
            }
        }
    }

    /** Names each group after its first opaque file system, so that all members arrive at the same name. */
    private void findLookalikes(final List<SpaceView> all) {
        final Map<String, SpaceView> fileSystems = new HashMap<>();
        all.stream()
                .filter(view -> !view.isSeparate())
                .sorted(Comparator.comparing(SpaceView::directory))
                .forEach(view -> fileSystems.putIfAbsent(view.trace().key(), view));
        fileSystems.values().stream()
                .filter(view -> view.trace().isOpaque())
                .sorted(Comparator.comparing(SpaceView::directory))
                .forEach(opaque -> {
                    final String name = lookalikes.getOrDefault(
                            opaque.trace().key(),
                            "the free space at " + opaque.disk().mount().mountPoint());
                    for (final SpaceView other : fileSystems.values()) {
                        if (opaque.trace().matches(other.trace())) {
                            lookalikes.putIfAbsent(opaque.trace().key(), name);
                            lookalikes.putIfAbsent(other.trace().key(), name);
                        }
                    }
                });
    }

    private List<String> keysOf(final SpaceView view) {
        return Stream.concat(view.limits(0, 0).stream(), groupsOf(view, 0).stream())
                .map(SpaceLimit::key)
                .toList();
    }

    private List<SpaceLimit> groupsOf(final SpaceView view, final long correctionBytes) {
        final long availableBytes = SpaceView.sum(view.availableBytes(), correctionBytes);
        final List<SpaceLimit> groups = new ArrayList<>(view.statements().groupsOf(view.directory(), availableBytes));
        final String name = lookalikes.get(view.trace().key());
        if (name != null && !view.isSeparate()) {
            groups.add(new SpaceLimit(name, Kind.VISIBLE, availableBytes));
        }
        return groups;
    }

    /** Returns whether the files of all these chunks have been counted. */
    boolean isScanned() {
        return members.stream().allMatch(view -> view.usage() != null);
    }

    /**
     * Returns the chunk's offer.
     *
     * @param formerBytes its previous capacity; 0 if there is none.
     * @param hasThin whether space that was taken since the last scan is reported as thin use.
     */
    Offer offer(final long formerBytes, final boolean hasThin) {
        final boolean isOwnScanned = members.getFirst().usage() != null;
        if (!isOwnScanned && formerBytes > 0 && formerBytes <= MAX_CAPACITY_BYTES) {
            // Until the scan ends, all used space may be the chunks' own.
            final List<Claim> claims = members.stream()
                    .map(view -> claim(view, view.disk().usedBytes(), 0, 0))
                    .toList();
            return new Offer(Math.min(formerBytes, share(claims, bytes -> bytes).capacityBytes()), "");
        }
        final List<Claim> claims = isOwnScanned
                ? scannedClaims(hasThin)
                : members.stream().map(view -> claim(view, 0, 0, 0)).toList();
        final Share target = share(claims, SharedSpace::withoutReserve);
        if (target.capacityBytes() > MAX_CAPACITY_BYTES) {
            return new Offer(MAX_CAPACITY_BYTES, "is limited by the largest size of a chunk, 256 TiB");
        }
        final long mostBytes = Math.min(share(claims, bytes -> bytes).capacityBytes(), MAX_CAPACITY_BYTES);
        final Cause cause = target.cause();
        return new Offer(steady(target.capacityBytes(), mostBytes, formerBytes), cause == null ? "" : describe(cause));
    }

    /** Returns the part of some free space that chunks may offer. */
    static long withoutReserve(final long freeBytes) {
        return freeBytes - Math.min(freeBytes / RESERVE_DIVISOR, MAX_RESERVE_BYTES);
    }

    private List<Claim> scannedClaims(final boolean hasThin) {
        // A deletion by one chunk shows in the free space of all the others at once, but in its own files only after
        // its scan.
        final long sharedCorrectionBytes = members.stream()
                .mapToLong(view -> view.correctionBytes(hasThin))
                .min()
                .orElseThrow();
        return members.stream()
                .map(view -> claim(view, view.ownBytes(hasThin), view.correctionBytes(hasThin), sharedCorrectionBytes))
                .toList();
    }

    private Claim claim(
            final SpaceView view, final long ownBytes, final long correctionBytes, final long sharedCorrectionBytes) {
        return new Claim(
                ownBytes,
                SpaceView.sum(view.disk().usedBytes(), -correctionBytes),
                view.limits(correctionBytes, sharedCorrectionBytes),
                groupsOf(view, sharedCorrectionBytes));
    }

    private static Share share(final List<Claim> claims, final LongUnaryOperator usable) {
        return SpaceDivision.divide(claims, usable).getFirst();
    }

    /** Rounds a capacity down, or keeps the previous one if that still fits and is close. */
    private static long steady(final long targetBytes, final long mostBytes, final long formerBytes) {
        final long grain = Math.clamp(Long.highestOneBit(Math.max(1, targetBytes / GRAIN_DIVISOR)), 1, GRAIN_MAX);
        final long roundedBytes = targetBytes / grain * grain;
        final boolean stillHolds =
                formerBytes > 0 && formerBytes <= mostBytes && Math.abs(formerBytes - roundedBytes) <= 2 * grain;
        return stillHolds ? formerBytes : roundedBytes;
    }

    private static String describe(final Cause cause) {
        final int otherCount = cause.chunkCount() - 1;
        if (otherCount == 0) {
            return "is limited by " + cause.limit().name();
        }
        return (cause.limit().kind() == Kind.VISIBLE ? "is taken to share " : "shares ")
                + cause.limit().name() + " with " + otherCount + (otherCount == 1 ? " other chunk" : " other chunks");
    }
}

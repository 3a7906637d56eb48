package io.stowage.server.health;

import io.stowage.client.blocking.internal.HeadroomRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates the findings for pools that are full, or lack the space for a rebuild. */
final class SpaceFindings {
    /** The share of its usable space at which a pool is nearly full, and there is still time to add chunks. */
    static final double NEARLY_FULL = 0.85;

    /**
     * The share of its usable space at which a pool is full. Some chunks are full by then, and wide extents cannot be
     * placed.
     */
    private static final double FULL = 0.95;

    private SpaceFindings() {}

    /**
     * One pool's part in a space finding. {@code brief} is the summary if no other pool is affected, and {@code remedy}
     * says what would clear the finding, or is empty if unknown.
     */
    private record PoolIssue(Concern pool, String brief, String remedy) {
        static PoolIssue of(final HeadroomRow row, final String brief, final String detail) {
            return new PoolIssue(new Concern("pool", row.pool(), row.name() + ", " + row.tier(), detail), brief, "");
        }

        /**
         * Returns a copy whose remedy estimates the capacity to add, or the data to delete, to get below 85 % of the
         * usable space; {@code otherwise} is appended as a further option. Assumes that usable space is proportional to
         * capacity. Returns this object if nothing is usable.
         *
         * @param addition turns the estimated capacity into the words for it.
         */
        PoolIssue withRemedy(
                final long usedBytes,
                final long usableBytes,
                final long capacityBytes,
                final LongFunction<String> addition,
                final String otherwise) {
            if (usableBytes == 0) {
                return this;
            }
            final double allowed = NEARLY_FULL * usableBytes;
            return new PoolIssue(
                    pool,
                    brief,
                    addition.apply((long) (capacityBytes * (usedBytes / allowed - 1))) + ", or "
                            + Figures.bytes((long) (usedBytes - allowed)) + " less data, including replicas"
                            + otherwise);
        }
    }

    static void add(final List<Finding> findings, final Observation seen) {
        final List<PoolIssue> full = new ArrayList<>();
        final List<PoolIssue> nearlyFull = new ArrayList<>();
        final List<PoolIssue> exposed = new ArrayList<>();

        int unavailable = 0;
        for (final HeadroomRow row : seen.headroom()) {
            if (row.chunks() == 0) {
                continue;
            }
            final Fill fill = Fill.of(row, seen.fleet());
            final double share = fill.share();
            final long capacity = fill.rawBytes() - fill.lostBytes();
            final @Nullable ThinSpace thin = seen.thinSpace(row).orElse(null);
            final SurvivalSpace survival = seen.survivalSpace();
            if (survival.protectsNothing(row)) {
                // SURVIVAL_IMPOSSIBLE says why nothing fits. More free space would not help.
                addExposed(exposed, row, seen);
                continue;
            }
            if (share >= FULL && fill.isMostlyUnavailable()) {
                unavailable++;
                full.add(PoolIssue.of(
                        row,
                        "lacks space for new data, because too many of its chunks are unavailable"
                                + (seen.layouts(row).isPlain()
                                        ? ""
                                        : ": " + seen.layouts(row).rawFree()),
                        fill.text()));
            } else if (thin != null && thin.share() >= NEARLY_FULL) {
                (Math.max(share, thin.share()) >= FULL ? full : nearlyFull)
                        .add(PoolIssue.of(
                                        row,
                                        "takes " + thin.availableText() + ", and " + Figures.bytes(row.newBytes())
                                                + " of thick",
                                        thin.why() + "; for thick data " + fill.text())
                                .withRemedy(
                                        thin.usedBytes(),
                                        thin.usableBytes(),
                                        capacity,
                                        bytes -> survival.thinAddition(row, seen.fleet(), bytes),
                                        ", or a higher " + thin.limit()));
            } else if (share >= NEARLY_FULL) {
                (share >= FULL ? full : nearlyFull)
                        .add(PoolIssue.of(
                                        row,
                                        takes(row, row.newBytes(), seen),
                                        fill.usable() + seen.layouts(row).qualifier() + "; " + fill.raw()
                                                + whyFull(row, seen))
                                .withRemedy(
                                        fill.usedBytes(),
                                        fill.usableBytes(),
                                        capacity,
                                        bytes -> survival.addition(row, seen.fleet(), bytes, (long)
                                                (fill.usedBytes() * (1 / NEARLY_FULL - 1))),
                                        ""));
            }
            addExposed(exposed, row, seen);
        }
        addFragmented(full, nearlyFull, seen);
        addPools(findings, HealthCode.POOL_FULL, full, "are full", seen);
        if (unavailable > 0 && unavailable == full.size()) {
            // During an outage, advice to free space would make operators delete data needlessly.
            findings.add(
                    findings.removeLast()
                            .withHint(
                                    "the disks are not full: bring back the chunks that are unresponsive, lost or in maintenance, which 'stowage chunk list' shows; data stored only there is unreadable until then"));
        }
        addPools(findings, HealthCode.POOL_NEARLY_FULL, nearlyFull, "are nearly full", seen);
        addPools(findings, HealthCode.REBUILD_IMPOSSIBLE, exposed, "could not rebuild all that may be lost", seen);
    }

    private static String takes(final HeadroomRow row, final long bytes, final Observation seen) {
        if (!seen.layouts(row).isPlain()) {
            return "has little raw space for new data: " + seen.layouts(row).rawFree();
        }
        return "takes " + (bytes == 0 ? "no" : "only " + Figures.bytes(bytes) + " of") + " new data";
    }

    /** Returns what limits a nearly full pool tier beyond its totals, as clauses that each begin with a semicolon. */
    private static String whyFull(final HeadroomRow row, final Observation seen) {
        final List<String> limits = seen.ruleLimits(row);
        if (!limits.isEmpty()) {
            return "; " + String.join("; ", limits);
        }
        return row.newBytes() + row.keptBytes() == 0 ? "; " + noSpaceText(seen) : "";
    }

    private static void addExposed(final List<PoolIssue> exposed, final HeadroomRow row, final Observation seen) {
        final @Nullable WorstLoss loss = seen.worstLoss(row);
        if (loss == null && !PoolFreeSpace.canRebuildChunk(row)) {
            exposed.add(PoolIssue.of(
                    row,
                    "could not rebuild a lost chunk",
                    "not even one chunk could be rebuilt" + seen.layouts(row).rebuildCaveat()));
        } else if (loss != null && loss.needsWarning()) {
            exposed.add(PoolIssue.of(
                    row,
                    "could not rebuild all that may be lost",
                    loss.text(seen.hasUnreachableChunks()) + seen.layouts(row).rebuildCaveat()));
        }
    }

    /**
     * Adds to {@code full}, and removes from {@code nearlyFull}, each pool tier in which too few nodes have space for
     * an extent, whatever its total free space. Skips pools with chunks that are too small, which have their own
     * finding.
     */
    private static void addFragmented(
            final List<PoolIssue> full, final List<PoolIssue> nearlyFull, final Observation seen) {
        for (final HeadroomRow row : seen.headroom()) {
            if (row.chunks() == 0
                    || !(seen.takesNoExtent(row) || seen.survivalSpace().refusesALayout(row))
                    || IdleFindings.hasTooSmall(seen, row.pool())
                    || seen.survivalSpace().protectsNothing(row)) {
                continue;
            }
            final PoolIssue pool = PoolIssue.of(row, takes(row, 0, seen), noSpaceText(seen));
            final Predicate<PoolIssue> isSame =
                    other -> other.pool().name().equals(pool.pool().name());
            if (full.stream().noneMatch(isSame)) {
                nearlyFull.removeIf(isSame);
                full.add(pool);
            }
        }
    }

    /** A plan must be told which pool gets the disks, if there are several. */
    private static String poolWords(final PoolIssue issue, final Observation seen) {
        final String name = seen.fleet().poolName(issue.pool().id());
        return seen.fleet().pools().size() < 2 ? "" : " in pool " + (name.matches("[\\w.-]+") ? name : "NAME");
    }

    private static String noSpaceText(final Observation seen) {
        return "too few nodes have space for an extent of "
                + Figures.bytes(seen.extent().bytes());
    }

    private static void addPools(
            final List<Finding> findings,
            final HealthCode code,
            final List<PoolIssue> pools,
            final String how,
            final Observation seen) {
        if (!pools.isEmpty()) {
            final String remedies = pools.stream()
                    .filter(each -> !each.remedy().isEmpty())
                    .map(each -> ". To get below 85 %, "
                            + (pools.size() == 1 ? "it" : "pool " + each.pool().name() + ',') + " needs "
                            + each.remedy())
                    .collect(Collectors.joining());
            findings.add(Finding.of(
                            code,
                            pools.size() == 1
                                    ? "pool " + pools.getFirst().pool().name() + ", "
                                            + pools.getFirst().brief()
                                    : pools.size() + " tiers of pools " + how,
                            pools.stream().map(PoolIssue::pool).toList())
                    .withHint(code.hint()
                                    .replace(
                                            " to each node'",
                                            " to each node" + poolWords(pools.getFirst(), seen) + '\'')
                            + remedies));
        }
    }
}

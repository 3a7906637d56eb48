package io.stowage.client.keeper.internal.rebuild;

import io.stowage.client.keeper.RebuildPlan.Totals;
import io.stowage.client.keeper.TableRebuild;
import io.stowage.client.keeper.internal.rebuild.RebuildTally.Group;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the kinds that an application gave to a {@link TableRebuild} against the server's record and against the
 * listings as a whole. With a wrong kind, reads return shards as data, and the keeper deletes segments that are needed.
 *
 * <p>The record and the listings rarely match exactly. The record also counts unwritten extents and unreachable disks.
 * The disks also hold leftovers, and the last allocations before a crash. Each rule allows for both.
 */
@SuppressWarnings("doclint:missing")
public final class RebuildCheck {
    /** The record is outdated if it lacks more than this share of the listed segments, apart from leftovers. */
    private static final int UNRECORDED_PERCENT = 10;

    /** Without a record that explains them, repairs are assumed to leave this many replicas for 100 extents. */
    private static final int LEFTOVER_PERCENT = 5;

    /** Fewer extents can all have lost their last shard by chance. */
    private static final int MIN_EXTENTS_FOR_INDEXES = 4;

    /** What the surplus replicas of a kind probably are. */
    public enum SurplusCause {
        /** Repairs and moves have left them. */
        REPAIRS,
        /** They are too many for that, so some extents may have been written with more replicas. */
        HIGHER_COUNT,
        /** Most extents have them, and nothing proves that these are replicas rather than shards. */
        WRONG_KIND
    }

    private final RebuildRecord recorded;
    private final RebuildTally listed;
    private final boolean areAllChunksListed;
    private final int narrowest;

    /** The segments that the record counts beyond each chunk's listing. */
    private final long unlisted;

    /** The segments that each chunk lists beyond its record. */
    private final long unrecorded;

    public RebuildCheck(final RebuildRecord recorded, final RebuildTally listed, final boolean areAllChunksListed) {
        this.recorded = recorded;
        this.listed = listed;
        this.areAllChunksListed = areAllChunksListed;
        narrowest = recorded.narrowest();
        final long common = recorded.holdings().keySet().stream()
                .mapToLong(chunk -> Math.min(recorded.segmentsOn(chunk), listed.segmentsOn(chunk)))
                .sum();
        unlisted = recorded.segments() - common;
        unrecorded = listed.segments() - common;
    }

    public Totals totals() {
        return new Totals(state(), recorded.segments(), recorded.bytes(), listed.segments(), listed.bytes());
    }

    private Totals.State state() {
        if (!recorded.hasReport()) {
            return Totals.State.MISSING;
        }
        final long tolerated = listed.unplaced() + listed.segments() * UNRECORDED_PERCENT / 100;
        return recorded.isFromBackup() || unrecorded > tolerated ? Totals.State.OUTDATED : Totals.State.CURRENT;
    }

    private boolean isCurrent() {
        return state() == Totals.State.CURRENT;
    }

    /** Describes each contradiction of the kinds' segment sizes and shard counts. What the table proves is not doubted. */
    public List<String> encodingContradictions() {
        final List<String> found = new ArrayList<>();
        final boolean hasUnproven = listed.groups().stream().anyMatch(group -> group.unproven > 0);
        if (hasUnproven && isCurrent() && (areSegmentsTooLarge() || areSegmentsTooSmall() || areReplicasShardSized())) {
            found.add("the kinds give " + listed.bytes() + " bytes for " + (listed.segments() - listed.unsized())
                    + " listed segments, but the server has recorded " + recorded.bytes() + " bytes for "
                    + recorded.segments());
        }
        for (final Group group : listed.groups()) {
            if (lacksLastShard(group)) {
                found.add(group.unproven + " extents are said to have " + group.kind.segments()
                        + " shards, but none lists the last one");
            }
        }
        return found;
    }

    /** Describes each kind that has fewer replicas than both the disks and the server show. */
    public List<String> countContradictions() {
        return listed.groups().stream()
                .filter(group -> isCurrent() && narrowest > group.kind.segments())
                .filter(group -> causeOfSurplus(group) == SurplusCause.WRONG_KIND)
                .map(group -> group.extents + " extents are said to have " + group.kind.segments()
                        + " replicas, but the server has recorded none with fewer than " + narrowest + " segments")
                .toList();
    }

    /** The segments that are both listed and recorded cannot be larger than the whole record. */
    private boolean areSegmentsTooLarge() {
        final long largestBytes = listed.groups().stream()
                .mapToLong(group -> group.kind.segmentBytes())
                .max()
                .orElse(0);
        return listed.bytes() - unrecorded * largestBytes > recorded.bytes();
    }

    /** The record cannot be larger than the listings, if they show all of its segments. */
    private boolean areSegmentsTooSmall() {
        return unlisted == 0 && listed.unsized() == 0 && recorded.bytes() > listed.bytes();
    }

    /**
     * Unwritten extents can hide a wrong size from both bounds. Shards can still be recognised: the record's mean
     * segment size is then exactly a k-th of every supposed replica.
     */
    private boolean areReplicasShardSized() {
        if (recorded.bytes() == 0 || recorded.segments() == 0 || recorded.bytes() % recorded.segments() != 0) {
            return false;
        }
        final long meanBytes = recorded.bytes() / recorded.segments();
        return listed.groups().stream()
                .allMatch(group -> group.unproven == group.extents
                        && group.kind.dataShards() == 0
                        && group.kind.segmentBytes() > meanBytes
                        && group.kind.segmentBytes() % meanBytes == 0);
    }

    /** The indexes of a 2+1 code also fit a 3+1 code, which would then look degraded and be decoded wrongly. */
    private boolean lacksLastShard(final Group group) {
        final int shards = group.kind.segments();
        final boolean isWidthRecorded = isCurrent() && narrowest >= shards;
        return group.kind.dataShards() > 0
                && group.unproven >= MIN_EXTENTS_FOR_INDEXES
                && group.shardIndexes != 0
                && (group.shardIndexes >>> (shards - 1)) == 0
                && areAllChunksListed
                && !isWidthRecorded;
    }

    public SurplusCause causeOfSurplus(final Group group) {
        final long surplus = group.surplusSegments();
        if (surplus <= usualLeftovers(group) || isAbsentFromRecord(group, surplus)) {
            return SurplusCause.REPAIRS;
        }
        final long unproven =
                group.surpluses.stream().filter(each -> !each.isProven()).count();
        return 2 * unproven > group.extents ? SurplusCause.WRONG_KIND : SurplusCause.HIGHER_COUNT;
    }

    /** If the record counts exactly the listed segments, only a move that was just ending can have left one. */
    private long usualLeftovers(final Group group) {
        final boolean isExact = isCurrent() && unlisted == 0 && unrecorded == 0;
        return isExact ? 1 : Math.max(1, group.extents * LEFTOVER_PERCENT / 100);
    }

    /**
     * The server stops counting a segment once it has been replaced, as on a lost disk that has returned. That proves
     * nothing if the record comes from an earlier rebuild with the same kinds.
     */
    private boolean isAbsentFromRecord(final Group group, final long surplus) {
        return isCurrent() && unrecorded >= surplus && narrowest <= group.kind.segments() && !group.wasDoubted;
    }
}

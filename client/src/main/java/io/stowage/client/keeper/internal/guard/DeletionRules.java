package io.stowage.client.keeper.internal.guard;

import io.stowage.client.keeper.internal.guard.Action.Deletion;
import io.stowage.client.keeper.internal.guard.Evidence.Presence;
import io.stowage.client.keeper.internal.guard.Evidence.Segment;
import io.stowage.client.keeper.internal.guard.Evidence.Stray;
import io.stowage.client.keeper.internal.guard.Verdict.Refusal;
import io.stowage.client.keeper.internal.guard.Verdict.Wait;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A segment is deleted only if its extent was deleted, if its copy has failed, or if listings show the whole extent elsewhere. */
@SuppressWarnings("doclint:missing")
public final class DeletionRules {
    private DeletionRules() {}

    static Verdict judge(final Evidence evidence, final Deletion deletion) {
        final List<Stray> doomed = evidence.straysAt(deletion.place());
        // A repair may have put a segment here since the deletion was queued. Even a stale one can be salvaged.
        if (evidence.entry().segmentAt(deletion.place()).findAny().isPresent()) {
            return new Refusal(Rule.IN_USE);
        }
        // A copy's new segment is on its disk before it is in the table, so it looks like a leftover.
        if (evidence.keeper().isCopying()) {
            return Wait.of(Rule.BUSY);
        }
        // An empty or restored table lacks extents that exist. Only a record of the deletion tells them apart.
        if (evidence.entry().presence() == Presence.UNKNOWN) {
            return new Refusal(Rule.NOT_DELETED);
        }
        for (final Stray stray : doomed) {
            final Rule reason = reasonToKeep(evidence, stray);
            if (reason != null) {
                return new Refusal(reason);
            }
        }
        // The remains of a copy can never serve or be salvaged, however degraded the extent is.
        final boolean isUseless = deletion.isUnsealed() && doomed.stream().noneMatch(Stray::hasData);
        final Wait forReplacement = evidence.entry().presence() == Presence.PRESENT && !isUseless
                ? awaitReplacement(evidence, deletion, doomed)
                : null;
        if (forReplacement != null) {
            return forReplacement;
        }
        // Until then the server would accept a backup of the table that still refers to this segment.
        if (!evidence.table().isRecorded()) {
            return Wait.of(Rule.NOT_RECORDED);
        }
        // A standby can take over before the lease ends. Its new copies look like leftovers to this keeper.
        if (doomed.stream().anyMatch(Stray::mayBeSuccessors)) {
            return Wait.of(Rule.SUCCESSOR_POSSIBLE);
        }
        return SegmentGuard.permitWithLease(evidence, deletion);
    }

    /** Returns why a segment that the table does not refer to may hold needed data, or null if it is a leftover. */
    public static @Nullable Rule reasonToKeep(final Evidence evidence, final Stray stray) {
        // The table may still refer to it under the disk's former id.
        if (!stray.hasOwnChunkId()) {
            return Rule.OTHER_CHUNK_ID;
        }
        // The right table may have it as current. Most errors of an old table leave no trace, so one discredits it all.
        if (stray.hasData() && evidence.table().isSuspect()) {
            return Rule.TABLE_SUSPECT;
        }
        if (evidence.entry().presence() != Presence.PRESENT) {
            return evidence.entry().presence() == Presence.DELETED ? null : Rule.NOT_DELETED;
        }
        // It may be the only copy of an acknowledged write that an old table does not know of.
        if (stray.hasData() && evidence.isNewer(stray)) {
            return Rule.NEWER_SEGMENT;
        }
        // However old it is, it may be all that remains of the extent.
        return stray.hasData() && evidence.isLost() ? Rule.EXTENT_LOST : null;
    }

    /** Returns null once listings have shown every segment that the extent has in place of the doomed one. */
    private static @Nullable Wait awaitReplacement(
            final Evidence evidence, final Deletion deletion, final List<Stray> doomed) {
        // Without a listing of its own disk, nobody knows whether the segment is newer than the others.
        final int chunk = deletion.place().chunk();
        if (evidence.disk(chunk).listedAt() == 0) {
            return Wait.forListings(List.of(chunk));
        }
        // Some of the current segments are about to turn stale, so they are no replacement.
        if (!evidence.entry().isSettled()) {
            return Wait.of(Rule.UNSETTLED);
        }
        // A move need not wait for the rebuild of a segment that was lost before: it has only replaced its own.
        final List<Segment> required = evidence.entry().segments().stream()
                .filter(each -> !deletion.lostBeforeMove().contains(each.chunk())
                        || evidence.disk(each.chunk()).isAlive())
                .toList();
        // Whatever was lost before, the segments that are checked below must be enough to read the extent.
        if (required.size() < evidence.entry().needed() && doomed.stream().anyMatch(Stray::hasData)) {
            return Wait.of(Rule.DEGRADED);
        }
        // A daemon can acknowledge a copy and not keep it.
        final List<Integer> unconfirmed =
                evidence.unconfirmed(required.stream().map(Segment::chunk).toList());
        if (!unconfirmed.isEmpty()) {
            return Wait.forConfirmations(unconfirmed);
        }
        final long foundAt = doomed.stream().mapToLong(Stray::foundAt).max().orElse(0);
        for (final Segment segment : required) {
            final Evidence.Disk disk = evidence.disk(segment.chunk());
            // While the extent is degraded, one more failure could make the doomed segment its best copy.
            if (segment.isStale() || !disk.isAlive()) {
                return Wait.of(Rule.DEGRADED);
            }
            // A disk that lacks segments, or has failed an I/O, may have been wiped or unmounted.
            if (!disk.isVerified()) {
                return Wait.of(Rule.NOT_VERIFIED);
            }
            // A segment may have vanished since an older listing.
            if (disk.listedAt() <= foundAt) {
                return Wait.forListings(List.of(segment.chunk()));
            }
        }
        return null;
    }
}

package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.space.internal.ManagerProtocol;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Holds each extent's own {@link RepairJob}, and the queues of extents that are to be looked at again. */
@SuppressWarnings("doclint:missing")
public final class RepairJobs {
    /** The delay before a job is looked at again if it cannot be changed now. */
    static final long RECHECK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Listings listings;
    private final Map<Long, RepairJob> byExtent = new HashMap<>();
    private final DeadlineQueue<Long> reviews = new DeadlineQueue<>();
    private final DeadlineQueue<Long> blocked = new DeadlineQueue<>();

    /** The last destination of each extent whose copies fail again and again. */
    private final Map<Long, Integer> failing = new HashMap<>();

    private @Nullable ManagerProtocol protocol;

    public RepairJobs(final Listings listings) {
        this.listings = listings;
    }

    public void attach(final ManagerProtocol newProtocol) {
        protocol = newProtocol;
    }

    @Nullable
    RepairJob get(final long extent) {
        return byExtent.get(extent);
    }

    /** Returns a job that is not registered yet. */
    RepairJob create(final long extent) {
        return new RepairJob(extent, listings.sequence());
    }

    RepairJob getOrCreate(final long extent) {
        return byExtent.computeIfAbsent(extent, this::create);
    }

    /** Makes a job its extent's own, unless it has one. Returns that earlier one, or null. */
    @Nullable
    RepairJob register(final RepairJob job) {
        return byExtent.putIfAbsent(job.extent(), job);
    }

    boolean isRegistered(final RepairJob job) {
        return job.equals(byExtent.get(job.extent()));
    }

    void remove(final RepairJob job, final String reason) {
        job.onEnded(reason);
        byExtent.remove(job.extent());
        failing.remove(job.extent());
    }

    Set<Long> extents() {
        return byExtent.keySet();
    }

    /** Schedules a check of whether an extent needs a repair, and withdraws its queued balance, spread or locality move. */
    void review(final long extent, final long atNs) {
        reviews.add(extent, atNs);
        if (protocol != null) {
            protocol.withdrawMove(extent);
        }
    }

    boolean awaitsReview(final long extent) {
        return reviews.items().contains(extent);
    }

    void cancelReviews(final long extent) {
        reviews.remove(extent);
        blocked.remove(extent);
    }

    @Nullable
    Long nextReview(final long nowNs) {
        return reviews.pollDue(nowNs);
    }

    boolean isReviewDue(final long nowNs) {
        return reviews.hasDue(nowNs);
    }

    /** Schedules the notice that an extent's repair may have no destination in its tier. */
    void reviewBlocked(final long extent, final long atNs) {
        blocked.add(extent, atNs);
    }

    @Nullable
    Long nextBlocked(final long nowNs) {
        return blocked.pollDue(nowNs);
    }

    void onFailing(final long extent, final int destination) {
        failing.put(extent, destination);
    }

    void onSaved(final long extent) {
        failing.remove(extent);
    }

    Map<Integer, Long> failingByChunk() {
        return failing.values().stream().collect(Collectors.groupingBy(chunk -> chunk, Collectors.counting()));
    }

    /**
     * Removes from the queue the copies of the extent's other segments that were added while this job had no
     * destination. One whose request has been sent stays until a later review.
     */
    static void withdrawSiblings(final ManagerProtocol protocol, final RepairJob job) {
        for (final RepairJob sibling : job.siblings()) {
            if (sibling.state() == JobState.REQUESTED && protocol.repositions().remove(sibling.reposition())) {
                sibling.onEnded("it was withdrawn");
            }
        }
        job.siblings().removeIf(sibling -> sibling.state() == JobState.ENDED);
    }
}

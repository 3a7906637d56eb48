package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.repair.RepairBacklog.Cause;
import io.stowage.client.keeper.internal.repair.RepairBacklog.Entry;
import io.stowage.client.keeper.internal.repair.RepairBacklog.Group;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.space.internal.KeeperChannel;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.collections.Object2IntCounterMap;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the number of {@link RepairJob}s that wait, because each takes about 700 bytes. The other extents that need a
 * repair wait in the {@link RepairBacklog}.
 *
 * <ul>
 *   <li>Every {@link Group} has its own quota of queued jobs. The most urgent repairs are therefore always among them, and
 *       a slow disk does not keep the work from the other disks.
 *   <li>A job that is refused or backing off is <i>stalled</i>, and leaves its quota to the next extent.
 *   <li>If too many are stalled, further ones are set aside in the backlog, and lose their history. They return in turn,
 *       or when the extent or one of its chunks changes.
 * </ul>
 */
@SuppressWarnings("doclint:missing")
public final class RepairAdmission {
    /** Up to this many jobs are queued without a quota. The quotas together allow about as many again. */
    static final int QUEUED_JOBS = 4_096;

    static final int MAX_STALLED_JOBS = 4_096;
    private static final int MIN_QUOTA = 2;
    private static final int CHECKS_PER_POLL = 256;
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** As many extents as the queue itself retries, so that those that can never be repaired do not shut out the others. */
    private static final int RETURNS_PER_ROUND = 16;

    /**
     * Those returns are saved up for this many rounds. An extent that has returned counts as refused or unrecoverable only
     * after the server's next answer. If some returned in every round, every heartbeat could report too few.
     */
    private static final int ROUNDS_PER_ROTATION = 4;

    private static final long RETURN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final RepairJobs jobs;
    private final RepairPlanner planner;
    private final TableAccess table;
    private final ChunkMap chunks;
    private final Listings listings;
    private final RepairBacklog backlog = new RepairBacklog();
    private final Map<RepairJob, Group> queued = new LinkedHashMap<>();
    private final Object2IntCounterMap<Group> queuedByGroup = new Object2IntCounterMap<>(0);
    private final Set<RepairJob> stalled = new HashSet<>();

    /** The groups that may have both a free quota and a backlog. */
    private final SequencedSet<Group> admissible = new LinkedHashSet<>();

    private final SequencedSet<Group> setAside = new LinkedHashSet<>();

    /** The queued jobs that this round has yet to check for a stall. */
    private final Queue<RepairJob> unchecked = new ArrayDeque<>();

    private @Nullable Long checkedAtNs;
    private @Nullable Long returnedAtNs;
    private int round;
    private int returnsLeft;

    /** The {@link Listings#sequence} at which a chunk last changed. */
    private long chunkChangedAt;

    public RepairAdmission(
            final RepairJobs jobs,
            final RepairPlanner planner,
            final TableAccess table,
            final ChunkMap chunks,
            final Listings listings) {
        this.jobs = jobs;
        this.planner = planner;
        this.table = table;
        this.chunks = chunks;
        this.listings = listings;
    }

    int backlogSize() {
        return backlog.size();
    }

    Stream<Long> backlogExtents() {
        return backlog.extents();
    }

    KeeperChannel.Backlog backlogCounts() {
        return backlog.size() == 0 ? KeeperChannel.Backlog.NONE : backlog.counts();
    }

    void onChunkChanged() {
        chunkChangedAt = listings.sequence();
    }

    /** Takes an extent out of the backlog, because it is about to be planned again. */
    void onReviewed(final long extent) {
        backlog.remove(extent);
    }

    /**
     * Ends a job and adds its extent to the backlog, if its group has no free quota. A job that has tried this plan
     * before is kept, for the sake of its history. Returns whether it was ended.
     */
    boolean defer(final RepairJob job, final RepairPlan plan) {
        final Group group = groupOf(plan);
        if (job.state() != JobState.WAITING
                || job.history().failures() > 0
                || plan.equals(job.lastPlan())
                || (queued.size() < QUEUED_JOBS && backlog.size() == 0)
                || hasQuota(group)) {
            return false;
        }
        // Earlier listings may predate the fault that changed the plan.
        backlog.add(job.extent(), group, job.lastPlan() == null ? job.plannedAt() : listings.sequence());
        release(job);
        jobs.remove(job, "it waits in the backlog");
        return true;
    }

    void onRequested(final RepairJob job) {
        if (isRetry(job)) {
            return;
        }
        release(job);
        final Group group = groupOf(job.plan());
        queued.put(job, group);
        queuedByGroup.incrementAndGet(group);
    }

    void onGranted(final RepairJob job) {
        if (!isRetry(job)) {
            release(job);
        }
    }

    /**
     * A job stays stalled until a copy succeeds. Otherwise its retries would take the quota of untried extents, and it
     * would lose its place, and with that its backoff, to another failing job.
     */
    private boolean isRetry(final RepairJob job) {
        return job.history().failures() > 0 && stalled.contains(job);
    }

    /** Stops counting a job. */
    void release(final RepairJob job) {
        stalled.remove(job);
        final Group group = queued.remove(job);
        if (group != null) {
            queuedByGroup.decrementAndGet(group);
            if (backlog.size() > 0) {
                admissible.add(group);
            }
        }
    }

    /** Removes and returns an extent of the backlog that is due for a job, or returns null. */
    @Nullable
    Entry next() {
        final Entry untried = nextUntried();
        final Entry entry = untried != null ? untried : nextSetAside();
        if (entry == null) {
            return null;
        }
        // The backlog keeps no plan, so it cannot tell whether a change has affected this one.
        final long changedAt = jobs.awaitsReview(entry.extent()) ? listings.sequence() : chunkChangedAt;
        return new Entry(entry.extent(), Math.max(entry.plannedAt(), changedAt));
    }

    private @Nullable Entry nextUntried() {
        while (!admissible.isEmpty()) {
            final Group group = admissible.removeFirst();
            final Entry entry = hasQuota(group) ? backlog.poll(group) : null;
            if (entry != null) {
                admissible.addLast(group);
                return entry;
            }
        }
        return null;
    }

    private @Nullable Entry nextSetAside() {
        while (returnsLeft > 0 && !setAside.isEmpty()) {
            final Group group = setAside.removeFirst();
            final Entry entry = backlog.poll(group);
            if (entry != null) {
                setAside.addLast(group);
                returnsLeft--;
                return entry;
            }
        }
        return null;
    }

    /** Looks for stalled jobs, and lets extents return that were set aside. Returns the number of stalled jobs found. */
    int poll(final ManagerProtocol protocol, final long nowNs) {
        if (backlog.size() == 0) {
            unchecked.clear();
            return 0;
        }
        if (returnedAtNs == null || nowNs - returnedAtNs >= RETURN_INTERVAL_NS) {
            returnedAtNs = nowNs;
            round = (round + 1) % ROUNDS_PER_ROTATION;
            final int rotated = round == 0 ? ROUNDS_PER_ROTATION * RETURNS_PER_ROUND : 0;
            returnsLeft = setAside.isEmpty() ? 0 : MAX_STALLED_JOBS - stalled.size() + rotated;
        }
        if (unchecked.isEmpty() && (checkedAtNs == null || nowNs - checkedAtNs >= CHECK_INTERVAL_NS)) {
            checkedAtNs = nowNs;
            unchecked.addAll(queued.keySet());
        }
        int found = 0;
        for (int checks = 0; checks < CHECKS_PER_POLL && !unchecked.isEmpty(); checks++) {
            final RepairJob job = unchecked.remove();
            if (isStalled(job) && queued.containsKey(job) && onStalled(protocol, job)) {
                found++;
            }
        }
        return found;
    }

    private static boolean isStalled(final RepairJob job) {
        if (job.state() != JobState.REQUESTED) {
            return job.state() == JobState.BACKING_OFF;
        }
        final ResultCode refusal = job.reposition().refusal();
        return refusal != ResultCode.OK && refusal != ResultCode.NO_SLOT;
    }

    /** Frees the quota of a stalled job. Returns false if that must wait. */
    private boolean onStalled(final ManagerProtocol protocol, final RepairJob job) {
        if (stalled.size() < MAX_STALLED_JOBS) {
            release(job);
            stalled.add(job);
            return true;
        }
        final Group group = groupOf(job.plan()).setAside(causeOf(job));
        if (!withdraw(protocol, job)) {
            return false;
        }
        backlog.add(job.extent(), group, job.plannedAt());
        setAside.add(group);
        release(job);
        jobs.remove(job, "it was set aside");
        jobs.cancelReviews(job.extent());
        return true;
    }

    private static Cause causeOf(final RepairJob job) {
        if (job.state() == JobState.BACKING_OFF) {
            return Cause.FAILING;
        }
        return job.reposition().reason() == Reason.SOURCES_LOST ? Cause.UNRECOVERABLE : Cause.REFUSED;
    }

    /** Takes a job's requests out of the queue, unless the extent has something else to try. */
    private boolean withdraw(final ManagerProtocol protocol, final RepairJob job) {
        final boolean areSiblingsStalled =
                job.siblings().stream().allMatch(each -> each.state() == JobState.ENDED || isStalled(each));
        try {
            final Extent extent = table.extent(job.extent());
            if (!areSiblingsStalled || extent == null || !planner.isUpToDate(job, extent)) {
                return false;
            }
        } catch (final TableUnavailableException ignored) {
            return false;
        }
        RepairJobs.withdrawSiblings(protocol, job);
        return job.siblings().isEmpty() && protocol.repositions().remove(job.reposition());
    }

    private boolean hasQuota(final Group group) {
        final int groups = Math.max(1, Math.max(queuedByGroup.size(), backlog.occupiedLanes()));
        return queuedByGroup.get(group) < Math.max(MIN_QUOTA, QUEUED_JOBS / groups);
    }

    private Group groupOf(final RepairPlan plan) {
        final int source = plan.isMove()
                ? plan.chunk()
                : plan.sources().stream().filter(chunks::isAlive).findFirst().orElse(0);
        return new Group(
                Cause.UNTRIED,
                plan.isMove(),
                plan.redundancyLeft(),
                plan.kind().priority(),
                plan.kind().needed() + 1,
                source);
    }
}

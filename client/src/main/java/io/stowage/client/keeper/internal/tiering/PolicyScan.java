package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.space.internal.SpaceAccess;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.agrona.collections.LongArrayList;

/**
 * Reads the policy of each extent when the extent changes, and of all extents in regular scans, to update tiering and
 * locality. One poll reads a bounded number. Does nothing if the application's table does not implement policies.
 */
@SuppressWarnings("doclint:missing")
public final class PolicyScan {
    private static final int REVIEWS_PER_POLL = 256;

    private final ExtentAccounting accounting;
    private final TableAccess table;
    private final ChunkMap chunks;
    private final KeeperSettings settings;
    private final PolicyObstacles obstacles;
    private final Tiering tiering;
    private final Attachments attachments;

    /**
     * Whether the application's table implements policies. If not, it is never scanned, because it may be expensive to
     * read.
     */
    private final boolean hasPolicies;

    private final SequencedSet<Long> changed = new LinkedHashSet<>();
    private final LongArrayList slice = new LongArrayList();
    private final DeadlineQueue<Long> retries = new DeadlineQueue<>();
    private int cursor;
    private boolean isFirst = true;
    private long begunAtNs;

    public PolicyScan(
            final ExtentAccounting accounting,
            final TableAccess table,
            final ChunkMap chunks,
            final KeeperSettings settings,
            final PolicyObstacles obstacles,
            final Tiering tiering,
            final Attachments attachments) {
        this.accounting = accounting;
        this.table = table;
        this.chunks = chunks;
        this.settings = settings;
        this.obstacles = obstacles;
        this.tiering = tiering;
        this.attachments = attachments;
        hasPolicies = table.overridesPolicy();
    }

    public boolean hasPolicies() {
        return hasPolicies;
    }

    public void review(final long extent) {
        if (hasPolicies) {
            changed.add(extent);
        }
    }

    public int poll(final long nowNs) {
        int work = 0;
        for (; work < REVIEWS_PER_POLL && !changed.isEmpty(); work++) {
            read(changed.removeFirst(), nowNs);
        }
        for (Long id; work < REVIEWS_PER_POLL && (id = retries.pollDue(nowNs)) != null; work++) {
            read(id, nowNs);
        }
        if (slice.isEmpty() && hasPolicies && (cursor != 0 || begin(nowNs))) {
            cursor = SpaceAccess.INSTANCE.slice(accounting.index(), cursor, REVIEWS_PER_POLL, slice);
        }
        for (int i = 0; i < REVIEWS_PER_POLL && !slice.isEmpty(); i++, work++) {
            read(slice.removeAt(slice.size() - 1), nowNs);
        }
        return work;
    }

    private boolean begin(final long nowNs) {
        if (!isFirst && nowNs - begunAtNs < settings.policyScanIntervalNs) {
            return false;
        }
        isFirst = false;
        begunAtNs = nowNs;
        return true;
    }

    private void read(final long id, final long nowNs) {
        try {
            final Extent extent = accounting.extent(id);
            final ExtentPolicy requested = extent == null ? ExtentPolicy.NONE : table.policy(extent);
            final ExtentPolicy policy = chunks.withKnownLocations(requested);
            obstacles.reviewLocation(id, requested, policy);
            attachments.review(id, extent, policy, nowNs);
            tiering.review(id, extent, policy, nowNs);
        } catch (final TableUnavailableException ignored) {
            retries.add(id, nowNs + TableUnavailableException.RETRY_NS);
        }
    }
}

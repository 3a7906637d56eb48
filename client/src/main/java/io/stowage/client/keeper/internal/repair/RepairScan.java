package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.table.ExtentsByChunk;
import io.stowage.client.space.internal.SpaceAccess;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.agrona.collections.LongArrayList;

/**
 * Scans for extents that may need a repair: all extents at startup, and later those of each chunk that changes. It
 * passes them to {@link Repairs#review} no faster than repairs are planned.
 */
@SuppressWarnings("doclint:missing")
public final class RepairScan {
    private final ExtentAccounting accounting;
    private final Repairs repairs;

    /**
     * The scans in progress, by chunk id. They run round-robin, so that a lost chunk does not wait behind a large one
     * that has only restarted.
     */
    private final SequencedMap<Integer, ExtentsByChunk.Walk> walks = new LinkedHashMap<>();

    /**
     * Chunks that changed during their scan and are scanned again afterwards. A scan that restarted at every change
     * might never finish.
     */
    private final Set<Integer> rescans = new HashSet<>();

    private final LongArrayList slice = new LongArrayList();
    private int cursor;
    private int skippedPolls;
    private boolean isAllReviewed;

    public RepairScan(final ExtentAccounting accounting, final Repairs repairs) {
        this.accounting = accounting;
        this.repairs = repairs;
    }

    public void onChanged(final int chunk) {
        if (walks.containsKey(chunk)) {
            rescans.add(chunk);
        } else {
            walks.put(chunk, accounting.extentsOn(chunk));
        }
    }

    public int poll(final long nowNs) {
        // A page of extents that all need a job takes this many polls to plan. Other reviews must not stop the scan.
        if (repairs.isBehind() && ++skippedPolls < Repairs.JOB_WORK) {
            return 0;
        }
        skippedPolls = 0;
        int work = 0;
        while (work < ExtentsByChunk.PAGE_SIZE && !walks.isEmpty()) {
            final Map.Entry<Integer, ExtentsByChunk.Walk> entry = walks.pollFirstEntry();
            final long[] ids = entry.getValue().next();
            Arrays.stream(ids).forEach(id -> repairs.review(id, nowNs));
            work += 1 + ids.length;
            if (entry.getValue().hasNext()) {
                walks.put(entry.getKey(), entry.getValue());
            } else if (rescans.remove(entry.getKey())) {
                onChanged(entry.getKey());
            }
        }
        if (slice.isEmpty() && !isAllReviewed) {
            // This also finds the extents on chunks that the server no longer knows, for which no event will arrive.
            cursor = SpaceAccess.INSTANCE.slice(accounting.index(), cursor, ExtentsByChunk.PAGE_SIZE, slice);
            isAllReviewed = cursor == 0;
        }
        for (; work < ExtentsByChunk.PAGE_SIZE && !slice.isEmpty(); work++) {
            repairs.review(slice.removeAt(slice.size() - 1), nowNs);
        }
        return work;
    }
}

package io.stowage.client.keeper.internal;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.ApplicationCall;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Polls the keeper's components in turn. Most of them wait until the table is accepted and the startup has ended. */
final class KeeperLoop {
    private static final int CHUNKS_PER_POLL = 16;

    private final KeeperParts parts;

    /**
     * When the first chunk listing was processed, or null. That listing needs no repair scan for each chunk, because all
     * extents are scanned at startup.
     */
    private @Nullable Long firstListingAtNs;

    KeeperLoop(final KeeperParts parts) {
        this.parts = parts;
    }

    int poll(final ManagerProtocol protocol, final long nowNs) {
        parts.polledAtNs = nowNs;
        parts.lease.onPoll(nowNs);
        final int work = pollComponents(protocol, nowNs) + (parts.replicas == null ? 0 : parts.replicas.poll(nowNs));
        parts.calls.reportErrors();
        return work;
    }

    private int pollComponents(final ManagerProtocol protocol, final long nowNs) {
        parts.allocations.saveGranted();
        parts.destinations.poll(nowNs);
        int work = parts.writes.poll(nowNs)
                + parts.calls.poll(nowNs)
                + parts.table.poll(nowNs)
                + parts.requests.poll()
                + parts.prefetcher.poll(protocol, nowNs)
                + parts.allocations.poll(protocol, nowNs)
                + parts.leaseOwners.poll(nowNs);
        parts.reports.poll(protocol, nowNs);
        work += parts.proof.poll(parts.channel(), nowNs);
        if (!parts.chunks.isLoaded() || !parts.proof.isAccepted() || parts.table.isReadOnly()) {
            return work;
        }
        parts.fencing.poll();
        work += processChunkChanges(nowNs) + parts.comparisons.poll(nowNs);
        if (!parts.lease.isStarted()) {
            work += pollStartup(protocol, nowNs);
        }
        if (parts.lease.isStarted()) {
            parts.hung.poll(parts.writes.copies(), nowNs);
            work += parts.repairScan.poll(nowNs)
                    + parts.repairs.poll(protocol, nowNs)
                    + parts.policyScan.poll(nowNs)
                    + parts.tiering.poll(protocol, nowNs)
                    + judgeListings(protocol, nowNs);
            parts.channel().backlog(parts.repairs.backlog());
            parts.channel().fillingQueue(parts.repairs.isPlanningFirstPage());
            parts.findings.poll(protocol, parts.channel(), nowNs);
        }
        return work;
    }

    /** Ends the startup once the disks' first listings are judged and the server has recorded it, or the time is up. */
    private int pollStartup(final ManagerProtocol protocol, final long nowNs) {
        final boolean isListed = parts.comparisons.hasTriedAll();
        final int work = isListed ? judgeListings(protocol, nowNs) : 0;
        if ((isListed && work == 0 && parts.proof.isStartRecorded() && parts.table.asyncChanges() == 0)
                || nowNs - Objects.requireNonNull(firstListingAtNs) >= parts.settings.startupWaitNs) {
            parts.lease.onStarted();
            parts.doubts.onStarted();
            parts.findings.onStarted();
        }
        return work;
    }

    private int judgeListings(final ManagerProtocol protocol, final long nowNs) {
        return parts.siblings.poll(nowNs) + parts.orphans.poll(protocol, nowNs);
    }

    private int processChunkChanges(final long nowNs) {
        int work = 0;
        for (int id;
                (work < CHUNKS_PER_POLL || firstListingAtNs == null) && (id = parts.chunks.nextChanged()) != 0;
                work++) {
            parts.comparisons.onChanged(id, nowNs);
            if (firstListingAtNs != null) {
                parts.table.onChunkChanged(id);
                parts.repairScan.onChanged(id);
                parts.repairs.onChunkChanged(id);
            }
            final Chunk chunk = parts.chunks.get(id);
            if (chunk != null) {
                parts.calls.deliver(
                        ApplicationCall.CHUNK_LISTENER, id, () -> parts.settings.chunkListener.accept(chunk));
            }
        }
        if (firstListingAtNs == null) {
            firstListingAtNs = nowNs;
        }
        return work;
    }
}

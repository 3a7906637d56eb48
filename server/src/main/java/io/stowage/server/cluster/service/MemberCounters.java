package io.stowage.server.cluster.service;

import io.aeron.Aeron;
import io.stowage.engine.Engine;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.admin.LoopMeter;
import io.stowage.server.admin.ServerCounter;
import io.stowage.server.admin.ServerCounters;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.session.Refusals;

/**
 * Publishes a member's statistics in the same counters that a standalone server uses. Confined to the service thread.
 */
final class MemberCounters {
    private final ServerCounters counters;

    MemberCounters(final Aeron aeron, final HostStatus status) {
        this.counters = new ServerCounters(aeron);
        status.counters(counters);
    }

    void publish(
            final Engine engine,
            final int sessions,
            final long queries,
            final long refused,
            final long dropped,
            final long datagramsDropped,
            final ClusterReplies replies,
            final LoopMeter meter,
            final long errors) {
        meter.publish(counters);
        counters.set(ServerCounter.JOURNAL_POSITION, engine.position());
        counters.set(ServerCounter.SESSIONS_OPEN, sessions);
        counters.set(ServerCounter.QUERIES, queries);
        counters.set(ServerCounter.REFUSED, refused);
        counters.set(ServerCounter.DROPPED, dropped + datagramsDropped);
        counters.set(ServerCounter.DATAGRAMS_DROPPED, datagramsDropped);
        counters.set(ServerCounter.REPLIES, replies.sentCount());
        counters.set(ServerCounter.ERRORS, errors);
        counters.set(ServerCounter.BACK_PRESSURE, replies.queuedCount());
        counters.set(ServerCounter.REPLIES_WAITING, replies.waitingBytes());
    }

    void publish(final MemberDisk disk) {
        counters.set(ServerCounter.DISK_FULL, disk.isFull() ? 1 : 0);
    }

    void publish(final MemberCoordinator coordinator) {
        counters.set(ServerCounter.STATE_HASH_VOTES, coordinator.votes());
        counters.set(ServerCounter.STATE_HASHES_AGREED, coordinator.agreements());
    }

    void publish(final Refusals refusals) {
        counters.set(refusals);
    }
}

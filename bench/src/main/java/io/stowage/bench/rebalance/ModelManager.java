package io.stowage.bench.rebalance;

import io.stowage.bench.fleet.Grants;
import io.stowage.bench.fleet.Sessions;
import io.stowage.bench.rebalance.Extent.Segment;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.EmHeartbeatReplyDecoder;
import io.stowage.codecs.EndRepositionsEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A simulated extent manager that performs the moves that the engine requests. It picks segments at random and
 * remembers them only within one plan, so the engine must prevent repeated moves.
 */
final class ModelManager {
    /**
     * The number of segments that may fail to start a copy in one pass before the manager stops trying and waits, as
     * the SDK does.
     */
    private static final int LOOK_AHEAD = 5;

    private final ModelCluster cluster;
    private final LocalEngine local;
    private final Shape shape;
    private final int index;
    private final Sender sender;
    private final ModelLedger ledger;
    private final EmHeartbeatEncoder heartbeat = new EmHeartbeatEncoder();
    private final EmHeartbeatReplyDecoder heartbeatReply = new EmHeartbeatReplyDecoder();
    private final ArrayDeque<Segment> evacuating = new ArrayDeque<>();
    private final ArrayDeque<Segment> balancing = new ArrayDeque<>();
    private long plan;
    private int copies;

    /** Connects the extent manager to the engine, and sends its first space report and heartbeat. */
    ModelManager(final ModelCluster cluster, final int index) {
        this.cluster = cluster;
        this.index = index;
        local = cluster.local;
        shape = cluster.scenario.shape();
        sender = Sessions.extentManager(index + 1);
        local.require(local.connectEm(sender));
        ledger = new ModelLedger(cluster, index, sender);
        beat();
    }

    void start() {
        cluster.clock.every(ModelCluster.HEARTBEAT_MS, cluster.random.nextLong(ModelCluster.HEARTBEAT_MS), this::beat);
        ledger.start();
    }

    void evacuate(final BalancedChunk chunk) {
        evacuating.addAll(cluster.truth.held(index, chunk));
    }

    private void beat() {
        local.begin(heartbeat, sender).takesMoves(BooleanType.TRUE).quotasCount(0);
        heartbeat.unusableCount(0);
        local.require(local.submit(heartbeat.encodedLength()));
        if (local.reply(heartbeatReply).plan() != plan) {
            plan = heartbeatReply.plan();
            balancing.clear();
        }
        // Skip the quota group, which is empty because none was requested.
        heartbeatReply.quotas();
        for (final EmHeartbeatReplyDecoder.MovesDecoder moves = heartbeatReply.moves(); moves.hasNext(); ) {
            for (long left = moves.next().bytes(); left > 0; left -= shape.segmentBytes()) {
                pick(cluster.chunk(moves.source()));
            }
        }
        work();
    }

    private void pick(final BalancedChunk chunk) {
        final List<Segment> held = cluster.truth.held(index, chunk);
        final int first = held.isEmpty() ? 0 : cluster.random.nextInt(held.size());
        for (int i = 0; i < held.size(); i++) {
            final Segment segment = held.get((first + i) % held.size());
            if (segment.pickedInPlan != plan && !segment.extent.isCopying) {
                segment.pickedInPlan = plan;
                balancing.add(segment);
                return;
            }
        }
    }

    void work() {
        work(evacuating);
        work(balancing);
    }

    private void work(final ArrayDeque<Segment> queue) {
        for (int waiting = 0;
                waiting < Math.min(LOOK_AHEAD, queue.size())
                        && copies < cluster.scenario.pace().copies(); ) {
            final Segment segment = queue.remove();
            if (segment.extent.isCopying || !tryMove(segment)) {
                queue.add(segment);
                waiting++;
            }
        }
    }

    /**
     * Requests a destination for the segment. Returns true if its copy started, or if the move is dropped because the
     * extent's other segments block it or the chunk needs no more balancing. Returns false if it must be retried later.
     */
    private boolean tryMove(final Segment segment) {
        final BalancedChunk from = segment.chunk;
        final ReserveForRepositionWriter request = local.reposition(sender, ledger.version(), RepositionKind.MIGRATE);
        request.takeSlots();
        request.item(cluster.spaceClass, from.id())
                .replicas((short) (shape.isCoded() ? 0 : Shape.REPLICAS))
                .ecData((short) (shape.isCoded() ? Shape.EC_DATA : 0))
                .ecParity((short) (shape.isCoded() ? Shape.EC_PARITY : 0))
                .redundancyLeft((short) 2)
                .forBalance(from.isDraining ? BooleanType.FALSE : BooleanType.TRUE);
        for (final Segment sibling : segment.extent.segments) {
            if (sibling != segment) {
                request.source(sibling.chunk.id());
            }
        }
        local.submit(request.encodedLength());
        final ReserveForRepositionReplyDecoder.ItemsDecoder item =
                local.repositioned().items().next();
        if (item.result() == ResultCode.OK) {
            copy(segment, cluster.chunk(item.source()), cluster.chunk(item.destination()), item.reposition());
        } else if (item.reason() == Reason.SIBLINGS_IN_THE_WAY) {
            pick(from);
        } else if (item.reason() == Reason.NOTHING_TO_BALANCE) {
            balancing.removeIf(each -> each.chunk == from);
        } else {
            return false;
        }
        return true;
    }

    private void copy(
            final Segment segment, final BalancedChunk source, final BalancedChunk destination, final long number) {
        final long version = ledger.version();
        segment.extent.isCopying = true;
        copies++;
        ledger.began(destination);
        cluster.copy(segment, source, destination, () -> {
            segment.extent.isCopying = false;
            copies--;
            ledger.ended(segment, destination, version);
            final EndRepositionsEncoder end = local.begin(new EndRepositionsEncoder(), sender);
            end.endedCount(1).next().first(number).last(number);
            local.require(local.submit(end.encodedLength()));
            // Schedule this after the managers that were notified of the freed slots.
            cluster.clock.after(0, this::work);
        });
    }

    /** Writes a new extent of replicas where the engine places it. */
    void write() {
        local.require(local.submit(Grants.encodeReserve(local.allocation(sender, ledger.version()), 1, 0)));
        final List<BalancedChunk> places = new ArrayList<>();
        local.allocated().items().next().chunks().forEach(each -> places.add(cluster.chunk(each.chunk())));
        final Extent extent = new Extent(index, shape.segmentBytes());
        cluster.truth.add(extent, places);
        ledger.wrote();
        extent.segments.forEach(each -> each.version = ledger.version());
    }
}

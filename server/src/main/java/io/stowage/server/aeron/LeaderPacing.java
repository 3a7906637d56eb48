package io.stowage.server.aeron;

import io.aeron.Aeron;
import io.aeron.ControlledFragmentAssembler;
import io.aeron.Publication;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.wire.Templates;
import io.stowage.engine.Engine;
import io.stowage.engine.command.Frame;
import io.stowage.server.ingress.CatchUpThrottle;
import io.stowage.server.ingress.RequestWindow;
import io.stowage.server.relay.RelayLink;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a leader's consensus module from running away from its service and from followers that catch up. A request that
 * must wait stays in its session's stream, so the client sees only back pressure, and no state depends on it. Runs on the
 * module's thread.
 */
public final class LeaderPacing {
    private static final int SESSION_OFFSET =
            MessageHeaderDecoder.ENCODED_LENGTH + SessionMessageHeaderDecoder.clusterSessionIdEncodingOffset();
    private static final long REPLAY_LEAD_BYTES = 64 << 10;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A follower reports no position while it takes a snapshot. After this time it counts as down. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);

    private final LongSupplier applied;
    private final CatchUpThrottle reservations;
    private final long[] reservationSlices = new long[RequestWindow.SESSION_SLOTS];
    private final BatchAppender batches;
    private final RequestWindow queries = new RequestWindow(RequestWindow.QUERIES);
    private ClusterMember[] members = {};
    private @Nullable Object publisher;

    /** The log while this member leads. */
    private @Nullable Publication log;

    /** {@code applied} supplies the log position that the service has reached. */
    public LeaderPacing(final LongSupplier applied, final RelayLink relay) {
        this.reservations = relay.throttle();
        this.batches = new BatchAppender(relay);
        this.applied = applied;
    }

    void install(final ConsensusModule module) {
        final Object agent = AeronFields.get(module, "conductor");
        members = (ClusterMember[]) AeronFields.get(agent, "activeMembers");
        publisher = AeronFields.get(agent, "logPublisher");
        final Object adapter = AeronFields.get(agent, "ingressAdapter");
        for (final String field : List.of("udpFragmentAssembler", "ipcFragmentAssembler")) {
            final ControlledFragmentHandler next =
                    ((ControlledFragmentAssembler) AeronFields.get(adapter, field)).delegate();
            AeronFields.set(adapter, field, new ControlledFragmentAssembler(paced(next)));
        }
    }

    /** Call after each duty cycle of the module. */
    public void onCycle(final ConsensusModule.Context module, final long nowMs) {
        final long step = module.electionStateCounter().getPlain();
        if (step == ElectionState.LEADER_REPLAY.code()) {
            // After the replay, the module waits for its service without sending heartbeats, and could be deposed.
            final long wanted = module.commitPositionCounter().getPlain() - REPLAY_LEAD_BYTES;
            final long maxPauses = module.leaderHeartbeatTimeoutNs() / 5 / PAUSE_NS;
            for (long i = 0; i < maxPauses && applied.getAsLong() < wanted; i++) {
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
        if (step != ElectionState.CLOSED.code()
                || module.clusterNodeRoleCounter().getPlain() != Cluster.Role.LEADER.code()) {
            log = null;
        } else if (log == null) {
            log = (Publication) AeronFields.get(Objects.requireNonNull(publisher), "publication");
            queries.clear();
            reservations.onLeading(log.position());
        } else if (reservations.isDue(nowMs)) {
            reservations.refill(nowMs, log.position(), catchUpPosition(TimeUnit.MILLISECONDS.toNanos(nowMs)));
        }
        if (log != null) {
            batches.append(module, log);
        }
    }

    /**
     * Appends the entry at which all members take a snapshot: an empty batch. Returns the position after it, or a
     * negative number if that is not possible now.
     */
    public long appendSnapshotEntry(final ConsensusModule.Context module) {
        return log == null ? Publication.NOT_CONNECTED : batches.appendEmpty(module, log);
    }

    /** Of several followers that catch up, the most advanced restores redundancy first. */
    private long catchUpPosition(final long nowNs) {
        long position = CatchUpThrottle.NONE;
        for (final ClusterMember member : members) {
            if (member.catchupReplaySessionId() != Aeron.NULL_VALUE
                    && nowNs - member.timeOfLastAppendPositionNs() < SILENCE_NS) {
                position = Math.max(position, member.logPosition());
            }
        }
        return position;
    }

    private ControlledFragmentHandler paced(final ControlledFragmentHandler next) {
        return (buffer, offset, length, header) -> {
            final Publication led = log;
            final int prefix = AeronCluster.SESSION_HEADER_LENGTH;
            if (led == null
                    || length <= prefix
                    || Frame.templateId(buffer, offset) != SessionMessageHeaderDecoder.TEMPLATE_ID) {
                return next.onFragment(buffer, offset, length, header);
            }
            final long session = buffer.getLong(offset + SESSION_OFFSET, ByteOrder.LITTLE_ENDIAN);
            final int slot = Math.floorMod(session, reservationSlices.length);
            final int template = Engine.templateId(buffer, offset + prefix, length - prefix);
            final boolean isQuery = Templates.isQuery(template);
            final boolean isReservation = template == ReserveForAllocationDecoder.TEMPLATE_ID;
            if ((isQuery && !queries.admits(session, applied.getAsLong()))
                    || (isReservation && !reservations.admits(reservationSlices[slot]))) {
                return Action.ABORT;
            }
            final Action action = next.onFragment(buffer, offset, length, header);
            if (isQuery && action != Action.ABORT) {
                queries.onLogged(session, led.position());
            } else if (isReservation && action != Action.ABORT) {
                reservationSlices[slot] = reservations.onAdmitted();
            }
            return action;
        };
    }
}

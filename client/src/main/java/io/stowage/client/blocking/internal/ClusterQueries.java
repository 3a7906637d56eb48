package io.stowage.client.blocking.internal;

import static io.stowage.client.blocking.internal.QuerySender.readRows;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.codecs.MemberStatusQueryEncoder;
import io.stowage.codecs.MemberStatusReplyDecoder;
import io.stowage.codecs.StateHashQueryEncoder;
import io.stowage.codecs.StateHashReplyDecoder;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.TroublesQueryEncoder;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.codecs.wire.MemberStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Queries about the cluster as a whole. */
@SuppressWarnings("doclint:missing")
public final class ClusterQueries {
    private final QuerySender sender;

    public ClusterQueries(final BlockingQueries queries) {
        sender = new QuerySender(queries);
    }

    /** {@return the hash of the server's whole replicated state, with its log position} */
    public StateHash stateHash() {
        final StateHashReplyDecoder decoder =
                sender.request(sender.begin(new StateHashQueryEncoder()), new StateHashReplyDecoder());
        final long position = decoder.header().position();
        return new StateHash(decoder.hash(), position);
    }

    /**
     * {@return the cluster's active feature level, the newest supported level, and the members that block an upgrade}
     */
    public RulesStatus rules() {
        final StatusReplyDecoder s = sender.queryStatus();
        final int level = s.level();
        final int newestLevel = s.newestLevel();
        final long heldBy = s.levelHeldBy();
        return new RulesStatus(
                level,
                newestLevel,
                heldBy < 0
                        ? List.of(RulesStatus.ALONE)
                        : IntStream.range(0, Long.SIZE)
                                .filter(place -> (heldBy & 1L << place) != 0)
                                .boxed()
                                .toList());
    }

    /** {@return the current cluster-wide state of segment copies, network health and capabilities} */
    public SteeringStatus steering() {
        final StatusReplyDecoder s = sender.queryStatus();
        return new SteeringStatus(
                (int) s.repositions(),
                s.repositionMs(),
                (int) s.poorNodes(),
                (int) s.nodesBehindUplinks(),
                s.enabledCapabilities(),
                s.heldCapabilities(),
                s.enabledEmCapabilities(),
                s.heldEmCapabilities());
    }

    /**
     * Lists faults that need an operator's attention, such as missing disks; refused registrations, reports or secrets;
     * and a server without secrets.
     *
     * @return at most the 128 newest faults, followed by those of the responding server itself.
     */
    public List<TroubleRow> troubles() {
        return readRows(
                sender.request(sender.begin(new TroublesQueryEncoder()), new TroublesReplyDecoder())
                        .rows(),
                ReplyRows::fault);
    }

    /**
     * Returns the lag, free disk space, flush latency and certificate status of the cluster's members.
     *
     * @return one entry for each member that has reported in the last 3 s; empty from a standalone server.
     */
    public List<MemberStatus> memberStatus() {
        return readRows(
                sender.request(sender.begin(new MemberStatusQueryEncoder()), new MemberStatusReplyDecoder())
                        .rows(),
                MemberStatus::of);
    }

    /**
     * Returns the audit trail.
     *
     * @param afterPosition the log position after which entries are wanted; 0 for all.
     * @return the trail; empty below feature level 5.
     */
    public Optional<AuditTrail> audit(final long afterPosition) {
        return AuditTrail.read(sender, afterPosition);
    }
}

package io.stowage.common.status;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.wire.MemberStatus;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Fill;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MissingSegments;
import io.stowage.server.health.MoveText;
import io.stowage.server.health.Observation;
import io.stowage.server.health.PoolFreeSpace;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.RebuildBlocker;
import io.stowage.server.health.ServerDisk;
import io.stowage.server.health.SurvivalText;
import io.stowage.server.health.TierState;
import io.stowage.server.health.TierText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Provides the content of {@code health}, {@code status}, {@code recover status} and {@code rebalance status} from one
 * observation of the cluster, in parts that a page can lay out.
 */
public final class StatusSnapshot {
    private final BlockingQueries state;
    private final Observation observation;
    private @Nullable Observation withFleet;

    /**
     * Queries the cluster's current state. The members' responses are passed in, because the engine does not know which
     * members are running.
     */
    public StatusSnapshot(final BlockingQueries state, final List<MemberAnswer> members) {
        this(state, Observation.of(state, members));
    }

    private StatusSnapshot(final BlockingQueries state, final Observation observation) {
        this.state = state;
        this.observation = observation;
    }

    /** Queries a replayed state, as {@link Observation#ofPast} does. */
    public static StatusSnapshot ofPast(final BlockingQueries replayed) {
        return new StatusSnapshot(replayed, Observation.ofPast(replayed));
    }

    /** Returns the full diagnosis, as {@code stowage health} shows it. */
    public Diagnosis diagnosis() {
        return Diagnosis.inFull(observation);
    }

    /** Returns the JSON of {@code stowage status}. */
    public Object status() {
        return StatusPage.page(state, observation).json();
    }

    public ClusterStatus counts() {
        return observation.status();
    }

    /** Returns one status row for each of these members, whether or not it has reported. */
    public List<Map<String, @Nullable Object>> members(final List<Integer> ids) {
        return ids.stream().map(this::member).toList();
    }

    private Map<String, @Nullable Object> member(final int id) {
        final MemberStatus status = observation.memberStatus().stream()
                .filter(each -> each.member() == id)
                .findAny()
                .orElse(null);
        final Optional<MemberAnswer> answer = observation.members().stream()
                .filter(each -> each.member() == id)
                .findAny();
        return Json.with("member", id)
                .with("address", answer.map(MemberAnswer::endpoint).orElse(""))
                .with("role", answer.map(this::role).orElse("not known"))
                .with("status", status == null ? null : MemberText.of(status));
    }

    private String role(final MemberAnswer answer) {
        if (!answer.isHeard()) {
            return "unresponsive";
        }
        if (!answer.isLeader()) {
            return "follower";
        }
        // A replaced leader may not know it yet.
        return observation.members().stream().anyMatch(other -> other.term() > answer.term()) ? "joining" : "leader";
    }

    /** Returns the inventory with all chunks and nodes. The first call lists them. */
    public Fleet fleet() {
        return withFleet().fleet();
    }

    /** Returns an inventory that suffices to name the chunks, nodes and racks that the findings affect. */
    public Fleet affected() {
        final Fleet some = observation.fleet();
        final long racks = some.nodes().stream()
                .map(node -> List.of(node.zone(), node.rack()))
                .distinct()
                .count();
        // If several nodes of a rack are affected, only its other nodes show whether the whole rack is.
        return racks == some.nodes().size() ? some : new Fleet(some.chunks(), state.nodes(), List.copyOf(some.pools()));
    }

    private Observation withFleet() {
        if (withFleet == null) {
            withFleet = observation.withFleet(state);
        }
        return withFleet;
    }

    /**
     * Returns a row for each tier of each pool: the space for new data, the failures that the data survives, and the
     * losses that the free space could rebuild.
     */
    public List<Map<String, @Nullable Object>> pools() {
        return observation.headroom().stream().map(this::pool).toList();
    }

    private Map<String, @Nullable Object> pool(final HeadroomRow row) {
        final Fill fill = Fill.of(row, observation.fleet());
        final boolean isRefusing =
                ServerDisk.full(observation).filter(ServerDisk::refusesCommands).isPresent();
        final Optional<PoolSafety> safety = observation.safety().pool(row.pool(), row.tier());
        final List<String> freeSpaceLines = new ArrayList<>();
        if (observation.isLicenceExpired()) {
            freeSpaceLines.add(FreeSpace.afterRenewal(row));
        } else {
            freeSpaceLines.addAll(
                    isRefusing
                            ? List.of(StatusPage.REFUSING)
                            : PoolFreeSpace.available(row, observation.layouts(row), observation.ruleLimits(row)));
            observation
                    .thinSpace(row)
                    .flatMap(thin -> thin.caveat(row.newBytes()))
                    .ifPresent(freeSpaceLines::add);
        }
        final boolean isLimited = observation.isLicenceExpired()
                || isRefusing
                || row.newBytes() == 0
                || freeSpaceLines.size() > 1
                || observation.layouts(row).layouts().stream().anyMatch(layout -> layout.newBytes() == 0);
        final List<String> limits = isLimited ? List.copyOf(freeSpaceLines) : List.of();
        freeSpaceLines.add(fill.usable() + observation.layouts(row).qualifier());
        freeSpaceLines.add(fill.raw());
        return Json.with("name", row.name())
                .with("tier", row.tier())
                .with("userData", isRefusing ? FreeSpace.NONE : FreeSpace.of(row, observation))
                .with("fill", fill.json())
                .with("room", freeSpaceLines)
                .with("limits", limits)
                .with("holdsData", row.allocatedBytes() > 0)
                .with("losable", HeadroomText.losableDomains(row))
                .with("loss", HeadroomText.rebuild(row, observation))
                .with("survives", safety.map(SurvivalText::brief).orElse(""))
                .with("rule", safety.map(SurvivalText::rule).orElse(""))
                .with("survival", safety.map(SafetyJson::pool).orElse(null));
    }

    /**
     * Returns a gauge for each tier of the pools that have a PERFORMANCE tier: its fill, and how urgently it currently
     * moves data.
     */
    public List<Map<String, @Nullable Object>> tiers() {
        return observation.tiers().stream()
                .filter(TierState::isTiered)
                .map(tier -> gauge(
                        tier,
                        TierText.fill(tier),
                        tier.allocatedBytes(),
                        tier.sizeBytes(),
                        TierText.mode(tier),
                        TierText.backlog(tier)))
                .toList();
    }

    /**
     * Returns a gauge for each tier with attached volumes: the share of their extents that have a replica on the node
     * where the volume is attached.
     */
    public List<Map<String, @Nullable Object>> locality() {
        return observation.tiers().stream()
                .filter(tier -> tier.attached() > 0)
                .map(tier -> gauge(
                        tier,
                        TierText.localShare(tier),
                        tier.locality().local(),
                        tier.isKnown() ? tier.attached() : 0,
                        TierText.locality(tier)))
                .toList();
    }

    private static Map<String, @Nullable Object> gauge(
            final TierState tier, final String headline, final long part, final long whole, final String... words) {
        return Json.with("name", tier.name())
                .with("tier", tier.tier())
                .with("headline", headline)
                .with("part", part)
                .with("whole", whole)
                .with("words", Stream.of(words).filter(each -> !each.isEmpty()).toList());
    }

    /** Returns the number of missing segments whose extents have no redundancy left. */
    public long atRisk() {
        return observation.recovery().stream()
                .mapToLong(RecoveryRow::missingAtRisk)
                .sum();
    }

    /**
     * Returns a progress row for each unfinished data movement: rebuilding, draining, spreading extents over more
     * failure domains, and rebalancing.
     */
    public List<Map<String, @Nullable Object>> moves() {
        final List<Map<String, @Nullable Object>> moves = new ArrayList<>();
        if (MissingSegments.of(observation).segments() > 0) {
            moves.add(rebuild());
        }
        final List<ChunkRow> leaving = fleet().chunks().stream()
                .filter(chunk -> chunk.adminState() == AdminState.REMOVING)
                .toList();
        if (!leaving.isEmpty()) {
            final DrainAssessment drain = DrainAssessment.ofAll(
                    state, fleet(), leaving.stream().map(ChunkRow::chunk).toList());
            final long movedBytes = Math.max(0, drain.startBytes() - drain.leftBytes());
            moves.add(move(
                    "Drain",
                    drain.leftBytes() == 0 && drain.startBytes() > 0 ? "none" : drain.time(),
                    movedBytes,
                    drain.leftBytes(),
                    drain.describeChunks(),
                    movedBytes + drain.leftBytes() == 0 ? "" : MoveText.progress(movedBytes, drain.leftBytes()),
                    drain.shortfall().orElse("")));
        }
        observation.safety().pools().stream()
                .filter(pool -> pool.poorlySpread() > 0)
                .map(PoolSafety::row)
                .forEach(row -> moves.add(move(
                        "Spread repair"
                                + (observation.safety().pools().size() > 1
                                        ? " of " + observation.tierLabel(row.pool(), row.tier())
                                        : ""),
                        "",
                        0,
                        0,
                        SurvivalText.progress(row),
                        SurvivalText.repair(row.repair()))));
        observation.moves().pools().stream()
                .filter(row -> row.state() != BalanceState.EVEN)
                .forEach(row -> moves.add(balance(row)));
        return moves;
    }

    private Map<String, @Nullable Object> rebuild() {
        final Recovery recovery = Recovery.of(state, withFleet());
        final Optional<RebuildBlocker> blocker = RebuildBlocker.of(observation);
        final Map<String, @Nullable Object> rebuild = move(
                "Rebuild",
                blocker.isPresent() ? "" : recovery.timeLeft(),
                0,
                0,
                "to rebuild: " + recovery.missingByRedundancy(),
                Text.count(observation.steering().repositions(), "reposition") + " running");
        rebuild.put("missing", recovery.known().segments());
        rebuild.put("blockedBy", blocker.map(each -> each.cause(observation)).orElse(null));
        rebuild.put("limits", recovery.pace().json());
        return rebuild;
    }

    private Map<String, @Nullable Object> balance(final BalanceRow row) {
        final long leftBytes = row.toMoveBytes() + row.underWayBytes();
        final boolean runs = row.state() == BalanceState.RUNNING;
        return move(
                "Balance"
                        + (observation.moves().pools().size() > 1
                                ? " of " + observation.tierLabel(row.pool(), row.tier())
                                : ""),
                runs ? MoveText.range(row.soonestMs(), row.latestMs()) : "",
                row.movedBytes(),
                leftBytes,
                MoveText.progress(row.movedBytes(), leftBytes),
                runs ? "" : MoveText.why(row));
    }

    private static Map<String, @Nullable Object> move(
            final String name,
            final String timeLeft,
            final long movedBytes,
            final long leftBytes,
            final String... words) {
        return Json.object(
                "name", name,
                "timeLeft", timeLeft,
                "movedBytes", movedBytes,
                "leftBytes", leftBytes,
                "words", Stream.of(words).filter(each -> !each.isEmpty()).toList());
    }

    /** Formats a chunk's state as {@code chunk list} does, such as {@code DISCONNECTED REMOVING}. */
    public static String stateOf(final ChunkRow chunk) {
        return Usage.state(chunk);
    }
}

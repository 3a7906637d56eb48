package io.stowage.tools.rebalance;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.blocking.internal.TargetRow;
import io.stowage.client.blocking.internal.UnlicensedChannel;
import io.stowage.codecs.BalanceState;
import io.stowage.common.status.BalancePage;
import io.stowage.common.status.HeadroomText;
import io.stowage.common.status.Lines;
import io.stowage.common.status.PoolAfterRemoval;
import io.stowage.common.text.Json;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MoveText;
import io.stowage.server.health.SettingText;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The output of {@code rebalance preview} for one tier of a pool: what would move, and the resulting fill. */
public final class BalancePreview {
    /** How many of the chunks that lose the most data are listed, and how many of those that gain the most. */
    private static final int LISTED = 5;

    /** The smallest extent size. Smaller amounts are rounding errors, and are not shown. */
    private static final long MIN_SHOWN_BYTES = 1 << 20;

    private final Fleet fleet;
    private final SettingText settings;
    private final BalanceRow row;
    private final List<TargetRow> targets;
    private final List<BoundDomain> bound;
    private final @Nullable HeadroomRow now;
    private final @Nullable HeadroomRow afterwards;
    private final boolean isUnprotected;

    private BalancePreview(
            final BlockingQueries state,
            final Fleet fleet,
            final BalanceRow row,
            final List<HeadroomRow> headroom,
            final List<LossRow> losses,
            final DataSafety safety) {
        this.fleet = fleet;
        settings = SettingText.of(state);
        this.row = row;
        targets = new MoveQueries(state)
                .targets(row.pool(), row.tier()).stream()
                        .sorted(Comparator.comparingLong(chunk -> chunk.targetBytes() - chunk.loadBytes()))
                        .toList();
        bound = BoundDomain.of(fleet, targets);
        now = headroom.stream()
                .filter(each -> each.pool() == row.pool() && each.tier() == row.tier())
                .findFirst()
                .orElse(null);
        final int widest = losses.stream()
                .filter(each -> each.pool() == row.pool() && each.tier() == row.tier())
                .mapToInt(LossRow::widest)
                .reduce(1, Math::max);
        final HeadroomRow balanced = row.state() == BalanceState.EVEN
                ? now
                : new PoolAfterRemoval(fleet, settings.settings().of(row.pool()), row.pool(), Set.of())
                        .headroom(
                                row.tier(),
                                widest,
                                targets.stream().collect(Collectors.toMap(TargetRow::chunk, TargetRow::targetBytes)));
        // Balancing does not spread extents over more failure domains, so today's limits on survivable failures still
        // apply afterwards.
        afterwards = balanced == null
                ? null
                : safety.pool(row.pool(), row.tier())
                        .map(pool -> pool.limit(balanced))
                        .orElse(balanced);
        isUnprotected = now != null && safety.isUnprotected(now);
    }

    public static Page of(final BlockingQueries state, final boolean listsAll) {
        final Fleet fleet = Fleet.of(state);
        final List<HeadroomRow> headroom = new CapacityQueries(UnlicensedChannel.around(state)).headroom();
        final List<LossRow> losses = new CapacityQueries(state).worstLosses();
        final DataSafety safety = DataSafety.of(state, headroom);
        final List<BalancePreview> pools = new MoveQueries(state)
                .balance().pools().stream()
                        .map(row -> new BalancePreview(state, fleet, row, headroom, losses, safety))
                        .toList();
        return Page.of(pools.stream().map(BalancePreview::json).toList(), style -> {
            final Lines lines = new Lines();
            pools.forEach(pool -> pool.addTo(lines, style, listsAll));
            return pools.isEmpty() ? "no pool has a chunk with capacity yet" : lines.text();
        });
    }

    private void addTo(final Lines lines, final OutputStyle style, final boolean listsAll) {
        final boolean isEven = row.state() == BalanceState.EVEN;
        BalancePage.addState(lines, fleet, settings, row);
        if (isEven) {
            lines.add(
                            "to move",
                            "nothing"
                                    + (row.toMoveBytes() == 0
                                            ? ""
                                            : "; " + Text.bytes(row.toMoveBytes())
                                                    + " exceed the targets, too little to start (BALANCE_START_PPM)"))
                    .add("fill", MoveText.fill(row.emptiestPpm(), row.fullestPpm()));
        } else {
            lines.add(
                            "to move",
                            Text.bytes(row.toMoveBytes())
                                    + ": the excess over the chunks' targets, which is the minimum needed to balance them"
                                    + (row.underWayBytes() == 0
                                            ? ""
                                            : "; " + Text.bytes(row.underWayBytes()) + " more are under way"))
                    .add(
                            "fill",
                            MoveText.fill(row.emptiestPpm(), row.fullestPpm()) + " now, "
                                    + MoveText.fill(row.emptiestAfterPpm(), row.fullestAfterPpm()) + " afterwards")
                    .add(
                            "time",
                            row.state() == BalanceState.NO_SLOTS
                                    ? "without end"
                                    : MoveText.range(row.soonestMs(), row.latestMs())
                                            + (row.latestMs() == 0 ? "" : " of running, at the current slots")
                                            + "; the busiest chunk copies " + Text.bytes(row.busiestBytes()));
        }
        lines.add("spread", bound.stream().map(BoundDomain::text).toList());
        if (now != null && afterwards != null && now.allocatedBytes() > 0) {
            final String before = HeadroomText.losable(now, false, isUnprotected);
            final String after = HeadroomText.losable(afterwards, false, isUnprotected);
            lines.add(
                    "rebuild",
                    before.equals(after)
                            ? List.of((isEven ? "" : "now and afterwards ") + after)
                            : List.of("now " + before, "afterwards " + after));
        }
        if (listsAll || !isEven) {
            addTable(lines, style, listsAll || targets.size() <= 2 * LISTED);
        }
    }

    private void addTable(final Lines lines, final OutputStyle style, final boolean listsAll) {
        final List<TargetRow> listed = listsAll
                ? targets
                : Stream.concat(targets.stream().limit(LISTED), targets.stream().skip(targets.size() - LISTED))
                        .toList();
        lines.gap()
                .verbatim(Table.of(
                        listed,
                        List.of(
                                Column.figure("CHUNK", TargetRow::chunk),
                                Column.<TargetRow>word("ADDRESS", chunk -> fleet.chunkName(chunk.chunk())),
                                Column.size("HOLDS", TargetRow::loadBytes).optional(2),
                                Column.share("FULL", TargetRow::loadBytes, TargetRow::capacityBytes),
                                Column.share("TARGET", TargetRow::targetBytes, TargetRow::capacityBytes),
                                Column.<TargetRow>figure("GIVES", chunk -> bytesOrDash(outBytes(chunk))),
                                Column.<TargetRow>figure("GAINS", chunk -> bytesOrDash(inBytes(chunk))),
                                Column.word("ROLE", TargetRow::role).optional(1)),
                        style));
        if (!listsAll) {
            lines.verbatim(Text.count(targets.size() - listed.size(), "chunk") + " between these; --all lists them");
        }
    }

    private Map<String, @Nullable Object> json() {
        final Map<String, @Nullable Object> json = BalancePage.json(fleet, settings, row);
        json.put("busiestBytes", row.busiestBytes());
        json.put(
                "bound",
                bound.stream()
                        .map(each -> Json.object(
                                "domain", each.domain(), "targetPpm", each.targetPpm(), "poolPpm", each.poolPpm()))
                        .toList());
        json.put("losable", losable(now));
        json.put("losableAfter", losable(afterwards));
        json.put(
                "chunks",
                targets.stream()
                        .map(chunk -> Json.object(
                                "chunk", chunk.chunk(),
                                "node", fleet.nodeOf(chunk.chunk()),
                                "role", chunk.role(),
                                "capacityBytes", chunk.capacityBytes(),
                                "loadBytes", chunk.loadBytes(),
                                "targetBytes", chunk.targetBytes(),
                                "outBytes", outBytes(chunk),
                                "inBytes", inBytes(chunk)))
                        .toList());
        return json;
    }

    private static @Nullable Map<String, @Nullable Object> losable(final @Nullable HeadroomRow headroomRow) {
        return headroomRow == null
                ? null
                : Json.with("chunks", headroomRow.losableChunks())
                        .with("nodes", headroomRow.losableNodes())
                        .with("racks", headroomRow.losableRacks())
                        .with("zones", headroomRow.losableZones());
    }

    private static long outBytes(final TargetRow chunk) {
        return Math.max(0, chunk.loadBytes() - chunk.targetBytes());
    }

    private static long inBytes(final TargetRow chunk) {
        return Math.max(0, chunk.targetBytes() - chunk.loadBytes());
    }

    private static String bytesOrDash(final long bytes) {
        return bytes < MIN_SHOWN_BYTES ? "-" : Text.bytes(bytes);
    }
}

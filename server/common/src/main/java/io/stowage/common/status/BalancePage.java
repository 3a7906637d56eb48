package io.stowage.common.status;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.BalanceStatus;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.client.blocking.internal.TargetRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import io.stowage.common.text.Json;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.server.health.Concern;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MoveText;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.SettingText;
import io.stowage.server.health.SurvivalText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the status page that shows the progress of data moves and what blocks them: rebalancing, spreading extents
 * over more failure domains, and draining chunks.
 */
public final class BalancePage {
    private static final long WHOLE_PPM = 1_000_000;

    private final BlockingQueries state;
    private final Fleet fleet;
    private final DataSafety safety;
    private final SettingText settings;
    private final Lines lines = new Lines();

    private BalancePage(final BlockingQueries state) {
        this.state = state;
        fleet = Fleet.of(state);
        safety = DataSafety.of(state);
        settings = SettingText.of(state);
    }

    /** The key by which refused moves are grouped: the source node, and the latest refusal of each of its chunks. */
    private record Refused(String node, ResultCode result, Reason reason, String text) {}

    public static Page of(final BlockingQueries state) {
        return new BalancePage(state).page();
    }

    public static String window(final BalanceStatus status) {
        final Window window = Window.of(status);
        return window.text()
                + (window.isAlways() ? "" : status.inWindow() ? "; open now" : "; closed now")
                + (status.paused() ? "; balance is paused" : "");
    }

    /**
     * Describes the bytes that rebalancing has moved and has yet to move, with the estimated time left if it is
     * running.
     */
    static String progress(final BalanceRow row) {
        return MoveText.progress(row.movedBytes(), row.toMoveBytes() + row.underWayBytes())
                + (row.state() == BalanceState.RUNNING
                        ? "; time left: " + MoveText.range(row.soonestMs(), row.latestMs())
                        : "");
    }

    /** Adds the opening lines for one tier of a pool: its name, balance state and hint. */
    public static void addState(
            final Lines lines, final Fleet fleet, final SettingText settings, final BalanceRow row) {
        lines.gap()
                .add("pool", fleet.poolName(row.pool()) + ", " + row.tier() + " tier")
                .add("state", row.state() + ": " + MoveText.why(row))
                .add("remedy", MoveText.remedy(row.state(), row.pool(), settings));
    }

    public static Map<String, @Nullable Object> json(
            final Fleet fleet, final SettingText settings, final BalanceRow row) {
        return Json.object(
                "pool", row.pool(),
                "name", fleet.poolName(row.pool()),
                "tier", row.tier(),
                "state", row.state(),
                "why", MoveText.why(row),
                "hint", MoveText.remedy(row.state(), row.pool(), settings),
                "toMoveBytes", row.toMoveBytes(),
                "underWayBytes", row.underWayBytes(),
                "movedBytes", row.movedBytes(),
                "runningMs", row.runningMs(),
                "idleMs", row.idleMs(),
                "soonestMs", row.soonestMs(),
                "latestMs", row.latestMs(),
                "emptiestPpm", row.emptiestPpm(),
                "fullestPpm", row.fullestPpm(),
                "emptiestAfterPpm", row.emptiestAfterPpm(),
                "fullestAfterPpm", row.fullestAfterPpm(),
                "offPpm", row.offPpm());
    }

    private Page page() {
        final BalanceStatus status = new MoveQueries(state).balance();
        final List<Map<String, @Nullable Object>> pools = new ArrayList<>();
        for (final BalanceRow row : status.pools()) {
            pools.add(addPool(row));
        }
        if (pools.isEmpty()) {
            lines.add("pool", "none has a chunk with capacity yet");
        }
        final List<Integer> leaving = fleet.chunks().stream()
                .filter(chunk -> chunk.adminState() == AdminState.REMOVING)
                .map(ChunkRow::chunk)
                .toList();
        final DrainAssessment drains = DrainAssessment.of(state, fleet, leaving);
        final DrainBlockers blockers = new DrainBlockers(state, leaving);
        if (!leaving.isEmpty()) {
            drains.addTo(lines);
            blockers.addTo(lines);
        }
        final List<Concern> bystanders = MoveText.nonMovers(new MoveQueries(state).movers());
        lines.gap()
                .add("not moved", bystanders.stream().map(Concern::text).toList())
                .add("window", window(status))
                .add("modes", modes(status));
        return Page.of(
                Json.object(
                        "plan", status.plan(),
                        "paused", status.paused(),
                        "window", Window.of(status).json(),
                        "inWindow", status.inWindow(),
                        "migrate", status.migrate(),
                        "sink", status.drain(),
                        "elevate", status.elevate(),
                        "performanceLoadPpm", status.performanceLoadPpm(),
                        "pools", pools,
                        "drains", drains.json(),
                        "blockers", blockers.blockersJson(),
                        "notMoved", bystanders),
                lines.text());
    }

    private Map<String, @Nullable Object> addPool(final BalanceRow row) {
        final boolean isEven = row.state() == BalanceState.EVEN;
        final List<TargetRow> targets =
                isEven && row.leftOutChunks() == 0 ? List.of() : new MoveQueries(state).targets(row.pool(), row.tier());
        final List<Integer> leftOut = targets.stream()
                .filter(chunk -> chunk.role() == BalanceRole.LEFT_OUT && chunk.capacityBytes() > 0)
                .map(TargetRow::chunk)
                .toList();
        final List<Map.Entry<Refused, Long>> refused = refused(isEven ? List.of() : targets);
        addState(lines, fleet, settings, row);
        lines.add(
                "fill",
                MoveText.fill(row.emptiestPpm(), row.fullestPpm())
                        + (isEven
                                ? ""
                                : " now, " + MoveText.fill(row.emptiestAfterPpm(), row.fullestAfterPpm())
                                        + " afterwards")
                        + (row.boundChunks() == 0
                                ? ""
                                : "; spread holds " + Text.count(row.boundChunks(), "chunk")
                                        + " at another fill ('stowage rebalance preview')"));
        if (!isEven) {
            lines.add(
                    "progress",
                    row.runningMs() == 0 && row.state() != BalanceState.RUNNING
                            ? Text.bytes(row.toMoveBytes()) + " to move"
                            : progress(row));
        }
        lines.add(
                        "refused",
                        refused.stream()
                                .map(each -> Text.count(each.getValue(), "move") + " off "
                                        + each.getKey().node() + ": "
                                        + each.getKey().text())
                                .toList())
                .add(
                        "left out",
                        Lines.abbreviate(leftOut.stream().map(fleet::chunkName).toList()));
        final Optional<PoolSafety> spread = safety.pool(row.pool(), row.tier());
        spread.ifPresent(this::addSpread);
        final Map<String, @Nullable Object> json = json(fleet, settings, row);
        json.put("spread", spread.map(SafetyJson::pool).orElse(null));
        json.put("leftOut", leftOut);
        json.put(
                "refused",
                refused.stream()
                        .map(each -> Json.object(
                                "node", each.getKey().node(),
                                "result", each.getKey().result(),
                                "reason", each.getKey().reason(),
                                "moves", each.getValue()))
                        .toList());
        return json;
    }

    private void addSpread(final PoolSafety pool) {
        final SpreadRow row = pool.row();
        final List<String> words = new ArrayList<>();
        if (pool.poorlySpread() > 0) {
            words.add(SurvivalText.repair(row.repair()) + ": " + SurvivalText.progress(row));
            words.add(SurvivalText.remedy(row, settings));
        } else if (row.known() && !pool.isEmpty()) {
            words.add("no repair is due"
                    + (row.movesDone() == 0 ? "" : "; the last one took " + Text.count(row.movesDone(), "move")));
        }
        if (!row.known()) {
            words.add("not known" + (pool.extents() == 0 ? "" : " for all extents") + ": " + pool.whyUnknown());
        }
        lines.add("spread", words);
    }

    /** Counts the refused moves by node and reason, most frequent first. */
    private List<Map.Entry<Refused, Long>> refused(final List<TargetRow> targets) {
        final Map<Refused, Long> moves = new LinkedHashMap<>();
        for (final TargetRow chunk : targets) {
            if (chunk.refusals() > 0) {
                moves.merge(
                        new Refused(
                                fleet.nodeName(fleet.nodeOf(chunk.chunk())),
                                chunk.refusedResult(),
                                chunk.refusedReason(),
                                MoveText.refusal(chunk)),
                        (long) chunk.refusals(),
                        Long::sum);
            }
        }
        return moves.entrySet().stream()
                .sorted(Map.Entry.<Refused, Long>comparingByValue().reversed())
                .toList();
    }

    private static List<String> modes(final BalanceStatus status) {
        final String migrate = "migrate " + status.migrate() + ": "
                + switch (status.migrate()) {
                    case LOW, MEDIUM -> "locality and spread first, then balance";
                    case HIGH -> "spread first, then balance";
                    case VERY_HIGH -> "balance first";
                    default -> "no mode is set yet";
                };
        return status.pools().stream().noneMatch(row -> row.tier() == Tier.PERFORMANCE)
                ? List.of(migrate)
                : List.of(
                        migrate,
                        "sink " + status.drain() + ", elevate " + (status.elevate() ? "on" : "off")
                                + ": the PERFORMANCE tier is " + Text.percent(status.performanceLoadPpm(), WHOLE_PPM)
                                + " full");
    }
}

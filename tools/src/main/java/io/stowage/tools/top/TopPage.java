package io.stowage.tools.top;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.NodeRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import io.stowage.common.status.HeadroomText;
import io.stowage.common.status.HealthText;
import io.stowage.common.status.Recovery;
import io.stowage.common.status.SafetyJson;
import io.stowage.common.status.StatusPage;
import io.stowage.common.status.Usage;
import io.stowage.common.text.DisplayWidth;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Text;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Fill;
import io.stowage.server.health.Level;
import io.stowage.server.health.Observation;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.Problem;
import io.stowage.server.health.SurvivalText;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One screen of {@code stowage top}.
 *
 * @param observation the full cluster state, which may be several seconds old.
 * @param rates the activity since the previous screen.
 * @param status the current cluster status.
 * @param recovery the rebuild progress, queried together with {@code observation}.
 */
public record TopPage(Observation observation, Rates rates, ClusterStatus status, Recovery recovery) {
    private static final int BAR_WIDTH = 16;
    private static final int FINDINGS = 4;
    private static final int LISTED = 20;

    /** The lines taken by the two tables' headings and the blank lines before them. */
    private static final int AROUND_TABLES = 4;

    private static final int MIN_ROWS = 2;

    /** A node with the total usage and severity score of its chunks. */
    private record Host(NodeRow node, Usage usage, int severity) {}

    Map<String, @Nullable Object> json() {
        final Map<String, @Nullable Object> json = Diagnosis.of(observation).page();
        json.put("time", status.timeMs());
        json.put("commandsPerSecond", rates.commands());
        json.put("logBytesPerSecond", rates.logBytes());
        json.put("allocatedPerSecond", rates.allocated());
        json.put("missing", recovery.known().segments());
        json.put("fill", fill().json());
        json.putAll(SafetyJson.of(observation.safety()));
        json.put("repositions", observation.steering().repositions());
        json.put(
                "worstNodes",
                hosts().stream().limit(LISTED).map(host -> host.node().node()).toList());
        json.put(
                "worstChunks",
                chunks().stream().limit(LISTED).map(ChunkRow::chunk).toList());
        return json;
    }

    /** Formats the page, shortening the tables to fit {@code height} lines. */
    public String text(final OutputStyle style, final int height) {
        final List<String> lines = new ArrayList<>(head(style));
        final List<Problem> problems = Diagnosis.of(observation).problems();
        problems.stream()
                .limit(FINDINGS)
                .forEach(problem ->
                        lines.add(truncate("          " + problem.cause().text(), style)));
        if (problems.size() > FINDINGS) {
            lines.add("          and " + (problems.size() - FINDINGS) + " more: stowage health");
        }
        observation.safety().pools().stream()
                .filter(pool -> !pool.isEmpty())
                .min(PoolSafety.WORST_FIRST)
                .ifPresent(pool -> addSafety(lines, pool, style));
        // Leave the last line for the cursor.
        final int rows = Math.max(2 * MIN_ROWS, height - 1 - lines.size() - AROUND_TABLES);
        final int hostRows = Math.max(MIN_ROWS, Math.min(rows / 3, hosts().size()));
        lines.add("");
        lines.add(table(hosts(), hostRows, hostColumns(), style));
        lines.add("");
        lines.add(table(chunks(), rows - hostRows, chunkColumns(), style));
        return String.join("\n", lines);
    }

    private List<String> head(final OutputStyle style) {
        final Level level = Diagnosis.of(observation).level();
        final Fill fill = fill();
        return List.of(
                "health    " + HealthText.of(level, style.hasColour()) + "   "
                        + Instant.ofEpochMilli(status.timeMs()).truncatedTo(ChronoUnit.SECONDS),
                truncate(
                        "chunks    " + Text.count(status.chunks()) + ": " + Text.count(status.eligible())
                                + " in service, " + Text.count(status.disconnected()) + " unresponsive, "
                                + Text.count(status.lost()) + " lost, " + Text.count(status.isolated()) + " isolated",
                        style),
                truncate(
                        "on        " + Text.count(status.nodes(), "node") + ", " + Text.count(status.racks(), "rack")
                                + ", " + Text.count(status.zones(), "zone") + "; "
                                + Text.count(status.ems(), "extent manager"),
                        style),
                truncate(
                        "space     " + Text.bar(fill.usedBytes(), fill.usableBytes(), BAR_WIDTH) + ' ' + fill.usable()
                                + ", " + (rates.allocated() < 0 ? "" : "+") + Text.bytes(rates.allocated()) + "/s",
                        style),
                truncate("          " + fill.raw(), style),
                truncate(
                        "load      " + Text.count(rates.commands()) + " commands/s, " + Text.bytes(rates.logBytes())
                                + "/s of log",
                        style),
                truncate("recovery  " + recovery.brief(), style));
    }

    /**
     * Adds two lines for a pool: which failures its data survives, and which its free space could rebuild. The screen
     * has space only for the least protected pool.
     */
    private void addSafety(final List<String> lines, final PoolSafety pool, final OutputStyle style) {
        final Tier tier = pool.row().tier();
        final String label =
                StatusPage.label(pool.name(), tier, observation.safety().pools().size());
        lines.add(truncate("survives  " + label + SurvivalText.statement(pool), style));
        observation.headroom().stream()
                .filter(row -> row.pool() == pool.row().pool() && row.tier() == tier)
                .forEach(row -> lines.add(truncate(
                        "rebuild   " + label
                                + HeadroomText.rebuild(row, observation).getFirst(),
                        style)));
    }

    /** Returns the total fill of all pools and both tiers. */
    private Fill fill() {
        return Fill.of(observation.headroom(), observation.fleet(), row -> true);
    }

    /** Truncates a line to the screen width, because wrapping would push other lines off the screen. */
    private static String truncate(final String line, final OutputStyle style) {
        return DisplayWidth.of(line) <= style.width()
                ? line
                : line.substring(0, DisplayWidth.fitting(line, style.width() - 3)) + "...";
    }

    private static <T> String table(
            final List<T> all, final int rows, final List<Column<T>> columns, final OutputStyle style) {
        final String table = Table.of(all.subList(0, Math.min(rows, all.size())), columns, style);
        final int note = table.lastIndexOf("\nnot shown: ");
        return note < 0 ? table : table.substring(0, note);
    }

    private List<Host> hosts() {
        final Map<Integer, Usage> usage = Usage.by(observation.fleet().chunks(), ChunkRow::node);
        final Map<Integer, Integer> severity = observation.fleet().chunks().stream()
                .collect(Collectors.groupingBy(ChunkRow::node, Collectors.summingInt(TopPage::severity)));
        return observation.fleet().nodes().stream()
                .map(node -> new Host(
                        node, usage.getOrDefault(node.node(), Usage.NONE), severity.getOrDefault(node.node(), 0)))
                .sorted(Comparator.comparingInt(Host::severity)
                        .thenComparingDouble(host -> full(
                                host.usage().capacityAllocated(), host.usage().capacityBytes()))
                        .reversed())
                .toList();
    }

    private List<ChunkRow> chunks() {
        return observation.fleet().chunks().stream()
                .sorted(Comparator.comparingInt(TopPage::severity)
                        .thenComparingDouble(chunk -> full(chunk.capacityAllocated(), chunk.capacityBytes()))
                        .reversed())
                .toList();
    }

    /** Returns a chunk's severity score for sorting: 0 if it is healthy and in service, and higher for worse states. */
    private static int severity(final ChunkRow chunk) {
        final int byHealth =
                chunk.health() == Health.HEALTHY ? 0 : 10 + chunk.health().value();
        return byHealth
                + (chunk.isolation() == Isolation.SUBHEALTH ? 3 : 0)
                + (chunk.adminState() == AdminState.IN_USE ? 0 : 2)
                + (chunk.isolation() == Isolation.MAINTENANCE ? 1 : 0);
    }

    private static double full(final long allocated, final long capacity) {
        return capacity <= 0 ? 0 : (double) allocated / capacity;
    }

    private static List<Column<Host>> hostColumns() {
        return List.of(
                Column.word(
                        "NODE",
                        host -> host.node().name().isEmpty()
                                ? host.node().dataIp()
                                : host.node().name()),
                Column.<Host>word(
                                "RACK",
                                host -> host.node().zone() + '/' + host.node().rack())
                        .optional(1),
                Column.count("CHUNKS", host -> host.usage().chunks()),
                Column.word("STATE", host -> host.usage().state()),
                Column.<Host>size("ALLOCATED", host -> host.usage().capacityAllocated())
                        .optional(2),
                Column.share(
                        "FULL",
                        host -> host.usage().capacityAllocated(),
                        host -> host.usage().capacityBytes()));
    }

    private List<Column<ChunkRow>> chunkColumns() {
        return List.of(
                Column.figure("CHUNK", ChunkRow::chunk),
                Column.word("ADDRESS", observation.fleet()::name),
                Column.word("STATE", Usage::state),
                Column.ago("HEARD", ChunkRow::lastKeepAliveMs, status.timeMs()).optional(1),
                Column.size("ALLOCATED", ChunkRow::capacityAllocated).optional(2),
                Column.share("FULL", ChunkRow::capacityAllocated, ChunkRow::capacityBytes));
    }
}

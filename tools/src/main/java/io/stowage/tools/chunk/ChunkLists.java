package io.stowage.tools.chunk;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.IoLoad;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.PeerRow;
import io.stowage.client.blocking.internal.SilentChunk;
import io.stowage.codecs.Health;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.status.Rows;
import io.stowage.common.status.Usage;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.ListOptions;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.connect.IdOrName;
import io.stowage.tools.connect.ListCommand;
import io.stowage.tools.connect.LiveTableCommand;
import io.stowage.tools.connect.TableCommand;
import io.stowage.tools.load.LoadText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The read-only subcommands of {@code stowage chunk}. */
public final class ChunkLists {
    private static final String NONE =
            "no chunks yet; start 'stowage agent' on the storage nodes, or 'stowage up' here";

    private ChunkLists() {}

    public static Listing<ChunkRow> listing(
            final List<ChunkRow> rows, final Fleet fleet, final ChunkLoads loads, final BlockingQueries operator) {
        final long nowMs = operator.status().timeMs();
        final Map<Integer, SilentChunk> unresponsive = rows.stream()
                        .anyMatch(row -> row.health() == Health.DISCONNECTED)
                ? new FleetQueries(operator)
                        .silentChunks().stream().collect(Collectors.toMap(SilentChunk::chunk, Function.identity()))
                : Map.of();
        final List<Column<ChunkRow>> columns = new ArrayList<>(List.of(
                Column.figure("CHUNK", ChunkRow::chunk),
                LocationColumns.node(fleet, ChunkRow::node),
                Column.<ChunkRow>word("ADDRESS", row -> Text.address(row.ip(), row.port()))
                        .optional(2),
                LocationColumns.pool(fleet, ChunkRow::pool).optional(1),
                Column.word("STATE", Usage::state),
                Column.ago("HEARD", ChunkRow::lastKeepAliveMs, nowMs).optional(3),
                Column.size("CAPACITY", ChunkRow::capacityBytes),
                Column.size("ALLOCATED", ChunkRow::capacityAllocated),
                Column.share("FULL", ChunkRow::capacityAllocated, ChunkRow::capacityBytes),
                Column.difference("VS MEAN", loads::fromMeanPpm).optional(1),
                Column.count("SEGMENTS", loads::segments).optional(1)));
        if (rows.stream().anyMatch(row -> row.performanceBytes() > 0)) {
            columns.add(Column.size("PERFORMANCE", ChunkRow::performanceBytes).optional(4));
            columns.add(Column.size("PERFORMANCE ALLOCATED", ChunkRow::performanceAllocated)
                    .optional(5));
        }
        if (!unresponsive.isEmpty()) {
            columns.add(Column.word("TAKEN FOR LOST", row -> lost(unresponsive.get(row.chunk()), nowMs)));
        }
        columns.addAll(LocationColumns.domains(fleet, ChunkRow::node));
        // The server lists chunks in the order in which they registered, which need not be that of their IDs.
        final List<ChunkRow> byId =
                rows.stream().sorted(Comparator.comparingInt(ChunkRow::chunk)).toList();
        return new Listing<>(byId, row -> json(row, unresponsive.get(row.chunk()), fleet, loads), columns, NONE);
    }

    private static Map<String, @Nullable Object> json(
            final ChunkRow row, final @Nullable SilentChunk unresponsive, final Fleet fleet, final ChunkLoads loads) {
        final Map<String, @Nullable Object> json = Rows.chunk(row, unresponsive);
        json.put("nodeName", fleet.nodeName(row.node()));
        json.put("poolName", fleet.poolName(row.pool()));
        json.put("segments", loads.segments(row));
        loads.fromMeanPpm(row).ifPresent(ppm -> json.put("fromMeanPpm", ppm));
        return json;
    }

    /**
     * Describes when an unresponsive chunk will be declared lost, and what delays that. Returns an empty string for
     * other chunks.
     */
    private static String lost(final @Nullable SilentChunk unresponsive, final long nowMs) {
        if (unresponsive == null) {
            return "";
        }
        final String when =
                unresponsive.lostAtMs() == 0 ? "when declared" : "in " + Text.duration(unresponsive.lostAtMs() - nowMs);
        return switch (unresponsive.hold()) {
            case MASS_FAILURE -> when + ", many are unresponsive";
            case MAINTENANCE -> when + ", in maintenance";
            default -> when;
        };
    }

    private static Listing<SpaceRow> space(final List<SpaceRow> rows, final Fleet fleet) {
        final List<Column<SpaceRow>> columns = new ArrayList<>(List.of(
                Column.figure("CHUNK", SpaceRow::chunk),
                LocationColumns.<SpaceRow>node(fleet, row -> fleet.nodeOf(row.chunk()))
                        .optional(5),
                LocationColumns.<SpaceRow>pool(fleet, row -> fleet.poolOf(row.chunk()))
                        .optional(6),
                Column.word("TIER", SpaceRow::tier),
                Column.size("CAPACITY", SpaceRow::capacity),
                Column.size("ALLOCATED", SpaceRow::allocated),
                Column.size("FREE", SpaceRow::free),
                Column.share("FULL", SpaceRow::allocated, SpaceRow::capacity).optional(4),
                Column.size("THICK", SpaceRow::thick).optional(1),
                Column.size("THICK PENDING", SpaceRow::thickPending).optional(2),
                Column.size("THICK RX", SpaceRow::thickRx).optional(3),
                Column.size("THIN USED", SpaceRow::thinUsed).optional(1),
                Column.<SpaceRow>size("THIN NEW", row -> row.thinNewFresh() + row.thinNewAging())
                        .optional(2),
                Column.size("THIN PENDING", SpaceRow::thinPending).optional(2),
                Column.size("THIN RX", SpaceRow::thinRx).optional(3),
                Column.size("THIN NOMINAL", SpaceRow::thinNominal).optional(3)));
        if (rows.stream().anyMatch(row -> row.prefetched() > 0)) {
            columns.add(Column.size("PREFETCHED", SpaceRow::prefetched).optional(2));
        }
        columns.addAll(LocationColumns.domains(fleet, row -> fleet.nodeOf(row.chunk())));
        return new Listing<>(rows, Rows::space, columns, "no space known yet: no chunk has sent a keepalive");
    }

    /** Lists all chunks, with a total. */
    @Command(
            name = "list",
            description =
                    "List all chunks with their segments, their deviation from the pool's mean usage, and a total.")
    static final class ListChunks extends ListCommand {
        @Mixin
        private ListOptions chosen = new ListOptions();

        @Override
        protected Page page(final BlockingQueries operator) {
            final Fleet fleet = Fleet.of(operator);
            final ChunkLoads loads = new ChunkLoads(fleet.chunks(), operator.space());
            final Listing<ChunkRow> shown = chosen.apply(listing(fleet.chunks(), fleet, loads, operator));
            return shown.rows().isEmpty()
                    ? shown
                    : Page.of(shown.json(), style -> shown.text(style) + "\ntotal: " + loads.total(shown.rows()));
        }
    }

    /** Shows the space of each chunk and tier, broken down by accounting category. */
    @Command(name = "space", description = "Show the space breakdown of all chunks, or of one.")
    static final class Space extends TableCommand {
        @Parameters(arity = "0..1", paramLabel = "CHUNK", description = "Chunk: its id, or HOST:PORT; all if left out.")
        private IdOrName chunk = IdOrName.NONE;

        @Override
        protected Listing<?> listing(final BlockingQueries operator) {
            return space(operator.space(chunk.chunk(operator)), Fleet.of(operator));
        }
    }

    /** Shows one chunk's state, space, load and disk health, and the cost of removing it. */
    @Command(name = "show", description = "Show one chunk: state, space breakdown, and the cost of removing it.")
    static final class Show extends ListCommand {
        @Parameters(paramLabel = "CHUNK", description = "Chunk: its id, or HOST:PORT.")
        private IdOrName named = IdOrName.NONE;

        @Override
        protected Page page(final BlockingQueries operator) {
            final Fleet fleet = Fleet.of(operator);
            final int chunk = named.chunk(operator);
            final ChunkRow found = FleetSearch.chunk(fleet, chunk);
            final List<SpaceRow> spaceRows = operator.space(chunk);
            final RemovalCost removal = RemovalCost.of(chunk, fleet.chunks(), spaceRows);
            final ChunkLoads loads = new ChunkLoads(fleet.chunks(), spaceRows);
            final Map<String, @Nullable Object> json = json(found, null, fleet, loads);
            json.put("space", spaceRows.stream().map(Rows::space).toList());
            json.put("removal", removal.json());
            final DiskLines health = DiskLines.of(operator, fleet, each -> each == chunk);
            json.put("diskHealth", health.json());
            final IoLoad load = operator.load().byChunk().getOrDefault(chunk, IoLoad.NONE);
            json.put("load", LoadText.json(load));
            final Listing<ChunkRow> state = listing(List.of(found), fleet, loads, operator);
            return Page.of(
                    json,
                    style ->
                            state.text(style) + "\n\n" + space(spaceRows, fleet).text(style) + "\n\nLoad: "
                                    + LoadText.line(load) + "\nRemoval: " + removal.text() + health.text());
        }
    }

    /** Lists the peers that a chunk's node probes, with the state of each network path. The request is logged. */
    @Command(name = "peers", description = "Show the nodes that a chunk's node probes, and which paths are degraded.")
    static final class Peers extends LiveTableCommand {
        @Parameters(paramLabel = "CHUNK", description = "Chunk: its id, or HOST:PORT.")
        private IdOrName named = IdOrName.NONE;

        @Override
        protected Listing<?> listing(final BlockingOperator operator) {
            return new Listing<>(
                    new FleetQueries(operator).peers(named.chunk(operator)),
                    Rows::peer,
                    List.of(
                            Column.figure("CHUNK", PeerRow::chunk),
                            Column.word("ADDRESS", row -> Text.address(row.ip(), row.port())),
                            Column.word("PATH", Peers::path)),
                    "no peers to probe yet: 'stowage agent' runs on no other node, or has just started");
        }

        private static String path(final PeerRow row) {
            if (row.isComplained() && row.complains()) {
                return "degraded both ways";
            }
            if (row.isComplained()) {
                return "degraded from here";
            }
            return row.complains() ? "degraded from there" : "good";
        }
    }
}

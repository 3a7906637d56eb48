package io.stowage.tools.transfer;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.wire.ReportChecksum;
import io.stowage.common.journal.CommandSchema;
import io.stowage.common.text.Json;
import io.stowage.common.text.ToolException;
import io.stowage.engine.Engine;
import io.stowage.server.history.JournalHistory;
import io.stowage.server.history.PointInLog;
import io.stowage.server.history.Replay;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.journal.source.JournalSource;
import io.stowage.tools.journal.source.PointConverter;
import io.stowage.tools.journal.source.StateListing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code stowage export}: prints settings, topology and space usage as JSON commands, one per line, from which
 * {@code stowage import} can create a data directory.
 */
@Command(
        name = "export",
        description = {
            "Export settings, pools, nodes, chunks with their ids, and each extent manager's usage as JSON lines.",
            "The server may be running. 'stowage import' creates a data directory from this format."
        })
public final class Export implements Runnable {
    private static final String DEFAULT_POOL = "default";
    private static final int LAST_PORT = 65_534;

    /** An import limits the length of a line, so a larger report is written in fragments. */
    private static final int MAX_ROWS_IN_ONE_LINE = 16_384;

    private static final int ROWS_PER_FRAGMENT = 256;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private JournalSource source = new JournalSource();

    @Option(
            names = "--at",
            paramLabel = "TIME|POSITION",
            converter = PointConverter.class,
            description = "Export the state at a past moment, as in " + PointConverter.EXAMPLES + '.')
    private @Nullable PointInLog point;

    public Export() {}

    @Override
    public void run() {
        final Terminal terminal = Invocation.of(spec).terminal();
        final JournalHistory history = source.history();
        try (Replay state = point == null ? history.stateUpTo(PointInLog.END) : history.stateAt(point)) {
            if (!state.engine().isStarted()) {
                throw new ToolException(
                        history.directory() + " holds no state " + (point == null ? "yet" : "at that point"));
            }
            write(state.engine(), terminal);
        }
    }

    private static void write(final Engine engine, final Terminal terminal) {
        final StateListing listing = new StateListing(new CommandSchema());
        terminal.line(ExportVersion.CURRENT.line());
        for (final Map<String, String> setting :
                listing.rows(engine, StateListing.Kind.SETTING).values()) {
            if (Boolean.parseBoolean(of(setting, "changed"))) {
                final long value = Long.parseLong(of(setting, "value"));
                printCommand(terminal, "setConfig", "key", of(setting, "key"), "value", value);
            }
        }
        final Map<String, Map<String, String>> pools = listing.rows(engine, StateListing.Kind.POOL);
        pools.values().stream()
                .map(pool -> of(pool, "name"))
                .filter(name -> !name.equals(DEFAULT_POOL))
                .forEach(name -> printCommand(terminal, "createPool", "name", name));
        // Pools are given by name, because an import gives them new IDs.
        for (final Map<String, String> own :
                listing.rows(engine, StateListing.Kind.OVERRIDE).values()) {
            final long value = Long.parseLong(of(own, "value"));
            printCommand(terminal, "setPoolConfig", "pool", of(own, "name"), "key", of(own, "key"), "value", value);
        }
        for (final Map<String, String> node :
                listing.rows(engine, StateListing.Kind.NODE).values()) {
            printCommand(
                    terminal,
                    "registerNode",
                    "dataIp",
                    of(node, "dataIp"),
                    "name",
                    of(node, "name"),
                    "zone",
                    of(node, "zone"),
                    "rack",
                    of(node, "rack"),
                    "brick",
                    of(node, "brick"));
        }
        final Collection<Map<String, String>> chunks =
                listing.rows(engine, StateListing.Kind.CHUNK).values();
        final Set<String> addresses = new HashSet<>();
        chunks.forEach(chunk -> addresses.add(of(chunk, "ip") + ' ' + of(chunk, "port")));
        for (final Map<String, String> chunk : chunks) {
            printCommand(
                    terminal,
                    "registerChunk",
                    "chunk",
                    Long.parseLong(of(chunk, "chunk")),
                    "ip",
                    of(chunk, "ip"),
                    "port",
                    port(chunk, addresses),
                    "pool",
                    of(pools.getOrDefault(of(chunk, "pool"), Map.of("name", DEFAULT_POOL)), "name"));
        }
        final Map<Integer, List<Holding>> holdings = new TreeMap<>();
        engine.visitHoldings((em, chunk, spaceClass, segments, bytes, rxSegments, rxBytes) -> holdings.computeIfAbsent(
                        em, none -> new ArrayList<>())
                .add(new Holding(chunk, spaceClass, segments, bytes, rxSegments, rxBytes)));
        for (final Map<String, String> em :
                listing.rows(engine, StateListing.Kind.EM).values()) {
            final long id = Long.parseLong(of(em, "em"));
            printCommand(terminal, "connectEm", "em", id, "incarnation", Long.parseLong(of(em, "incarnation")));
            printReport(
                    terminal,
                    id,
                    Math.max(1, Long.parseLong(of(em, "lastVersion"))),
                    holdings.getOrDefault((int) id, List.of()));
        }
        engine.access()
                .visitRevocations(
                        (kind, subject) -> printCommand(terminal, "revoke", "kind", kind.name(), "subject", subject));
    }

    private record Holding(int chunk, int spaceClass, long segments, long bytes, long rxSegments, long rxBytes) {
        Json.Fields json() {
            return Json.with("chunk", Integer.toUnsignedLong(chunk))
                    .with("tier", SpaceClass.tier(spaceClass).name())
                    .with("provision", SpaceClass.provision(spaceClass).name())
                    .with("priority", SpaceClass.priority(spaceClass).name())
                    .with("segments", segments)
                    .with("bytes", bytes)
                    .with("rxSegments", rxSegments)
                    .with("rxBytes", rxBytes);
        }

        long checksum() {
            return ReportChecksum.ofRow(chunk, spaceClass, segments, bytes, rxSegments, rxBytes);
        }
    }

    private static void printReport(
            final Terminal terminal, final long em, final long version, final List<Holding> holdings) {
        final List<Json.Fields> rows = holdings.stream().map(Holding::json).toList();
        if (rows.size() <= MAX_ROWS_IN_ONE_LINE) {
            printCommand(terminal, "reportSpace", "em", em, "version", version, "rows", rows);
            return;
        }
        printCommand(terminal, "reportSpaceBegin", "em", em, "version", version);
        rows.stream()
                .gather(Gatherers.windowFixed(ROWS_PER_FRAGMENT))
                .forEach(part -> printCommand(terminal, "reportSpaceRows", "em", em, "version", version, "rows", part));
        final long checksum = holdings.stream().mapToLong(Holding::checksum).sum();
        printCommand(
                terminal,
                "reportSpaceEnd",
                "em",
                em,
                "version",
                version,
                "rowCount",
                rows.size(),
                "checksum",
                checksum);
    }

    /**
     * Returns the chunk's port, or an unused high port if it has none because another chunk took over its address.
     * Registration requires a port.
     */
    private static int port(final Map<String, String> chunk, final Set<String> addresses) {
        final int own = Integer.parseInt(of(chunk, "port"));
        if (own != 0) {
            return own;
        }
        int port = LAST_PORT;
        while (!addresses.add(of(chunk, "ip") + ' ' + port)) {
            port--;
        }
        return port;
    }

    private static String of(final Map<String, String> row, final String field) {
        return row.getOrDefault(field, "");
    }

    private static void printCommand(final Terminal terminal, final String command, final @Nullable Object... fields) {
        final Map<String, @Nullable Object> line = Json.object("command", command);
        Json.object(fields).forEach((name, value) -> {
            if (!"".equals(value)) {
                line.put(name, value);
            }
        });
        terminal.line(Json.line(line));
    }
}

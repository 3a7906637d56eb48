package io.stowage.tools.transfer;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.PoolRow;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.HostPort;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.text.Json;
import io.stowage.common.text.SavedText;
import io.stowage.common.text.ToolException;
import io.stowage.scenario.BoundedLineReader;
import io.stowage.scenario.ScenarioException;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.scenario.ScenarioTarget;
import io.stowage.scenario.ServerTarget;
import io.stowage.server.config.Key;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.NewDirectory;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code stowage import}: creates a data directory from JSON lines that describe a state, for example to migrate from
 * another system.
 */
@Command(
        name = "import",
        description = {
            "Create a data directory from a list of pools, nodes, chunks with their ids, and each extent manager's usage.",
            "FILE contains JSON lines, as written by 'stowage export' and described in docs/reference/commands.md."
        },
        footer = {
            "",
            "After: stowage serve --dir DIR, or stowage cluster adopt --from DIR for the members of a cluster."
        })
public final class Import implements Runnable {
    private static final JsonMapper JSON = new JsonMapper();
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private DataDirectory directory = new DataDirectory();

    @Parameters(paramLabel = "FILE", description = "File of JSON lines.")
    private Path file = Path.of("");

    @Option(
            names = "--cluster",
            paramLabel = "UUID",
            description = "Cluster UUID. Default: from the configuration, else a new one.")
    private @Nullable UUID clusterId;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    public Import() {}

    @Override
    public void run() {
        try {
            importFile();
        } catch (final ScenarioException e) {
            throw new ToolException(file + ": " + e.getMessage(), e);
        }
    }

    private void importFile() {
        requireLines();
        final Path path = directory.create();
        if (HostDirectory.hasServerState(path) || HostDirectory.hasClusterState(path)) {
            throw new ToolException(path + " holds a state already; choose an empty directory with --dir");
        }
        final Settings settings = Settings.load(
                directory.configurationFile(path), Invocation.of(spec).overrides());
        final int[] ems = ems();
        // Use a work directory, so that an invalid line leaves no partial state behind.
        final Path work = path.resolve("importing");
        IoUtil.delete(work.toFile(), true);
        final StandaloneServer.Context context =
                ServerSettings.context(settings.withoutListeners(), work).startAfresh(ems);
        final String configured = settings.string(Key.SERVER_CLUSTER_ID);
        context.clusterId(
                clusterId != null ? clusterId : configured.isEmpty() ? UUID.randomUUID() : UUID.fromString(configured));
        final Imported imported;
        try {
            imported = fill(context);
            if (NewDirectory.lacksSecrets(settings, path)) {
                NewDirectory.createSecrets(path);
            }
            moveIntoPlace(work, path);
        } finally {
            IoUtil.delete(work.toFile(), true);
        }
        Invocation.of(spec)
                .terminal()
                .line(
                        json
                                ? Json.line(Json.object(
                                        "cluster", imported.clusterId(),
                                        "directory", path,
                                        "lines", imported.lines(),
                                        "chunks", imported.chunks(),
                                        "extentManagers", ems.length))
                                : "cluster " + imported.clusterId() + " with " + imported.chunks() + " chunks and "
                                        + ems.length + " extent managers; start it: stowage serve --dir " + path);
    }

    private void requireLines() {
        // The file is read more than once, and a pipe would be empty the second time.
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new ToolException(file + " is not a regular file; save the lines to one, and import that");
        }
        try (BoundedLineReader lines = open()) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                if (!line.isBlank()) {
                    return;
                }
            }
        } catch (final IOException e) {
            throw unreadable(e);
        }
        throw new ToolException(
                file + " has no lines; repeat the export, or create an empty cluster with 'stowage init'");
    }

    private record Imported(UUID clusterId, int lines, int chunks) {}

    private Imported fill(final StandaloneServer.Context context) {
        try (StandaloneServer server = StandaloneServer.launch(context);
                ServerConnection connection = ServerConnection.of(server, TIMEOUT_NS);
                BlockingOperator operator = BlockingOperator.connect(connection.newSession(Role.OPERATOR), TIMEOUT_NS);
                ScenarioTarget target = new ServerTarget(operator)) {
            final int lines = apply(new ScenarioRunner(target), operator);
            return new Imported(server.clusterId(), lines, operator.chunks().size());
        }
    }

    private static void moveIntoPlace(final Path work, final Path path) {
        try {
            for (final String name : List.of("limits.conf", "snapshots", "journal")) {
                Files.move(work.resolve(name), path.resolve(name));
            }
            DurableFiles.forceDirectory(path);
        } catch (final IOException e) {
            throw new ToolException(
                    path + " cannot be written (" + FileErrors.describe(e, path)
                            + "); empty it, and run the command again",
                    e);
        }
    }

    /**
     * Returns the IDs of the extent managers in the file. The new server places no data until each of them has
     * reported.
     */
    private int[] ems() {
        final Set<Integer> ems = new TreeSet<>();
        try (BoundedLineReader lines = open()) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                try {
                    if (line.contains("connectEm") && JSON.readTree(line).has("em")) {
                        ems.add(JSON.readTree(line).path("em").asInt(0));
                    }
                } catch (final JacksonException malformed) {
                    // The import fails at this line or an earlier one, and explains why.
                    break;
                }
            }
        } catch (final IOException e) {
            throw unreadable(e);
        }
        return ems.stream().mapToInt(Integer::intValue).toArray();
    }

    private int apply(final ScenarioRunner runner, final BlockingOperator operator) {
        final Map<String, String> registered = new HashMap<>();
        ExportVersion version = ExportVersion.FIRST;
        int number = 0;
        try (BoundedLineReader lines = open()) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                number++;
                if (line.contains(ExportVersion.FIELD) && parse(number, line).has(ExportVersion.FIELD)) {
                    version = ExportVersion.of(parse(number, line), file);
                    // The runner counts the lines for its messages.
                    runner.runLine("");
                    continue;
                }
                final String reply = runner.runLine(adapted(number, line, version, operator));
                final String result = reply.isEmpty()
                        ? "OK"
                        : read(number, reply).path("result").asString("OK");
                if (!result.equals("OK")) {
                    throw new ToolException(
                            file + ", line " + number + ": " + refusal(read(number, line), read(number, reply))
                                    + "; correct it, and run the command again");
                }
                if (line.contains("registerChunk") && !reply.isEmpty()) {
                    requireUnique(number, read(number, line), read(number, reply), registered);
                }
            }
            return number;
        } catch (final IOException e) {
            throw unreadable(e);
        }
    }

    /** Returns the command to send for a line of the file. */
    private String adapted(
            final int number, final String line, final ExportVersion version, final BlockingOperator operator) {
        if (!line.contains("Config") || !(parse(number, line) instanceof ObjectNode command)) {
            return line;
        }
        return switch (command.path("command").asString("")) {
            case "setConfig" ->
                version == ExportVersion.FIRST ? command.put("reset", true).toString() : line;
            case "setPoolConfig" -> command.path("pool").isString() ? withPoolId(command, operator) : line;
            default -> line;
        };
    }

    /** Returns a line's JSON object, or a missing node for a line of another kind, such as a comment. */
    private JsonNode parse(final int number, final String line) {
        return line.strip().startsWith("{") ? read(number, line) : JSON.missingNode();
    }

    /** Replaces the pool's name in a {@code setPoolConfig} line by the ID that the pool has received. */
    private static String withPoolId(final ObjectNode command, final BlockingOperator operator) {
        final String name = command.path("pool").asString();
        // The server refuses the ID 0 as an unknown pool.
        final int pool = operator.pools().stream()
                .filter(row -> row.name().equals(name))
                .mapToInt(PoolRow::pool)
                .findFirst()
                .orElse(0);
        return command.put("pool", pool).toString();
    }

    private static String refusal(final JsonNode line, final JsonNode reply) {
        return reply.path("reason").asString("").equals("UNKNOWN_POOL") && line.has("pool")
                ? "there is no pool '" + line.path("pool").asString("") + "'"
                : reply.path("message").asString("") + " ("
                        + reply.path("result").asString("") + ')';
    }

    /**
     * Throws if line {@code number} registers a chunk at an address that is already in {@code registered}, and
     * otherwise adds it there. The engine would treat a duplicate as a replaced disk, but in an import it is a mistake.
     */
    private void requireUnique(
            final int number, final JsonNode line, final JsonNode reply, final Map<String, String> registered) {
        if (!line.path("command").asString("").equals("registerChunk")) {
            return;
        }
        final String chunk = "chunk " + reply.path("chunk").asLong(0);
        final String address = new HostPort(
                        canonical(line.path("ip").asString("")),
                        line.path("port").asInt(0))
                .toString();
        final String owner = registered.putIfAbsent(address, chunk + " (line " + number + ")");
        if (owner != null) {
            throw new ToolException(file + ", line " + number + ": " + address + " is already the address of " + owner
                    + "; give each chunk one line, with an address of its own");
        }
    }

    private static String canonical(final String ip) {
        try {
            return InetAddress.ofLiteral(ip.strip()).getHostAddress();
        } catch (final IllegalArgumentException notAnAddress) {
            return ip;
        }
    }

    private BoundedLineReader open() throws IOException {
        return new BoundedLineReader(SavedText.open(file));
    }

    private JsonNode read(final int number, final String line) {
        try {
            return JSON.readTree(line);
        } catch (final JacksonException e) {
            throw new ToolException(file + ", line " + number + ": invalid JSON (" + e.getOriginalMessage() + ")", e);
        }
    }

    private ToolException unreadable(final IOException e) {
        return new ToolException(file + " cannot be read: " + FileErrors.describe(e), e);
    }
}

package io.stowage.system.cpp;

import static io.stowage.system.cpp.VolumesProcess.await;
import static io.stowage.system.cpp.VolumesProcess.rowsOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.SegmentFence;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.faults.Subprocess;
import io.stowage.system.cpp.VolumesProcess.Row;
import io.stowage.system.sdk.ExtentManagerTrial;
import io.stowage.tools.Cli;
import io.stowage.tools.Relay;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Enacts an operator's mistakes with the table of the C++ example, which has a named certificate. The tests share three
 * members with TLS, and each node has the ID of its only chunk. Each test starts with a stopped manager, its table with
 * the volumes "early" and "late", and a backup that has only the first.
 */
@Timeout(900)
@Tag("slow")
class CppTablesIT {
    private static final int MANAGER = 7;
    private static final int OTHER_MANAGER = 8;
    private static final int LATE_EXTENTS = 8;
    private static final int SEGMENTS = 3 * (1 + LATE_EXTENTS);

    private static Path program = Path.of("");
    private static Path clients = Path.of("");
    private static @Nullable ExtentManagerTrial cluster;

    private final List<AutoCloseable> started = new ArrayList<>();
    private final Path scratch;
    private final Path table;
    private final Path backup;
    private final Path disks;

    CppTablesIT(@TempDir final Path scratch) {
        this.scratch = scratch;
        table = scratch.resolve("store/table");
        backup = scratch.resolve("store/backup");
        disks = scratch.resolve("store/disks");
    }

    @BeforeAll
    static void startCluster(@TempDir final Path directory) throws IOException {
        program = new CppBuild(directory).make("puppet").volumeService();
        cluster = new ExtentManagerTrial(directory);
        final Path root = directory.resolve("cluster");
        clients = root.resolve("clients");
        Cli.run("client", "issue", "volumes", "--role", "extent-manager", "--em", "7-8", "--dir", root.toString())
                .text();
    }

    @AfterAll
    static void stopCluster() {
        CloseHelper.close(cluster);
    }

    @BeforeEach
    void storeData() throws IOException {
        Files.createDirectory(scratch.resolve("store"));
        try (VolumesProcess service = start(table)) {
            service.sendAndAwait("create early 1", "created early");
            Files.copy(table, backup);
            service.sendAndAwait("create late " + LATE_EXTENTS, "created late");
            service.sendAndAwait("write late rewritten", "wrote late");
            awaitTotals(service);
        }
    }

    @AfterEach
    void removeManagers() {
        CloseHelper.closeAll(started);
        post("{'command':'removeEm','em':%d}".formatted(MANAGER));
        post("{'command':'removeEm','em':%d}".formatted(OTHER_MANAGER));
    }

    @Test
    void shouldRefuseAnEmptyTable() throws IOException {
        assertRefused(table.resolveSibling("empty"), disks, "TABLE_EMPTY");
        assertReadsAllData(start(table));
    }

    @Test
    void shouldRefuseAnEmptyTableWhenTheDisksAreNotMountedEither() throws IOException {
        assertRefused(table.resolveSibling("empty"), disks.resolveSibling("unmounted"), "TABLE_UNVERIFIED");
        assertReadsAllData(start(table));
    }

    @Test
    void shouldRefuseAnOldTable() throws IOException {
        assertRefused(backup, disks, "TABLE_OUTDATED");
        assertReadsAllData(start(table));
    }

    @Test
    void shouldRefuseATruncatedTable() throws IOException {
        Files.write(backup, Files.readAllLines(table).subList(0, SEGMENTS - 3));

        assertRefused(backup, disks, "TABLE_OUTDATED");
        assertReadsAllData(start(table));
    }

    @Test
    void shouldRefuseAnotherManagersTable() throws IOException {
        final Path foreign = table.resolveSibling("foreign");
        try (VolumesProcess other = start(command(cluster().members(), OTHER_MANAGER, foreign, disks), foreign)) {
            other.sendAndAwait("create early 2", "created early");
            final long bytes = Stream.concat(rowsOf(table).stream(), other.table().stream())
                    .mapToLong(Row::bytes)
                    .sum();
            await(
                    () -> reportedBytes().values().stream()
                                    .mapToLong(Long::longValue)
                                    .sum()
                            == bytes,
                    other::output);
        }

        assertRefused(foreign, disks, "TABLE_FOREIGN");
        assertReadsAllData(start(table));
    }

    @Test
    void shouldKeepTheRunningManagerWhenASecondOneHasAWrongTable() throws IOException {
        final VolumesProcess running = start(table);
        assertReadsAllData(running);

        assertRefused(backup, disks, "TABLE_OUTDATED");
        assertRefused(table.resolveSibling("empty"), disks, "TABLE_EMPTY");

        assertReadsAllData(running);
        running.sendAndAwait("create more 1", "created more");
    }

    @Test
    void shouldReadAllDataAfterRebuildingALostDisk() throws IOException {
        final VolumesProcess service = start(table);
        assertReadsAllData(service);
        final int lost = chunkThatTheBackupLacks();

        IoUtil.delete(directoryOf(lost).toFile(), false);
        cluster().post(Role.CHUNK, "{'command':'diskGone','ip':'10.0.0.%d','port':10201}".formatted(lost));

        await(() -> !service.bytesByChunk().containsKey(lost), service::output);
        awaitTotals(service);
        assertReadsAllData(service);
        service.close();
        assertReadsAllData(start(table));
    }

    @Test
    void shouldRebuildReplicasThatTheDisksLack() throws IOException {
        for (final Row row : rowsOf(table).subList(SEGMENTS - 2, SEGMENTS)) {
            Files.delete(fileOf(row));
        }

        final VolumesProcess service = start(table);

        await(() -> service.table().stream().map(this::fileOf).allMatch(Files::exists), service::output);
        assertReadsAllData(service);
        awaitTotals(service);
    }

    @Test
    void shouldBlockARemovalAndAStopAfterAnOldTableWasAccepted() throws IOException {
        // given: the operator runs the command that the refusal names
        final int chunk = chunkThatTheBackupLacks();
        accept(assertRefused(backup, disks, "TABLE_OUTDATED"));
        post("{'command':'removeChunk','chunk':%d}".formatted(chunk));

        // when: the old table allocates again, and its totals say that the chunk is empty
        final VolumesProcess service = start(backup);
        service.sendAndAwait("create other " + LATE_EXTENTS, "created other");
        service.sendAndAwait("write other overwritten", "wrote other");
        awaitTotals(service);

        // then
        awaitAnswer("{'command':'completeRemoval','chunk':%d}".formatted(chunk), "/reason", "UNEXPLAINED_SEGMENTS");
        assertStopIsBlocked(chunk);
        await(
                () -> operator("health").out().contains("SEGMENTS_UNKNOWN"),
                () -> operator("health").out());

        // and: when the newest table is found, its data is still there
        post("{'command':'cancelRemoval','chunk':%d}".formatted(chunk));
        service.close();
        accept(run(table, disks).out());
        assertReadsAllData(start(table));
    }

    @Test
    void shouldBlockAStopUntilAListingShowsThatTheUnexplainedSegmentIsGone() throws IOException {
        // given: two chunks, because a heartbeat names only one
        final List<Row> strays = rowsOf(backup).stream()
                .limit(2)
                .map(row -> new Row(1_000, "", row.chunk(), 0))
                .toList();
        for (final Row stray : strays) {
            Files.writeString(fileOf(stray), "data of a newer table");
        }
        try (VolumesProcess service = start(table)) {
            assertReadsAllData(service);
            strays.forEach(stray -> assertStopIsBlocked(stray.chunk()));
        }

        // when, then: disks that are not mounted do not count as empty
        final Path unmounted = disks.resolveSibling("unmounted");
        try (VolumesProcess service = start(command(cluster().members(), MANAGER, table, unmounted), table)) {
            service.sendAndAwait("read", "read 0 of " + SEGMENTS);
            await(
                    () -> operator("health").out().contains("DISKS_UNLISTED"),
                    () -> operator("health").out());
            strays.forEach(stray -> assertStopIsBlocked(stray.chunk()));
            assertThat(unmounted).doesNotExist();
        }

        // when, then
        Files.delete(fileOf(strays.getFirst()));
        assertReadsAllData(start(table));
        awaitAnswer(stopCheck(strays.getFirst().chunk()), "/answer", "YES");
        assertStopIsBlocked(strays.getLast().chunk());
    }

    @Test
    void shouldRejectTheWritesOfAReplacedManager() throws IOException {
        // given: the first manager is cut off from the server, so only the disks can stop it
        final List<Relay> relays = new ArrayList<>();
        for (final String member : cluster().members()) {
            relays.add(new Relay(Integer.parseInt(member.substring(member.indexOf(':') + 1))));
        }
        started.addAll(relays);
        final List<String> endpoints =
                relays.stream().map(relay -> "localhost:" + relay.port()).toList();
        final VolumesProcess first = start(command(endpoints, MANAGER, table, disks), table);
        assertReadsAllData(first);
        relays.forEach(relay -> relay.dropResponsesAfter(-1));
        first.sendAndAwait("write late rewritten", "wrote late");

        // when
        final VolumesProcess second = start(Files.copy(table, table.resolveSibling("copy")));
        assertReadsAllData(second);

        // then: the first one has no token at all if a periodic check has shown it the higher epoch
        assertThat(first.sendAndAwait("write late outdated", "failed: "))
                .containsAnyOf("this extent manager was replaced: its epoch", "may have been replaced");
        first.sendAndAwait("read", "read 0 of " + SEGMENTS);
        assertReadsAllData(second);

        // and: it stops when it reaches the server again
        relays.forEach(relay -> relay.dropResponsesAfter(Integer.MAX_VALUE));
        first.awaitOutput("stopped: ");
        second.sendAndAwait("create more 1", "created more");
    }

    @Test
    void shouldSkipPastAHigherEpochInAFenceFileOfTheJavaSdk() throws IOException {
        final Path fence = directoryOf(chunkThatTheBackupLacks()).resolve("fence");
        final long epoch = SegmentFence.open(fence).raise(TableVersions.of(1_000, 1));

        assertReadsAllData(start(table));

        assertThat(SegmentFence.open(fence).raise(0)).isGreaterThan(epoch);
    }

    @Test
    void shouldDeleteTheFilesOfADeletedVolume() throws IOException {
        final List<Row> late = rowsOf(table).subList(3, SEGMENTS);
        final VolumesProcess service = start(table);

        service.sendAndAwait("delete late", "deleted late");

        await(() -> late.stream().map(this::fileOf).noneMatch(Files::exists), service::output);
        service.sendAndAwait("read", "read 3 of 3 replicas");
    }

    @Test
    void shouldOpenATableWithoutIdentityAndData() throws IOException {
        // given: what version 0.6 of the example leaves, saved by a Windows editor
        final List<Row> rows = rowsOf(table);
        removeManagers();
        IoUtil.delete(disks.toFile(), false);
        Files.writeString(
                table, "\uFEFF" + String.join(" \r\n", Files.readAllLines(table).subList(0, SEGMENTS)));

        // when
        final VolumesProcess service = start(table);
        service.sendAndAwait("write late rewritten", "wrote late");

        // then
        assertThat(service.table()).isEqualTo(rows);
        assertReadsAllData(service);
    }

    /** Asserts that a start is refused, and changes neither a file nor the server's records. Returns its output. */
    private String assertRefused(final Path wrongTable, final Path disksDirectory, final String reason)
            throws IOException {
        final Map<Path, String> files = storedFiles();
        final Map<Integer, Long> totals = reportedBytes();
        final String identity = Files.readAllLines(table).getLast();
        final String newest = TableVersions.format(Long.parseLong(identity.substring(identity.lastIndexOf(' ') + 1)));

        final Subprocess.Result result = run(wrongTable, disksDirectory);

        assertThat(result.out()).contains("stopped: FENCED " + reason, "(expected " + newest + ")");
        assertThat(result.status()).isEqualTo(1);
        assertThat(storedFiles()).isEqualTo(files);
        assertThat(reportedBytes()).isEqualTo(totals).isNotEmpty();
        assertThat(operator("em", "list").text()).contains(newest);
        return result.out();
    }

    /** Runs the service to its end, with commands that would do damage with a wrong table. */
    private Subprocess.Result run(final Path tableFile, final Path disksDirectory) throws IOException {
        final Path input = Files.writeString(scratch.resolve("input"), "delete early\ncreate wrong 3\n");
        return command(cluster().members(), MANAGER, tableFile, disksDirectory)
                .inputFrom(input)
                .run();
    }

    private static void assertReadsAllData(final VolumesProcess service) throws IOException {
        final String output = service.sendAndAwait("read", " replicas\n");
        assertThat(output).contains("read %d of %<d replicas".formatted(SEGMENTS));
        assertThat(output.lines().filter(line -> line.startsWith("extent ")))
                .hasSize(SEGMENTS)
                .allMatch(line ->
                        line.endsWith(line.startsWith("extent 1 ") ? ": data of extent 1 of early" : ": rewritten"));
    }

    private static void assertStopIsBlocked(final int node) {
        awaitAnswer(stopCheck(node), "/ems/0/basis", "UNEXPLAINED_SEGMENTS");
        assertThat(post(stopCheck(node)).get("answer").asString()).isNotEqualTo("YES");
    }

    private static String stopCheck(final int node) {
        return "{'command':'checkStop','owner':1,'mode':'CHECK','durationMs':60000,'nodes':[%d]}".formatted(node);
    }

    private static void awaitAnswer(final String request, final String field, final String value) {
        await(() -> post(request).at(field).asString("").equals(value), () -> request + ": " + post(request));
    }

    private static void accept(final String refusal) {
        final Matcher advice =
                Pattern.compile("'stowage (em accept-table [^']+)'").matcher(refusal);
        assertThat(advice.find()).as(refusal).isTrue();
        operator((advice.group(1) + " --yes").split(" ", -1)).text();
    }

    private static void awaitTotals(final VolumesProcess service) {
        await(() -> reportedBytes().equals(service.bytesByChunk()), () -> reportedBytes() + "\n" + service.output());
    }

    private static Map<Integer, Long> reportedBytes() {
        return post("{'command':'space'}")
                .get("rows")
                .valueStream()
                .filter(row -> row.get("thick").asLong() > 0)
                .collect(Collectors.toMap(
                        row -> row.get("chunk").asInt(), row -> row.get("thick").asLong()));
    }

    private Map<Path, String> storedFiles() throws IOException {
        final Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(scratch.resolve("store"))) {
            for (final Path path : paths.toList()) {
                contents.put(path, Files.isDirectory(path) ? "" : Files.readString(path, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    private int chunkThatTheBackupLacks() {
        final List<Integer> known = rowsOf(backup).stream().map(Row::chunk).toList();
        return rowsOf(table).stream()
                .map(Row::chunk)
                .filter(chunk -> !known.contains(chunk))
                .findFirst()
                .orElseThrow();
    }

    private Path directoryOf(final int chunk) {
        return disks.resolve("chunk-" + chunk).resolve("manager-" + MANAGER);
    }

    private Path fileOf(final Row row) {
        return directoryOf(row.chunk()).resolve("extent-" + row.extent());
    }

    private VolumesProcess start(final Path tableFile) throws IOException {
        return start(command(cluster().members(), MANAGER, tableFile, disks), tableFile);
    }

    private VolumesProcess start(final Subprocess command, final Path tableFile) throws IOException {
        final VolumesProcess service = new VolumesProcess(command, tableFile, scratch);
        started.add(service);
        return service;
    }

    private static Subprocess command(
            final List<String> members, final int id, final Path tableFile, final Path disksDirectory) {
        return Subprocess.of(program.toString(), "--disks", disksDirectory.toString())
                .arguments(String.join(",", members), Integer.toString(id), tableFile.toString())
                .arguments("ca.crt", "client.crt", "client.key")
                .in(clients.resolve("volumes"));
    }

    private static Cli.Result operator(final String... arguments) {
        final Stream<String> connection =
                Stream.of("--dir", clients.resolve("operator").toString(), "--timeout", "60");
        return Cli.run(Stream.concat(Stream.of(arguments), connection).toArray(String[]::new));
    }

    private static JsonNode post(final String request) {
        return cluster().post(Role.OPERATOR, request);
    }

    private static ExtentManagerTrial cluster() {
        return Objects.requireNonNull(cluster);
    }
}

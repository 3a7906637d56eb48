package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.RecordingLog;
import io.stowage.engine.Engine;
import io.stowage.engine.state.Limits;
import io.stowage.server.replay.JournalReplay;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests {@code journal timeline}, {@code journal chart} and the results in {@code journal dump}. */
class JournalQuestionsTest {
    private static final long EXTENT_BYTES = 256L << 20;

    /** Three nodes with one chunk each, and a fourth chunk on the third. Chunks time out after an hour. */
    private static final String FLEET = """
            {"command":"setConfig","key":"CHUNK_SESSION_TIMEOUT_MS","value":3600000}
            {"command":"setConfig","key":"REBUILD_HEADROOM","value":0}
            {"command":"registerNode","name":"n1","dataIp":"10.0.0.1","zone":"z1","rack":"r1"}
            {"command":"registerNode","name":"=1+1;@\\"x\\",y","dataIp":"10.0.0.2","zone":"z1","rack":"r2"}
            {"command":"registerNode","name":"n3","dataIp":"10.0.0.3","zone":"z1","rack":"r3"}
            {"command":"registerChunk","ip":"10.0.0.1","port":1}
            {"command":"registerChunk","ip":"10.0.0.2","port":1}
            {"command":"registerChunk","ip":"10.0.0.3","port":1}
            {"command":"registerChunk","ip":"10.0.0.3","port":2}
            """ + alive(1) + alive(2) + alive(3) + alive(4) + """
            {"command":"connectEm","em":7,"incarnation":1}
            {"tick":10000}
            """;

    private static final String ON_1 =
            "{\"tier\":\"CAPACITY\",\"provision\":\"THICK\",\"replicas\":1,\"extents\":2,\"exclude\":[2,3,4]}";
    private static final String ON_2 =
            "{\"tier\":\"CAPACITY\",\"provision\":\"THICK\",\"replicas\":1,\"extents\":1,\"exclude\":[1,3,4]}";
    private static final String TOO_WIDE =
            "{\"tier\":\"CAPACITY\",\"provision\":\"THICK\",\"replicas\":4,\"extents\":1}";

    @TempDir
    private Path directory;

    private static String alive(final int chunk) {
        return "{\"command\":\"keepAlive\",\"chunk\":" + chunk
                + ",\"incarnation\":1,\"fence\":\"none\",\"tiers\":{\"CAPACITY\":{\"total\":1099511627776}}}\n";
    }

    private static String reserve(final String... items) {
        return "{\"command\":\"reserveForAllocation\",\"em\":7,\"version\":1,\"items\":[" + String.join(",", items)
                + "]}\n";
    }

    private static String tick(final int seconds) {
        return "{\"tick\":" + seconds * 1_000 + "}\n";
    }

    private ScenarioJournal write(final String scenario) throws IOException {
        return ScenarioJournal.writeAtNewestLevel(directory, FLEET + scenario);
    }

    private Cli.Result journal(final String command, final String... arguments) {
        return Cli.run(Stream.concat(Stream.of("journal", command, directory.toString()), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private List<JsonNode> dump(final String... filters) {
        return journal("dump", filters).text().lines().map(Cli::parse).toList();
    }

    private List<String> timeline(final String... arguments) {
        return journal(
                        "timeline",
                        Stream.concat(Stream.of("--json"), Stream.of(arguments)).toArray(String[]::new))
                .json()
                .valueStream()
                .map(line -> line.get("text").stringValue())
                .toList();
    }

    @Test
    void shouldFindWhatWasPlacedOnAChunkAndLeadToItsExplanation() throws IOException {
        write(reserve(ON_1) + reserve(ON_1, ON_2) + reserve(TOO_WIDE));

        final List<JsonNode> rows = dump("--placed-on", "2");

        assertThat(rows).hasSize(1);
        assertThat(rows.getFirst().at("/reply/items/1/chunks/0/chunk").intValue())
                .isEqualTo(2);
        final List<String> explain = new ArrayList<>(List.of("explain", directory.toString()));
        rows.getFirst().get("explain").forEach(word -> explain.add(word.stringValue()));
        assertThat(explain).endsWith("--item", "2", "--extent", "1");
        assertThat(journal("dump", "--placed-on", "2", "--text").text())
                .endsWith("\n    item 2: OK, 1 extent on chunks [2]\n    stowage " + String.join(" ", explain) + '\n');
        explain.add("--json");
        assertThat(Cli.run(explain.toArray(String[]::new))
                        .json()
                        .at("/items/1/extents/0/0/chunk")
                        .intValue())
                .isEqualTo(2);
    }

    @Test
    void shouldMatchAChunkInTheResultOnlyWithResults() throws IOException {
        write(reserve(TOO_WIDE.replace("\"replicas\":4", "\"replicas\":3")));

        assertThat(dump("--command", "ReserveForAllocation", "--chunk", "2", "--results"))
                .hasSize(1);
        assertThat(journal("dump", "--command", "ReserveForAllocation", "--chunk", "2")
                        .errorLine(ExitCode.OK))
                .endsWith("use --placed-on 2");
    }

    @Test
    void shouldFindWhatWasRefusedAndWhy() throws IOException {
        write(reserve(ON_1) + reserve(ON_2, TOO_WIDE) + "{\"command\":\"removeChunk\",\"chunk\":99}\n");

        assertThat(dump("--refused").stream().map(row -> row.get("result").stringValue()))
                .containsExactly("PARTIAL", "UNKNOWN_CHUNK");
        assertThat(dump("--result", "no-domain")).hasSize(1);
        assertThat(dump("--refused", "--placed-on", "2")).isEmpty();
        assertThat(dump("--refused", "--limit", "1")).hasSize(1);
        assertThat(journal("dump", "--refused", "--text").text())
                .contains("    item 2: NO_DOMAIN", " --item 2\n", "    UNKNOWN_CHUNK")
                .doesNotContain("item 1:");
        assertThat(journal("dump", "--result", "NO_SPAC").errorLine(ExitCode.FAILED))
                .contains("the nearest one is NO_SPACE");
    }

    @Test
    void shouldOnlyAddFieldsToTheRowsOfADump() throws IOException {
        write(reserve(ON_1));
        final List<String> plain = journal("dump").text().lines().toList();

        assertThat(journal("dump", "--results").text().lines().toList())
                .zipSatisfy(
                        plain,
                        (row, without) -> assertThat(row).startsWith(without.substring(0, without.length() - 1)));
    }

    @Test
    void shouldDumpAZeroThatIsAChoice() throws IOException {
        write("{\"command\":\"maintenance\",\"node\":1,\"on\":false}\n");

        assertThat(journal("dump", "--text").text()).contains("value=0 key=REBUILD_HEADROOM", "node=1 on=FALSE");
    }

    @Test
    void shouldListTheChunksOfSeveralRequestsToExplain() throws IOException {
        write(reserve(ON_1) + reserve(ON_2));

        assertThat(Cli.run("explain", directory.toString(), "--em", "7", "--space-version", "1")
                        .text())
                .contains("OK      [1] [1]\n", "OK      [2]\n");
    }

    @Test
    void shouldChartSpaceUpToTheLastEntry() throws IOException {
        final ScenarioJournal log = write(reserve(ON_1) + tick(10) + reserve(ON_1, ON_2));

        final JsonNode series = journal("chart", "--chunk", "1,n3:2", "--node", "2", "--pool", "default", "--json")
                .json();

        assertThat(series.valueStream().map(each -> each.get("subject").stringValue()))
                .containsExactly("pool 1", "node 2", "chunk 1", "chunk 4");
        assertThat(series.valueStream().map(each -> each.at("/points/20/value").longValue() / EXTENT_BYTES))
                .containsExactly(5L, 1L, 4L, 0L);
        final JsonNode lastSecond =
                journal("chart", "--from", "2026-01-01T00:00:20Z", "--json").json();
        assertThat(lastSecond.at("/0/points")).hasSize(1);
        assertThat(lastSecond.at("/0/changes/0/before").longValue()).isEqualTo(2 * EXTENT_BYTES);
        assertThat(series.at("/2/points/19/value").longValue()).isEqualTo(2 * EXTENT_BYTES);
        assertThat(series.at("/2/changes/1/position").longValue()).isEqualTo(log.lastPosition());
        assertThat(journal("chart", "--tier", "performance", "--json")
                        .json()
                        .at("/0/points/20/max")
                        .longValue())
                .isZero();
    }

    @Test
    void shouldCountPlacementsAndRefusalsInEachStep() throws IOException {
        write(reserve(ON_1, TOO_WIDE, TOO_WIDE) + tick(10) + reserve(ON_2, TOO_WIDE));

        assertThat(values("refusals", "--pool", "default")).containsExactly(2L, 1L);
        assertThat(values("placed")).containsExactly(2L, 1L);
        assertThat(values("placed", "--chunk", "2")).containsExactly(1L);
    }

    /** Returns the values other than 0. */
    private List<Long> values(final String... arguments) {
        return journal(
                        "chart",
                        Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray(String[]::new))
                .json()
                .at("/0/points")
                .valueStream()
                .map(point -> point.get("value").longValue())
                .filter(value -> value != 0)
                .toList();
    }

    @Test
    void shouldChartAChunkThatExistedOnlyForAWhile() throws IOException {
        write("{\"command\":\"removeChunk\",\"chunk\":4}\n" + tick(5)
                + "{\"command\":\"completeRemoval\",\"chunk\":4}\n" + tick(5));

        final JsonNode points =
                journal("chart", "state", "--chunk", "n3:2", "--json").json().at("/0/points");

        assertThat(points).hasSize(15);
        assertThat(points.valueStream()
                        .map(point -> point.get("value").stringValue())
                        .distinct())
                .containsExactly("HEALTHY", "REMOVING");
    }

    @Test
    void shouldKeepNamesAsTextInCsv() throws IOException {
        write("");

        assertThat(journal("chart", "capacity", "--node", "2", "--csv").text().lines())
                .startsWith("time,position,subject,figure,value,min,max")
                .last()
                .asString()
                .matches(
                        "2026-01-01T00:00:10Z,\\d+,\\Q\"node 2 (=1+1\\u003b@\"\"x\"\",y)\",capacity\\E(,1099511627776){3}");
    }

    @Test
    void shouldNameWhatIsWrongWithAQuestion() throws IOException {
        write("");

        assertThat(journal("chart", "--node", "n11").errorLine(ExitCode.FAILED)).contains("no node 'n11'", "'n1'");
        assertThat(journal("chart", "refusals", "--chunk", "1").errorLine(ExitCode.FAILED))
                .contains("only for the whole cluster or a pool");
        assertThat(journal("chart", "--points", "1").errorLine(ExitCode.USAGE)).contains("--points must be");
        assertThat(journal("timeline", "--from", "900", "--to", "800").errorLine(ExitCode.USAGE))
                .contains("--from is after --to");
    }

    @Test
    void shouldTellTheOldValueOfASettingThatWasChangedBeforeTheRange() throws IOException {
        final ScenarioJournal log = write("""
                {"command":"setConfig","key":"HIGH_WATER_PPM","value":800000}
                {"command":"setConfig","key":"HIGH_WATER_PPM","value":2000000}
                {"command":"setConfig","key":"HIGH_WATER_PPM","value":0}
                """);

        assertThat(timeline("--from", Long.toString(log.positionFromEnd(2)), "--kind", "setting,refusal"))
                .containsExactly(
                        "SetConfig by an operator was refused with MALFORMED/BAD_VALUE.",
                        "HIGH_WATER_PPM was changed from 80 % to 0 % by an operator.");
    }

    @Test
    void shouldTellOfLargeChangesOfCapacity() throws IOException {
        final ScenarioJournal log = write(alive(3).replace("1099511627776", "1040000000000")
                + alive(3).replace("1099511627776", "549755813888")
                + alive(3));

        assertThat(timeline("--from", Long.toString(log.positionFromEnd(3)), "--kind", "chunk"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("Chunk 3", "less capacity", "512 GiB instead of 1 TiB"),
                        line -> assertThat(line).contains("Chunk 3", "more capacity", "1 TiB instead of 512 GiB"));
    }

    @Test
    void shouldTellOfABriefFindingThatALicenceCaused() throws IOException {
        final String licence =
                "{\"command\":\"setLicence\",\"maxNodes\":0,\"maxChunks\":0,\"maxRawBytes\":%d,\"expiry\":0}\n";
        write(licence.formatted(1L << 30) + tick(5) + licence.formatted(1L << 50));

        assertThat(timeline("--kind", "health")).contains("Health no longer reports LICENCE_FULL.");
    }

    @Test
    void shouldSayThatNoCommandMatches() throws IOException {
        write("");

        assertThat(journal("dump", "--refused", "--text").err()).contains("no command matches");
    }

    @Test
    void shouldSayThatAChunkNeverExisted() throws IOException {
        write("{\"command\":\"removeChunk\",\"chunk\":4}\n{\"command\":\"completeRemoval\",\"chunk\":4}\n");

        assertThat(journal("dump", "--placed-on", "99").err()).contains("there is no chunk 99");
        for (final String existed : List.of("3", "4")) {
            assertThat(journal("dump", "--text", "--placed-on", existed).err())
                    .contains("no command matches")
                    .doesNotContain("there is no chunk");
        }
    }

    @Test
    void shouldTakeTheDirectoryAsAnOption() throws IOException {
        write(reserve(ON_1));
        final String home = directory.toString();

        assertThat(Cli.run("journal", "timeline", "--dir", home).text())
                .isEqualTo(journal("timeline").text());
        assertThat(Cli.run("journal", "chart", "free", "--json", "--dir=" + home)
                        .text())
                .isEqualTo(journal("chart", "free", "--json").text());
        assertThat(Cli.run("journal", "diff", "0", "-d", home, "end").text())
                .isEqualTo(journal("diff", "0", "end").text());
        assertThat(Cli.run("journal", "stat", "--dir", home, "--dir", home).errorLine(ExitCode.USAGE))
                .contains("only one directory");
    }

    @Test
    void shouldWriteTheSampleIncidentWithoutADirectory() {
        final Path sample = Path.of(
                Cli.run("demo", "--incident", "--json").json().get("directory").stringValue());
        try {
            assertThat(sample.resolve("journal")).isDirectory();
        } finally {
            IoUtil.delete(sample.toFile(), false);
        }
    }

    @Test
    void shouldFindATimeOfDayInAPastHistory() throws IOException {
        write(tick(10) + reserve(TOO_WIDE) + tick(10) + reserve(TOO_WIDE) + tick(10));
        final String home = directory.toString();

        final Cli.Result state = Cli.run("status", "--json", "--at", "00:00:25 UTC", "--dir", home);
        assertThat(state.status()).as(state.err()).isZero();
        assertThat(Cli.parse(state.out()).get("time").longValue())
                .isEqualTo(Instant.parse("2026-01-01T00:00:25Z").toEpochMilli());
        assertThat(state.err()).contains("using the last such time in it");

        assertThat(journal("dump", "--refused", "--from", "00:00:15 UTC", "--to", "00:00:25 UTC")
                        .out())
                .hasLineCount(1);

        // A time that only ends a range keeps its meaning.
        final Cli.Result whole = journal("dump", "--refused", "--to", "00:00:25 UTC");
        assertThat(whole.out()).hasLineCount(2);
        assertThat(whole.err()).contains("for the last such time in it, write '");
    }

    @Test
    void shouldTellOfRefusedAcceptedAndRebuiltTables() throws IOException {
        final String start = """
                {"command":"connectEm","em":8,"incarnation":%d,"tableState":"IDENTIFIED","tableSender":8,"tableId":77,"tableVersion":%d}
                """;
        write(start.formatted(1, 2L << 24) + """
                {"command":"checkTable","em":8,"incarnation":2,"mode":"CHECK","tableState":"EMPTY_WITH_SEGMENTS","tableVersion":1}
                """ + start.formatted(2, 3L << 24) + start.formatted(3, 3L << 24) + """
                {"command":"acceptTable","em":8,"tableVersion":16777216}
                """
                + start.formatted(4, 1L << 24));

        assertThat(timeline("--kind", "refusal,server"))
                .filteredOn(line -> line.contains("table"))
                .containsExactly(
                        "Extent manager 8 could not start, because its table was refused (FENCED/TABLE_EMPTY).",
                        "Extent manager 8 started with a newer table than the recorded one, as after a table rebuild or"
                                + " a crash (version 3-000000 instead of 2-000000).",
                        "Extent manager 8 started with a table that an operator had accepted (version 1-000000 instead"
                                + " of 3-000000).");
    }

    @Test
    void shouldTellOfARebuildBetweenTwoChecks() throws IOException {
        final String report = """
                {"command":"reportSpace","em":7,"version":%d,"rows":[{"chunk":%d,"tier":"CAPACITY","provision":"THICK","segments":1,"bytes":268435456}]}
                """;
        final String copy = """
                {"command":"reserveForReposition","em":7,"version":%d,"kind":"RECOVER","items":[{"tier":"CAPACITY","provision":"THICK","replicas":2,"sources":[1],"replace":%d}]}
                """;
        write(report.formatted(1, 4) + """
                {"command":"diskGone","ip":"10.0.0.3","port":2,"text":"/dev/sdb is missing"}
                """ + copy.formatted(2, 4) + report.formatted(3, 2) + tick(5)
                + copy.formatted(4, 2));

        assertThat(timeline("--kind", "rebuild"))
                .containsExactly(
                        "A rebuild is needed: 1 segment is missing.",
                        "The rebuild ended after 5 s: no segment is missing.",
                        "1 copy was granted to rebuild a segment.");
    }

    @Test
    void shouldTellOfChunksAndOfTheServer() throws IOException {
        final ScenarioJournal log = write("""
                {"command":"maintenance","node":3,"on":true,"force":true}
                {"command":"maintenance","node":3,"on":false}
                {"command":"isolate","chunk":1,"on":true}
                {"command":"diskGone","ip":"10.0.0.3","port":2,"text":"/dev/sdb is missing"}
                {"command":"removeChunk","chunk":3}
                {"command":"cancelRemoval","chunk":3}
                {"command":"removeChunk","chunk":4}
                {"command":"completeRemoval","chunk":4}
                {"command":"pauseRebalance","on":true}
                {"command":"sessionClosed","sessionId":0,"after":20000}
                {"command":"connectEm","em":7,"incarnation":2,"after":-60000}
                """);

        assertThat(timeline(
                        "--from",
                        Long.toString(log.positionFromEnd(11)),
                        "--kind",
                        "chunk,drain,maintenance,command,server"))
                .containsExactly(
                        "2 chunks on node n3 entered maintenance: 4, 3 (requested by an operator).",
                        "2 chunks on node n3 left maintenance: 4, 3 (requested by an operator).",
                        "Chunk 1 (n1:1) was isolated (requested by an operator).",
                        "Chunk 4 (n3:2) lost its disk (/dev/sdb is missing).",
                        "2 chunks on node n3 began to drain: 3, 4 (requested by an operator).",
                        "Chunk 3 (n3:1) stopped draining (requested by an operator).",
                        "Chunk 4 (n3:2) was removed (requested by an operator).",
                        "Rebalancing was paused by an operator.",
                        "Nothing was logged for 20 s: the server was down or had no leader, or its clock jumped.",
                        "The server restarted.",
                        "The server's clock was set back by 1 min 0 s.",
                        "Extent manager 7 restarted or failed over.");
    }

    @Test
    void shouldTellOfTheElectionsThatAMemberRecorded() throws IOException {
        write(tick(600));
        final long startMs = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
        try (RecordingLog terms = new RecordingLog(
                Files.createDirectory(directory.resolve("cluster")).toFile(), true)) {
            terms.appendTerm(0, 0, 0, startMs + 500);
            terms.appendSnapshot(1, 0, 0, 64, startMs + 20_000, 0);
            terms.appendTerm(0, 1, 128, startMs + 30_000);
            terms.appendTerm(0, 2, 256, startMs + 400_000);
            terms.appendTerm(0, 3, 256, startMs + 400_000);
        }

        assertThat(timeline("--kind", "server"))
                .containsExactly(
                        "The cluster was created.",
                        "After an election, this member entered leadership term 1.",
                        "After an election, this member entered leadership term 3.");
        assertThat(timeline("--kind", "server", "--from", "2026-01-01T00:01:00Z"))
                .containsExactly("After an election, this member entered leadership term 3.");
    }

    @Test
    @Tag("slow")
    void shouldAnswerForARunningServerAndAfterItHasStopped() {
        try (TestServer server = TestServer.launch(directory).withThreeNodes()) {
            server.run("config", "set", "ELEVATE_LIMIT", "7").text();

            assertThat(timeline("--kind", "setting,server"))
                    .startsWith("The cluster was created.")
                    .doesNotContain("The server restarted.")
                    .last()
                    .asString()
                    .startsWith("ELEVATE_LIMIT was changed from 16 to 7 by an operator ");
        }

        assertThat(Cli.run("audit", "--at", "end", "--dir", directory.toString(), "--limit", "1")
                        .out())
                .contains("SetConfig key=ELEVATE_LIMIT value=7");
    }

    @Test
    void shouldAnswerForABackupThatHasOnlyASnapshot(@TempDir final Path backup) throws IOException {
        write(reserve(ON_1) + "{\"command\":\"isolate\",\"chunk\":1,\"on\":true}\n");
        try (Engine engine = new Engine(Limits.small())) {
            JournalReplay.run(directory, engine);
            new SnapshotStore(backup).publish(engine);
        }

        assertThat(Cli.run("journal", "timeline", backup.toString()).text())
                .contains("Health already reports CHUNK_ISOLATED", "Covered: only ");
        assertThat(Cli.run("journal", "chart", backup.toString()).text()).contains("512 MiB |", "No change.");
    }

    @Test
    void shouldFitANightOfFlappingOnAScreen() throws IOException {
        final StringBuilder night = new StringBuilder();
        for (int i = 0; i < 100; i++) {
            night.append("{\"command\":\"isolate\",\"chunk\":1,\"on\":" + (i % 2 == 0) + "}\n")
                    .append(alive(1) + alive(2) + alive(3) + alive(4))
                    .append("{\"tick\":200000,\"step\":5000}\n");
        }
        write(night.toString());

        final JsonNode lines = journal("timeline", "--lines", "12", "--json").json();

        assertThat(lines).hasSize(12);
        assertThat(lines.valueStream()
                        .filter(line -> line.get("text").stringValue().contains("was isolated"))
                        .mapToLong(line -> line.get("count").longValue())
                        .sum())
                .isEqualTo(50);
    }
}

package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code stowage journal what-if}, which replays a journal with different settings and compares the result with
 * the original history.
 */
@Timeout(300)
class WhatIfCommandTest {
    private static final long GIB = 1L << 30;

    @TempDir
    private Path directory;

    /**
     * Returns a scenario that creates six 8 GiB chunks in separate nodes and racks, connects extent manager 7, and
     * disables rebuild headroom.
     */
    private static String cluster() {
        final StringBuilder scenario = new StringBuilder();
        for (int n = 1; n <= 6; n++) {
            scenario.append("""
                    {"command":"registerNode","name":"n@","dataIp":"10.0.0.@","zone":"z1","rack":"r@"}
                    {"command":"registerChunk","ip":"10.0.0.@","port":10201}
                    """.replace("@", Integer.toString(n))).append(keepAlive(n, 0));
        }
        return scenario + "{\"command\":\"connectEm\",\"em\":7,\"incarnation\":1}\n" + set("REBUILD_HEADROOM", 0);
    }

    private static String keepAlive(final int chunk, final long thinUsed) {
        return "{\"command\":\"keepAlive\",\"chunk\":" + chunk + ",\"incarnation\":1,\"fence\":\"last\",\"tiers\":"
                + "{\"CAPACITY\":{\"total\":" + 8 * GIB + ",\"thinUsed\":{\"NORMAL\":" + thinUsed + "}}}}\n";
    }

    private static String set(final String key, final long value) {
        return "{\"command\":\"setConfig\",\"key\":\"" + key + "\",\"value\":" + value + "}\n";
    }

    private static String reserve(final int replicas, final int extents, final String more) {
        return "{\"command\":\"reserveForAllocation\",\"em\":7,\"version\":1,\"items\":[{\"tier\":\"CAPACITY\","
                + "\"provision\":\"THICK\",\"replicas\":" + replicas + ",\"extents\":" + extents + more + "}]}\n";
    }

    private static String row(final int chunk, final int segments) {
        return "{\"chunk\":" + chunk
                + ",\"tier\":\"CAPACITY\",\"provision\":\"THICK\",\"priority\":\"NORMAL\",\"segments\":" + segments
                + ",\"bytes\":" + segments * (256L << 20) + ",\"rxSegments\":0,\"rxBytes\":0}";
    }

    private static String report(final long version, final String rows) {
        return "{\"command\":\"reportSpace\",\"em\":7,\"version\":" + version + ",\"rows\":[" + rows + "]}\n";
    }

    /**
     * Writes a journal with the requests, a space report of what the last one granted, and the lines in {@code after}.
     * A trial run first finds out which chunks are granted.
     */
    private ScenarioJournal writeWithReport(final String requests, final long version, final String after)
            throws IOException {
        final Path trial = directory.resolve("trial");
        final ScenarioJournal granted = ScenarioJournal.write(trial, cluster() + requests);
        final int[] segments = new int[7];
        for (final JsonNode item : granted.lastReply().get("items")) {
            item.get("locations").forEach(extent -> extent.forEach(chunk -> segments[chunk.intValue()]++));
        }
        final List<String> rows = new ArrayList<>();
        for (int chunk = 1; chunk < segments.length; chunk++) {
            if (segments[chunk] > 0) {
                rows.add(row(chunk, segments[chunk]));
            }
        }
        return ScenarioJournal.write(
                directory.resolve("history"), cluster() + requests + report(version, String.join(",", rows)) + after);
    }

    private JsonNode whatIf(final String... options) {
        final List<String> args = new ArrayList<>(
                List.of("journal", "what-if", directory.resolve("history").toString(), "--json"));
        args.addAll(List.of(options));
        return Cli.run(args.toArray(String[]::new)).json();
    }

    private static long allocated(final JsonNode history) {
        final JsonNode samples = history.get("fill");
        return samples.get(samples.size() - 1)
                .get("tiers")
                .get("CAPACITY")
                .get("allocatedBytes")
                .longValue();
    }

    @Test
    void shouldTryAnOverrideFromWhenItsPoolExistsAndKeepTheRecordedOnes() throws IOException {
        ScenarioJournal.writeAtNewestLevel(
                directory.resolve("history"),
                cluster() + """
                {"command":"createPool","name":"fast"}
                {"command":"moveChunk","chunk":1,"pool":2}
                {"command":"setPoolConfig","pool":2,"key":"THIN_WATERMARK_PPM","value":800000}
                """ + reserve(1, 16, ",\"pool\":2").replace("THICK", "THIN"));

        assertThat(allocations(whatIf("--set", "THIN_WATERMARK_PPM=10%"))).containsExactly("OK", "OK");
        final JsonNode tried = whatIf("--set", "fast:THIN_WATERMARK_PPM=10%");
        assertThat(allocations(tried)).containsExactly("OK", "NO_SPACE");
        assertThat(tried.get("settingsLeftOut").intValue()).isEqualTo(1);
        assertThat(whatIfFailure("slow:THIN_WATERMARK_PPM=10%")).contains("the history has no pool 'slow'");
    }

    @Test
    void shouldApplyASettingOfALaterFeatureLevelOnceTheHistoryReachesIt() throws IOException {
        ScenarioJournal.writeAtNewestLevel(
                directory.resolve("history"), cluster() + set("REBUILD_HEADROOM", 1) + reserve(1, 168, ""));

        // Under this cap, a whole chunk of the six stays free instead of 10 %.
        assertThat(allocations(whatIf("--set", "REBUILD_HEADROOM_MAX_PPM=50%"))).containsExactly("OK", "NO_SPACE");
    }

    @Test
    void shouldRefuseASettingThatTheHistoryNeverHad() throws IOException {
        ScenarioJournal.write(directory.resolve("history"), cluster());

        assertThat(whatIfFailure("SURVIVE_LOSS_OF=RACK")).contains("ends at feature level 1");
    }

    /** Returns the result of the only allocation, as recorded and in the what-if run. */
    private static List<String> allocations(final JsonNode comparison) {
        return Stream.of("asItWas", "whatIf")
                .flatMap(run -> comparison.get(run).get("allocations").propertyNames().stream())
                .toList();
    }

    private String whatIfFailure(final String change) {
        return Cli.run("journal", "what-if", directory.resolve("history").toString(), "--set", change)
                .errorLine(ExitCode.FAILED);
    }

    @Test
    void shouldNotCountSpreadReportsAsRefusedIfChunksFailOnlyInTheOriginal() throws IOException {
        final String failure = cluster()
                + "{\"command\":\"checkStop\",\"owner\":7,\"durationMs\":1000,\"mode\":\"LOCK\",\"nodes\":[2]}\n{\"tick\":60000,\"step\":5000}\n";
        final long version = ScenarioJournal.writeAtNewestLevel(
                        directory.resolve("trial"), failure + "{\"command\":\"chunks\"}\n")
                .lastReply()
                .get("safetyVersion")
                .longValue();
        ScenarioJournal.writeAtNewestLevel(
                directory.resolve("history"),
                failure + "{\"command\":\"reportSpread\",\"em\":7,\"safetyVersion\":" + version
                        + ",\"rows\":[{\"tier\":\"CAPACITY\",\"chunks\":{},\"nodes\":{},\"bricks\":{},\"racks\":{\"none\":4},\"zones\":{}}]}\n{\"expect\":{\"result\":\"OK\"}}\n");

        assertThat(whatIf("--set", "HIGH_WATER_PPM=90%").findValues("refusals"))
                .hasSize(2)
                .allMatch(JsonNode::isEmpty);
        assertThat(whatIf("--set", "CHUNK_SESSION_TIMEOUT_MS=2min").findValues("refusals"))
                .hasSize(2)
                .allMatch(JsonNode::isEmpty);
    }

    @Test
    void shouldReproduceTheHistoryWithUnchangedSettings() throws IOException {
        writeWithReport(reserve(3, 8, ""), 2, keepAlive(1, 0));

        final JsonNode same = whatIf("--set", "HIGH_WATER_PPM=90%");

        assertThat(same.get("partAt").isNull()).isTrue();
        assertThat(same.get("whatIf")).isEqualTo(same.get("asItWas"));
        assertThat(same.get("whatIf").get("stateHash").stringValue())
                .isEqualTo(Cli.run(
                                "journal",
                                "verify",
                                directory.resolve("history").toString(),
                                "--json")
                        .json()
                        .get("stateHash")
                        .stringValue());
    }

    @Test
    void shouldDivergeAtTheFirstDifferentPlacementAndKeepAllGrants() throws IOException {
        final ScenarioJournal log = writeWithReport(reserve(3, 8, ""), 2, "");

        final JsonNode other = whatIf("--set", "placement-choices=1");

        // The report is mapped to the what-if placements, so it is accepted and the same amount is allocated on other
        // chunks.
        assertThat(other.get("partAt").longValue()).isLessThan(log.lastPosition());
        assertThat(other.get("parting").get("command").stringValue()).startsWith("ReserveForAllocation");
        assertThat(other.get("whatIf").get("refusals"))
                .isEqualTo(other.get("asItWas").get("refusals"));
        assertThat(allocated(other.get("whatIf")))
                .isEqualTo(allocated(other.get("asItWas")))
                .isEqualTo(24 * (256L << 20));
        assertThat(other.get("onlyAsItWas").get("segments").longValue()).isZero();
        assertThat(other.get("onlyWhatIf").get("segments").longValue()).isZero();
    }

    @Test
    void shouldReadAReservationOfManySegments() throws IOException {
        final StringBuilder largerCapacities = new StringBuilder();
        for (int chunk = 1; chunk <= 6; chunk++) {
            largerCapacities.append(keepAlive(chunk, 0).replace(Long.toString(8 * GIB), Long.toString(100_000 * GIB)));
        }
        final ScenarioJournal log = ScenarioJournal.write(
                directory.resolve("history"), cluster() + largerCapacities + reserve(3, 20_000, ""));
        assertThat(log.lastReply().get("result").stringValue()).isEqualTo("OK");

        final JsonNode other = whatIf("--set", "placement-choices=1");

        assertThat(other.get("parting").get("command").stringValue()).startsWith("ReserveForAllocation");
    }

    @Test
    void shouldOmitAllocationsThatTheWhatIfSettingsRefuse() throws IOException {
        writeWithReport(reserve(3, 8, ""), 2, "");

        // Only a tenth of each chunk may be filled, which is 3 segments. So only 18 of the 24 would fit.
        final JsonNode other = whatIf("--set", "HEADROOM_NEW_PPM=90%");

        assertThat(other.get("whatIf").get("allocations").toString()).isEqualTo("{\"NO_SPACE\":1}");
        assertThat(other.get("asItWas").get("allocations").toString()).isEqualTo("{\"OK\":1}");
        assertThat(allocated(other.get("whatIf"))).isZero();
        assertThat(other.get("onlyAsItWas").get("segments").longValue()).isEqualTo(24);
    }

    @Test
    void shouldKeepAllocationsThatOnlyTheWhatIfSettingsGrant() throws IOException {
        ScenarioJournal.write(
                directory.resolve("history"),
                cluster() + set("HEADROOM_NEW_PPM", 1_000_000) + reserve(3, 1, "") + report(2, "") + keepAlive(1, 0));

        final JsonNode kept = whatIf("--set", "HEADROOM_NEW_PPM=5%");
        final JsonNode dropped = whatIf("--set", "HEADROOM_NEW_PPM=5%", "--drop-extra");

        // The journal's own change of the overridden setting is skipped.
        assertThat(kept.get("settingsLeftOut").longValue()).isEqualTo(1);
        assertThat(allocated(kept.get("asItWas"))).isZero();
        assertThat(allocated(kept.get("whatIf"))).isEqualTo(3 * (256L << 20));
        assertThat(kept.get("onlyWhatIf").get("segments").longValue()).isEqualTo(3);
        assertThat(allocated(dropped.get("whatIf"))).isZero();
    }

    @Test
    void shouldMoveMeasuredThinUsageWithItsSegments() throws IOException {
        final String thin = reserve(1, 1, ",\"exclude\":[2,3,4,5,6]").replace("THICK", "THIN");
        ScenarioJournal.write(
                directory.resolve("history"),
                cluster()
                        + set("LOCALITY_LOAD_PPM", 0)
                        + thin.replace("\"exclude\":[2,3,4,5,6]", "\"prefer\":1")
                        + report(2, row(1, 1).replace("THICK", "THIN"))
                        + keepAlive(1, 64L << 20)
                        + keepAlive(2, 0)
                        + keepAlive(3, 0)
                        + keepAlive(4, 0)
                        + keepAlive(5, 0)
                        + keepAlive(6, 0)
                        + keepAlive(1, 64L << 20)
                        + keepAlive(2, 0)
                        + keepAlive(3, 0)
                        + keepAlive(4, 0)
                        + keepAlive(5, 0)
                        + keepAlive(6, 0)
                        + keepAlive(1, 64L << 20)
                        + keepAlive(2, 0)
                        + keepAlive(3, 0)
                        + keepAlive(4, 0)
                        + keepAlive(5, 0)
                        + keepAlive(6, 0));

        final JsonNode same = whatIf("--set", "LOCALITY_LOAD_PPM=70%");

        // Whichever chunk holds the thin segment, it finally counts with the bytes written to it.
        assertThat(allocated(same.get("asItWas"))).isEqualTo(64L << 20);
        assertThat(allocated(same.get("whatIf"))).isEqualTo(64L << 20);
    }

    @Test
    void shouldMirrorReleasesInTheWhatIfHistory() throws IOException {
        final String requests = cluster() + reserve(3, 1, "");
        final JsonNode locations = ScenarioJournal.write(directory.resolve("trial"), requests)
                .lastReply()
                .get("items")
                .get(0)
                .get("locations")
                .get(0);
        ScenarioJournal.write(
                directory.resolve("history"),
                requests
                        + "{\"command\":\"freeForAllocation\",\"em\":7,\"version\":1,\"tier\":\"CAPACITY\",\"provision\":"
                        + "\"THICK\",\"priority\":\"NORMAL\",\"segmentBytes\":268435456,\"chunks\":" + locations
                        + "}\n");

        final JsonNode other = whatIf("--set", "PLACEMENT_CHOICES=1");

        assertThat(other.get("whatIf").get("refusals"))
                .isEqualTo(other.get("asItWas").get("refusals"));
        assertThat(allocated(other.get("whatIf"))).isZero();
    }

    @Test
    void shouldTryOtherLimits() throws IOException {
        ScenarioJournal.write(directory.resolve("history"), cluster());

        final JsonNode other = whatIf("--set", "limits.chunks=5");

        assertThat(other.get("whatIf").get("refusals").toString()).contains("\"RegisterChunk BUSY\":1");
        assertThat(other.get("parting").get("whatIf").stringValue()).contains("BUSY");
    }

    @Test
    void shouldPrintATextReport() throws IOException {
        writeWithReport(reserve(3, 8, ""), 2, "");

        assertThat(Cli.run(
                                "journal",
                                "what-if",
                                directory.resolve("history").toString(),
                                "--set",
                                "HEADROOM_NEW_PPM=90%")
                        .text())
                .contains("what if   HEADROOM_NEW_PPM = 90 %, from the start")
                .contains("diverges  at position")
                .containsPattern("allocation items OK +1 +0")
                .containsPattern("allocation items NO_SPACE +0 +1")
                .contains("24 segments (6 GiB) exist only in the recorded history");
    }

    @Test
    void shouldRefuseInvalidAndUnchangeableSettings() throws IOException {
        ScenarioJournal.write(directory.resolve("history"), cluster());
        final String history = directory.resolve("history").toString();

        assertThat(Cli.run("journal", "what-if", history, "--set", "HIGH_WATER=1")
                        .errorLine(ExitCode.USAGE))
                .contains("there is no key 'HIGH_WATER'; the nearest one is HIGH_WATER_PPM");
        assertThat(Cli.run("journal", "what-if", history, "--set", "HIGH_WATER_PPM=101%")
                        .errorLine(ExitCode.FAILED))
                .contains("it must be between 0 % and 100 %");
        assertThat(Cli.run("journal", "what-if", history, "--set", "EXTENT_BYTES=1GiB")
                        .errorLine(ExitCode.FAILED))
                .contains("EXTENT_BYTES cannot be changed in a replay");
    }
}

package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code stowage explain}, which shows why a reservation got its chunks or was refused. The expected output is in
 * golden files; set {@code WRITE_GOLDEN=yes} in the environment to regenerate them.
 */
@Timeout(300)
@Tag("slow")
class ExplainCommandTest {
    private static final Path GOLDEN = Path.of("src", "test", "resources", "explain");
    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;

    /** A reservation that fills chunks 1 and 2 of {@link #small}. */
    private static final String FILLED =
            reserve(1, item(1, 3, 16, ",\"exclude\":[2,3,4]") + "," + item(1, 3, 16, ",\"exclude\":[1,3,4]"));

    @TempDir
    private Path directory;

    /** A first line that makes {@link #explain} run the scenario at the newest feature level. */
    private static final String NEWEST_LEVEL = "{\"comment\":\"by the rules of today\"}\n";

    /**
     * Returns a scenario that creates two racks per zone, two nodes per rack and one chunk of the given size per node,
     * and connects extent manager 7.
     */
    private static String cluster(final int racks, final long bytes) {
        final StringBuilder scenario = new StringBuilder();
        for (int n = 1; n <= 2 * racks; n++) {
            final int rack = (n + 1) / 2;
            scenario.append(chunk(n, "n" + n, "10.0.0." + n, "z" + (rack + 1) / 2, "r" + rack, bytes));
        }
        return scenario + "{\"command\":\"connectEm\",\"em\":7,\"incarnation\":1}\n";
    }

    /** Returns a scenario that creates two racks with two 64 MiB chunks each, and disables rebuild headroom. */
    private static String small() {
        return cluster(2, 64 * MIB) + set("REBUILD_HEADROOM", 0);
    }

    private static String chunk(
            final int id, final String name, final String ip, final String zone, final String rack, final long bytes) {
        return """
                {"command":"registerNode","name":"%s","dataIp":"%s","zone":"%s","rack":"%s"}
                {"command":"registerChunk","ip":"%s","port":10201}
                {"command":"keepAlive","chunk":%d,"incarnation":1,"fence":"none","tiers":{"CAPACITY":{"total":%d}}}
                """.formatted(name, ip, zone, rack, ip, id, bytes);
    }

    private static String item(final int replicas, final int extents, final int mebibytes, final String more) {
        return "{\"tier\":\"CAPACITY\",\"provision\":\"THICK\",\"replicas\":" + replicas + ",\"extents\":" + extents
                + ",\"segmentBytes\":" + mebibytes * MIB + more + "}";
    }

    private static String reserve(final long version, final String items) {
        return "{\"command\":\"reserveForAllocation\",\"em\":7,\"version\":" + version + ",\"items\":[" + items
                + "]}\n";
    }

    private static String set(final String key, final long value) {
        return "{\"command\":\"setConfig\",\"key\":\"" + key + "\",\"value\":" + value + "}\n";
    }

    private Cli.Result explain(final String scenario, final String... options) throws IOException {
        final Path journal = Files.createTempDirectory(directory, "journal");
        // Slots are not counted at the feature level of version 0.1.
        final ScenarioJournal log = scenario.contains("takesSlots") || scenario.startsWith(NEWEST_LEVEL)
                ? ScenarioJournal.writeAtNewestLevel(journal, scenario)
                : ScenarioJournal.write(journal, scenario);
        final List<String> args = new ArrayList<>(List.of("explain", "--position", Long.toString(log.lastPosition())));
        // Use small tables: the command creates several engines, and each clears all its tables.
        args.addAll(
                List.of("-Dlimits.space-rows=32768", "-Dlimits.staged-rows=16384", "-Dlimits.reservation-rows=32768"));
        args.addAll(List.of(options));
        args.add(journal.toString());
        return Cli.run(args.toArray(String[]::new));
    }

    private void assertMatchesGoldenFile(final String name, final String scenario, final String... options)
            throws IOException {
        final String text = explain(scenario, options).text();
        final Path file = GOLDEN.resolve(name + ".txt");
        if ("yes".equals(System.getenv("WRITE_GOLDEN"))) {
            Files.createDirectories(GOLDEN);
            Files.writeString(file, text);
        }
        assertThat(text).isEqualTo(Files.readString(file));
        assertThat(text.lines().mapToInt(String::length).max().orElse(0)).isLessThanOrEqualTo(120);
    }

    private List<String> remedies(final String scenario) throws IOException {
        final List<String> texts = new ArrayList<>();
        final JsonNode items = explain(scenario, "--json").json().get("items");
        items.get(items.size() - 1)
                .get("waysOut")
                .forEach(remedy -> texts.add(remedy.get("text").stringValue()));
        return texts;
    }

    /** Runs a scenario that applies a suggested remedy, and asserts that the request on its last line is granted. */
    private void assertGranted(final String scenario) throws IOException {
        final ScenarioJournal log = ScenarioJournal.write(Files.createTempDirectory(directory, "journal"), scenario);
        assertThat(log.lastReply().get("result").stringValue()).isEqualTo("OK");
    }

    @Test
    void shouldNameTheSurvivalRuleAndTheFullRack() throws IOException {
        final String rule = set("SURVIVE_LOSS_OF", 3);

        assertMatchesGoldenFile(
                "survival-rack-full", NEWEST_LEVEL + small() + FILLED + rule + reserve(1, item(2, 1, 16, "")));
        assertMatchesGoldenFile("survival-impossible", NEWEST_LEVEL + small() + rule + reserve(1, item(1, 1, 16, "")));
    }

    @Test
    void shouldExplainThePlacementOfEachSegment() throws IOException {
        assertMatchesGoldenFile(
                "granted", cluster(4, GIB) + reserve(1, item(3, 5, 16, "")) + reserve(2, item(3, 1, 16, "")));
    }

    @Test
    void shouldExplainOneExtentOfMany() throws IOException {
        assertMatchesGoldenFile("granted-extent", cluster(4, GIB) + reserve(1, item(3, 5, 16, "")), "--extent", "4");
    }

    @Test
    void shouldExplainAPreferredChunkAndZone() throws IOException {
        assertMatchesGoldenFile(
                "preferred", cluster(4, GIB) + reserve(1, item(3, 1, 16, ",\"prefer\":5,\"preferZone\":4")));
    }

    @Test
    void shouldExplainAPartialGrant() throws IOException {
        assertMatchesGoldenFile("partial", small() + FILLED + reserve(2, item(2, 40, 16, ",\"partial\":true")));
    }

    @Test
    void shouldExplainARepositionsDestinationAndSources() throws IOException {
        assertMatchesGoldenFile("reposition", small() + """
                {"command":"reserveForReposition","em":7,"version":2,"kind":"RECOVER","items":[{"tier":"CAPACITY",\
                "provision":"THICK","replicas":3,"segmentBytes":16777216,"sources":[1,2],"replace":9}]}
                """);
    }

    @Test
    void shouldExplainThatNoDestinationIsLeft() throws IOException {
        assertMatchesGoldenFile("reposition-refused", small() + """
                {"command":"reserveForReposition","em":7,"version":2,"kind":"MIGRATE","items":[{"tier":"CAPACITY",\
                "provision":"THICK","replicas":3,"segmentBytes":16777216,"sources":[1,2],"replace":3,"exclude":[4]}]}
                """);
    }

    private static String oneSlot() {
        return small() + set("REPOSITION_LIMIT_PER_CHUNK", 1);
    }

    /** Returns a rebuild request that takes a slot at its source and at its destination. */
    private static String rebuild(final String sources, final String exclude) {
        return """
                {"command":"reserveForReposition","em":7,"version":2,"kind":"RECOVER","takesSlots":true,"items":[\
                {"tier":"CAPACITY","provision":"THICK","replicas":3,"segmentBytes":16777216,"sources":[%s],\
                "exclude":[%s],"replace":9}]}
                """.formatted(sources, exclude);
    }

    @Test
    void shouldExplainThatNoSourceHasAFreeSlot() throws IOException {
        assertMatchesGoldenFile("no-slot-to-read", oneSlot() + rebuild("1", "4") + rebuild("1", ""));
    }

    @Test
    void shouldExplainThatNoDestinationHasAFreeSlot() throws IOException {
        final String busy = oneSlot() + rebuild("1", "2,4") + rebuild("2", "1,4");

        assertMatchesGoldenFile("no-slot-to-write", busy);
        assertThat(remedies(busy)).containsExactly("letting chunks run more repositions at once");
    }

    @Test
    void shouldExplainThatTheCapHoldsACopyBack() throws IOException {
        final String capped = small() + set("COPY_BYTES_PER_SECOND_PER_NODE", MIB) + rebuild("1", "2,4");

        assertMatchesGoldenFile("cap-to-read", capped + rebuild("1", ""));
        assertMatchesGoldenFile("cap-to-write", capped + rebuild("2", "1,4"));
        assertThat(remedies(capped + rebuild("1", ""))).containsExactly("removing the cap on each node's copies");
    }

    @Test
    void shouldSuggestRemediesForLackOfSpace() throws IOException {
        final String refused = small() + FILLED + reserve(2, item(3, 1, 16, ""));

        assertMatchesGoldenFile("no-space", refused);
        assertThat(remedies(refused))
                .containsExactly(
                        "asking for 2 replicas",
                        "asking for segments of at most 12 MiB",
                        "adding a chunk of 64 MiB on another node");
        assertGranted(small() + FILLED + reserve(2, item(2, 1, 16, "")));
        assertGranted(small() + FILLED + reserve(2, item(3, 1, 12, "")));
        assertGranted(
                small() + FILLED + chunk(5, "new", "10.0.1.1", "z1", "r1", 64 * MIB) + reserve(2, item(3, 1, 16, "")));
    }

    @Test
    void shouldSuggestRemediesForStrictSpread() throws IOException {
        final String strict = ",\"strictSpread\":true";
        final String excluded = ",\"exclude\":[5,6,7,8]";
        final String refused = cluster(4, 64 * MIB) + reserve(1, item(3, 1, 16, strict + excluded));

        assertMatchesGoldenFile("strict", refused);
        assertThat(remedies(refused))
                .containsExactly(
                        "asking for 1 replica",
                        "asking for preferred instead of strict spread",
                        "not excluding chunks 5, 6, 7 and 8",
                        "adding a chunk of 64 MiB in zone z2");
        assertGranted(cluster(4, 64 * MIB) + reserve(1, item(1, 1, 16, strict + excluded)));
        assertGranted(cluster(4, 64 * MIB) + reserve(1, item(3, 1, 16, excluded)));
        assertGranted(cluster(4, 64 * MIB) + reserve(1, item(3, 1, 16, strict)));
        assertGranted(cluster(4, 64 * MIB)
                + chunk(9, "new", "10.0.1.1", "z2", "r9", 64 * MIB)
                + reserve(1, item(3, 1, 16, strict + excluded)));
    }

    @Test
    void shouldSuggestFewerShards() throws IOException {
        final String coded = "{\"tier\":\"CAPACITY\",\"provision\":\"THICK\",\"ec\":\"%s\",\"segmentBytes\":%d}";

        assertThat(remedies(small() + reserve(1, coded.formatted("4+2", 8 * MIB))))
                .contains("asking for EC 2+2, with shards of 16 MiB");
        assertGranted(small() + reserve(1, coded.formatted("2+2", 16 * MIB)));
        assertThat(remedies(small() + reserve(1, coded.formatted("3+2", 8 * MIB))))
                .contains("asking for EC 3+1");
        assertGranted(small() + reserve(1, coded.formatted("3+1", 8 * MIB)));
    }

    @Test
    void shouldSuggestRemediesForTooFewNodes() throws IOException {
        final String maintenance = """
                {"command":"maintenance","node":3,"on":true,"force":true}
                {"command":"maintenance","node":4,"on":true,"force":true}
                """;
        final String refused = small() + maintenance + reserve(1, item(3, 2, 16, ""));

        assertMatchesGoldenFile("no-domain", refused);
        assertThat(remedies(refused))
                .containsExactly(
                        "asking for 2 replicas",
                        "ending the maintenance of node n3",
                        "adding a chunk of 64 MiB on another node");
        assertGranted(small() + maintenance + reserve(1, item(2, 2, 16, "")));
        assertGranted(small()
                + maintenance
                + "{\"command\":\"maintenance\",\"node\":3,\"on\":false}\n"
                + reserve(1, item(3, 2, 16, "")));
        assertGranted(small()
                + maintenance
                + chunk(5, "new", "10.0.1.1", "z1", "r1", 64 * MIB)
                + reserve(1, item(3, 2, 16, "")));
    }

    @Test
    void shouldSuggestWaitingIfThinReservationsFillTheChunks() throws IOException {
        final String burst = small()
                + reserve(1, item(4, 3, 16, "").replace("THICK", "THIN"))
                + reserve(1, item(3, 1, 16, "").replace("THICK", "THIN"));

        for (final String levelPrefix : List.of("", NEWEST_LEVEL)) {
            assertThat(explain(levelPrefix + burst).text().replaceAll("\\s+", " "))
                    .contains("SPACE_UNSETTLED", "wait for the next report")
                    .doesNotContain("adding", "add space", "none of the changes that were tried");
        }
    }

    @Test
    void shouldExplainARefusalCausedByRebuildHeadroom() throws IOException {
        final String before = cluster(4, GIB) + set("REBUILD_HEADROOM", 4) + reserve(1, item(1, 23, 256, ""));
        final String refused = before + reserve(2, item(1, 1, 256, ""));

        assertMatchesGoldenFile("headroom", refused);
        assertThat(remedies(refused))
                .containsExactly(
                        "asking for segments of at most 194 MiB",
                        "reserving space to rebuild only a brick",
                        "adding a chunk of 1 GiB in another rack of zone z1");
        assertGranted(before + reserve(2, item(1, 1, 194, "")));
        assertGranted(before + set("REBUILD_HEADROOM", 3) + reserve(2, item(1, 1, 256, "")));
        assertGranted(before + chunk(9, "new", "10.0.1.1", "z1", "r9", GIB) + reserve(2, item(1, 1, 256, "")));
    }

    @Test
    void shouldSuggestLessRebuildHeadroom() throws IOException {
        final String before = NEWEST_LEVEL + cluster(4, GIB) + reserve(1, item(3, 153, 16, ""));
        final String refused = before + reserve(2, item(3, 1, 16, ""));

        assertMatchesGoldenFile("price", refused);
        assertThat(remedies(refused))
                .containsExactly(
                        "asking for 1 replica",
                        "asking for segments of at most 9 MiB",
                        "reserving at most 9 % of the pool for rebuilds",
                        "reserving no space for rebuilds",
                        "adding a chunk of 1 GiB on another node");
        assertGranted(before + set("REBUILD_HEADROOM_MAX_PPM", 90_000) + reserve(2, item(3, 1, 16, "")));
    }

    @Test
    void shouldSuggestChangingThePoolsOwnValueIfItHasOne() throws IOException {
        final String refused = NEWEST_LEVEL
                + cluster(4, GIB)
                + override("REBUILD_HEADROOM_MAX_PPM", 100_000)
                + reserve(1, item(3, 153, 16, ""))
                + reserve(2, item(3, 1, 16, ""));

        assertThat(explain(refused, "--json").json().findValuesAsString("command"))
                .contains(
                        "stowage config set REBUILD_HEADROOM_MAX_PPM 9% --pool default",
                        "stowage config set REBUILD_HEADROOM NONE");
    }

    @Test
    void shouldShowThePoolsOwnLimits() throws IOException {
        final String before = NEWEST_LEVEL
                + cluster(4, GIB)
                + override("HIGH_WATER_PPM", 700_000)
                + override("THIN_WATERMARK_PPM", 10_000);
        final String item = item(3, 1, 16, "");

        assertThat(explain(before + reserve(1, item), "--json").text()).contains("high-water mark of 70 %");
        assertThat(explain(before + reserve(1, item.replace("THICK", "THIN")), "--json")
                        .text())
                .contains("thin watermark of 1 %");
    }

    private static String override(final String key, final long value) {
        return set(key, value).replace("\"setConfig\"", "\"setPoolConfig\",\"pool\":1");
    }

    @Test
    void shouldExplainAnInvalidRequest() throws IOException {
        assertThat(explain(small() + reserve(1, item(3, 1, 16, ",\"pool\":9"))).text())
                .contains("CONFLICT / UNKNOWN_POOL", "there is no pool 9; the pools are 1 default");
        assertThat(explain(small() + reserve(1, item(3, 1, 16, ",\"preferZone\":9")))
                        .text())
                .contains("CONFLICT / UNKNOWN_ZONE", "there is no zone 9; the zones are 1 z1");
        assertThat(explain(small() + reserve(1, item(3, 1, 16, ",\"existing\":[77]")))
                        .text())
                .contains("UNKNOWN_CHUNK / UNKNOWN_CHUNK_IN_ROW", "there is no such chunk: 77");
        assertThat(explain(small() + reserve(1, item(33, 1, 16, ""))).text())
                .contains(
                        "MALFORMED / BAD_RESILIENCY",
                        "an extent can have at most 32 segments, including existing ones, not 33");
        assertThat(explain(small() + reserve(0, item(3, 1, 16, ""))).text())
                .contains("MALFORMED / BAD_VALUE: the value 0 is outside its range");
    }

    @Test
    void shouldExplainTheItemsOfARequest() throws IOException {
        final String scenario = small() + reserve(1, item(3, 1, 16, "") + "," + item(9, 1, 16, ""));

        assertMatchesGoldenFile("items", scenario);
        assertThat(explain(scenario, "--item", "1").text()).contains("this is item 1, --item N shows another");
        assertThat(explain(scenario, "--item", "3").errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: there is no item 3; the request has 2 items");
        assertThat(explain(scenario, "--item", "1", "--extent", "2").errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: there is no extent 2 in item 1; 1 extent was tried");
    }

    @Test
    void shouldIncludeAllDetailsInJson() throws IOException {
        final JsonNode json = explain(cluster(4, GIB) + reserve(1, item(3, 2, 16, "")), "--json")
                .json();

        assertThat(json.get("em").intValue()).isEqualTo(7);
        assertThat(json.get("version").longValue()).isEqualTo(1);
        assertThat(json.get("result").stringValue()).isEqualTo("OK");
        final JsonNode item = json.get("items").get(0);
        assertThat(item.get("asked").get("segmentBytes").longValue()).isEqualTo(16 * MIB);
        assertThat(item.get("granted").intValue()).isEqualTo(2);
        assertThat(item.get("funnel").get("spread").intValue()).isEqualTo(8);
        assertThat(item.get("headroom").get("level").stringValue()).isEqualTo("CHUNK");
        assertThat(item.get("extents")).hasSize(2);
        final JsonNode second = item.get("extents").get(0).get(1);
        assertThat(second.get("level").stringValue()).isEqualTo("ZONE");
        assertThat(second.get("group").stringValue()).isEqualTo("BELOW_HIGH_WATER");
        assertThat(second.get("candidates").intValue()).isEqualTo(4);
        assertThat(second.get("chosen").get("chunk")).isEqualTo(second.get("chunk"));
        assertThat(second.get("others").size() + second.get("drawn").size() + 1).isEqualTo(4);
    }

    @Test
    void shouldFindARequestByItsVersion() throws IOException {
        final ScenarioJournal log = ScenarioJournal.write(
                directory,
                small()
                        + reserve(3, item(3, 1, 16, ""))
                        + reserve(4, item(1, 1, 16, ""))
                        + reserve(4, item(9, 1, 16, "")));

        assertThat(explainVersion("7", "3").text())
                .startsWith("request   extent manager 7 under version 3, position " + log.positionFromEnd(2) + ",");
        assertThat(explainVersion("7", "4").text())
                .contains(log.positionFromEnd(1) + "  2026-01-01T00:00:00Z", "allocation", "OK", "NO_DOMAIN")
                .endsWith("2 requests under this version; --position POSITION explains one of them\n");
        final JsonNode rows = Cli.run("explain", "--em", "7", "--space-version", "4", "--json", directory.toString())
                .json();
        assertThat(rows).hasSize(2);
        assertThat(rows.get(1).get("result").stringValue()).isEqualTo("NO_DOMAIN");
        assertThat(explainVersion("7", "5").errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: extent manager 7 has reserved nothing under version 5; its versions are 3, 4");
        assertThat(explainVersion("8", "4").errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: extent manager 8 has no reservations; extent managers with reservations: 7");
    }

    private Cli.Result explainVersion(final String em, final String version) {
        return Cli.run("explain", "--em", em, "--space-version", version, "--dir", directory.toString());
    }

    @Test
    void shouldNameNearbyEntriesIfAPositionHasNoReservation() throws IOException {
        final ScenarioJournal log =
                ScenarioJournal.write(directory, small() + reserve(1, item(3, 1, 16, "")) + set("REBUILD_HEADROOM", 1));

        assertThat(errorAt(log.lastPosition()))
                .isEqualTo("stowage: position " + log.lastPosition()
                        + " holds a SetConfig, not a reservation; the last one before it is at "
                        + log.positionFromEnd(1));
        assertThat(errorAt(log.lastPosition() - 1))
                .isEqualTo("stowage: there is no entry at position " + (log.lastPosition() - 1) + "; the nearest are "
                        + log.positionFromEnd(1) + " (ReserveForAllocation) and " + log.lastPosition()
                        + " (SetConfig)");
        assertThat(errorAt(99_999))
                .isEqualTo("stowage: there is no entry at position 99999; the journal ends with " + log.lastPosition()
                        + " (SetConfig)");
    }

    @Test
    void shouldSayThatAJournalIsEmptyOrMissing() throws IOException {
        assertThat(errorAt(1))
                .isEqualTo("stowage: there is no journal in " + directory + "; name the data directory of a server");
        assertThat(Cli.run("explain", directory.toString()).errorLine(ExitCode.USAGE))
                .startsWith("stowage: specify the request with --position, or with --em and --space-version");
        assertThat(Cli.run("explain", "--position", "1", "-d", directory.toString(), directory.toString())
                        .errorLine(ExitCode.USAGE))
                .startsWith("stowage: specify the data directory once, as DIR or with --dir");

        ScenarioJournal.write(directory, "");

        final String empty = "stowage: the journal in " + directory + " is empty: nothing was reserved yet";
        assertThat(errorAt(1)).isEqualTo(empty);
        assertThat(explainVersion("1", "1").errorLine(ExitCode.FAILED)).isEqualTo(empty);
    }

    @Test
    void shouldExplainConversions() throws IOException {
        final StringBuilder fleet = new StringBuilder(NEWEST_LEVEL + small());
        for (int chunk = 1; chunk <= 4; chunk++) {
            fleet.append(
                    "{\"command\":\"keepAlive\",\"chunk\":%d,\"incarnation\":1,\"fence\":\"none\",\"tiers\":{\"PERFORMANCE\":{\"total\":%d}}}\n"
                            .formatted(chunk, 100 * MIB));
        }
        final String pin = ",\"purpose\":\"RECLASSIFY\",\"priority\":\"PRIORITIZED\",\"existing\":[2,1]";
        final String items =
                String.join(",", item(2, 9, 20, ",\"purpose\":\"ELEVATE\""), item(2, 1, 60, pin), item(2, 1, 20, pin));
        final long position = ScenarioJournal.writeAtNewestLevel(
                        directory, fleet + reserve(1, items.replace("CAPACITY", "PERFORMANCE")))
                .lastPosition();

        assertThat(explainItem(position, 1))
                .contains(
                        "because extent 8 of 9 did not fit",
                        "has 0 B left below ELEVATE_LOAD_PPM",
                        "asking for 7 extents");
        assertThat(explainItem(position, 2))
                .contains("has reached PRIORITIZED_SHARE_PPM", "asking for NORMAL priority");
        assertThat(explainItem(position, 3)).contains("reclassify", "OK: granted");
    }

    private String explainItem(final long position, final int item) {
        return Cli.run(
                        "explain",
                        "--position",
                        Long.toString(position),
                        "--item",
                        Integer.toString(item),
                        directory.toString())
                .text()
                .replaceAll("\\s+", " ");
    }

    @Test
    void shouldSayWhereAJournalIsDamaged() throws IOException {
        final ScenarioJournal log = ScenarioJournal.write(directory, small() + reserve(1, item(3, 1, 16, "")));
        damage("n3");

        assertThat(errorAt(log.lastPosition()))
                .startsWith("stowage: journal is damaged at position ")
                .endsWith("; restore the directory from a snapshot, a replica or a backup");
    }

    /** Corrupts the journal by flipping one bit in the first occurrence of the text. */
    private void damage(final String text) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("journal"))) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final byte[] bytes = Files.readAllBytes(file);
                final int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
                if (at >= 0) {
                    bytes[at] ^= 1;
                    Files.write(file, bytes);
                    return;
                }
            }
        }
        throw new AssertionError("no file of the journal holds " + text);
    }

    @Test
    void shouldExplainWhatARunningServerGranted() {
        try (TestServer server = TestServer.launch(directory).withThreeNodes()) {
            final JsonNode allocated =
                    server.run("alloc", "--replicas", "3", "--thick", "--json").json();

            final Cli.Result explained = explainVersion(
                    allocated.get("em").asString(), allocated.get("version").asString());

            assertThat(explained.text())
                    .contains(
                            "asked     3 replicas of 256 MiB, thick, CAPACITY, new data, pool default",
                            "result    OK: granted",
                            "chunks    3 registered, 3 in the pool",
                            "segment 3  chunk ");
        }
    }

    private String errorAt(final long position) {
        return Cli.run("explain", "--position", Long.toString(position), directory.toString())
                .errorLine(ExitCode.FAILED);
    }
}

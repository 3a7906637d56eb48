package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests {@code config --pool}, and that the commands that read a state or a journal show the overrides. */
class PoolSettingsCommandTest {
    private static final String SLOTS = "REPOSITION_LIMIT_PER_CHUNK";

    @TempDir
    private Path scratch;

    @Test
    void shouldSetShowAndResetAnOverride() {
        try (TestServer server = TestServer.launch(scratch)) {
            server.run("pool", "create", "fast").text();

            assertThat(server.run("config", "set", SLOTS, "64", "--pool", "fast")
                            .text())
                    .isEqualTo(SLOTS + " of pool fast is 64\n");
            assertThat(server.run("config", "set", SLOTS, "16").text())
                    .isEqualTo(SLOTS + " is 16\npool fast keeps its own value, 64\n");
            assertThat(server.run("config", "set", "SURVIVE_LOSS_OF", "rack", "--pool", "2")
                            .text())
                    .contains("SURVIVE_LOSS_OF of pool fast is RACK");
            assertThat(flat(server.run("config", "show"))).contains(SLOTS + " 16 changed 0 65,535 fast: 64");
            assertThat(flat(server.run("config", "show", "--pool", "fast")))
                    .contains(SLOTS + " 64 pool", "SURVIVE_LOSS_OF RACK pool", "HIGH_WATER_PPM 90 % default");
            assertThat(flat(server.run("config", "show", "--pool", "default"))).contains(SLOTS + " 16 cluster");
            assertThat(flat(server.run("config", "describe", SLOTS))).contains("value 16 (changed) overrides fast: 64");
            final JsonNode row = server.run("config", "show", "--where", "KEY=" + SLOTS, "--json")
                    .json()
                    .get(0);
            assertThat(row.get("value").intValue()).isEqualTo(16);
            assertThat(row.get("overrides").toString()).isEqualTo("[{\"pool\":2,\"name\":\"fast\",\"value\":64}]");

            assertThat(server.run("config", "reset", SLOTS, "--pool", "fast").text())
                    .isEqualTo(SLOTS + " of pool fast is 16, the cluster's value\n");
            assertThat(flat(server.run("config", "show", "--pool", "fast"))).contains(SLOTS + " 16 cluster");
        }
    }

    @Test
    void shouldRefuseWhatNoPoolCanOverride() {
        try (TestServer server = TestServer.launch(scratch)) {
            assertThat(server.run("config", "set", "EXTENT_BYTES", "1GiB", "--pool", "default")
                            .errorLine(ExitCode.USAGE))
                    .contains("EXTENT_BYTES applies to the whole cluster; a pool can override only HIGH_WATER_PPM, ");
            assertThat(server.run("config", "set", SLOTS, "1", "--pool", "defualt")
                            .errorLine(ExitCode.FAILED))
                    .contains("the nearest one is 'default'");
            assertThat(server.run("config", "show", "--pool", "7").errorLine(ExitCode.FAILED))
                    .contains("no storage pool '7'");
            assertThat(server.run("config", "set", SLOTS, "1", "--pool", "").status())
                    .isEqualTo(ExitCode.USAGE);
            assertThat(server.run("config", "show").text()).doesNotContain("changed", "OVERRIDES");
        }
    }

    @Test
    void shouldChangeNothingBelowFeatureLevel8() throws IOException {
        try (TestServer server = TestServer.launchAtLevel1(scratch)) {
            assertThat(server.run("config", "set", SLOTS, "1", "--pool", "default")
                            .errorLine(ExitCode.FAILED))
                    .contains("--pool needs feature level 8");
            assertThat(flat(server.run("config", "show", "--pool", "default"))).contains(SLOTS + " 32 default");
        }
    }

    @Test
    void shouldJudgeWarningsAndRefusalsByThePoolsValues() {
        try (TestServer server = TestServer.launch(scratch).withThreeNodes()) {
            server.run("config", "set", SLOTS, "4", "--pool", "default").text();

            assertThat(server.run("config", "set", "MOVE_SLOTS_PER_CHUNK", "6").err())
                    .contains("moves may take all 4 slots of a chunk in pool default");
            assertThat(server.run("config", "set", "MOVE_SLOTS_PER_CHUNK", "5", "--pool", "default")
                            .err())
                    .contains("moves may take all 4 slots of a chunk in pool default");
            assertThat(server.run("config", "set", "MOVE_SLOTS_PER_CHUNK", "7").err())
                    .isEmpty();

            server.run("config", "set", "REBUILD_HEADROOM_MAX_PPM", "25%", "--pool", "default")
                    .text();
            assertThat(server.run("alloc", "--replicas", "1", "--thick", "--count", "22", "--segment-size", "128GiB")
                            .errorLine(ExitCode.FAILED))
                    .contains("REBUILD_HEADROOM_MAX_PPM (25.0 %, set with --pool default) or REBUILD_HEADROOM (CHUNK)");
        }
    }

    @Test
    void shouldCarryOverridesThroughTheJournalToolsAndAnImport() throws IOException {
        final String first = scratch.resolve("first").toString();
        try (TestServer server = TestServer.launch(Path.of(first))) {
            // The import gives the pool another ID, because the earlier one is gone.
            server.run("pool", "create", "gone").text();
            server.run("pool", "create", "fast").text();
            server.run("pool", "remove", "gone", "--yes").text();
            server.run("config", "set", "HIGH_WATER_PPM", "80%", "--pool", "fast")
                    .text();
            assertThat(flat(server.run("audit"))).contains("poolName=\"fast\" key=HIGH_WATER_PPM value=\"80 %\"");
        }
        assertThat(flat(Cli.run("journal", "dump", first))).contains("SetPoolConfig", "HIGH_WATER_PPM");
        assertThat(flat(Cli.run("journal", "timeline", first))).contains("HIGH_WATER_PPM of pool fast was set to 80 %");
        assertThat(flat(Cli.run("journal", "diff", first, "0"))).contains("3 HIGH_WATER_PPM added value 80 %");

        final String exported = Cli.run("export", first).text();
        final Path file = Files.writeString(scratch.resolve("state.jsonl"), exported);
        final String second = scratch.resolve("second").toString();
        Cli.run("import", file.toString(), "--dir", second).text();

        assertThat(Cli.run("export", second).text())
                .isEqualTo(exported)
                .contains(
                        "{\"command\":\"setPoolConfig\",\"pool\":\"fast\",\"key\":\"HIGH_WATER_PPM\",\"value\":800000}");
        Files.writeString(file, exported.lines().skip(2).findFirst().orElseThrow());
        assertThat(Cli.run(
                                "import",
                                file.toString(),
                                "--dir",
                                scratch.resolve("third").toString())
                        .errorLine(ExitCode.FAILED))
                .contains("there is no pool 'fast'");
    }

    private static String flat(final Cli.Result result) {
        return result.text().replaceAll("\\s+", " ");
    }
}

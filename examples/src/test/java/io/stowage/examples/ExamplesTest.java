package io.stowage.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Role;
import io.stowage.faults.Subprocess;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example programs as separate processes against a real server, the way a user would start them. */
@Timeout(300)
class ExamplesTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);
    private static final long EXTENT_BYTES = 1 << 20;
    private static final int REPLICAS = 3;

    @TempDir
    private Path directory;

    private final List<Process> processes = new ArrayList<>();
    private final List<String> properties = new ArrayList<>();
    private Secrets secrets = Secrets.NONE;
    private @Nullable StandaloneServer server;

    private void launchServer(final Secrets known) {
        secrets = known;
        server = SmallServer.launch(directory.resolve("server"), secrets);
    }

    private StandaloneServer server() {
        return Objects.requireNonNull(server);
    }

    private String writeSecret(final Role role) {
        final Path file = directory.resolve("secrets." + role);
        if (!Files.exists(file)) {
            SecretsFile.write(file, secrets.only(role));
        }
        return file.toString();
    }

    @AfterEach
    void stopAll() throws InterruptedException {
        for (final Process process : processes) {
            process.destroy();
            process.waitFor();
        }
        server().close();
    }

    @Test
    void shouldRunFirstProgramAndLowLevelProgram() throws IOException, InterruptedException {
        launchServer(Secrets.NONE);
        try (BlockingOperator operator = operator()) {
            assertThat(operator.configure(ConfigKey.EXTENT_BYTES, EXTENT_BYTES).isOk())
                    .isTrue();
            startDaemons(operator);
        }

        final Process program = start("first", FirstProgram.class, "aeron:udp?endpoint=" + server().endpoint());

        assertThat(program.waitFor()).as(output("first")).isZero();
        assertThat(output("first")).matches("chunks \\[[123], [123], [123]]\n");
        try (BlockingOperator operator = operator()) {
            await("the space is released", () -> operator.space().stream().allMatch(row -> row.allocated() == 0));
        }

        final Process lowLevel = start("low", LowLevelProgram.class, "aeron:udp?endpoint=" + server().endpoint());

        assertThat(lowLevel.waitFor()).as(output("low")).isZero();
        assertThat(output("low")).matches("OK \\[\\[[123], [123], [123]]]\n");
    }

    @Test
    @Tag("slow")
    void shouldAllocateDropAndBalanceExtents() throws IOException, InterruptedException {
        // given
        launchServer(Secrets.generate(new SecureRandom()));
        try (BlockingOperator operator = operator()) {
            assertThat(operator.configure(ConfigKey.EXTENT_BYTES, EXTENT_BYTES).isOk())
                    .isTrue();
            startDaemons(operator);

            // when
            final Process first = startExtentManager(5);

            // then
            await("five extents are reported", () -> areReported(operator, 5));

            // when: the extent manager restarts with a lower target
            first.destroy();
            first.waitFor();
            final Process second = startExtentManager(2);

            // then: it drops stored extents and allocates none
            await("two extents are left", () -> areReported(operator, 2));
            assertThat(output("manager-5")).contains("got 5 extents, has 5").doesNotContain("Exception");
            assertThat(output("manager-2"))
                    .contains("dropped an extent, 2 left")
                    .doesNotContain("got ");
            // The server divides the file system among the daemons of its cluster, so they have nothing to warn of.
            assertThat(output("daemon-1")).contains(" is HEALTHY").doesNotContain("Exception", "is also offered");

            // when: it restarts with a target of 40, and then a fourth chunk joins
            second.destroy();
            second.waitFor();
            startExtentManager(40);
            await("forty extents are reported", () -> areReported(operator, 40));
            operator.configure(ConfigKey.TOPOLOGY_STABLE_MS, 0).orThrow();
            operator.configure(ConfigKey.BALANCE_START_PPM, 0).orThrow();
            operator.configure(ConfigKey.BALANCE_PERIOD_MS, 200).orThrow();
            startDaemon(4, writeSecret(Role.CHUNK));

            // then: each chunk has about 30 segments, and the server agrees with the table
            await("it is even", () -> isBalanced(operator.space()));
            assertThat(output("manager-40")).contains(" to 4\n").doesNotContain("Exception");
        }
    }

    private boolean isBalanced(final List<SpaceRow> rows) {
        final List<String> table;
        try {
            table = List.of(Files.readString(directory.resolve("extents")).split("\\s+"));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows.size() == 4
                && rows.stream().allMatch(row -> {
                    final int segments = Collections.frequency(table, String.valueOf(row.chunk()));
                    return Math.abs(segments - 30) <= 3 && row.allocated() == segments * EXTENT_BYTES;
                });
    }

    @Test
    @Tag("slow")
    void shouldKeepChunkAndNodeIdsAfterAddressChange() throws IOException, InterruptedException {
        launchServer(Secrets.NONE);
        final String data = Files.createDirectory(directory.resolve("chunk")).toString();
        properties.add("-Dnode=store1");
        try (BlockingOperator operator = operator()) {
            assertThat(operator.configure(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 2_000)
                            .isOk())
                    .isTrue();
            for (final String ip : List.of("10.0.0.1", "10.0.9.1")) {
                final Process daemon = start(
                        "daemon-1",
                        ChunkDaemon.class,
                        "datagram:localhost:" + server().datagramPort(),
                        data,
                        ip,
                        "9000");
                await(
                        "it is healthy at " + ip,
                        () -> operator.chunks().stream()
                                .anyMatch(chunk -> chunk.ip().equals(ip) && chunk.health() == Health.HEALTHY));
                daemon.destroy();
                daemon.waitFor();
            }

            assertThat(operator.chunks()).extracting(chunk -> chunk.chunk()).containsExactly(1);
            assertThat(operator.nodes())
                    .extracting(node -> node.node() + " " + node.name())
                    .containsExactly("1 store1");
        }
    }

    @Test
    void shouldPrintOneLineErrorForMissingSecret() throws IOException, InterruptedException {
        launchServer(Secrets.generate(new SecureRandom()));
        final String wrongRoleFile = writeSecret(Role.EXTENT_MANAGER);

        final Process daemon = startDaemon(1, wrongRoleFile);

        assertThat(daemon.waitFor()).isEqualTo(1);
        assertThat(output("daemon-1"))
                .isEqualTo("the secrets file " + wrongRoleFile
                        + " has no secret for CHUNK; 'stowage init' writes a file for each kind of machine\n");
    }

    @Test
    void shouldRegisterANodeAndFollowItsMaintenance() throws IOException, InterruptedException {
        launchServer(Secrets.generate(new SecureRandom()));
        try (BlockingOperator operator = operator()) {
            await(
                    "the feature level is the newest",
                    () -> new ClusterQueries(operator).rules().level()
                            == new ClusterQueries(operator).rules().newestLevel());
            operator.configure(ConfigKey.TOPOLOGY_STABLE_MS, 200).orThrow();
            final int old =
                    operator.registerNode("10.0.0.1", "old", "z1", "r1", "").id();
            operator.command(() -> operator.client().maintenance(old, 0, true)).orThrow();
            final Process manager = start(
                    "services",
                    ServiceManager.class,
                    "aeron:udp?endpoint=" + server().endpoint(),
                    writeSecret(Role.SERVICE_MANAGER));
            awaitOutput("node 1 is in maintenance", operator);

            try (Writer input = manager.outputWriter(StandardCharsets.UTF_8)) {
                input.append("register 10.0.0.2 new z1 r1\nstart-maintenance 2\nstart-maintenance 9\n")
                        .flush();
                awaitOutput("topology 2 is stable", operator);
                operator.command(() -> operator.client().maintenance(old, 0, false))
                        .orThrow();
                awaitOutput("node 1 is in service", operator);
                input.append("end-maintenance 2\nlicence 7 2199-01-01T00:00:00Z\n");
            }

            assertThat(manager.waitFor()).as(output("services")).isZero();
            assertThat(output("services"))
                    .containsSubsequence(
                            "registered node 2", "node 2 is in maintenance", "refused", "node 2 is in service");
            assertThat(operator.licence().maxNodes()).isEqualTo(7);
        }
    }

    private void awaitOutput(final String text, final BlockingOperator operator) throws IOException {
        await("the service manager prints " + text, () -> {
            operator.poll();
            try {
                return output("services").contains(text);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static boolean areReported(final BlockingOperator operator, final int extents) {
        final List<SpaceRow> rows = operator.space();
        return rows.size() == REPLICAS
                && rows.stream().allMatch(row -> row.thick() == extents * EXTENT_BYTES && row.thickPending() == 0);
    }

    private BlockingOperator operator() {
        final byte[] secret = secrets.of(Role.OPERATOR);
        return BlockingOperator.connect(
                new SessionContext()
                        .aeronDirectoryName(server().aeronDirectoryName())
                        .secretSupplier((secret == null ? new byte[0] : secret)::clone),
                TIMEOUT_NS);
    }

    private void startDaemons(final BlockingOperator operator) throws IOException {
        for (int i = 1; i <= REPLICAS; i++) {
            if (secrets.isEmpty()) {
                startDaemon(i);
            } else {
                startDaemon(i, writeSecret(Role.CHUNK));
            }
        }
        await(
                "the chunks are healthy",
                () -> operator.chunks().stream()
                                .filter(chunk -> chunk.health() == Health.HEALTHY)
                                .count()
                        == REPLICAS);
    }

    private Process startDaemon(final int number, final String... secretsFile) throws IOException {
        final List<String> args = new ArrayList<>(List.of(
                "datagram:localhost:" + server().datagramPort(),
                Files.createDirectory(directory.resolve("chunk-" + number)).toString(),
                "10.0.0." + number,
                "9000"));
        args.addAll(List.of(secretsFile));
        return start("daemon-" + number, ChunkDaemon.class, args.toArray(String[]::new));
    }

    private Process startExtentManager(final int extents) throws IOException {
        return start(
                "manager-" + extents,
                ExtentManager.class,
                "aeron:udp?endpoint=" + server().endpoint(),
                "7",
                directory.resolve("extents").toString(),
                String.valueOf(extents),
                writeSecret(Role.EXTENT_MANAGER));
    }

    private Process start(final String name, final Class<?> program, final String... args) throws IOException {
        final List<String> command = new ArrayList<>(List.of(
                Subprocess.JAVA,
                "@../tools/src/main/launcher/jvm.options",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
        command.addAll(1, properties);
        command.addAll(List.of(args));
        final Process process =
                Subprocess.of(command).outputTo(directory.resolve(name)).start();
        processes.add(process);
        return process;
    }

    private String output(final String name) throws IOException {
        return Files.readString(directory.resolve(name));
    }

    private void await(final String what, final BooleanSupplier condition) throws IOException {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                final StringBuilder outputs = new StringBuilder();
                for (final String name :
                        new String[] {"daemon-1", "manager-5", "manager-2", "manager-40", "services"}) {
                    outputs.append(Files.exists(directory.resolve(name)) ? name + ": " + output(name) : "");
                }
                throw new AssertionError("timed out waiting until " + what + "\n" + outputs);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }
}

package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a server started from a restored copy of its data directory does not reuse chunk IDs that may have been
 * assigned after the copy was made.
 */
@Timeout(300)
@Tag("slow")
class CopiedDirectoryTest {
    private static final int MIN_RAISED_ID = 1_000_000;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);

    @TempDir
    private Path scratch;

    @Test
    void shouldNotReuseIdsAssignedAfterTheCopy() throws IOException {
        final Path directory = scratch.resolve("server");
        assertThat(registerAt(directory, 0, 1)).isEqualTo(1);
        final Path copy = scratch.resolve("copy");
        copy(directory, copy);
        final int ofOriginal = registerAt(directory, 0, 2);
        assertThat(isRestored(directory)).isFalse();

        assertThat(registerAt(copy, 0, 3)).isGreaterThan(MIN_RAISED_ID).isNotEqualTo(ofOriginal);
        assertThat(isRestored(copy)).isTrue();
        assertThat(registerAt(copy, ofOriginal, 2))
                .as("of a chunk that remembers it")
                .isEqualTo(ofOriginal);
    }

    /** A server cannot distinguish a restart from a start after its machine was rolled back. */
    @Test
    void shouldSkipIdsAfterEveryRestart() {
        assertThat(registerAt(scratch, 0, 1)).isEqualTo(1);

        assertThat(registerAt(scratch, 0, 3)).isGreaterThan(MIN_RAISED_ID);
        assertThat(registerAt(scratch, 2, 2)).as("of a chunk that remembers it").isEqualTo(2);
        assertThat(isRestored(scratch)).isFalse();
    }

    @Test
    void shouldDetectCopyRestoredInPlace() throws IOException {
        final Path directory = scratch.resolve("server");
        final Path copy = scratch.resolve("copy");
        registerAt(directory, 0, 1);
        copy(directory, copy);
        registerAt(directory, 0, 2);

        restoreInPlace(copy, directory);

        assertThat(registerAt(directory, 0, 3)).isGreaterThan(MIN_RAISED_ID);
        assertThat(isRestored(directory)).isTrue();
    }

    @Test
    void shouldTreatMissingStampAsACopy() throws IOException {
        registerAt(scratch, 0, 1);

        Files.delete(scratch.resolve("journal.stamp"));

        assertThat(registerAt(scratch, 0, 2)).isGreaterThan(MIN_RAISED_ID);
        assertThat(isRestored(scratch)).isTrue();
    }

    @Test
    void shouldRaiseIdsOfEachCopyRegardlessOfClock() throws IOException {
        final long timeMs = System.currentTimeMillis();
        final Path original = scratch.resolve("original");
        registerAt(original, 0, 1);
        final List<Integer> ids = new ArrayList<>();
        for (final String name : List.of("first", "second")) {
            copy(original, scratch.resolve(name));
            ids.add(registerAt(TestServers.context(scratch.resolve(name)).epochClock(() -> timeMs), 0, 2));
        }
        copy(scratch.resolve("first"), scratch.resolve("third"));

        final int setBack =
                registerAt(TestServers.context(scratch.resolve("third")).epochClock(() -> timeMs - DAY_MS), 0, 3);

        assertThat(ids).as("the same backup, restored twice within a second").doesNotHaveDuplicates();
        assertThat(setBack).isGreaterThan(ids.getFirst() + 1);
    }

    @Test
    void shouldRaiseTheIdsOfACopyOnceTheLevelIsNoLongerHeld() throws IOException {
        final Path directory = scratch.resolve("server");
        final Path copy = scratch.resolve("copy");
        TestServers.writeLevel1Journal(directory);
        registerAt(TestServers.context(directory).upgradePolicy(UpgradePolicy.HOLD), 0, 1);
        copy(directory, copy);
        registerAt(TestServers.context(copy).upgradePolicy(UpgradePolicy.HOLD), 0, 1);

        assertThat(registerAt(copy, 0, 2)).isGreaterThan(MIN_RAISED_ID);
        assertThat(isRestored(copy)).isTrue();
        registerAt(directory, 0, 2);
        assertThat(isRestored(directory)).as("the original").isFalse();
    }

    /**
     * Restores a copy like {@code rsync --inplace --delete}: the mark file keeps its inode, and the unchanged stamp
     * file is not touched.
     */
    private static void restoreInPlace(final Path copy, final Path directory) throws IOException {
        for (final String name : List.of("journal", "snapshots")) {
            IoUtil.delete(directory.resolve(name).toFile(), false);
            copy(copy.resolve(name), directory.resolve(name));
        }
        Files.write(directory.resolve("journal.mark"), Files.readAllBytes(copy.resolve("journal.mark")));
    }

    private static boolean isRestored(final Path directory) {
        return TestServers.restores(directory) > 0;
    }

    private static int registerAt(final Path directory, final int previousId, final int host) {
        return registerAt(TestServers.context(directory), previousId, host);
    }

    private static int registerAt(final StandaloneServer.Context context, final int previousId, final int host) {
        try (StandaloneServer server = StandaloneServer.launch(context);
                BlockingOperator operator = BlockingOperator.connect(
                        new SessionContext()
                                .channel("aeron:udp?endpoint=" + Objects.requireNonNull(server.endpoint()))
                                .embeddedDriver(true),
                        DEADLINE_NS)) {
            return operator.registerChunk(previousId, "10.0.0." + host, 10_000, "", 0, 0)
                    .id();
        }
    }

    private static void copy(final Path from, final Path to) throws IOException {
        final List<Path> files;
        try (Stream<Path> all = Files.walk(from)) {
            files = all.toList();
        }
        for (final Path file : files) {
            Files.copy(file, to.resolve(from.relativize(file).toString()));
        }
    }
}

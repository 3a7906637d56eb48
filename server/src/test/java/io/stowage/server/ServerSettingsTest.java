package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.server.admin.ServerCounter;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.driver.MediaContext;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerSettingsTest {
    @TempDir
    private Path directory;

    @Test
    void shouldConcludeItsDefaults() {
        final StandaloneServer.Context ctx = new StandaloneServer.Context().directory(directory);
        ctx.conclude();
        assertThat(ctx.media().endpoint()).isEqualTo("localhost:5707");
        assertThat(ctx.media().aeronDirectoryName())
                .isEqualTo(MediaContext.defaultAeronDirectoryName(directory))
                .isNotEqualTo(MediaContext.defaultAeronDirectoryName(directory.resolve("other")));
        assertThat(ctx.toString())
                .contains("directory=" + directory)
                .contains("session.max-sessions=4096")
                .contains("secrets=none")
                .contains("endpoint=localhost:5707")
                .contains("journal.sync=BATCH");
    }

    /** Tools must find a data directory's server, whichever path to the directory they are given. */
    @Test
    void shouldUseSameAeronDirectoryThroughSymlink() throws IOException {
        final Path link =
                Files.createSymbolicLink(directory.resolve("link"), Files.createDirectory(directory.resolve("a")));

        assertThat(MediaContext.defaultAeronDirectoryName(link))
                .isEqualTo(MediaContext.defaultAeronDirectoryName(directory.resolve("a")));
        assertThat(MediaContext.defaultAeronDirectoryName(link.resolve("new")))
                .isEqualTo(MediaContext.defaultAeronDirectoryName(directory.resolve("a/new")));
    }

    @Test
    void shouldRefuseReuseOfContext() {
        final StandaloneServer.Context ctx = new StandaloneServer.Context().directory(directory);
        ctx.conclude();
        assertThatThrownBy(ctx::conclude)
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("the context was already used: create one for each launch");
        assertThatThrownBy(() -> ctx.maxBatchCommands(1)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> ctx.sessions().maxSessions(1)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> ctx.media().endpoint("")).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void shouldExplainInvalidSettings() {
        assertRefused(new StandaloneServer.Context(), "directory is not set: specify the data directory");
        assertRefused(context().tickIntervalMs(0), "tickIntervalMs must be positive: 0");
        assertRefused(context().maxBatchCommands(0), "maxBatchCommands must be positive: 0");
        assertRefused(
                context().maxCommandBytes(2 << 20),
                "maxCommandBytes must be between 4096 and 1048520, which fits into a batch of the journal: 2097152");
        assertRefused(
                context().endpoint("5707"),
                "'5707' is not an endpoint: it has no port; write it like localhost:5707 or [::1]:5707");
        assertRefused(
                context().endpoint("localhost:70000"),
                "'localhost:70000' is not an endpoint: it has a port that is not a number from 0 to 65535; write it like localhost:5707 or [::1]:5707");
        final StandaloneServer.Context queue = context();
        queue.sessions().replyQueueBytes(1_001);
        assertRefused(queue, "replyQueueBytes must be a positive multiple of 8: 1001");
        final StandaloneServer.Context term = context();
        term.sessions().responseTermBufferLength(1_000_000);
        assertRefused(term, "responseTermBufferLength must be a power of two from 64 KiB to 1 GiB: 1000000");
    }

    @Test
    void shouldLeaveTheDirectoryUntouchedWhereASettingOfTheJournalIsWrong() {
        final StandaloneServer.Context ctx = context().endpoint("");
        ctx.journal().blockBytes(3 << 20);

        assertThatThrownBy(() -> StandaloneServer.launch(ctx))
                .hasMessage("blockBytes must be a power of two of at least 65536: 3145728");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldRefuseAHostThatIsNotThisMachine() {
        assertThatThrownBy(() -> StandaloneServer.launch(context().endpoint("192.0.2.1:5707")))
                .isInstanceOf(ServerException.class)
                .hasMessageStartingWith("cannot listen on UDP 192.0.2.1:5707 (")
                .hasMessageEndingWith("); use an address of this machine");
    }

    @Test
    void shouldFindIdleStrategiesByName() {
        assertThat(IdleStrategyKind.of("Backoff"))
                .isEqualTo(IdleStrategyKind.BACKOFF)
                .hasToString("backoff");
        for (final IdleStrategyKind kind : IdleStrategyKind.values()) {
            assertThat(IdleStrategyKind.of(kind.toString())).isEqualTo(kind);
            assertThat(kind.create()).isNotNull();
        }
        assertThatThrownBy(() -> IdleStrategyKind.of("nap"))
                .isInstanceOf(ServerException.class)
                .hasMessage("there is no idle strategy 'nap'; choose backoff, yield, spin, none or sleep");
    }

    @Test
    void shouldNeverUseACounterTypeTwice() {
        assertThat(Arrays.stream(ServerCounter.values()).map(ServerCounter::typeId))
                .doesNotHaveDuplicates()
                .allMatch(typeId -> typeId > 1_000);
        assertThat(Arrays.stream(ServerCounter.values()).map(ServerCounter::label))
                .doesNotHaveDuplicates()
                .allMatch(label -> label.startsWith("stowage: "));
    }

    private StandaloneServer.Context context() {
        return new StandaloneServer.Context().directory(directory);
    }

    private static void assertRefused(final StandaloneServer.Context ctx, final String message) {
        assertThatThrownBy(ctx::conclude).isInstanceOf(ServerException.class).hasMessage(message);
    }
}

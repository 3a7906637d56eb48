package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SegmentFenceTest {
    private final Path file;
    private SegmentFence fence;

    SegmentFenceTest(@TempDir final Path directory) throws IOException {
        file = directory.resolve("epoch");
        fence = SegmentFence.open(file);
    }

    private boolean changes(final long epoch, final long sequence, final long extent) throws IOException {
        final AtomicBoolean hasRun = new AtomicBoolean();
        try {
            fence.change(new FencingToken(epoch, sequence), Tier.CAPACITY, extent, () -> hasRun.set(true));
        } catch (final FencedException _) {
            assertThat(hasRun).isFalse();
        }
        return hasRun.get();
    }

    static List<Path> releases() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src", "test", "resources", "released"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void shouldEnforceAndRaiseTheEpochThatAReleaseStored(final Path release) throws IOException {
        Files.copy(release.resolve("fence"), file);
        fence = SegmentFence.open(file);

        assertThat(changes(FenceRecorder.EPOCH - 1, 1, 1)).isFalse();
        assertThat(changes(FenceRecorder.EPOCH, 1, 1)).isTrue();
        assertThat(changes(FenceRecorder.EPOCH + 1, 1, 1)).isTrue();
        assertThat(SegmentFence.open(file).raise(0)).isEqualTo(FenceRecorder.EPOCH + 1);
    }

    @Test
    void shouldRejectAReplacedManagerAlsoAfterARestart() throws IOException {
        assertThat(changes(0, 0, 1)).isTrue();
        assertThat(changes(5, 900, 1)).isTrue();
        assertThat(changes(6, 1, 1)).isTrue();
        assertThat(changes(5, 901, 2)).isFalse();
        assertThat(fence.raise(7)).isEqualTo(7);

        fence = SegmentFence.open(file);

        assertThat(fence.raise(6)).isEqualTo(7);
        assertThat(changes(6, 2, 3)).isFalse();
        assertThatThrownBy(() -> fence.checkEpoch(FencingToken.NONE)).hasMessageContaining("was replaced");
    }

    @Test
    void shouldRejectASupersededCallEvenOnceItsSegmentIsForgotten() throws IOException {
        assertThat(changes(1, 10, 1)).isTrue();
        assertThat(changes(1, 10, 1)).isTrue();
        assertThat(changes(1, 9, 2)).isTrue();
        fence.raise(1);
        assertThat(changes(1, 9, 1)).isFalse();
        for (int i = 11; i < 100_000; i++) {
            assertThat(changes(1, i, i)).isTrue();
        }
        assertThat(changes(1, 9, 1)).isFalse();
    }

    @Test
    void shouldAnswerTheSuccessorOnlyAfterARunningChange() throws Exception {
        final Thread successor = new Thread(() -> fence.raise(2));
        fence.change(new FencingToken(1, 1), Tier.CAPACITY, 1, () -> {
            successor.start();
            while (successor.isAlive() && successor.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            assertThat(successor.isAlive()).isTrue();
        });
        successor.join();
        assertThat(changes(1, 2, 1)).isFalse();
    }

    @Test
    void shouldAllowOnlyReadsWhileTheEpochCannotBeStored() throws IOException {
        Files.createDirectory(file);
        assertThat(fence.raise(2)).isEqualTo(2);
        fence.checkEpoch(new FencingToken(2, 1));
        assertThat(changes(1, 1, 1)).isFalse();
        assertThatThrownBy(() -> changes(2, 1, 1)).isInstanceOf(IOException.class);

        Files.delete(file);
        assertThat(changes(2, 1, 1)).isTrue();
    }

    @Test
    void shouldNameADamagedFile() throws IOException {
        Files.writeString(file, "17\n");
        assertThatThrownBy(() -> SegmentFence.open(file)).hasMessageStartingWith(file + " is damaged");
    }
}

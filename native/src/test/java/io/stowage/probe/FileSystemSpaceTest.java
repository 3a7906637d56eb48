package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.probe.linux.StatVfs;
import org.junit.jupiter.api.Test;

final class FileSystemSpaceTest {
    @Test
    void shouldMultiplyBlocksByTheirSize() {
        assertThat(FileSystemSpace.of(new StatVfs(4096, 100, 50, 40, 10, 5, false)))
                .isEqualTo(new FileSystemSpace(409_600, 204_800, 163_840, 10, 5));
    }

    @Test
    void shouldSaturateHugeSizesOfNetworkFileSystems() {
        assertThat(FileSystemSpace.of(new StatVfs(1L << 20, -1, 1L << 44, 1L << 43, -1, -1, false)))
                .isEqualTo(new FileSystemSpace(
                        Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE));
    }

    @Test
    void shouldReadNegativeFreeSpaceAsNone() {
        assertThat(FileSystemSpace.of(new StatVfs(4096, 100, 2, -3, 0, 0, false)))
                .isEqualTo(new FileSystemSpace(409_600, 8_192, 0, 0, 0));

        // NFS transfers bytes, which the client divides by the block size.
        final long blockCount = Long.divideUnsigned(-12_288, 4096);
        assertThat(FileSystemSpace.of(new StatVfs(4096, 100, blockCount, blockCount, 0, 0, false)))
                .isEqualTo(new FileSystemSpace(409_600, 0, 0, 0, 0));
    }

    @Test
    void shouldLimitFreeSpaceToAKnownSize() {
        assertThat(FileSystemSpace.of(new StatVfs(4096, 100, 200, 150, 0, 0, false)))
                .isEqualTo(new FileSystemSpace(409_600, 409_600, 409_600, 0, 0));
        assertThat(FileSystemSpace.of(new StatVfs(4096, 0, 2, 1, 0, 0, false)))
                .isEqualTo(new FileSystemSpace(0, 8_192, 4_096, 0, 0));
    }
}

package io.stowage.server.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageAdviceTest {
    @ParameterizedTest
    @CsvSource({
        "ext4,  Linux, 6.18.44-fc, true",
        "ext4,  Linux, 6.16,       true",
        "ext4,  Linux, 6.8.0-45,   false",
        "xfs,   Linux, 5.18.0,     true",
        "xfs,   Linux, 5.15.0-105, false",
        "xfs,   Linux, 6.1.0-25,   true",
        "btrfs, Linux, 6.18.44,    false",
        "ext4,  Linux, unknown,    false",
        "apfs,  Mac OS X, 15.1,    false"
    })
    void shouldDetectLargePageSupport(
            final String fileSystem, final String system, final String release, final boolean expected) {
        assertThat(PageAdvice.hasLargePages(fileSystem, system, release)).isEqualTo(expected);
    }
}

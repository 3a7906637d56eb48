package io.stowage.codecs.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class TableVersionsTest {
    @Test
    void shouldNameAVersionByItsChangesAndRandomBits() {
        final long version = TableVersions.of(12, 0xFFFF_FFFF_FF0F_3A61L);

        assertThat(TableVersions.changes(version)).isEqualTo(12);
        assertThat(TableVersions.format(version)).isEqualTo("12-0f3a61");
        assertThat(TableVersions.parse(" 12-0F3A61\n")).isEqualTo(version);
        assertThat(TableVersions.parse(TableVersions.format(Long.MAX_VALUE))).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void shouldRefuseWhatIsNoName() {
        for (final String text : List.of("", "12", "12-9f3a6", "12-9f3a611", "-1-9f3a61", "999999999999-9f3a61")) {
            assertThatIllegalArgumentException().as(text).isThrownBy(() -> TableVersions.parse(text));
        }
    }
}

package io.stowage.bench.curve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class AllocationsTest {
    @Test
    void shouldAddWhatOldAndNewThreadsHaveAllocated() {
        final Allocations before = Allocations.parse(
                thread("main", 3, "900B") + thread("worker", 20, "99000K") + thread("worker", 21, "500M"));
        final Allocations after = Allocations.parse(
                thread("main", 3, "1000B") + thread("worker", 20, "100M") + thread("worker", 22, "200K"));

        assertThat(after.bytesSince(before)).isEqualTo(100 + (102_400 - 99_000 + 200) * 1_024);
    }

    @Test
    void shouldNotTakeAnUnknownFormatForNoGarbage() {
        assertThatThrownBy(() -> Allocations.parse("\"main\" #3 [70] prio=5 os_prio=0 cpu=1.00ms elapsed=2.00s\n"))
                .hasMessageContaining("does not show");
    }

    private static String thread(final String name, final int id, final String allocated) {
        return "\"" + name + "\" #" + id + " [70] daemon prio=5 os_prio=0 cpu=1.00ms elapsed=2.00s allocated="
                + allocated + " defined_classes=7 tid=0x00007f0000000000 nid=70 runnable  [0x00007f0000000000]\n"
                + "   java.lang.Thread.State: RUNNABLE\n\n";
    }
}

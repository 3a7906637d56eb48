package io.stowage.bench.micro;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the benchmarked space operations leave the engine consistent. */
class SpaceFixtureTest {
    @Test
    void shouldLeaveNothingReservedBehind() {
        try (SpaceFixture fixture = new SpaceFixture(100)) {
            final long hash = fixture.engine().stateHash();
            for (int i = 0; i < 200; i++) {
                final int pair = fixture.next();
                fixture.reserve(pair, SpaceFixture.THICK);
                fixture.reserve(pair, SpaceFixture.THIN);
                fixture.reposition(pair);
                assertThat(fixture.engine().stateHash()).isNotEqualTo(hash);
                fixture.free(pair, SpaceFixture.THICK);
                fixture.free(pair, SpaceFixture.THIN);
                fixture.freeRx(pair);
            }
            fixture.engine().visitTables((name, rows, highWater, capacity) -> {
                if (name.equals("reservations")) {
                    assertThat(rows).isZero();
                }
            });
            fixture.engine().verify();
        }
    }

    @Test
    void shouldKeepEveryRowWholeForManyPasses() {
        try (SpaceFixture fixture = new SpaceFixture(100)) {
            for (int i = 0; i < 3 * SpaceFixture.EMS * 100; i++) {
                fixture.delta();
            }
            for (int i = 0; i < 200; i++) {
                final int pair = fixture.next();
                fixture.becomeThin(pair);
                fixture.becomeThick(pair);
                fixture.report();
            }
            fixture.engine().verify();
        }
    }

    /** The production checklist gives this size. */
    @Test
    @Tag("slow")
    void shouldNeedAbout210MibForTenThousandChunks() {
        try (SpaceFixture fixture = new SpaceFixture(10_000)) {
            assertThat(fixture.engine().memoryBytes() >> 20).isBetween(190L, 230L);
        }
    }
}

package io.stowage.sim.simulation;

import io.stowage.client.chunk.ChunkMeasurement;
import java.util.Locale;

/** How well a simulated disk is, and what its daemon measures of that. */
enum DiskCondition {
    SOUND,
    SLOW,
    /** Its rated endurance is used, which it reports as degraded reliability. */
    WORN,
    /** Its spare is used up. */
    FAILING,
    UNREADABLE,
    /** Neither its latency nor SMART can be read. */
    UNMEASURED;

    static final int SOUND_MICROS = 500;

    private static final int SLOW_FACTOR = 64;
    private static final int KELVIN = 310;

    /** The name under which the change to it is counted. */
    String fault() {
        return "disk " + name().toLowerCase(Locale.ROOT);
    }

    void report(final ChunkMeasurement measurement) {
        final boolean isTimed = this != UNREADABLE && this != UNMEASURED;
        measurement.disk("sim", 1, isTimed ? (long) SOUND_MICROS * (this == SLOW ? SLOW_FACTOR : 1) : 0);
        switch (this) {
            case SOUND, SLOW -> measurement.smart(0, 100, 10, 0, KELVIN);
            case WORN -> measurement.smart(4, 100, 100, 0, KELVIN);
            case FAILING -> measurement.smart(1, 3, 10, 0, KELVIN);
            case UNREADABLE -> measurement.ioErrors(true);
            case UNMEASURED -> {}
        }
    }
}

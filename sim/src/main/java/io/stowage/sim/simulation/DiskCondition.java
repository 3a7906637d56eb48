package io.stowage.sim.simulation;

import io.stowage.client.chunk.ChunkMeasurement;
import java.util.Locale;

/** The health of a simulated disk, which determines the latency and SMART data that its daemon reports. */
public enum DiskCondition {
    SOUND,
    SLOW,
    /** The disk has used up its rated endurance, and reports degraded reliability. */
    WORN,
    /** The disk's spare blocks are used up. */
    FAILING,
    UNREADABLE,
    /** Neither the disk's latency nor its SMART data can be read. */
    UNMEASURED;

    public static final int HEALTHY_LATENCY_MICROS = 500;

    private static final int SLOW_FACTOR = 64;
    private static final int KELVIN = 310;

    /** Returns the fault name under which a change to this condition is counted. */
    public String fault() {
        return "disk " + name().toLowerCase(Locale.ROOT);
    }

    void report(final ChunkMeasurement measurement) {
        final boolean isTimed = this != UNREADABLE && this != UNMEASURED;
        measurement.disk("sim", 1, isTimed ? (long) HEALTHY_LATENCY_MICROS * (this == SLOW ? SLOW_FACTOR : 1) : 0);
        switch (this) {
            case SOUND, SLOW -> measurement.smart(0, 100, 10, 0, KELVIN);
            case WORN -> measurement.smart(4, 100, 100, 0, KELVIN);
            case FAILING -> measurement.smart(1, 3, 10, 0, KELVIN);
            case UNREADABLE -> measurement.ioErrors(true);
            case UNMEASURED -> {}
        }
    }
}

package io.stowage.server;

import io.stowage.engine.Engine;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A Jazzer target that loads its input as a snapshot. The engine must either refuse it and stay at position 0, or pass
 * its consistency check.
 */
public final class FuzzedSnapshot {
    private FuzzedSnapshot() {}

    /** Loads and verifies the snapshot. Throws on any failure other than a clean refusal. */
    public static void fuzzerTestOneInput(final byte[] input) {
        try (Engine engine = new Engine(DataImage.LIMITS)) {
            try {
                engine.load(new UnsafeBuffer(input), 0, input.length);
            } catch (final IllegalArgumentException refused) {
                if (engine.position() != 0) {
                    throw new IllegalStateException("a refused snapshot left a position behind", refused);
                }
                return;
            }
            engine.verify();
        }
    }
}

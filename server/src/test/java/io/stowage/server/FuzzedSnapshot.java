package io.stowage.server;

import io.stowage.engine.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A Jazzer target that loads its input as a snapshot. The engine must either refuse it and stay at position 0, or pass
 * its consistency check.
 */
public final class FuzzedSnapshot {
    private FuzzedSnapshot() {}

    /** Returns the snapshot of a server with four nodes. */
    public static List<byte[]> corpus() throws IOException {
        final Path scratch = Files.createTempDirectory("stowage-fuzz-");
        try {
            final DataImage image = DataImage.of(scratch.resolve("server"), 4, true);
            return image.files().stream()
                    .filter(path -> path.startsWith("snapshots"))
                    .limit(1)
                    .map(image::bytes)
                    .toList();
        } finally {
            DataImage.delete(scratch);
        }
    }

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

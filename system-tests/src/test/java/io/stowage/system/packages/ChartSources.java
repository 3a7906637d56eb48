package io.stowage.system.packages;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Packs the Helm chart as the build does, for tests that need no image. */
final class ChartSources {
    static final String VERSION = "7.8.9";

    private ChartSources() {}

    /** Returns the packed chart, which it creates below an empty directory. */
    static Path pack(final Path directory) throws IOException {
        final Path target = Files.createDirectories(directory.resolve("tools/target"));
        Subprocess.of("cp", "-R", "--parents", "LICENSE", "docs/monitoring")
                .arguments("tools/src/main/chart", "tools/src/main/conf", "tools/src/main/image", directory.toString())
                .in(PodmanHost.ROOT)
                .runChecked();
        Subprocess.of("sh", "../src/main/image/chart.sh", VERSION, "2020-01-01")
                .in(target)
                .runChecked();
        return target.resolve("stowage-" + VERSION + "-chart.tgz");
    }
}

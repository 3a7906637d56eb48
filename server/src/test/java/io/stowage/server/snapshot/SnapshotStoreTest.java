package io.stowage.server.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SnapshotStoreTest {
    @Test
    void shouldFlushTheDirectoryThatRecordsChangedLimits(@TempDir final Path home) throws IOException {
        final Path events = home.resolve("flushes.jfr");
        try (Recording flushes = new Recording()) {
            flushes.enable("jdk.FileForce").withoutThreshold();
            flushes.start();
            new SnapshotStore(home).changeLimits(7);
            flushes.stop();
            flushes.dump(events);
        }

        assertThat(RecordingFile.readAllEvents(events))
                .filteredOn(event -> event.hasField("path"))
                .map(event -> event.getString("path"))
                .contains(home.resolve("snapshots").toString(), home.toString());
    }
}

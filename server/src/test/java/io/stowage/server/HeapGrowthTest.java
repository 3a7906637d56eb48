package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.server.lifecycle.HeapWatch;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a server with the launcher's heap options, and fills its old generation. */
@Tag("slow")
class HeapGrowthTest {
    private static final Deque<byte[]> LIVE = new ArrayDeque<>();
    private static final int MIB = 1 << 20;

    @Test
    void shouldCollectLongBeforeTheHeapIsFullButNotRepeatedly(@TempDir final Path directory) throws IOException {
        assertThat(Subprocess.of(Subprocess.JAVA, "@../tools/src/main/launcher/jvm.options", "-XX:TieredStopAtLevel=1")
                        .arguments("-XX:+UseSerialGC", "-Xms80m", "-Xmn16m", "-XX:MetaspaceSize=128m", "-Xmx4g")
                        .arguments("-cp", System.getProperty("java.class.path"))
                        .arguments(getClass().getName(), directory.toString())
                        .timeoutSeconds(120)
                        .runChecked())
                .contains("after garbage: 1", "after live data: 2");
    }

    public static void main(final String[] arguments) throws InterruptedException {
        try (StandaloneServer _ = StandaloneServer.launch(TestServers.context(Path.of(arguments[0])))) {
            allocate(600, 30);
            while (fullCollections() == 0) {
                Thread.sleep(50);
            }
        }
        IO.println("after garbage: " + fullCollections());
        allocate(600, 600);
        HeapWatch.check();
        HeapWatch.check();
        IO.println("after live data: " + fullCollections());
    }

    private static void allocate(final int totalMib, final int liveMib) {
        for (int i = 0; i < totalMib; i++) {
            LIVE.add(new byte[MIB]);
            if (LIVE.size() > liveMib) {
                LIVE.remove();
            }
        }
    }

    private static long fullCollections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> collector.getName().equals("MarkSweepCompact"))
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }
}

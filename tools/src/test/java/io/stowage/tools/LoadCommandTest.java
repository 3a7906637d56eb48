package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code stowage load}, which sums IOPS and bandwidth by chunk, node, pool, zone and cluster. Chunk 3 reports no
 * load.
 */
@Timeout(300)
class LoadCommandTest {
    private static final String KEEP_ALIVES = """
            {"command":"keepAlive","chunk":1,"incarnation":1,"fence":"none","readIops":900,"writeIops":10,\
            "readBytesPerSecond":1048576,"tiers":{"CAPACITY":{"total":1099511627776}}}
            {"command":"keepAlive","chunk":2,"incarnation":1,"fence":"none","readIops":300,"writeIops":10,\
            "readBytesPerSecond":1048576,"tiers":{"CAPACITY":{"total":1099511627776}}}
            """;

    @TempDir
    private Path directory = Path.of("");

    private static List<String> reads(final TestServer server, final String level) {
        return server.run("load", "--by", level, "--json")
                .json()
                .valueStream()
                .map(row -> row.get("readIops") + " " + row.get("unknownChunks") + '/' + row.get("chunks"))
                .toList();
    }

    @Test
    void shouldSumKnownLoadsAndCountUnknownOnes() {
        try (TestServer server = TestServer.launch(directory)) {
            server.run("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "1h").out();
            server.withThreeNodes()
                    .run("node", "move", "n3", "--zone", "z2", "--rack", "r3")
                    .text();
            server.run("pool", "create", "other").text();
            server.run("chunk", "move", "2", "--pool", "other").text();
            server.runWithInput(KEEP_ALIVES, "scenario", "-", "--connect", "ipc")
                    .text();

            assertThat(reads(server, "chunk")).containsExactly("900 0/1", "300 0/1", "null 1/1");
            assertThat(reads(server, "node")).containsExactly("900 0/1", "300 0/1", "null 1/1");
            assertThat(reads(server, "pool")).containsExactly("900 1/2", "300 0/1");
            assertThat(reads(server, "zone")).containsExactly("1200 0/2", "null 1/1");
            assertThat(server.run("load").text()).containsPattern("1,200 +20 +2 MiB/s +0 B/s +3 +1");
            assertThat(server.run("load", "--by", "node").text()).containsPattern("n3 +- +- +- +- +1 +1");
            assertThat(server.run("load", "--by", "node", "--where", "read-iops<500")
                            .text())
                    .contains("n2")
                    .doesNotContain("n1", "n3");
            assertThat(server.run("node", "show", "n1").text())
                    .contains("load      read 900 IOPS, 1 MiB/s; write 10 IOPS, 0 B/s");
            assertThat(server.run("chunk", "show", "3").text()).contains("Load: not known");

            assertThat(server.run("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "1s")
                            .status())
                    .isZero();
            while (!reads(server, "cluster").equals(List.of("null 3/3"))) {
                assertThat(Thread.interrupted()).as("timed out").isFalse();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }
}

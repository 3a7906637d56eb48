package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Replacing and removing disks and nodes, with an extent manager that moves only when it is told to. Chunks 1 to 3 are on n1 to n3. */
@Timeout(300)
class NodeWorkTest {
    private static final long GIB = 1L << 30;

    @TempDir
    private Path directory;

    private TestServer server;
    private int version;

    @BeforeEach
    void launch() {
        server = TestServer.launch(directory).fill();
        script("""
                {"command":"setConfig","key":"CHUNK_SESSION_TIMEOUT_MS","value":240000}
                {"command":"setConfig","key":"EM_SESSION_TIMEOUT_MS","value":240000}
                {"command":"connectEm","em":21,"incarnation":1}
                {"command":"reserveForAllocation","em":21,"version":1,"items":[{"tier":"CAPACITY","provision":"THICK","replicas":3,"extents":1}]}
                """);
        version = 1;
        holds(600, 1, 2, 3);
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void shouldReplaceADiskOnceThereIsRoomAndItIsEmpty() {
        assertThat(server.run("chunk", "replace", "3", "--yes").complaint(ExitCode.FAILED))
                .contains("nothing was done", "extents of 3 segments, and would be left with 2 nodes", "--force");
        addChunk(4, 3, 100);
        assertThat(server.run("chunk", "remove", "3", "--wait", "--yes").complaint(ExitCode.FAILED))
                .contains("must hold 600", "n3 would take 95");
        assertThat(chunks("adminState")).containsOnly("IN_USE");
        addChunk(5, 3, 1024);

        assertThat(server.run("chunk", "replace", "3", "--yes", "--no-wait").out())
                .startsWith("chunk 3 (n3:10201) is not empty yet: waiting for extent manager 21 (600 segments)");

        final CompletableFuture<Cli.Result> again =
                CompletableFuture.supplyAsync(() -> server.run("chunk", "replace", "3", "--yes"));
        holds(600, 1, 2, 5);

        assertThat(again.join().out())
                .contains("its disk may be pulled now", "chunk 5 (n3:10205) joined later and works");
        assertThat(chunks("chunk")).containsExactlyInAnyOrder("1", "2", "4", "5");
    }

    @Test
    void shouldRemoveANodeWithAllItsChunks() {
        addChunk(4, 3, 1024);
        holds(700, 1, 2, 3);
        addChunk(5, 4, 100);
        assertThat(server.run("node", "remove", "n3", "--yes").complaint(ExitCode.FAILED))
                .contains("first add disks, or delete data");

        final JsonNode started = Cli.parse(server.run("node", "remove", "n3", "--yes", "--force", "--no-wait", "--json")
                .out());

        assertThat(started.get("done").booleanValue()).isFalse();
        assertThat(started.get("chunksLeft").toString()).isEqualTo("[3]");
        assertThat(started.get("waitingFor").toString())
                .isEqualTo("[{\"em\":21,\"segments\":700,\"reservedBytes\":0,\"silentMs\":0}]");

        holds(50, 1, 2, 5);

        assertThat(server.run("node", "remove", "n3", "--yes").text()).contains("n3 may be switched off now");
        assertThat(server.run("node", "list").text()).doesNotContain("n3");
    }

    @Test
    void shouldDeclareADeadNodeLostAndSpareItsSuccessor() {
        script("""
                {"command":"maintenance","node":3,"on":true}
                {"command":"diskGone","incarnation":1,"ip":"10.0.0.3","port":10201}
                {"command":"setConfig","key":"EM_SESSION_TIMEOUT_MS","value":1000}
                """);
        addChunk(4, 3, 1024);
        assertThat(chunks("health")).contains("DISCONNECTED");

        Cli.Result waiting;
        do {
            waiting = server.run("node", "replace", "n3", "--yes", "--no-wait");
            assertThat(waiting.status()).as(waiting.err()).isZero();
        } while (!waiting.out().contains("21 (600 segments, silent for"));

        assertThat(waiting.err()).contains("extent manager 21 is silent", "stowage em remove 21");
        assertThat(chunks("health")).containsExactly("HEALTHY", "HEALTHY", "LOST", "HEALTHY");

        holds(600, 1, 2, 4);

        assertThat(server.run("node", "replace", "n3", "--yes").text()).contains("stays: chunk 4");
        assertThat(server.run("node", "replace", "n3", "--yes", "--force", "--no-wait")
                        .complaint(ExitCode.FAILED))
                .contains("nothing to do", "stowage node replace n3 --up-to 4");
        assertThat(chunks("adminState")).hasSize(3).containsOnly("IN_USE");
    }

    @Test
    void shouldEmptyAWorkingMachineOnceHoweverOftenItIsTold() {
        final String[] replace = {"node", "replace", "n3", "--up-to", "3", "--yes", "--force", "--no-wait"};
        assertThat(server.run(replace).out()).contains("is not empty yet");
        addChunk(4, 3, 1024);
        assertThat(server.run("node", "replace", "n3", "--yes", "--no-wait").out())
                .contains("is not empty yet");
        holds(600, 1, 2, 4);

        assertThat(server.run(replace).out()).contains("stays: chunk 4");

        assertThat(server.run(replace).complaint(ExitCode.FAILED)).contains("nothing to do");
        assertThat(chunks("adminState")).hasSize(3).containsOnly("IN_USE");
    }

    @Test
    void shouldNotCountWhatALostChunkHeld() {
        script("""
                {"command":"diskGone","incarnation":1,"ip":"10.0.0.3","port":10201}
                """);

        assertThat(server.run("chunk", "list").text())
                .endsWith(
                        "total: 3 chunks, 1,200 segments, 1.2 TiB allocated of 3 TiB raw, of which 1 TiB lost with 600 segments\n");
    }

    @Test
    void shouldKeepANodeThatIsReplacedAndForgetAnEmptyOneAsEver() {
        addChunk(4, 4, 1024);

        assertThat(server.run("node", "replace", "n4", "--up-to", "4", "--yes").out())
                .contains("awaited at 10.0.0.4");

        assertThat(server.run("node", "remove", "n4", "--yes").text()).isEqualTo("node 4 is forgotten\n");
    }

    private void addChunk(final int chunk, final int node, final long gib) {
        script("""
                {"command":"registerNode","name":"n@","dataIp":"10.0.0.@","zone":"z1","rack":"r@"}
                {"command":"registerChunk","ip":"10.0.0.@","port":%d}
                {"command":"keepAlive","chunk":%d,"incarnation":1,"fence":"none","tiers":{"CAPACITY":{"total":%d}}}
                """.formatted(10_200 + chunk, chunk, gib * GIB).replace("@", Integer.toString(node)));
    }

    /** The extent manager reports so many segments of 1 GiB on each of these chunks. */
    private void holds(final int segments, final int... chunks) {
        final List<String> rows = new ArrayList<>();
        for (final int chunk : chunks) {
            rows.add("{\"chunk\":%d,\"tier\":\"CAPACITY\",\"provision\":\"THICK\",\"segments\":%d,\"bytes\":%d}"
                    .formatted(chunk, segments, segments * GIB));
        }
        script("""
                {"command":"reportSpace","em":21,"incarnation":1,"version":%d,"rows":%s}
                {"expect":{"result":"OK"}}
                """.formatted(++version, rows));
    }

    private void script(final String lines) {
        server.answering(lines, "scenario", "-", "--connect", "ipc").text();
    }

    private List<String> chunks(final String field) {
        return server.run("chunk", "list", "--json")
                .json()
                .valueStream()
                .map(chunk -> chunk.get(field).asString())
                .toList();
    }
}

package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.system.blockstore.BlockStore.Daemon;
import io.stowage.system.blockstore.SegmentFile.Code;
import io.stowage.system.blockstore.TableLog.Save;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Rebuilds, moves, sinks and elevates one 256 MiB extent while fio writes to it at random, as fast as it can. Prints the
 * longest write as a share of each copy's time. On a quiet machine, check it with {@code -Dtests.stallPercent=10}.
 */
@Tag("long")
class BlockStoreBusyCopyIT {
    private static final int EXTENT_MIB = 256;
    private static final int MAX_STALL_PERCENT = Integer.getInteger("tests.stallPercent", 75);

    @TempDir
    private Path scratch;

    private ServerProcess server;
    private BlockStore store;
    private NbdPrograms programs;
    private double worstStallPercent;

    @BeforeEach
    void start() {
        BlockStoreFaults.assumePrograms();
        final Path directory = scratch.resolve("server");
        final int port = FreePorts.inARow(10) + 1;
        Cli.run("init", "--insecure", "--dir", directory.toString()).text();
        server = BlockStoreIT.serve(directory, port);
        store = BlockStore.on(
                directory,
                port,
                scratch,
                "8G",
                "-DextentMiB=" + EXTENT_MIB,
                "-DfastTier=2G",
                "-DpolicyMs=500",
                "-Dprefetch=0");
        programs = new NbdPrograms(scratch, store);
        for (final String setting : List.of("MODE_STAY_MS", "TOPOLOGY_STABLE_MS", "BALANCE_PERIOD_MS")) {
            store.runCommand("config", "set", setting, "1s");
        }
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(programs, store, () -> server.stop());
    }

    @Test
    @Timeout(1_200)
    void shouldKeepWritingDuringEveryCopy() throws Exception {
        store.request("PUT", "/busy/" + EXTENT_MIB + "M/tiered");
        programs.fio(programs.uri("busy"), "--name=fill --rw=write --bs=1m --size=" + EXTENT_MIB + "m");

        measure("rebuild", "FAST", this::loseADisk);
        measure("move", "FAST", () -> {
            final Daemon empty = store.daemons.stream()
                    .filter(daemon -> daemon.files(BlockStore.FAST).isEmpty())
                    .findFirst()
                    .orElseThrow();
            store.request("PUT", "/busy/node/" + empty.chunk());
        });
        store.runCommand("config", "set", "ELEVATE_LOAD_PPM", "0");
        measure("sink", "CODED", () -> store.runCommand("config", "set", "SINK_FAST_PPM", "0"));
        measure("shard-rebuild", "CODED", this::loseADisk);
        store.runCommand("config", "set", "SINK_FAST_PPM", "800000");
        measure("elevation", "FAST", () -> store.runCommand("config", "set", "ELEVATE_LOAD_PPM", "700000"));

        assertThat(worstStallPercent).isLessThanOrEqualTo(MAX_STALL_PERCENT);
    }

    private void loseADisk() {
        final int chunk = store.tableLog().last().chunks().getFirst();
        final Daemon lost = store.daemons.stream()
                .filter(daemon -> daemon.chunk() == chunk)
                .findFirst()
                .orElseThrow();
        store.daemons.remove(lost);
        lost.kill();
        store.runCommand("chunk", "declare-lost", String.valueOf(chunk), "--yes");
    }

    private void measure(final String name, final String layout, final Runnable cause) throws Exception {
        final Save before = store.tableLog().last();
        final List<File> oldFiles = files();
        final long writtenAt = oldFiles.getFirst().lastModified();
        final Path stop = scratch.resolve(name + ".stop");
        // The pattern differs for each copy, and fio writes no block twice, so every lost write is detected.
        final String job = "--name=busy --rw=randwrite --bs=4k --size=" + EXTENT_MIB
                + "m --verify=pattern --verify_pattern=\"" + name + "\"%o";
        final FutureTask<JsonNode> fio =
                new FutureTask<>(() -> programs.fio(programs.uri("busy"), "--trigger-file=" + stop + " " + job));
        Thread.ofPlatform().daemon().start(fio);

        awaitWhileWriting(fio, () -> oldFiles.getFirst().lastModified() != writtenAt);
        // The copy may end before the command that causes it has returned.
        final FutureTask<Boolean> causing = new FutureTask<>(cause, true);
        Thread.ofPlatform().daemon().start(causing);
        final long startNs = awaitWhileWriting(fio, () -> !oldFiles.containsAll(files()));
        final long copyNs =
                awaitWhileWriting(fio, () -> !store.tableLog().last().equals(before)) - startNs;
        awaitWhileWriting(fio, () -> files().size() == 3);
        causing.get();
        Files.createFile(stop);

        final JsonNode writes = fio.get().get(0).get("write");
        final long longestNs = writes.get("lat_ns").get("max").asLong();
        final double stallPercent = 100.0 * longestNs / copyNs;
        worstStallPercent = Math.max(worstStallPercent, stallPercent);
        System.out.printf(
                "%s: copy %d ms, longest of %d writes %d ms, ratio %.1f %%%n",
                name, copyNs / 1_000_000, writes.get("total_ios").asLong(), longestNs / 1_000_000, stallPercent);

        final long bytes = writes.get("io_bytes").asLong();
        final JsonNode verified = programs.fio(programs.uri("busy"), job + " --verify_only --io_size=" + bytes);
        assertThat(verified.get(0).get("read").get("io_bytes").asLong()).isEqualTo(bytes);
        assertThat(store.tableLog().last().layout()).isEqualTo(layout);
        // The reads of fio need not reach the new segment.
        SegmentFile.requireAgreement(files(), layout.equals("CODED") ? Code.SHARDS : Code.REPLICAS);
    }

    /** Returns the time at which the condition was first seen to hold. */
    private long awaitWhileWriting(final Future<JsonNode> fio, final BooleanSupplier condition) throws Exception {
        while (!condition.getAsBoolean()) {
            if (fio.isDone()) {
                throw new AssertionError("fio ended before the copy: " + store.recentOutput() + fio.get());
            }
            TimeUnit.MILLISECONDS.sleep(25);
        }
        return System.nanoTime();
    }

    private List<File> files() {
        return store.replicas().values().iterator().next();
    }
}

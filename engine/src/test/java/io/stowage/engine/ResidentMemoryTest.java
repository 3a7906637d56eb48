package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.table.TableBuffer;
import io.stowage.engine.table.TableMemory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.UnsafeApi;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Checks with the kernel's page map that unused parts of the tables take no memory. */
@EnabledOnOs(OS.LINUX)
class ResidentMemoryTest {
    private static final int PAGE = UnsafeApi.pageSize();

    /** Set for a page that only this process maps, and so not for the shared page of zeros. */
    private static final long EXCLUSIVE = 1L << 56;

    @BeforeAll
    static void requireSmallPages() throws IOException {
        final Path hugePages = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
        assumeFalse(
                Files.exists(hugePages) && Files.readString(hugePages).contains("[always]"),
                "transparent huge pages are always on");
    }

    @Test
    void shouldLeaveUnusedRowsOutOfMemoryThroughHashSnapshotAndLoad() throws IOException {
        try (LocalEngine local =
                new LocalEngine(new Engine(Limits.defaults(), FeatureLevel.NEWEST), 1).start(1, 2, 3)) {
            final Engine engine = local.engine();
            final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
            final MutableInteger end = new MutableInteger();

            engine.snapshot(
                    (buffer, offset, length) -> snapshot.putBytes(end.getAndAdd(length), buffer, offset, length));
            engine.load(snapshot, 0, end.get());
            local.tick(1_000);
            engine.verify();

            assertThat(residentBytes(engine.memory())).isBetween(1L, engine.memoryBytes() / 25);
        }
    }

    @Test
    void shouldClearEveryByteWithoutWritingToUnusedPages() throws IOException {
        try (TableMemory memory = new TableMemory()) {
            final TableBuffer buffer = memory.allocate(32L * PAGE + 3);
            for (int at = 31 * PAGE; at < buffer.capacity(); at++) {
                buffer.putByte(at, (byte) 1);
                buffer.clear();
                assertThat(buffer.getByte(at)).isZero();
            }
            assertThat(residentBytes(memory.segments())).isEqualTo(2L * PAGE);
        }
    }

    private static long residentBytes(final List<MemorySegment> segments) throws IOException {
        long bytes = 0;
        try (RandomAccessFile map = new RandomAccessFile("/proc/self/pagemap", "r")) {
            for (final MemorySegment segment : segments) {
                final byte[] entries = new byte[(int) Math.ceilDiv(segment.byteSize(), PAGE) * Long.BYTES];
                map.seek(segment.address() / PAGE * Long.BYTES);
                map.readFully(entries);
                final UnsafeBuffer flags = new UnsafeBuffer(entries);
                for (int at = 0; at < entries.length; at += Long.BYTES) {
                    bytes += (flags.getLong(at) & EXCLUSIVE) == 0 ? 0 : PAGE;
                }
            }
        }
        return bytes;
    }
}

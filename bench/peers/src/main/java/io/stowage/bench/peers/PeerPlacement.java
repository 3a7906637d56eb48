package io.stowage.bench.peers;

import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The JMH benchmark of another system's placement policy. Its operation is the choice for one extent. */
@State(Scope.Thread)
public class PeerPlacement {
    /** The file that lists the chunks. */
    @Param("")
    public String cluster = "";

    @Param("hdfs-default")
    public String policy = "";

    private @Nullable Peer peer;

    public PeerPlacement() {}

    @Setup
    public void fill() {
        final Cluster chunks = Cluster.load(Path.of(cluster));
        final Peer opened = PeerKind.named(policy).open();
        for (int i = 0; i < chunks.chunkCount(); i++) {
            opened.add(
                    chunks.place(i),
                    chunks.chunk(i).capacityBytes(),
                    chunks.chunk(i).usedBytes(0));
        }
        peer = opened;
    }

    @Benchmark
    public void place() {
        if (Objects.requireNonNull(peer).choose(TimeRun.REPLICA_COUNT, TimeRun.SEGMENT_BYTES) < TimeRun.REPLICA_COUNT) {
            throw new PeerException(policy + " refused a decision");
        }
    }

    @TearDown
    public void close() {
        Objects.requireNonNull(peer).close();
    }
}

package io.stowage.server.cluster.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.server.FrameBuilder;
import io.stowage.server.cluster.TestCluster;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.SnapshotException;
import io.stowage.server.snapshot.SnapshotStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(ints = {FeatureLevel.V0_1, FeatureLevel.V0_4, FeatureLevel.NEWEST})
@Tag("slow")
class MemberSnapshotTest {
    private static final int NODES = 100;

    @TempDir
    private Path directory;

    private final Engine engine;
    private final List<UnsafeBuffer> frames = new ArrayList<>();

    MemberSnapshotTest(final int level) {
        engine = new Engine(Limits.small(), level);
    }

    @BeforeEach
    void writeASnapshot() {
        final HostEntryFrames host = new HostEntryFrames();
        apply(HostEntryFrames.HOST_SESSION, host.buffer(), host.clusterStart(1, 2, 3));
        final FrameBuilder builder = new FrameBuilder().as(TestCluster.CLUSTER, Role.OPERATOR, 0);
        for (int i = 1; i <= NODES; i++) {
            final UnsafeBuffer frame = builder.registerNode("10.0.0." + i, "n" + i);
            apply(1, frame, frame.capacity());
        }
        new MemberSnapshotWriter((buffer, length) -> {
                    final byte[] copy = new byte[length];
                    buffer.getBytes(0, copy);
                    frames.add(new UnsafeBuffer(copy));
                })
                .write(engine, new ClusterSessions());
    }

    @AfterEach
    void closeEngine() {
        engine.close();
    }

    @Test
    void shouldRestoreTheSameState() {
        try (Engine restored = new Engine(Limits.small());
                MemberSnapshotReader reader = new MemberSnapshotReader(directory)) {
            // when
            readAll(reader);
            reader.load(restored, false);

            // then
            assertThat(restored.position()).isEqualTo(engine.position());
            assertThat(restored.commands()).isEqualTo(engine.commands());
            assertThat(restored.timestampMs()).isEqualTo(engine.timestampMs());
            assertThat(restored.stateHash()).isEqualTo(engine.stateHash());
        }
        assertThat(new SnapshotStore(directory).list()).isEmpty();
        assertThat(directory.resolve("snapshots")).isEmptyDirectory();
    }

    @Test
    void shouldKeepSnapshotFileForTools() {
        try (Engine restored = new Engine(Limits.small());
                MemberSnapshotReader reader = new MemberSnapshotReader(directory)) {
            readAll(reader);
            reader.load(restored, true);
        }

        try (Engine found = new SnapshotStore(directory).restore(Limits.small()).engine()) {
            assertThat(found.position()).isEqualTo(engine.position());
            assertThat(found.stateHash()).isEqualTo(engine.stateHash());
        }
    }

    @Test
    void shouldPackOnlyWhatNoEarlierReleaseMustRead() {
        final int format = frames.getFirst().getInt(MemberSnapshotLayout.DETAIL_OFFSET);
        final long plainBytes = frames.getLast().getLong(MemberSnapshotLayout.FIRST_OFFSET);
        final long writtenBytes =
                frames.stream().mapToLong(UnsafeBuffer::capacity).sum();

        if (engine.level() < FeatureLevel.V0_5) {
            assertThat(format).isEqualTo(1);
            assertThat(frames.getLast().getLong(MemberSnapshotLayout.SECOND_OFFSET))
                    .isEqualTo(engine.stateHash());
        } else {
            assertThat(format).isEqualTo(2);
            assertThat(writtenBytes).isLessThan(plainBytes / 2);
        }
    }

    @Test
    void shouldRefuseTruncatedSnapshot() {
        for (int missing = 1; missing < frames.size(); missing++) {
            try (Engine restored = new Engine(Limits.small());
                    MemberSnapshotReader reader = new MemberSnapshotReader(directory)) {
                frames.subList(0, frames.size() - missing).forEach(frame -> reader.onFrame(frame, 0, frame.capacity()));

                assertThat(reader.isDone()).isFalse();
                assertThatThrownBy(() -> reader.load(restored, true))
                        .isInstanceOf(ServerException.class)
                        .hasMessageContaining("the cluster's snapshot is damaged: it ends too early");
            }
        }
    }

    @Test
    void shouldRefuseASnapshotThatLacksAFrame() {
        for (int lacking = 0; lacking < frames.size() - 1; lacking++) {
            try (MemberSnapshotReader reader = new MemberSnapshotReader(directory)) {
                final List<UnsafeBuffer> rest = new ArrayList<>(frames);
                rest.remove(lacking);

                assertThatThrownBy(() -> rest.forEach(frame -> reader.onFrame(frame, 0, frame.capacity())))
                        .isInstanceOf(ServerException.class)
                        .hasMessageContaining("the cluster's snapshot is damaged");
            }
        }
    }

    @Test
    void shouldRefuseAFlippedBit() {
        for (int flipped = 0; flipped < frames.size(); flipped++) {
            final UnsafeBuffer frame = frames.get(flipped);
            final int last = frame.capacity() - 1;
            frame.putByte(last, (byte) (frame.getByte(last) ^ 1));
            // The last word of the first frame is unused.
            if (flipped > 0) {
                assertRefused(flipped);
            }
            frame.putByte(last, (byte) (frame.getByte(last) ^ 1));
        }
    }

    private void assertRefused(final int flipped) {
        try (Engine restored = new Engine(Limits.small());
                MemberSnapshotReader reader = new MemberSnapshotReader(directory)) {
            assertThatThrownBy(() -> {
                        readAll(reader);
                        reader.load(restored, true);
                    })
                    .as("frame %d", flipped)
                    .isInstanceOfAny(ServerException.class, SnapshotException.class);
        }
        assertThat(new SnapshotStore(directory).list()).isEmpty();
    }

    private void readAll(final MemberSnapshotReader reader) {
        frames.forEach(frame -> reader.onFrame(frame, 0, frame.capacity()));
        assertThat(reader.isDone()).isTrue();
    }

    private void apply(final long sessionId, final DirectBuffer buffer, final int length) {
        final long position = LogPosition.after(engine.position(), length);
        engine.onEntry(position, position, sessionId, buffer, 0, length, ReplySink.NONE);
    }
}

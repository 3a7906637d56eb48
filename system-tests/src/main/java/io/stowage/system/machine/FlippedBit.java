package io.stowage.system.machine;

import io.aeron.cluster.ConsensusModule;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.BitUtil;
import org.jspecify.annotations.Nullable;

/** A flipped bit in the header or payload of a recorded frame, with the value that its byte has had since. */
record FlippedBit(Path file, int frame, int offset, int bit, byte value) {
    /** Flips a random bit in the log or in the snapshots. Returns null if the archive has no such frame. */
    static @Nullable FlippedBit in(final Path archive, final boolean isLog, final SplittableRandom random) {
        final List<FlippedBit> choices = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(archive, "*.rec")) {
            for (final Path file : files) {
                addChoices(file, isLog, random.split(), choices);
            }
            if (choices.isEmpty()) {
                return null;
            }
            final FlippedBit chosen = choices.get(random.nextInt(choices.size()));
            try (FileChannel channel =
                    FileChannel.open(chosen.file, StandardOpenOption.WRITE, StandardOpenOption.DSYNC)) {
                channel.write(ByteBuffer.wrap(new byte[] {chosen.value}), chosen.frame + chosen.offset);
            }
            return chosen;
        } catch (final NoSuchFileException purged) {
            return null;
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void addChoices(
            final Path file, final boolean isLog, final SplittableRandom random, final List<FlippedBit> choices)
            throws IOException {
        final ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        for (int frame = 0; frame < bytes.limit(); ) {
            final int length = bytes.getInt(frame);
            final int stream = bytes.getInt(frame + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET);
            if (length < 0 || length > bytes.limit() - frame) {
                return;
            }
            if (length > 0
                    && bytes.getShort(frame + DataHeaderFlyweight.TYPE_FIELD_OFFSET)
                            == DataHeaderFlyweight.HDR_TYPE_DATA
                    && isLog == (stream == ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT)) {
                final int offset = random.nextInt(length);
                final int bit = random.nextInt(Byte.SIZE);
                choices.add(new FlippedBit(file, frame, offset, bit, (byte) (bytes.get(frame + offset) ^ (1 << bit))));
            }
            frame += BitUtil.align(Math.max(length, 1), FrameDescriptor.FRAME_ALIGNMENT);
        }
    }

    /** Returns whether the file is gone, or has another byte or no frame there. */
    boolean isGone() {
        try (FileChannel channel = FileChannel.open(file)) {
            final ByteBuffer bytes = ByteBuffer.allocate(offset + Long.BYTES);
            channel.read(bytes, frame);
            return bytes.getLong(0) == 0 || bytes.get(offset) != value;
        } catch (final NoSuchFileException replaced) {
            return true;
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

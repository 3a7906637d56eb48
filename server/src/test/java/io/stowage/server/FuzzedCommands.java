package io.stowage.server;

import io.stowage.codecs.ClusterStartEncoder;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.server.session.Authorisation;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A Jazzer target that checks that no frame which passes request validation can crash or corrupt the engine. The input
 * is a sequence of frames, each prefixed with its length in two little-endian bytes.
 */
public final class FuzzedCommands {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int MIN_FRAME_LENGTH = HEADER_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH;
    private static final long SESSION_ID = 7;
    private static final Authorisation AUTHORISATION = new Authorisation(true);
    private static final Path GOLDEN_FRAMES = Path.of("../codecs/src/test/resources/golden/v1");

    private FuzzedCommands() {}

    /**
     * Applies the frames to a new engine. Throws if the engine throws, or if it fails its consistency check afterwards.
     */
    public static void fuzzerTestOneInput(final byte[] input) {
        try (Engine engine = new Engine(DataImage.LIMITS)) {
            long position = start(engine);
            long timestampMs = 1;
            int at = 0;
            while (at + Short.BYTES <= input.length) {
                final int length = Math.min(
                        (input[at] & 0xFF) | (input[at + 1] & 0xFF) << Byte.SIZE, input.length - at - Short.BYTES);
                at += Short.BYTES;
                final UnsafeBuffer frame = new UnsafeBuffer(Arrays.copyOfRange(input, at, at + length));
                at += length;
                if (passesValidation(frame)) {
                    if (Engine.isQuery(Engine.templateId(frame, 0, length))) {
                        engine.onQuery(SESSION_ID, frame, 0, length, ReplySink.NONE);
                    } else {
                        position = LogPosition.after(position, length);
                        engine.onEntry(position, timestampMs++, SESSION_ID, frame, 0, length, ReplySink.NONE);
                    }
                }
            }
            engine.verify();
        }
    }

    /** Returns one input that registers a chunk and an extent manager, and continues with the golden frames. */
    public static List<byte[]> corpus() throws IOException {
        return List.of(encodeInput(goodFrames().toArray(UnsafeBuffer[]::new)));
    }

    private static List<UnsafeBuffer> goodFrames() throws IOException {
        final FrameBuilder frames = new FrameBuilder().as(new UUID(1, 2), Role.OPERATOR, 1);
        final List<UnsafeBuffer> good = new ArrayList<>(List.of(
                frames.registerNode("10.0.0.1", "n1"),
                frames.registerChunk("10.0.0.1", 10_201),
                frames.keepAlive(1),
                frames.connectEm(),
                frames.statusQuery(),
                frames.stateHashQuery()));
        try (Stream<Path> files = Files.list(GOLDEN_FRAMES)) {
            for (final Path file : files.sorted().toList()) {
                final String hex = Files.readString(file).replaceAll("#.*|\\s", "");
                good.add(new UnsafeBuffer(HexFormat.of().parseHex(hex)));
            }
        }
        return good;
    }

    /** Concatenates frames in this target's input format. */
    private static byte[] encodeInput(final UnsafeBuffer... frames) {
        int length = 0;
        for (final UnsafeBuffer frame : frames) {
            length += Short.BYTES + frame.capacity();
        }
        final UnsafeBuffer input = new UnsafeBuffer(new byte[length]);
        int at = 0;
        for (final UnsafeBuffer frame : frames) {
            input.putShort(at, (short) frame.capacity(), ByteOrder.LITTLE_ENDIAN);
            input.putBytes(at + Short.BYTES, frame, 0, frame.capacity());
            at += Short.BYTES + frame.capacity();
        }
        return input.byteArray();
    }

    private static long start(final Engine engine) {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[HEADER_LENGTH + ClusterStartEncoder.BLOCK_LENGTH]);
        new ClusterStartEncoder()
                .wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder())
                .clusterHigh(1)
                .clusterLow(2)
                .seed(3);
        final long position = LogPosition.after(0, frame.capacity());
        engine.onEntry(position, 0, 0, frame, 0, frame.capacity(), ReplySink.NONE);
        return position;
    }

    /**
     * Overwrites the frame's schema ID with the correct one, so that few fuzzer inputs are wasted, and returns whether
     * its template is known and its lengths are valid. The sender is not checked.
     */
    private static boolean passesValidation(final UnsafeBuffer frame) {
        if (frame.capacity() < MIN_FRAME_LENGTH) {
            return false;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(frame, 0);
        new MessageHeaderEncoder().wrap(frame, 0).schemaId(MessageHeaderDecoder.SCHEMA_ID);
        return AUTHORISATION.isKnown(header.templateId())
                && header.blockLength() >= CommandHeaderDecoder.ENCODED_LENGTH
                && frame.capacity() >= HEADER_LENGTH + header.blockLength();
    }
}

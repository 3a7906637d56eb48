package io.stowage.server.cluster.service;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.cluster.RecordingLog;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.Limits;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.journal.JournalReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rewrites the newest snapshot of a stopped member to simulate divergence: either the first node has another name, or
 * the log position is 8 bytes lower. The snapshot remains valid, with correct hashes, but differs from those of the
 * other members.
 */
public final class DivergedSnapshot {
    private static final int SERVICE = 0;
    private static final int NAME_OFFSET =
            MessageHeaderDecoder.ENCODED_LENGTH + RegisterNodeDecoder.nameEncodingOffset();

    private final Path memberDirectory;
    private final int shorterBy;
    private final Path file;
    private final byte[] bytes;
    private final List<Message> messages = new ArrayList<>();

    /** The file offsets and lengths of a message's fragments. */
    private record Message(List<Integer> offsets, List<Integer> lengths) {
        int length() {
            return lengths.stream().mapToInt(Integer::intValue).sum();
        }
    }

    private DivergedSnapshot(final Path memberDirectory, final int shorterBy) throws IOException {
        this.memberDirectory = memberDirectory;
        this.shorterBy = shorterBy;
        this.file = recording(memberDirectory);
        this.bytes = Files.readAllBytes(file);
        readMessages();
    }

    /** Changes the first node's name in the member's newest snapshot. */
    public static void renameFirstNode(final Path memberDirectory) throws IOException {
        new DivergedSnapshot(memberDirectory, 0).replaceState();
    }

    /** Lowers the log position of the member's newest snapshot, as if 8 bytes of the log had not been applied. */
    public static void lowerPosition(final Path memberDirectory) throws IOException {
        new DivergedSnapshot(memberDirectory, Long.BYTES).replaceState();
    }

    private static Path recording(final Path memberDirectory) throws IOException {
        final long recordingId;
        try (RecordingLog log =
                new RecordingLog(memberDirectory.resolve("cluster").toFile(), false)) {
            recordingId = Objects.requireNonNull(log.getLatestSnapshot(SERVICE), "no snapshot was taken").recordingId;
        }
        try (Stream<Path> files = Files.list(memberDirectory.resolve("archive"))) {
            return files.filter(path -> path.getFileName().toString().startsWith(recordingId + "-"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void readMessages() {
        final UnsafeBuffer recorded = new UnsafeBuffer(bytes);
        Message open = null;
        int offset = 0;
        int length = recorded.getInt(offset, LITTLE_ENDIAN);
        while (length > 0) {
            if (!FrameDescriptor.isPaddingFrame(recorded, offset)) {
                final byte flags = recorded.getByte(FrameDescriptor.flagsOffset(offset));
                if (open == null || (flags & FrameDescriptor.BEGIN_FRAG_FLAG) != 0) {
                    open = new Message(new ArrayList<>(), new ArrayList<>());
                    messages.add(open);
                }
                open.offsets.add(offset + DataHeaderFlyweight.HEADER_LENGTH);
                open.lengths.add(length - DataHeaderFlyweight.HEADER_LENGTH);
            }
            offset += BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT);
            length = offset + Integer.BYTES <= bytes.length ? recorded.getInt(offset, LITTLE_ENDIAN) : 0;
        }
    }

    private void replaceState() throws IOException {
        final int begin = indexOfBegin();
        final long position = field(messages.get(begin), MemberSnapshotLayout.FIRST_OFFSET);
        final List<byte[]> frames = divergedFrames(position);
        int next = begin;
        for (final byte[] frame : frames) {
            final int type = new UnsafeBuffer(frame).getInt(MemberSnapshotLayout.TYPE_OFFSET, LITTLE_ENDIAN);
            while (type(messages.get(next)) != type) {
                next++;
            }
            replace(messages.get(next), frame);
            next++;
        }
        Files.write(file, bytes);
    }

    /**
     * Returns the index in {@code messages} of the BEGIN message of Stowage's snapshot, which follows Aeron's own
     * messages. Fails if there is none.
     */
    private int indexOfBegin() {
        for (int i = 0; i < messages.size(); i++) {
            if (messages.get(i).length() == MemberSnapshotLayout.LENGTH
                    && type(messages.get(i)) == MemberSnapshotLayout.BEGIN) {
                return i;
            }
        }
        throw new AssertionError("the recording " + file + " is no snapshot of a member");
    }

    private List<byte[]> divergedFrames(final long position) {
        final List<byte[]> frames = new ArrayList<>();
        final boolean[] isRenamed = new boolean[1];
        try (Engine engine = new Engine(Limits.small());
                JournalReader reader = JournalReader.open(memberDirectory, 0)) {
            while (engine.position() < position - shorterBy) {
                reader.poll((at, timestampMs, sessionId, flags, buffer, offset, length) -> {
                    if (at > position) {
                        return;
                    }
                    final UnsafeBuffer entry = new UnsafeBuffer(new byte[length]);
                    entry.putBytes(0, buffer, offset, length);
                    if (shorterBy == 0
                            && !isRenamed[0]
                            && Engine.templateId(entry, 0, length) == RegisterNodeDecoder.TEMPLATE_ID) {
                        isRenamed[0] = true;
                        entry.putByte(NAME_OFFSET, (byte) 'x');
                    }
                    engine.onEntry(at - shorterBy, timestampMs, sessionId, entry, 0, length, ReplySink.NONE);
                });
            }
            new MemberSnapshotWriter((buffer, length) -> {
                        final byte[] frame = new byte[length];
                        buffer.getBytes(0, frame);
                        frames.add(frame);
                    })
                    .write(engine, new ClusterSessions());
        }
        return frames;
    }

    private void replace(final Message message, final byte[] frame) {
        if (message.length() != frame.length) {
            throw new AssertionError(
                    "a frame of " + frame.length + " bytes cannot take the place of one of " + message.length());
        }
        int done = 0;
        for (int i = 0; i < message.offsets.size(); i++) {
            System.arraycopy(frame, done, bytes, message.offsets.get(i), message.lengths.get(i));
            updateChecksum(message.offsets.get(i), message.lengths.get(i));
            done += message.lengths.get(i);
        }
    }

    /**
     * Rewrites the checksum of the snapshot fragment whose data starts at file offset {@code payload}. Otherwise the
     * member would find the snapshot damaged, and fetch the leader's.
     */
    private void updateChecksum(final int payload, final int length) {
        final CRC32C checksum = new CRC32C();
        checksum.update(bytes, payload, BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT));
        FrameDescriptor.frameSessionId(
                new UnsafeBuffer(bytes), payload - DataHeaderFlyweight.HEADER_LENGTH, (int) checksum.getValue());
    }

    private int type(final Message message) {
        return new UnsafeBuffer(bytes).getInt(message.offsets.getFirst(), LITTLE_ENDIAN);
    }

    private long field(final Message message, final int offset) {
        return new UnsafeBuffer(bytes).getLong(message.offsets.getFirst() + offset, LITTLE_ENDIAN);
    }
}

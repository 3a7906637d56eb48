package io.stowage.client.keeper.internal.replicas;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.replicas.Answer.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Heals a range that is damaged on some replicas, in one attempt. A piece that one replica has intact is written to those
 * that report damage. A piece that none has intact is halved, down to single blocks.
 *
 * <p>Blocks without a trusted checksum are decided by the majority of the replicas, and written back to all.
 *
 * <p>The repair keeps the generation, and a daemon applies it only to that generation. So it can never undo a write.
 */
final class RangeRepair {
    /** Bounds the requests, which must fit the application's transport like those of a copy. */
    private static final int MAX_PIECE_BYTES = 1 << 20;

    /** The bytes of the requested range, as they are in one generation. The {@code lost} blocks are zeros in it. */
    @SuppressWarnings("ArrayRecordComponent")
    record Intact(long generation, byte[] data, List<Piece> lost) {}

    /** What to do about a block that no replica has intact. */
    enum OnLoss {
        FAIL,
        GO_ON
    }

    private enum State {
        /** For the open write of the extent to end. */
        WAITING,
        /** For each current replica's copy of a piece. */
        READING,
        /** For the damaged replicas to store that piece. */
        WRITING
    }

    record Piece(long offset, int length) {}

    /** Succeeds even if a replica does not take its repair. Fails with a {@link DamagedRangeException} if a block is damaged on all. */
    final CompletableFuture<Intact> result = new CompletableFuture<>();

    final long id;

    private final ReplicaAccess access;
    private final long offset;
    private final int length;
    private final OnLoss onLoss;
    private final List<Piece> lost = new ArrayList<>();
    private final Deque<Piece> pieces = new ArrayDeque<>();
    private State state = State.WAITING;
    private @Nullable Extent extent;
    private byte[] data = DaemonCalls.NO_DATA;
    private List<Answer> answers = List.of();

    RangeRepair(final ReplicaAccess access, final long id, final long offset, final int length, final OnLoss onLoss) {
        this.onLoss = onLoss;
        this.access = access;
        this.id = id;
        this.offset = offset;
        this.length = length;
    }

    /** Takes the next step if it can, and returns whether it has. */
    boolean step() {
        if (result.isDone() || !answers.stream().allMatch(Answer::isDone)) {
            return false;
        }
        return switch (state) {
            case WAITING -> !access.isWriting(id) && begin();
            case READING -> onRead(pieces.removeFirst());
            case WRITING -> onWritten();
        };
    }

    private boolean begin() {
        final Extent now = access.extentToRead(id);
        if (!access.isActive() || now == null || now.kind().dataShards() > 0) {
            return fail("it cannot be repaired now");
        }
        extent = now;
        data = new byte[length];
        // Only a write of a whole block heals it.
        final long end = Math.min(
                Math.ceilDiv(offset + length, BLOCK_BYTES) * BLOCK_BYTES,
                now.kind().segmentBytes());
        for (long at = offset - offset % BLOCK_BYTES; at < end; at += MAX_PIECE_BYTES) {
            pieces.add(new Piece(at, (int) Math.min(MAX_PIECE_BYTES, end - at)));
        }
        return readNext();
    }

    private boolean readNext() {
        final Piece piece = pieces.peekFirst();
        if (piece == null) {
            return result.complete(new Intact(extent().generation(), data, lost));
        }
        answers = access.responsiveReplicas(extent()).stream()
                .map(chunk -> access.read(chunk, extent(), piece.offset, piece.length))
                .toList();
        state = State.READING;
        return true;
    }

    private boolean onRead(final Piece piece) {
        final List<Answer> damaged = answersWith(Outcome.DAMAGED);
        final List<Answer> unverified = answersWith(Outcome.UNVERIFIED);
        final List<Answer> doubtful =
                Stream.concat(damaged.stream(), unverified.stream()).toList();
        final List<Answer> intact = answersWith(Outcome.MATCH);
        final List<Answer> good = intact.isEmpty() ? majorityOf(unverified, piece) : intact;
        final boolean isConfirmed = !intact.isEmpty() || good.size() > 1;
        // A disk that is only lost may return with the block.
        final boolean haveAllAnswered = !doubtful.isEmpty()
                && extent().currentChunks().stream()
                        .allMatch(chunk ->
                                access.isGivenUp(chunk) || doubtful.stream().anyMatch(each -> each.chunk() == chunk));
        final boolean isWorthHalving = doubtful.size() > 1 || (haveAllAnswered && good.isEmpty());
        if (!isConfirmed && isWorthHalving && piece.length > BLOCK_BYTES) {
            final int half = Math.ceilDiv(piece.length, BLOCK_BYTES) / 2 * BLOCK_BYTES;
            pieces.addFirst(new Piece(piece.offset + half, piece.length - half));
            pieces.addFirst(new Piece(piece.offset, half));
            return readNext();
        }
        damaged.forEach(answer -> access.onDamaged(extent(), answer.chunk(), piece.offset));
        if (good.isEmpty() && haveAllAnswered && onLoss == OnLoss.GO_ON) {
            addLost(piece);
            return readNext();
        }
        if (good.isEmpty()) {
            return failAt(piece, haveAllAnswered, unverified.isEmpty() ? "intact" : "as the others have them");
        }
        final byte[] bytes = bytesOf(good.getFirst(), piece);
        keep(piece, bytes);
        unverified.stream()
                .filter(answer -> !Arrays.equals(bytesOf(answer, piece), bytes))
                .forEach(answer -> access.onDamaged(extent(), answer.chunk(), piece.offset));
        // The only copy within reach is served, but it must not become trusted while others may contradict it.
        final List<Answer> targets = isConfirmed || haveAllAnswered ? doubtful : List.of();
        answers = targets.stream()
                .map(answer -> access.rewrite(answer.chunk(), extent(), piece.offset, bytes))
                .toList();
        state = State.WRITING;
        return true;
    }

    private void addLost(final Piece block) {
        final boolean isAdjacent = !lost.isEmpty() && lost.getLast().offset + lost.getLast().length == block.offset;
        final Piece run = isAdjacent ? lost.removeLast() : new Piece(block.offset, 0);
        lost.add(new Piece(run.offset, run.length + block.length));
    }

    /** Returns the answers that have the same bytes, if they are more than half. */
    private static List<Answer> majorityOf(final List<Answer> votes, final Piece piece) {
        return votes.stream()
                .collect(Collectors.groupingBy(answer -> ByteBuffer.wrap(bytesOf(answer, piece))))
                .values()
                .stream()
                .filter(equal -> 2 * equal.size() > votes.size())
                .findFirst()
                .orElse(List.of());
    }

    private static byte[] bytesOf(final Answer answer, final Piece piece) {
        return Arrays.copyOf(answer.reply().data(), piece.length);
    }

    private boolean failAt(final Piece piece, final boolean isFinal, final String lacking) {
        final String reason = "no replica has the " + piece.length + " bytes at offset " + piece.offset + " " + lacking
                + ": " + answers.stream().map(Answer::describe).collect(Collectors.joining("; "));
        if (isFinal) {
            return result.completeExceptionally(new DamagedRangeException(reason));
        }
        return fail(extent().currentChunks().stream()
                .filter(chunk -> access.isLost(chunk) && !access.isGivenUp(chunk))
                .findFirst()
                .map(chunk -> reason + "; if chunk " + chunk + " will not return with them, remove it")
                .orElse(reason));
    }

    private void keep(final Piece piece, final byte[] bytes) {
        final long from = Math.max(offset, piece.offset);
        final long to = Math.min(offset + length, piece.offset + piece.length);
        System.arraycopy(bytes, (int) (from - piece.offset), data, (int) (from - offset), (int) (to - from));
    }

    private boolean onWritten() {
        answersWith(Outcome.FAILED).forEach(answer -> access.report("repair a replica of extent " + id, answer));
        return readNext();
    }

    private List<Answer> answersWith(final Outcome outcome) {
        final long generation = extent().generation();
        return answers.stream()
                .filter(answer -> answer.outcome(generation, generation) == outcome)
                .toList();
    }

    boolean fail(final String reason) {
        return result.completeExceptionally(new IOException(reason));
    }

    private Extent extent() {
        return Objects.requireNonNull(extent);
    }
}

package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentReply.Status;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.trust.Fencing;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** What one chunk answers to a read or write. Only {@link #isDone} may be called before that is true. */
record Answer(int chunk, CompletableFuture<SegmentReply> future) {
    /** How an answer relates to the generation that its request needs. */
    enum Outcome {
        /** The request was carried out, and the segment has that generation. */
        MATCH,
        /** The segment is missing, or lacks a write. */
        BEHIND,
        /** The segment has a write that the table does not know. */
        AHEAD,
        /** The segment has that generation, but the range of the read is damaged. */
        DAMAGED,
        /** The segment has that generation, but the data that was read has no trusted checksum. */
        UNVERIFIED,
        /** The request was superseded, which says nothing about the segment. */
        FENCED,
        /** There is no reply. The request may have taken effect, or may still do so. */
        FAILED
    }

    boolean isDone() {
        return future.isDone();
    }

    SegmentReply reply() {
        return future.join();
    }

    /** Judges the answer to a request that expects the generation {@code base}, and leaves {@code result}. */
    Outcome outcome(final long base, final long result) {
        if (future.isCompletedExceptionally()) {
            return Outcome.FAILED;
        }
        final SegmentReply reply = reply();
        if (reply.status() == Status.FENCED) {
            return Fencing.isValid(reply.epoch()) ? Outcome.FENCED : Outcome.FAILED;
        }
        if (reply.status() == Status.OK && reply.generation() == result) {
            return Outcome.MATCH;
        }
        if (needsRepair(reply) && reply.generation() == result) {
            return reply.status() == Status.DAMAGED ? Outcome.DAMAGED : Outcome.UNVERIFIED;
        }
        if (reply.generation() == base) {
            // No SegmentServer replies like this.
            return Outcome.FAILED;
        }
        return reply.generation() < base ? Outcome.BEHIND : Outcome.AHEAD;
    }

    /** Returns whether the range of a read must go through a {@link RangeRepair} before it is used. */
    static boolean needsRepair(final SegmentReply reply) {
        return reply.status() == Status.DAMAGED || reply.status() == Status.UNVERIFIED;
    }

    String describe() {
        try {
            return describe(chunk, reply());
        } catch (final CompletionException | CancellationException failure) {
            return "chunk " + chunk + " failed: "
                    + CallDispatcher.describe(Objects.requireNonNullElse(failure.getCause(), failure));
        }
    }

    static SegmentReply requireOk(final Chunk chunk, final SegmentReply reply) {
        if (reply.status() != Status.OK) {
            throw new CompletionException(new IOException(describe(chunk.id(), reply)));
        }
        return reply;
    }

    private static String describe(final int chunk, final SegmentReply reply) {
        return switch (reply.status()) {
            case FENCED -> "chunk " + chunk + " has seen a newer request, of epoch " + reply.epoch();
            case DAMAGED -> "the segment on chunk " + chunk + " has a damaged block";
            case UNVERIFIED -> "the segment on chunk " + chunk + " has a block without a trusted checksum";
            case OK, OTHER_GENERATION -> "the segment on chunk " + chunk + " has generation " + reply.generation();
        };
    }
}

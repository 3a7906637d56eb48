package io.stowage.testkit;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentReply.Status;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Provision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Tests a daemon's storage on a disk of its own. Within a store, a repair could replace a torn or damaged segment before
 * the kit has seen it.
 */
final class StorageTrial implements AutoCloseable {
    private static final int CHUNK = 65_535;
    private static final long EXTENT = 1;
    private static final int MAX_BYTES = 3 * BLOCK_BYTES;

    private final Drive drive = new Drive();
    private final Path directory = drive.directory("chunk-" + CHUNK);
    private final DaemonProcess daemon =
            new DaemonProcess(drive, directory, new ChunkIdentity(new UUID(0, 1), CHUNK, "127.1.0.0", 1));
    private final DaemonProcess.Program program;
    private final ExtentKind kind;
    private final SplittableRandom random;
    private final int size;
    private long sequence;

    /** What the segment has. */
    private long generation;

    private byte[] data = {};

    StorageTrial(final DaemonProcess.Program program, final ExtentKind kind, final SplittableRandom random) {
        this.program = program;
        this.kind = kind;
        this.random = random;
        size = (int) Math.min(kind.segmentBytes(), MAX_BYTES);
    }

    /** Cuts the power before each change of a file that a write makes, and after its end. */
    void tearWrites() {
        for (final Tear tear : Tear.values()) {
            drive.tearWrites(directory, (flushed, written) -> tear.apply(flushed, written, random));
            boolean isAcknowledged = false;
            for (int changes = 0; !isAcknowledged; changes++) {
                createSegment();
                isAcknowledged = tearWrite(tear, changes);
            }
        }
    }

    private boolean tearWrite(final Tear tear, final int changes) {
        final byte[] next = randomBytes(size);
        drive.cutPowerAfter(changes);
        try {
            daemon.serve(program.opener(), request(Operation.WRITE, generation + 1, 0, next));
        } catch (final IOException | RuntimeException failure) {
            Rule.PROGRESS.check(!drive.hasPower(), () -> "Cannot write a segment: " + failure);
        }
        final boolean isAcknowledged = drive.cancelFault();
        powerCycle();

        final Rule rule = isAcknowledged ? Rule.DURABLE_DATA : Rule.ATOMIC_WRITE;
        final String situation = "After " + (isAcknowledged ? "a write and " : "") + tear.describe() + ", the segment";
        final SegmentReply found = read(rule, 0, size);
        final boolean isNew = found.generation() == generation + 1;
        rule.check(found.status() == Status.OK, () -> situation + " is damaged");
        rule.check(
                isNew || (found.generation() == generation && !isAcknowledged),
                () -> situation + " has generation " + found.generation() + " instead of " + (generation + 1));
        rule.checkBytes(
                isNew ? next : data,
                Arrays.copyOf(found.data(), size),
                () -> situation + " has the " + (isNew ? "new" : "old") + " generation, but");
        generation = found.generation();
        return isAcknowledged;
    }

    /** Damages the second block, and then writes a part of it and all of it. */
    void flipBit() {
        if (size < MAX_BYTES) {
            return;
        }
        createSegment();
        // A storage may move the data from its journal when it starts.
        powerCycle();
        read(Rule.DURABLE_DATA, 0, size);
        powerCycle();
        // A storage may also give up the whole segment, which the keeper then rebuilds.
        if (!BitFlips.flip(drive, directory, data, BLOCK_BYTES + 1_000)
                || checkDamage("After a bit was flipped") == 0) {
            return;
        }
        write(Rule.HEAL_DAMAGE, generation + 1, BLOCK_BYTES, randomBytes(100));
        if (checkDamage("After a bit was flipped, and another part of its block was written") == 0) {
            return;
        }
        checkIntact("Another block is damaged", 0, BLOCK_BYTES);
        checkIntact("Another block is damaged", 2 * BLOCK_BYTES, BLOCK_BYTES);
        // Like the keeper's repair, it keeps the generation.
        write(Rule.HEAL_DAMAGE, generation, BLOCK_BYTES, Arrays.copyOfRange(data, BLOCK_BYTES, 2 * BLOCK_BYTES));
        checkIntact("A damaged block was written again", 0, size);
    }

    /** Returns the segment's generation. */
    private long checkDamage(final String situation) {
        final SegmentReply found = read(Rule.DETECT_DAMAGE, 0, size);
        if (found.status() == Status.OK && found.generation() > 0) {
            Rule.DETECT_DAMAGE.checkBytes(data, Arrays.copyOf(found.data(), size), () -> situation + ", the segment");
        }
        return found.generation();
    }

    private void checkIntact(final String situation, final int offset, final int length) {
        final SegmentReply found = read(Rule.HEAL_DAMAGE, offset, length);
        final String range = situation + ", and the range of " + length + " bytes at offset " + offset;
        Rule.HEAL_DAMAGE.check(found.status() == Status.OK, () -> range + " cannot be read");
        Rule.HEAL_DAMAGE.checkBytes(
                Arrays.copyOfRange(data, offset, offset + length), Arrays.copyOf(found.data(), length), () -> range);
    }

    private void createSegment() {
        data = randomBytes(size);
        change(Rule.PROGRESS, request(Operation.CREATE, generation + 1, 0, data));
    }

    private void write(final Rule rule, final long next, final int offset, final byte[] bytes) {
        change(rule, request(Operation.WRITE, next, offset, bytes));
        System.arraycopy(bytes, 0, data, offset, bytes.length);
    }

    private void change(final Rule rule, final SegmentRequest request) {
        final SegmentReply reply = rule.require("write a segment", () -> daemon.serve(program.opener(), request));
        rule.check(
                reply.status() == Status.OK,
                () -> "The segment has generation " + reply.generation() + " instead of " + generation);
        generation = request.generation();
    }

    private SegmentReply read(final Rule rule, final int offset, final int length) {
        return rule.require("read a segment", () -> daemon.peek(program, kind.tier(), EXTENT, offset, length));
    }

    private SegmentRequest request(final Operation operation, final long next, final int offset, final byte[] bytes) {
        final boolean isThick = SpaceClass.provision(kind.spaceClass()) == Provision.THICK;
        return new SegmentRequest(
                operation,
                program.manager(),
                CHUNK,
                kind.tier(),
                EXTENT,
                new FencingToken(1, ++sequence),
                generation,
                next,
                offset,
                operation == Operation.CREATE && isThick ? kind.segmentBytes() : 0,
                bytes.clone());
    }

    private byte[] randomBytes(final int length) {
        final byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private void powerCycle() {
        drive.powerCycle(daemon);
        daemon.kill();
    }

    @Override
    public void close() {
        drive.close();
    }
}

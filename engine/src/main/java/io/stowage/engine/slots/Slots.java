package io.stowage.engine.slots;

import io.stowage.codecs.CommandKind;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SlotsFreedEncoder;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.placement.MovePurpose;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.RepositionTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.SlotWaiterTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;

/**
 * The slots of the chunks, of which a reposition holds one at each end while it runs: who has them, who waits for them, and who is told that one is free.
 *
 * <p>What an extent manager runs never holds more slots than are counted here: they are taken with the space, before it hears of them, and free only once it
 * says that the reposition has ended.
 */
public final class Slots {
    private static final int MOST_REDUNDANCY = 0xFF;

    /** From level 3 of the rules on, the urgencies below this are those of moves. */
    private static final int LEAST_OF_REBUILDS = MovePurpose.values().length;

    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final ExtentManagerTable ems;
    private final RepositionTable running;
    private final SlotWaiterTable waiters;
    private final CandidateIndex candidates;
    private final Replies replies;
    private final SlotsFreedEncoder slotsFreed = new SlotsFreedEncoder();

    public Slots(final Tables tables, final CandidateIndex candidates, final Replies replies) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        ems = tables.ems;
        running = tables.repositions;
        waiters = tables.slotWaiters;
        this.candidates = candidates;
        this.replies = replies;
    }

    /** Repositions of an extent manager that hold slots. */
    public int held(final int em) {
        return running.countOf(em);
    }

    /** How urgent a rebuild is. Who may lose fewer segments goes first, then whose volume matters more. Below level 3 of the rules moves rank alike. */
    public int urgency(final int redundancyLeft, final int volumePriority) {
        final int urgency = (MOST_REDUNDANCY - redundancyLeft) << Byte.SIZE | volumePriority;
        return cluster.level() >= RulesLevel.V0_3 ? Math.max(LEAST_OF_REBUILDS, urgency) : urgency;
    }

    /** How urgent a move is. */
    public static int urgency(final MovePurpose purpose) {
        return purpose.ordinal();
    }

    /**
     * Whether a chunk has a slot to give. A move gets none while something more urgent waits there; but where nothing runs, nothing would ever end that wait, which is
     * for another chunk then.
     */
    public boolean isFree(final int chunk, final int urgency) {
        return free(chunk, urgency) > 0
                && (!isMove(urgency) || chunks.slots(chunk) == 0 || waiters.firstUrgency(chunk) <= urgency);
    }

    private int free(final int chunk, final int urgency) {
        return isMove(urgency)
                ? candidates.slots().forMoves(chunk)
                : candidates.slots().of(chunk);
    }

    private boolean isMove(final int urgency) {
        return urgency < LEAST_OF_REBUILDS && cluster.level() >= RulesLevel.V0_3;
    }

    /** {@return whether another reposition can be counted} */
    public boolean hasRoom() {
        return !running.isFull();
    }

    /**
     * Takes a slot at the destination and at each source that is read.
     *
     * @param em          row of the extent manager that runs the reposition.
     * @param destination row of the chunk that is written.
     * @param sourceCount how many of these are read, the first ones.
     */
    public long take(
            final int em,
            final long version,
            final int destination,
            final int[] sources,
            final int sourceCount,
            final long timestampMs) {
        final long number = cluster.nextReposition(timestampMs);
        final int row = running.create(ems, em, number, version, destination);
        for (int i = 0; i < sourceCount; i++) {
            running.add(row, sources[i]);
        }
        count(row, 1);
        return number;
    }

    /** One reposition ended; nothing happens where it is unknown, or somebody else's. */
    public void end(final CommandContext command, final int em, final long number) {
        final int row = running.find(number);
        if (row != RowTable.NONE && running.em(row) == em) {
            // Unless very many began at once, the number is the time.
            cluster.repositionTook(Math.max(0, command.timestampMs() - number));
            release(command, row);
        }
    }

    /**
     * Those of an extent manager ended whose numbers lie between two, both included, and whose space version is below one.
     *
     * @param from row to begin with, whose number may be too high.
     * @return the first row whose number is too low, or {@link RowTable#NONE}.
     */
    public int endBetween(
            final CommandContext command, final int from, final long first, final long last, final long below) {
        int row = from;
        while (row != RowTable.NONE && running.number(row) >= first) {
            final int next = running.next(row);
            if (running.number(row) <= last && running.version(row) < below) {
                release(command, row);
            }
            row = next;
        }
        return row;
    }

    /** An extent manager goes: what it ran counts no longer. */
    public void forget(final CommandContext command, final int em) {
        waiters.forgetExtentManager(em);
        while (ems.firstReposition(em) != RowTable.NONE) {
            release(command, ems.firstReposition(em));
        }
    }

    private void release(final CommandContext command, final int row) {
        final int destination = running.destination(row);
        count(row, -1);
        for (int i = 0; i < running.sourceCount(row); i++) {
            tellFirst(command, running.source(row, i));
        }
        running.remove(ems, row);
        tellFirst(command, destination);
    }

    private void count(final int row, final int delta) {
        running.countSlots(chunks, row, delta);
        candidates.slotsChanged(running.destination(row));
        for (int i = 0; i < running.sourceCount(row); i++) {
            candidates.slotsChanged(running.source(row, i));
        }
    }

    /** Has an extent manager wait for a slot of a chunk. */
    public void await(final int chunk, final int em, final int urgency) {
        waiters.add(chunk, em, urgency);
    }

    /** A slot of a chunk is free: as many are told as there are free ones, for those that were told before may have had no use for theirs. */
    private void tellFirst(final CommandContext command, final int chunk) {
        for (int told = 0; waiters.firstUrgency(chunk) != RowTable.NONE; told++) {
            final int free = free(chunk, waiters.firstUrgency(chunk));
            if (told >= free) {
                return;
            }
            final int em = waiters.removeFirst(chunk);
            slotsFreed
                    .wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                    .position(command.position())
                    .grant(0)
                    .chunk(chunks.id(chunk))
                    .allowed(free)
                    .kind(CommandKind.RECOVER);
            command.sink()
                    .onEvent(
                            Role.EXTENT_MANAGER,
                            ems.id(em),
                            replies.buffer(),
                            0,
                            MessageHeaderEncoder.ENCODED_LENGTH + slotsFreed.encodedLength());
        }
    }

    /** A chunk goes, at which no slot is held. */
    public void chunkRemoved(final int chunk) {
        waiters.forgetChunk(chunk);
    }

    /** Counts the slots anew. */
    public void verify() {
        final int[] held = new int[Math.max(1, chunks.highWater())];
        int found = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            long newer = Long.MAX_VALUE;
            final int before = found;
            for (int row = ems.isUsed(em) ? ems.firstReposition(em) : RowTable.NONE;
                    row != RowTable.NONE;
                    row = running.next(row)) {
                Invariant.check(running.number(row) < newer, "the repositions of an extent manager are in order");
                Invariant.checkEquals(em, running.em(row), "extent manager of a reposition", row);
                newer = running.number(row);
                held[running.destination(row)]++;
                for (int i = 0; i < running.sourceCount(row); i++) {
                    held[running.source(row, i)]++;
                }
                found++;
            }
            Invariant.checkEquals(found - before, running.countOf(em), "repositions of an extent manager", em);
        }
        Invariant.checkEquals(found, running.count(), "repositions are all in a list", 0);
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            Invariant.checkEquals(held[chunk], chunks.slots(chunk), "slots that are held at a chunk", chunk);
        }
    }
}

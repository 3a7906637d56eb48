package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.replicas.Answer.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which generation an extent continues with, before this keeper first reads or writes it. An earlier keeper may
 * have left a write on only some replicas. Reads, writes and listings all decide here, so they come to the same result.
 *
 * <p>A write is acknowledged only after the table has the replicas that lack it as stale. So if the table is proven, a
 * write that a current replica lacks was never acknowledged, and may be dropped. That is done only in favour of a
 * majority that is also a write quorum, because those replicas must then take a write with a higher generation.
 * Otherwise the highest generation wins.
 */
final class Recovery {
    private enum State {
        /** The replicas may have a generation that the table does not know. */
        UNOPENED,
        /** A probe asks them. */
        RECOVERING,
        /** The table has the generation to continue with. */
        OPEN
    }

    /** What a read does next. */
    sealed interface Verdict {}

    enum Progress implements Verdict {
        WAIT,
        PROCEED
    }

    /** Too few replicas have given a usable answer. */
    record Unanswered(String reason) implements Verdict {}

    /** The table is being given a higher generation. */
    record Adopting() implements Verdict {}

    static final String ADOPTING = "the table does not have the generation of its replicas yet";

    /** Bounds the memory. An extent that is forgotten is probed again. */
    private static final int MAX_REMEMBERED = 1 << 18;

    /** Chunks that are known to fail are not {@code awaited}, unless none of the others answers. */
    private record Probe(Extent asked, List<Answer> answers, List<Integer> awaited) {}

    private final ReplicaAccess access;
    private final long id;
    private final LongPredicate isOwnWrite;
    private State state;
    private @Nullable Probe probe;

    Recovery(final ReplicaAccess access, final long id, final LongPredicate isOwnWrite) {
        this.access = access;
        this.id = id;
        this.isOwnWrite = isOwnWrite;
        state = access.openExtents.contains(id) ? State.OPEN : State.UNOPENED;
    }

    /** Returns the generation to keep, of those of the current replicas that are not below the table's. */
    static long choose(final ReplicaAccess access, final Extent extent, final List<Long> found) {
        found.forEach(access::onSeen);
        return majority(access, extent, found).orElseGet(() -> Collections.max(found));
    }

    /** Returns whether replicas that have not been listed could still form a majority for a lower generation. */
    static boolean awaitsVotes(final ReplicaAccess access, final Extent extent, final List<Long> listed) {
        final long voters = extent.currentChunks().stream()
                .filter(chunk -> !access.isLost(chunk))
                .count();
        final long lowest = Collections.min(listed);
        final List<Long> possible = new ArrayList<>(listed);
        possible.addAll(Collections.nCopies((int) Math.max(0, voters - listed.size()), lowest));
        return lowest < Collections.max(listed)
                && majority(access, extent, listed).isEmpty()
                && majority(access, extent, possible).isPresent();
    }

    private static OptionalLong majority(final ReplicaAccess access, final Extent extent, final List<Long> found) {
        final int needed = Math.max(extent.segments().size() / 2 + 1, access.quorumOf(extent));
        return found.stream()
                .filter(generation -> access.isTableProven() && Collections.frequency(found, generation) >= needed)
                .mapToLong(Long::longValue)
                .findFirst();
    }

    /** Takes the next step towards opening the extent for a read. */
    Verdict advance(final Extent extent) {
        if (state == State.UNOPENED && access.isFreeOfEarlierWrites(extent)) {
            state = State.OPEN;
        } else if (state == State.UNOPENED) {
            startProbe(extent);
        }
        return state == State.OPEN ? Progress.PROCEED : judge(Objects.requireNonNull(probe));
    }

    /** Decides again, because no replica that has answered a read has the table's generation. */
    void reopen(final Extent extent) {
        if (state != State.RECOVERING) {
            access.openExtents.remove(id);
            startProbe(extent);
        }
    }

    private void startProbe(final Extent extent) {
        probe = new Probe(extent, access.probe(extent), access.responsiveReplicas(extent));
        state = State.RECOVERING;
    }

    private Verdict judge(final Probe sent) {
        final List<Answer> answered =
                sent.answers.stream().filter(Answer::isDone).toList();
        final List<Long> found = generationsOf(sent.asked, answered);
        final boolean mustWait = sent.answers.stream()
                .anyMatch(answer -> !answer.isDone() && (found.isEmpty() || sent.awaited.contains(answer.chunk())));
        // A predecessor may read a replica that this probe has not fenced, and miss a write that this keeper has
        // served.
        final boolean needsAll =
                !access.readLease.admitsWrites() && found.stream().anyMatch(each -> each != 0);
        if (needsAll
                ? answered.size() < sent.answers.size()
                : mustWait && majority(access, sent.asked, found).isEmpty()) {
            return Progress.WAIT;
        }
        enter(State.UNOPENED);
        for (final Answer answer : answered) {
            switch (answer.outcome(sent.asked.generation(), sent.asked.generation())) {
                case FENCED -> {
                    access.onFenced(answer);
                    return new Unanswered(answer.describe());
                }
                case BEHIND -> access.onBehind(sent.asked, answer);
                case MATCH, AHEAD, DAMAGED, UNVERIFIED, FAILED -> {}
            }
        }
        if (found.isEmpty()) {
            return new Unanswered(answered.stream().map(Answer::describe).collect(Collectors.joining("; ")));
        }
        if (needsAll && answered.stream().anyMatch(answer -> answer.outcome(0, 0) == Outcome.FAILED)) {
            return new Unanswered(ReplicaAccess.PREDECESSOR_MAY_READ);
        }
        return keepsTable(sent.asked, found, () -> {}) ? Progress.PROCEED : new Adopting();
    }

    private List<Long> generationsOf(final Extent asked, final List<Answer> answered) {
        final List<Long> found = new ArrayList<>();
        for (final Answer answer : answered) {
            final Outcome outcome = answer.outcome(asked.generation(), asked.generation());
            if (outcome == Outcome.MATCH || outcome == Outcome.AHEAD) {
                final long generation = answer.reply().generation();
                // This keeper finishes its own write by itself.
                found.add(isOwnWrite.test(generation) ? asked.generation() : generation);
            }
        }
        return found;
    }

    /**
     * Opens the extent if the table's generation wins. Otherwise it starts to give the table the winner, and returns false.
     *
     * @param beforeAdopting lets a write close its {@code ExtentWrite}, during which the table takes no generation.
     */
    boolean keepsTable(final Extent asked, final List<Long> found, final Runnable beforeAdopting) {
        final long chosen = choose(access, asked, found);
        if (chosen > asked.generation()) {
            enter(State.UNOPENED);
            beforeAdopting.run();
            access.adopt(asked, chosen);
            return false;
        }
        enter(State.OPEN);
        if (access.openExtents.size() == MAX_REMEMBERED) {
            access.openExtents.clear();
        }
        access.openExtents.add(id);
        return true;
    }

    private void enter(final State next) {
        state = next;
        probe = null;
    }
}

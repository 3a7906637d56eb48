package io.stowage.bench.recover;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Simulates a rebuild of replicas with the model of another system. Its copies go directly and have no timeout. */
final class PeerRun {
    /** A segment to rebuild. It waits at every sender that has its extent, and the first with a free stream takes it. */
    private static final class Task {
        private final int extent;
        private final int destination;
        private final boolean isAtRisk;
        private boolean isTaken;

        Task(final int extent, final int destination, final boolean isAtRisk) {
            this.extent = extent;
            this.destination = destination;
            this.isAtRisk = isAtRisk;
        }
    }

    private record Candidate(Task task, int source) {}

    private final Scenario scenario;
    private final PeerRule rule;
    private final SplittableRandom random;
    private final Bandwidth bandwidth;
    private final WholeCopies streams;
    private final Copies copies;
    private final int[] sending;
    private final int[] receiving;
    private final List<ArrayDeque<Candidate>> waitingAtSender;
    private final List<ArrayDeque<Candidate>> waitingAtDestination;

    private PeerRun(final Loss loss, final PeerRule rule, final long seed) {
        this.rule = rule;
        scenario = loss.scenario();
        random = new SplittableRandom(seed);
        bandwidth = new Bandwidth(random.nextLong());
        streams = new WholeCopies(loss, Setup.Route.DIRECT, bandwidth);
        copies = streams.copies();
        copies.onLoss();
        sending = new int[scenario.chunks()];
        receiving = new int[scenario.chunks()];
        waitingAtSender = queues(scenario.chunks());
        waitingAtDestination = queues(scenario.chunks());
        for (int i = 0; i < loss.extents().size(); i++) {
            final Loss.Extent extent = loss.extents().get(i);
            queue(i, extent, loss.isAtRisk(extent));
        }
    }

    static Outcome of(final Loss loss, final PeerRule rule, final long seed) {
        return new PeerRun(loss, rule, seed).rebuild();
    }

    private static List<ArrayDeque<Candidate>> queues(final int count) {
        return Stream.generate(ArrayDeque<Candidate>::new).limit(count).toList();
    }

    private void queue(final int index, final Loss.Extent extent, final boolean isAtRisk) {
        int[] taken = extent.survivors();
        for (int i = 0; i < extent.missing(); i++) {
            final Task task = new Task(index, destination(taken), isAtRisk && i == 0);
            taken = IntStream.concat(Arrays.stream(taken), IntStream.of(task.destination))
                    .toArray();
            for (final int source : rule.sources(extent)) {
                final ArrayDeque<Candidate> waiting = waitingAtSender.get(rule.sender(scenario, source));
                if (task.isAtRisk) {
                    waiting.addFirst(new Candidate(task, source));
                } else {
                    waiting.addLast(new Candidate(task, source));
                }
            }
        }
    }

    /** Picks a random chunk that is neither lost nor in the rack of one of the given chunks. */
    private int destination(final int[] taken) {
        while (true) {
            final int chunk = random.nextInt(scenario.chunks());
            if (!scenario.isLost(chunk)
                    && Arrays.stream(taken).noneMatch(other -> scenario.rack(other) == scenario.rack(chunk))) {
                return chunk;
            }
        }
    }

    private Outcome rebuild() {
        for (int sender = 0; sender < sending.length; sender++) {
            send(sender);
        }
        while (copies.missing() > 0) {
            bandwidth.advance(Long.MAX_VALUE);
        }
        return copies.outcome(0);
    }

    private void send(final int sender) {
        final ArrayDeque<Candidate> waiting = waitingAtSender.get(sender);
        for (Candidate next; (next = waiting.peek()) != null; waiting.remove()) {
            if (!next.task.isTaken) {
                if (sending[sender] >= rule.sendLimit(next.task.isAtRisk)) {
                    return;
                }
                next.task.isTaken = true;
                sending[sender]++;
                waitingAtDestination.get(next.task.destination).add(next);
                receive(next.task.destination);
            }
        }
    }

    private void receive(final int destination) {
        final ArrayDeque<Candidate> waiting = waitingAtDestination.get(destination);
        while (!waiting.isEmpty() && receiving[destination] < rule.receiveLimit()) {
            final Candidate copy = waiting.remove();
            receiving[destination]++;
            streams.start(
                    copy.task.extent,
                    new int[] {copy.source},
                    destination,
                    null,
                    Bandwidth.NO_TIMEOUT,
                    (_, _) -> end(copy));
        }
    }

    private void end(final Candidate copy) {
        final int sender = rule.sender(scenario, copy.source);
        copies.onRebuilt(copy.task.extent);
        sending[sender]--;
        receiving[copy.task.destination]--;
        receive(copy.task.destination);
        send(sender);
    }
}

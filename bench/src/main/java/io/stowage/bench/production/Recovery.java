package io.stowage.bench.production;

import io.stowage.bench.harness.Processes;
import java.io.File;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;

/**
 * Measures failures and snapshots under a continuous pipelined load.
 *
 * @param secondNs the unit of all periods, which a short run scales down.
 */
record Recovery(Contender system, long warmUpNs, long secondNs, ObjDoubleConsumer<Figure> figures) {
    private static final int DEPTH = 1_024;

    private final class Load {
        final AtomicLong replies = new AtomicLong();
        final AtomicBoolean isOn = new AtomicBoolean(true);
        final CompletableFuture<Double> result = CompletableFuture.supplyAsync(
                () -> system.pipeline(DEPTH, _ -> isOn.get(), replies::incrementAndGet),
                Thread.ofPlatform().name("bench-load").daemon()::start);

        Load() {
            Wait.until("the load to start", () -> replies.get() > 0 || result.isDone());
            Wait.sleep(warmUpNs);
        }

        double rateDuring(final Runnable period) {
            final long begunNs = System.nanoTime();
            final long before = replies.get();
            period.run();
            if (result.isDone()) {
                Wait.result(result);
            }
            return (replies.get() - before) * 1e9 / (System.nanoTime() - begunNs);
        }

        void finish() {
            isOn.set(false);
            Wait.result(result);
        }
    }

    /** Kills all members while writes are in flight. */
    void crash() {
        final Load load = new Load();
        figures.accept(Figure.CRASH_RATE, load.rateDuring(() -> Wait.sleep(66 * secondNs)));
        Processes.kill(system.members().processes());
        load.isOn.set(false);
        firstGrant(Figure.CRASH_GRANT);
    }

    /** Returns the outage in nanoseconds. The load is connected to the leader, and ends with it. */
    long killLeaderUnderLoad() {
        final Load load = new Load();
        if (load.result.isDone()) {
            Wait.result(load.result);
        }
        final Process leader = system.members().processes().get(system.members().leader());
        final var _ = leader.onExit().thenRun(() -> load.isOn.set(false));
        return system.killLeader();
    }

    /** Starts the members that were killed, and waits until all have caught up. */
    void restoreMembers() {
        IntStream.range(0, Contender.MEMBERS)
                .filter(member -> !system.members().processes().get(member).isAlive())
                .forEach(system.members()::start);
        awaitAllMembers();
    }

    /** Restarts all members, and measures the time to a new client's first write. */
    void firstGrant(final Figure figure) {
        Processes.kill(system.members().processes());
        final long begunNs = System.nanoTime();
        final CompletableFuture<Long> repliedNs = new CompletableFuture<>();
        IntStream.range(0, Contender.MEMBERS).forEach(system.members()::start);
        Wait.until("the first write", () -> {
            try {
                system.pipeline(1, _ -> !repliedNs.isDone(), () -> repliedNs.complete(System.nanoTime()));
            } catch (final RuntimeException notYet) {
                Wait.requireInTime("the first write: " + notYet, begunNs);
            }
            return repliedNs.isDone();
        });
        figures.accept(figure, (repliedNs.join() - begunNs) / 1e9);
        awaitAllMembers();
    }

    private void awaitAllMembers() {
        Wait.until("all members", () -> IntStream.range(0, Contender.MEMBERS).allMatch(system.members()::isCaughtUp));
    }

    void catchUp(final Figure time, final Figure share) {
        final Load load = new Load();
        final double fullRate = load.rateDuring(() -> Wait.sleep(8 * secondNs));
        final int follower = (system.members().leader() + 1) % Contender.MEMBERS;
        Processes.kill(List.of(system.members().processes().get(follower)));
        Wait.sleep(20 * secondNs);
        if (time == Figure.WIPED_CATCH_UP) {
            system.members().wipe(follower);
        }
        final long begunNs = System.nanoTime();
        system.members().start(follower);
        final double rate = load.rateDuring(() -> {
            while (!system.members().isCaughtUp(follower) && System.nanoTime() - begunNs < Wait.TIMEOUT_NS) {
                Wait.sleep(Wait.POLL_NS);
            }
        });
        figures.accept(time, (System.nanoTime() - begunNs) / 1e9);
        figures.accept(share, 100 * rate / fullRate);
        load.finish();
        Wait.until(
                "the follower to catch up without load", () -> system.members().isCaughtUp(follower));
    }

    /** Adds up the gaps between replies in which the leader lists a new snapshot in its {@code recording.log}. */
    void pauses(final Figure figure, final File index) {
        final Load load = new Load();
        final long begunNs = System.nanoTime();
        long pausedNs = 0;
        for (long length = index.length(); System.nanoTime() - begunNs < 60 * secondNs; ) {
            final long gapNs = System.nanoTime();
            for (final long seen = load.replies.get(); load.replies.get() == seen && !load.result.isDone(); ) {
                Wait.sleep(1_000_000);
            }
            if (index.length() != length) {
                pausedNs += System.nanoTime() - gapNs;
                length = index.length();
            }
        }
        figures.accept(figure, 100.0 * pausedNs / (System.nanoTime() - begunNs));
        load.finish();
    }
}

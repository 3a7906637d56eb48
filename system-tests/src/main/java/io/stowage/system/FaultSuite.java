package io.stowage.system;

import io.stowage.system.client.Workload;
import io.stowage.system.fault.Fault;
import io.stowage.system.fault.FaultKind;
import io.stowage.system.fault.Injector;
import io.stowage.system.fault.Schedule;
import io.stowage.system.fault.ServiceCheck;
import io.stowage.system.history.CoverageCheck;
import io.stowage.system.history.Operation;
import io.stowage.system.history.Operation.Outcome;
import io.stowage.system.history.PositionCheck;
import io.stowage.system.history.RegisterCheck;
import io.stowage.system.history.SpaceCheck;
import io.stowage.system.machine.Cluster;
import io.stowage.system.machine.Machine;
import io.stowage.system.machine.Shell;
import io.stowage.system.machine.Timeline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs rounds of faults against three or five members under load. The cluster must heal after each round, and the history must pass all checks. */
public final class FaultSuite {
    private static final int VIOLATIONS_SHOWN = 3;
    private static final int ACKNOWLEDGEMENTS_BETWEEN_ROUNDS = 10;

    private final Options options;
    private final Timeline timeline;
    private final Cluster cluster;
    private final Schedule schedule;
    private final Map<FaultKind, Integer> faultCounts = new TreeMap<>();
    private final List<Operation> operations = new ArrayList<>();
    private Duration elapsed = Duration.ZERO;

    private FaultSuite(final Options options) throws Exception {
        this.options = options;
        timeline = new Timeline(Files.createDirectories(options.output()).resolve("timeline.txt"));
        timeline.log(options.toString());
        cluster = new Cluster(options.members(), options.launcher(), options.settings(), options.output(), timeline);
        schedule = new Schedule(options.seed(), options.kinds());
    }

    /** Runs the fault suite. Exits with 0 if it passed, 1 if it failed, and 2 after a usage error. */
    public static void main(final String[] arguments) throws Exception {
        final Options options;
        try {
            final String checkout = System.getProperty("tests.checkout");
            if (checkout == null || ProcessHandle.current().pid() != 1) {
                throw new IllegalArgumentException(
                        "the suite changes mounts and networks, so it needs the namespaces of system-tests/run");
            }
            options = Options.parse(Path.of(checkout), List.of(arguments));
        } catch (final IllegalArgumentException wrong) {
            System.err.println(wrong.getMessage() + "\n" + Options.USAGE);
            System.exit(2);
            return;
        }
        // Otherwise the JVM's cache would hide DNS outages from the clients.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        System.exit(new FaultSuite(options).run() ? 0 : 1);
    }

    private boolean run() {
        Thread.setDefaultUncaughtExceptionHandler(this::onError);
        try {
            startCluster();
            while (continues()) {
                recordAndCheckHistory();
            }
            report(CoverageCheck.violations(operations));
        } catch (final RuntimeException failure) {
            onError(Thread.currentThread(), failure);
        }
        cluster.stop();
        if (timeline.hasViolations()) {
            cluster.copyData(options.output().resolve("data"));
        }
        summarise();
        return !timeline.hasViolations();
    }

    private boolean continues() {
        return !timeline.hasViolations() && elapsed.compareTo(options.duration()) < 0;
    }

    /**
     * Starts the cluster. If the faults include booting from another cluster's data directory, a first cluster runs and
     * stops to produce such directories. The tested cluster is then new for an even seed, and restored from the first
     * for an odd seed.
     */
    private void startCluster() {
        cluster.startNew();
        if (!options.kinds().contains(FaultKind.FOREIGN)) {
            return;
        }
        try (Workload workload = new Workload(cluster, timeline, options.seed())) {
            workload.start();
            awaitHealing(workload);
            // Gives the predecessor a higher term than its successor starts with.
            inject(List.of(new Fault(FaultKind.PAUSE, 0, 3000, 0, 0)), workload);
            awaitHealing(workload);
        }
        cluster.retire();
        if (options.seed() % 2 == 0) {
            timeline.log("a new cluster replaces the first one");
            cluster.startNew();
        } else {
            timeline.log("the cluster is restored from member 0");
            cluster.startRestored(cluster.foreignDirectory(cluster.machines().getFirst()));
        }
    }

    private void recordAndCheckHistory() {
        final Workload workload = new Workload(cluster, timeline, options.seed());
        long validUntilNs = Long.MAX_VALUE;
        try (workload) {
            workload.start();
            if (options.hasLongLog()) {
                workload.startFiller();
            }
            awaitHealing(workload);
            validUntilNs = runRounds(workload);
        } finally {
            final List<Operation> recorded = workload.history().operations();
            operations.addAll(recorded);
            Shell.append(
                    options.output().resolve("history.txt"),
                    recorded.stream().map(each -> each + "\n").collect(Collectors.joining()));
            final List<Operation> history = workload.history().until(validUntilNs);
            report(RegisterCheck.violations(workload.backups().addTo(history, validUntilNs)));
            report(PositionCheck.violations(history));
            report(SpaceCheck.violations(history, Workload.SEGMENTS_PER_CHUNK));
        }
    }

    /**
     * Runs rounds of faults until time is up, a violation is found, or a round may legitimately have lost commands
     * through a restore, or because a majority lost unflushed writes. Returns the time in nanoseconds up to which the
     * history must be correct, which is {@code Long.MAX_VALUE} unless there was such a round.
     */
    private long runRounds(final Workload workload) {
        if (!options.isDurable()) {
            // The registrations of chunks and extent managers must survive a loss of unflushed writes.
            cluster.machines().forEach(Machine::flushDisk);
        }
        while (continues()) {
            final long startNs = timeline.nowNs();
            workload.keepChunksAlive();
            final List<Fault> round = schedule.nextRound();
            round.forEach(fault -> faultCounts.merge(fault.kind(), 1, Integer::sum));
            inject(round, workload);
            final OptionalLong historyEndNs = workload.historyEndNs();
            if (historyEndNs.isPresent()) {
                elapsed = elapsed.plusNanos(timeline.nowNs() - startNs);
                timeline.log("the cluster was restored, so a new history begins");
                return historyEndNs.getAsLong();
            }
            final boolean mayLoseCommands =
                    cluster.machines().stream().filter(Machine::takeLostWrites).count() > cluster.minority()
                            && !options.isDurable();
            if (!mayLoseCommands
                    && !PositionCheck.violations(workload.history().operations())
                            .isEmpty()) {
                // The run has failed, and members with different logs may never heal.
                break;
            }
            awaitHealing(workload);
            elapsed = elapsed.plusNanos(timeline.nowNs() - startNs);
            if (mayLoseCommands) {
                timeline.log("a majority lost unflushed writes, so a new history begins");
                return startNs;
            }
        }
        return Long.MAX_VALUE;
    }

    private void inject(final List<Fault> round, final Workload workload) {
        timeline.log("round: " + round.stream().map(Fault::kind).toList());
        final ServiceCheck service = new ServiceCheck(cluster.minority(), workload, timeline);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            round.forEach(fault ->
                    threads.execute(new Injector(fault, round.size() == 1, service, cluster, workload, timeline)));
        }
    }

    private void awaitHealing(final Workload workload) {
        final long sinceNs = timeline.nowNs();
        final Supplier<List<String>> unserved = () -> workload.unserved(sinceNs, ACKNOWLEDGEMENTS_BETWEEN_ROUNDS);
        if (Timeline.await(
                Workload.DEADLINE,
                () -> unserved.get().isEmpty() && cluster.machines().stream().allMatch(Machine::isReady))) {
            timeline.log("healthy after " + (timeline.nowNs() - sinceNs) / 1_000_000_000 + " s");
            cluster.machines().forEach(machine -> machine.supervisor().forgetCauses());
        } else {
            timeline.violation("the cluster did not heal within " + Workload.DEADLINE.toSeconds() + " s");
            cluster.machines().forEach(machine -> timeline.log("member " + machine.id() + ": " + machine.readiness()));
            unserved.get().forEach(client -> timeline.log("not served: " + client));
        }
    }

    private void report(final List<String> violations) {
        violations.stream().limit(VIOLATIONS_SHOWN).forEach(timeline::violation);
    }

    private void onError(final Thread thread, final Throwable failure) {
        failure.printStackTrace();
        timeline.violation("thread " + thread.getName() + " of the suite failed: " + failure);
    }

    private void summarise() {
        timeline.log("faults: " + faultCounts);
        timeline.log("exits of members: "
                + cluster.machines().stream()
                        .mapToInt(machine -> machine.supervisor().exits())
                        .sum());
        final Map<String, Map<Outcome, Integer>> byClient = new TreeMap<>();
        operations.forEach(each ->
                byClient.computeIfAbsent(each.client(), _ -> new TreeMap<>()).merge(each.outcome(), 1, Integer::sum));
        byClient.forEach((client, counts) -> timeline.log(client + ": " + counts));
        timeline.log("acknowledged: " + CoverageCheck.acknowledgedByKind(operations));
        timeline.log("%s: seed %d, %d s of faults and healing; the logs are in %s"
                .formatted(
                        timeline.hasViolations() ? "FAILED" : "PASSED",
                        options.seed(),
                        elapsed.toSeconds(),
                        options.output()));
    }
}

package io.stowage.bench.curve;

import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Measures one system at each rate, with one client. Every system goes through the same steps. */
public final class CurveRun {
    /** A low rate would not get the code compiled. A system that cannot hold this one is warmed up at its own limit. */
    private static final int WARM_UP_RATE = 10_000;

    /** Unmeasured requests at the start of a period, while the members recover from the readings of {@link CostMeter}. */
    private static final int LEAD_IN_SECONDS = 1;

    private final CurveSubject subject;
    private final Pacer pacer;
    private final OpenLoopClient client;

    private CurveRun(final CurveSubject subject, final Pacer pacer, final OpenLoopClient client) {
        this.subject = subject;
        this.pacer = pacer;
        this.client = client;
    }

    /**
     * Returns a point for each rate.
     *
     * @param warmUpSeconds the time of the first warm-up. Each rate gets half as much again.
     */
    public static List<CurvePoint> measure(
            final CurveSubject subject,
            final CurveOptions options,
            final int warmUpSeconds,
            final PrintStream progress) {
        final String prefix = "bench: " + subject.name() + ": ";
        final Pacer pacer = new Pacer(System::nanoTime, LockSupport::parkNanos);
        final List<CurvePoint> points = new ArrayList<>();
        try (OpenLoopClient client = subject.connect().apply(pacer::onReply)) {
            final CurveRun run = new CurveRun(subject, pacer, client);
            progress.println(prefix + "warming up; processes "
                    + subject.members().stream().map(ProcessHandle::pid).toList());
            run.warmUp(WARM_UP_RATE, warmUpSeconds);
            for (final int rate : options.rates()) {
                run.warmUp(rate, warmUpSeconds / 2);
                points.add(run.point(
                        rate, options.seconds(), () -> progress.println(prefix + "measuring " + rate + " a second")));
                final CurvePoint point = points.getLast();
                progress.println(prefix + (point.saturated() ? "saturated" : "latency in ms: " + point.latencyMs()));
            }
        }
        return points;
    }

    /** Starts a new schedule each second, so that a backlog does not end the warm-up. */
    private void warmUp(final int rate, final int seconds) {
        for (long leftNs = TimeUnit.SECONDS.toNanos(seconds); leftNs > 0; ) {
            leftNs -= pacer.keep(new RateSchedule(rate, 0, 1), client);
        }
    }

    private CurvePoint point(final int rate, final int seconds, final Runnable onStart) {
        final RateSchedule schedule = new RateSchedule(rate, LEAD_IN_SECONDS, seconds);
        // The clients' TLS allocates. With an empty young generation, this process collects as late as it can.
        System.gc();
        final CostMeter meter = new CostMeter(subject);
        onStart.run();
        final Instant start = Instant.now();
        final long elapsedNs = pacer.keep(schedule, client);
        final CurvePoint.Cost cost = meter.finish(schedule.sent());
        return new CurvePoint(
                subject.name(),
                rate,
                schedule.samples(),
                schedule.isSaturated(),
                schedule.sent() * 1e9 / elapsedNs,
                schedule.latenciesMs(),
                cost,
                schedule.stalls(start));
    }
}

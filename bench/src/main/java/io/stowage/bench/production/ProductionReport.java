package io.stowage.bench.production;

import io.stowage.bench.curve.CurvePoint;
import io.stowage.bench.curve.CurveText;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The figures of both systems. A figure that was not measured is absent. */
public record ProductionReport(
        Map<Figure, Double> stowage,
        Map<Figure, Double> etcd,
        List<CurvePoint> curve,
        Setup setup,
        List<String> notes,
        ProductionOptions options,
        Machine machine)
        implements Report {
    /** What the measured processes ran with. */
    public record Setup(
            String journalSync,
            boolean memberEncryption,
            boolean classCache,
            @Nullable String etcdVersion) {}

    @Override
    public void describe(final ReportText out) {
        out.table(stowage.keySet().stream().sorted().toList())
                .column("three members, TLS", Figure::title)
                .column("stowage", figure -> figure.text(stowage.get(figure)))
                .column("etcd", figure -> figure.text(etcd.get(figure)));
        CurveText.describe(curve, out);
        ratio(out, "median / etcd", Figure.MEDIAN, etcd.get(Figure.MEDIAN), 0.7);
        ratio(out, "p99 / etcd", Figure.P99, etcd.get(Figure.P99), 1);
        ratio(out, "kill / etcd", Figure.KILL_OUTAGE, etcd.get(Figure.KILL_OUTAGE), 0.25);
        final Double loadedKill = etcd.get(Figure.LOADED_KILL_OUTAGE);
        ratio(out, "kill under load / etcd", Figure.LOADED_KILL_OUTAGE, loadedKill, 0.5);
        ratio(out, "idle CPU, no clients / etcd", Figure.IDLE_CPU, etcd.get(Figure.IDLE_CPU), 2);
        ratio(out, "idle CPU, 100 chunks / etcd", Figure.KEEPALIVE_CPU, etcd.get(Figure.KEEPALIVE_CPU), 2);
        ratio(out, "idle memory / MiB", Figure.IDLE_MEMORY, 1.0, 250);
        ratio(out, "restart / first start", Figure.RESTART, stowage.get(Figure.FIRST_START), 1.5);
        ratio(out, "second minute / etcd", Figure.SETTLED_CPU, etcd.get(Figure.SETTLED_CPU), 2);
        final Double restart = stowage.get(Figure.RESTART);
        ratio(out, "first write / restart", Figure.RECONNECT_GRANT, restart, 1.5);
        ratio(out, "first write after load / restart", Figure.CRASH_GRANT, restart, 3);
        ratio(out, "catch-up / restart", Figure.CATCH_UP, restart, 6);
        ratio(out, "wiped catch-up / restart", Figure.WIPED_CATCH_UP, restart, 6);
        final Double aeron = stowage.get(Figure.OUTAGE_AERON);
        ratio(out, "outage, TLS client / Aeron", Figure.OUTAGE_TLS, aeron, 1.2);
        ratio(out, "outage, TLS chunk / Aeron", Figure.OUTAGE_TLS_CHUNK, aeron, 1.2);
        ratio(out, "outage, datagram chunk / Aeron", Figure.OUTAGE_DATAGRAM_CHUNK, aeron, 1.2);
        out.note("Stowage's write reserves one extent, or 1 to 3 in the pipeline. etcd's is a put.");
        if (!stowage.isEmpty()) {
            out.note(
                    "Idle CPU is the mean of the members, and memory their maximum. Chunks and leases send a keepalive every 2 s.");
        }
        notes.forEach(out::note);
        out.conditions(setup, options, machine);
    }

    private void ratio(
            final ReportText out,
            final String name,
            final Figure figure,
            final @Nullable Double baseline,
            final double limit) {
        final Double value = stowage.get(figure);
        if (value != null && baseline != null) {
            out.atMost(name, limit, value / baseline, "");
        }
    }
}

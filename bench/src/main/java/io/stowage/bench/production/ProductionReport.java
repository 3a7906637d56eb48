package io.stowage.bench.production;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import io.stowage.bench.output.Target;
import io.stowage.bench.output.Target.Relation;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The figures of both systems. A figure that was not measured is absent. */
public record ProductionReport(
        Map<Figure, Double> stowage,
        Map<Figure, Double> etcd,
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
        ratio(out, "median / etcd", Figure.MEDIAN, etcd.get(Figure.MEDIAN), Relation.AT_MOST, 0.7);
        ratio(out, "p99 / etcd", Figure.P99, etcd.get(Figure.P99), Relation.AT_MOST, 1);
        ratio(out, "16 clients / etcd", Figure.CLIENTS, etcd.get(Figure.CLIENTS), Relation.AT_LEAST, 5);
        ratio(out, "pipelined / etcd", Figure.PIPELINED, etcd.get(Figure.PIPELINED), Relation.AT_LEAST, 60);
        ratio(out, "kill / etcd", Figure.KILL_OUTAGE, etcd.get(Figure.KILL_OUTAGE), Relation.AT_MOST, 0.25);
        final Double loadedKill = etcd.get(Figure.LOADED_KILL_OUTAGE);
        ratio(out, "kill under load / etcd", Figure.LOADED_KILL_OUTAGE, loadedKill, Relation.AT_MOST, 0.5);
        ratio(out, "idle CPU, no clients / etcd", Figure.IDLE_CPU, etcd.get(Figure.IDLE_CPU), Relation.AT_MOST, 2);
        ratio(
                out,
                "idle CPU, 100 chunks / etcd",
                Figure.KEEPALIVE_CPU,
                etcd.get(Figure.KEEPALIVE_CPU),
                Relation.AT_MOST,
                2);
        ratio(out, "idle memory / MiB", Figure.IDLE_MEMORY, 1.0, Relation.AT_MOST, 250);
        ratio(out, "restart / first start", Figure.RESTART, stowage.get(Figure.FIRST_START), Relation.AT_MOST, 1.5);
        ratio(out, "second minute / etcd", Figure.SETTLED_CPU, etcd.get(Figure.SETTLED_CPU), Relation.AT_MOST, 2);
        final Double restart = stowage.get(Figure.RESTART);
        ratio(out, "first write / restart", Figure.RECONNECT_GRANT, restart, Relation.AT_MOST, 1.5);
        ratio(out, "first write after load / restart", Figure.CRASH_GRANT, restart, Relation.AT_MOST, 3);
        ratio(out, "catch-up / restart", Figure.CATCH_UP, restart, Relation.AT_MOST, 6);
        ratio(out, "wiped catch-up / restart", Figure.WIPED_CATCH_UP, restart, Relation.AT_MOST, 6);
        final Double aeron = stowage.get(Figure.OUTAGE_AERON);
        ratio(out, "outage, TLS client / Aeron", Figure.OUTAGE_TLS, aeron, Relation.AT_MOST, 1.2);
        ratio(out, "outage, TLS chunk / Aeron", Figure.OUTAGE_TLS_CHUNK, aeron, Relation.AT_MOST, 1.2);
        ratio(out, "outage, datagram chunk / Aeron", Figure.OUTAGE_DATAGRAM_CHUNK, aeron, Relation.AT_MOST, 1.2);
        out.note(
                "Stowage's blocking write changes a setting, and its pipelined write reserves 1 to 3 extents. etcd's is a put.");
        out.note(
                "CPU is the mean of the members, and memory their maximum. Chunks and leases send a keepalive every 2 s.");
        notes.forEach(out::note);
        out.conditions(setup, options, machine);
    }

    private void ratio(
            final ReportText out,
            final String name,
            final Figure figure,
            final @Nullable Double baseline,
            final Relation relation,
            final double limit) {
        final Double value = stowage.get(figure);
        if (value != null && baseline != null) {
            out.target(new Target(name, relation, limit, value / baseline, "", false));
        }
    }
}

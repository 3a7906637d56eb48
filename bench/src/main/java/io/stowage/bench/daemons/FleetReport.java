package io.stowage.bench.daemons;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * What a fleet of chunk daemons costs a server.
 *
 * @param lateMs            by which their thread was late for each round, milliseconds.
 * @param healthyMs         from the making of the first until the server called all healthy, milliseconds.
 * @param connectErrors     attempts that failed, and sessions that were lost, until all had an ack.
 * @param connectWorkMs     processor time of their thread until then, milliseconds.
 * @param serverWorkMs      processor time of the server until then, milliseconds.
 * @param loadAverage       of the machine in the last minute, when all had an ack.
 * @param daemonHeapBytes   that each takes.
 * @param pollNs            processor time for one poll of one daemon while they were watched, nanoseconds.
 * @param connectMs         until all were registered and had their first ack, milliseconds.
 * @param seconds           for which they were watched.
 * @param acks              of keepalives in that time.
 * @param lost              daemons that lost their session in that time.
 * @param processorShare    of one processor that the server took.
 * @param memoryBytes       that the server's process had more than without daemons.
 * @param descriptors       of files that it had more.
 * @param logBytesPerSecond by which its log grew.
 * @param againMs           from the start of the next server after kill -9 until all had an ack again, milliseconds.
 * @param managers          extent managers beside them.
 * @param managersConnectMs until all of these had a session, milliseconds.
 * @param managersLost      sessions that they lost while they were watched.
 * @param managersAgainMs   from the start of the next server until all had a session again, milliseconds.
 * @param statusMs          that an operator waited at most for a session and the server's status, milliseconds.
 */
public record FleetReport(
        int chunks,
        int lateMs,
        long healthyMs,
        long connectErrors,
        long connectWorkMs,
        long serverWorkMs,
        double loadAverage,
        long daemonHeapBytes,
        long pollNs,
        long connectMs,
        int seconds,
        long acks,
        long lost,
        double processorShare,
        long memoryBytes,
        long descriptors,
        long logBytesPerSecond,
        long againMs,
        int managers,
        long managersConnectMs,
        long managersLost,
        long managersAgainMs,
        long statusMs)
        implements Report {
    private record Line(String name, Object value) {}

    @Override
    public String text() {
        final List<Line> lines = new ArrayList<>();
        if (lateMs > 0) {
            lines.add(new Line("their thread is late by", lateMs + " ms"));
        }
        lines.add(new Line("all healthy after", healthyMs + " ms"));
        lines.add(new Line("all had an ack after", connectMs + " ms"));
        lines.add(new Line("errors until then", connectErrors));
        lines.add(new Line("their thread had worked for", connectWorkMs + " ms"));
        lines.add(new Line("the server had worked for", serverWorkMs + " ms"));
        lines.add(new Line("load average then", format("%.1f", loadAverage)));
        lines.add(new Line("acks in " + seconds + " s", acks));
        lines.add(new Line("sessions lost", lost));
        lines.add(new Line("a daemon: heap", format("%.1f KiB", daemonHeapBytes / 1024.0)));
        lines.add(new Line("a daemon: one poll", pollNs + " ns"));
        lines.add(new Line("server: share of a processor", format("%.1f %%", 100 * processorShare)));
        lines.add(new Line("server: more memory", (memoryBytes >> 20) + " MiB"));
        lines.add(new Line("server: more descriptors", descriptors));
        lines.add(new Line("server: log a second", (logBytesPerSecond >> 10) + " KiB"));
        lines.add(new Line("after kill -9 all again after", againMs + " ms"));
        lines.add(new Line("status for an operator within", statusMs + " ms"));
        if (managers > 0) {
            lines.add(new Line("extent managers", managers));
            lines.add(new Line("all had a session after", managersConnectMs + " ms"));
            lines.add(new Line("sessions of theirs lost", managersLost));
            lines.add(new Line("after kill -9 all again after", managersAgainMs + " ms"));
        }
        return Table.of(lines)
                .column("chunk daemons", Line::name)
                .column(Integer.toString(chunks), Line::value)
                .text();
    }
}

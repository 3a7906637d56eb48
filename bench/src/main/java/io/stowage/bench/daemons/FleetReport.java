package io.stowage.bench.daemons;

import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;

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

    @Override
    public void describe(final ReportText out) {
        out.value("chunk daemons", "%,d", chunks);
        out.value("added delay of their thread", "%,d ms", lateMs);
        out.value("all healthy after", "%,d ms", healthyMs);
        out.value("all acknowledged after", "%,d ms", connectMs);
        out.value("while connecting: errors", "%,d", connectErrors);
        out.value("while connecting: CPU time of the daemons", "%,d ms", connectWorkMs);
        out.value("while connecting: CPU time of the server", "%,d ms", serverWorkMs);
        out.value("while connecting: load average", "%.1f", loadAverage);
        out.value("keepalives acknowledged in " + seconds + " s", "%,d", acks);
        out.value("sessions lost", "%,d", lost);
        out.value("per daemon: heap", "%.1f KiB", daemonHeapBytes / 1024.0);
        out.value("per daemon: one poll", "%,d ns", pollNs);
        out.value("server: share of one core", "%.1f %%", 100 * processorShare);
        out.value("server: additional memory", "%,d MiB", memoryBytes >> 20);
        out.value("server: additional file descriptors", "%,d", descriptors);
        out.value("server: log growth", "%,d KiB/s", logBytesPerSecond >> 10);
        out.value("all reconnected after kill -9", "%,d ms", againMs);
        out.value("slowest status query", "%,d ms", statusMs);
        if (managers > 0) {
            out.value("extent managers", "%,d", managers);
            out.value("extent managers: all connected after", "%,d ms", managersConnectMs);
            out.value("extent managers: sessions lost", "%,d", managersLost);
            out.value("extent managers: all reconnected after kill -9", "%,d ms", managersAgainMs);
        }
    }
}

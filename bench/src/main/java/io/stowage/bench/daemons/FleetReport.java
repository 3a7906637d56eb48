package io.stowage.bench.daemons;

import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import org.jspecify.annotations.Nullable;

/**
 * Results of the fleet benchmark, which has three phases: connecting, steady state, and reconnecting after a kill.
 *
 * @param lateMs the delay added to each polling round of the daemons.
 * @param healthyMs the time until the server reported all chunks as healthy.
 * @param connectErrors failed attempts and lost sessions while connecting.
 * @param connectWorkMs the CPU time of the daemons' thread while connecting.
 * @param serverWorkMs the server's CPU time while connecting.
 * @param loadAverage the one-minute load average after connecting.
 * @param daemonHeapBytes the heap use per daemon.
 * @param pollNs the CPU time per poll of one daemon in the steady state.
 * @param connectMs the time until every daemon had its first acknowledgement.
 * @param seconds the duration of the steady state.
 * @param acks keepalives acknowledged in the steady state.
 * @param lost daemon sessions lost in the steady state.
 * @param processorShare the server's CPU use as a fraction of one core.
 * @param memoryBytes the growth of the server's resident memory.
 * @param descriptors the server's additional file descriptors.
 * @param againMs the time from the kill until every daemon had a new acknowledgement.
 * @param managersConnectMs the time until all extent managers were connected.
 * @param managersLost extent manager sessions lost in the steady state.
 * @param managersAgainMs the time from the kill until all extent managers had reconnected.
 * @param statusMs the longest time for an operator to connect and query the status.
 * @param servedErrors each daemon's errors from its first acknowledgement until the kill.
 * @param managersErrors the extent managers' errors until the kill.
 * @param mostLost the most chunks that were LOST at once, sampled five times a second.
 * @param leaderChanges the changes of leader in the whole run. The kill causes one.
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
        long statusMs,
        long servedErrors,
        long managersErrors,
        int mostLost,
        long leaderChanges,
        @Nullable ScaleFigures scale)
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
        out.value("errors of daemons that were being served", "%,d", servedErrors);
        out.value("most chunks LOST", "%,d", mostLost);
        out.value("leader changes", "%,d", leaderChanges);
        if (scale != null) {
            out.value("stowage status, without a class cache", "%,d ms", scale.statusCommandMs());
            out.value("snapshot pause", "%,d ms", scale.snapshotPauseMs());
            out.value("leader: PSS", "%,d MiB", scale.pssBytes() >> 20);
        }
        if (managers > 0) {
            out.value("extent managers", "%,d", managers);
            out.value("extent managers: errors before the kill", "%,d", managersErrors);
            out.value("extent managers: all connected after", "%,d ms", managersConnectMs);
            out.value("extent managers: sessions lost", "%,d", managersLost);
            out.value("extent managers: all reconnected after kill -9", "%,d ms", managersAgainMs);
        }
    }
}

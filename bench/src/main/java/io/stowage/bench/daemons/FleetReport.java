package io.stowage.bench.daemons;

import io.stowage.bench.output.Table;
import java.util.Locale;

/**
 * What a fleet of chunk daemons costs a server.
 *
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
        long statusMs) {
    /** The report for people. */
    public String text() {
        final Table table = new Table("chunk daemons", Integer.toString(chunks));
        table.row("all registered after", connectMs + " ms");
        table.row("acks in " + seconds + " s", Long.toString(acks));
        table.row("sessions lost", Long.toString(lost));
        table.row("server: share of a processor", String.format(Locale.ROOT, "%.1f %%", 100 * processorShare));
        table.row("server: more memory", (memoryBytes >> 20) + " MiB");
        table.row("server: more descriptors", Long.toString(descriptors));
        table.row("server: log a second", (logBytesPerSecond >> 10) + " KiB");
        table.row("after kill -9 all again after", againMs + " ms");
        table.row("status for an operator within", statusMs + " ms");
        if (managers > 0) {
            table.row("extent managers", Integer.toString(managers));
            table.row("all had a session after", managersConnectMs + " ms");
            table.row("sessions of theirs lost", Long.toString(managersLost));
            table.row("after kill -9 all again after", managersAgainMs + " ms");
        }
        return table.text();
    }
}

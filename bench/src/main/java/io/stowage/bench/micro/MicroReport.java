package io.stowage.bench.micro;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
import java.util.List;
import java.util.Locale;

/**
 * All rows of a run.
 *
 * @param results      in the order of the names and sizes.
 * @param garbageFree  whether every benchmark stayed below a byte an operation.
 * @param jvmArguments of the JVMs that measured.
 * @param options      how it was measured.
 */
public record MicroReport(
        List<MicroResult> results,
        boolean garbageFree,
        List<String> jvmArguments,
        MicroOptions options,
        Machine machine)
        implements Report {
    /** Keeps what is given. */
    public MicroReport {
        results = List.copyOf(results);
        jvmArguments = List.copyOf(jvmArguments);
    }

    @Override
    public boolean hasFailed() {
        return !garbageFree;
    }

    @Override
    public String text() {
        final String table = Table.of(results)
                .column("benchmark", MicroResult::benchmark)
                .column("chunks", MicroResult::chunks)
                .column("ns/op", "%.1f", MicroResult::nsPerOp)
                .column("+-", "%.1f", MicroResult::errorNs)
                .column("best ns", "%.1f", MicroResult::bestNs)
                .column("on cpu", "%.2f", MicroResult::cpuShare)
                .column("cpu ns/op", "%.1f", MicroResult::cpuNsPerOp)
                .column("B/op", "%.3f", MicroResult::bytesPerOp)
                .column("x copy", "%.1f", MicroResult::timesTheFloor)
                .text();
        final StringBuilder text = new StringBuilder(table)
                .append(
                        "\n\n'best ns': the fastest iteration. 'on cpu': well below 1 says that other processes disturbed it;")
                .append(
                        "\n'cpu ns/op': ns/op less the waiting for them. 'x copy': that, over that of the floor, which is")
                .append("\na copy of the bytes of request and reply in the same run.\n")
                .append(machine.describe())
                .append('\n');
        for (final MicroResult each : results) {
            if (each.makesGarbage()) {
                text.append(String.format(
                        Locale.ROOT,
                        "FAILED: %s makes %.1f bytes of garbage an operation; the hot path must make none\n",
                        each.benchmark(),
                        each.bytesPerOp()));
            }
        }
        return text.toString();
    }
}

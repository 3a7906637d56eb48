package io.stowage.bench.micro;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Numbers;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;

/**
 * Results of the JMH benchmarks.
 *
 * @param results the rows, sorted by name and fleet size.
 * @param garbageFree whether no benchmark exceeded the garbage limit.
 * @param jvmArguments the options of the forked JVMs.
 */
public record MicroReport(
        List<MicroResult> results,
        boolean garbageFree,
        List<String> jvmArguments,
        MicroOptions options,
        Machine machine)
        implements Report {

    @Override
    public boolean hasFailed() {
        return !garbageFree;
    }

    @Override
    public void describe(final ReportText out) {
        out.table(results)
                .column("benchmark", MicroResult::benchmark)
                .column("chunks", MicroResult::chunks)
                .column("ns/op", "%.1f", MicroResult::nsPerOp)
                .column("+-", "%.1f", MicroResult::errorNs)
                .column("best ns", "%.1f", MicroResult::bestNs)
                .column("on cpu", "%.2f", MicroResult::cpuShare)
                .column("cpu ns/op", "%.1f", MicroResult::cpuNsPerOp)
                .column("B/op", "%.3f", MicroResult::bytesPerOp)
                .column("x copy", "%.1f", MicroResult::timesTheFloor);
        out.note("'on cpu' is well below 1 if other processes interfered; 'cpu ns/op' excludes that waiting time.");
        out.note("'x copy' is the CPU time relative to copying the request and reply bytes.");
        results.stream()
                .filter(MicroResult::makesGarbage)
                .forEach(each -> out.note("FAILED: " + each.benchmark()
                        + Numbers.format(" allocates %.1f bytes per operation on the hot path", each.bytesPerOp())));
        out.conditions(machine);
    }
}

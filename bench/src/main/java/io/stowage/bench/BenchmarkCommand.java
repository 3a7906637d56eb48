package io.stowage.bench;

import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportJson;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The base class of benchmark commands. It runs the measurement, prints the report as text or JSON, and returns status
 * 1 if the report shows a failure.
 */
abstract class BenchmarkCommand<R extends Report> implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--json", description = "Print JSON; progress goes to standard error in any case.")
    private boolean json;

    abstract R measure(PrintStream progress);

    /**
     * A hook for additional output, such as charts; does nothing by default. It runs after the report is printed, so
     * that a failure does not lose the results.
     */
    void afterPrinting(final R report) {}

    @Override
    public final Integer call() {
        final R report = measure(System.err);
        final PrintWriter out = spec.commandLine().getOut();
        out.println(json ? ReportJson.text(report) : report.text());
        out.flush();
        afterPrinting(report);
        return report.hasFailed() ? 1 : 0;
    }
}

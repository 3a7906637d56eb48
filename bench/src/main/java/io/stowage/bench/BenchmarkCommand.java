package io.stowage.bench;

import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportJson;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command of one benchmark: it measures, prints the report as text or JSON, and fails where the report has. */
abstract class BenchmarkCommand<R extends Report> implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--json", description = "Print JSON; progress goes to standard error in any case.")
    private boolean json;

    abstract R measure(PrintStream progress);

    /** Writes what else was asked for. The report is printed by then, so that it is not lost if this fails. */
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

package io.stowage.bench;

import io.stowage.bench.micro.MicroBenchmarks;
import io.stowage.bench.micro.MicroOptions;
import io.stowage.bench.micro.MicroReport;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench micro}: runs the JMH benchmarks of the engine and the codecs. */
@Command(
        name = "micro",
        description =
                "The engine and the codecs under JMH, with the garbage per operation. Fails if the hot path allocates.")
final class MicroCommand extends BenchmarkCommand<MicroReport> {

    @Option(names = "--quick", description = "A few short iterations: a smoke test; timings are not meaningful.")
    private boolean quick;

    @Option(names = "--chunks", split = ",", description = "Sizes of the fleet (default: 100,1000,10000).")
    private @Nullable List<Integer> chunks;

    @Option(names = "--include", description = "Only benchmarks whose names match this regular expression.")
    private @Nullable String include;

    @Option(names = "--forks", description = "JVMs for each row (default: 3).")
    private @Nullable Integer forks;

    @Option(names = "--iterations", description = "Measured seconds in each JVM (default: 5); as many warm up.")
    private @Nullable Integer iterations;

    @Parameters(
            paramLabel = "JMH_OPTION",
            description = "After '--': JMH's own options, such as '-prof stack'. They override those above.")
    private List<String> jmhArguments = new ArrayList<>();

    @Override
    MicroReport measure(final PrintStream progress) {
        return MicroBenchmarks.run(options(), jmhArguments, progress);
    }

    private MicroOptions options() {
        final MicroOptions base = quick ? MicroOptions.quick() : MicroOptions.full();
        return new MicroOptions(
                chunks == null ? base.chunks() : chunks,
                include == null ? base.include() : include,
                forks == null ? base.forks() : forks,
                iterations == null ? base.iterations() : iterations,
                base.iterationMillis(),
                base.sharesMachine());
    }
}

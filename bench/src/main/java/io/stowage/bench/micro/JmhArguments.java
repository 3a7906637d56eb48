package io.stowage.bench.micro;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.ForkArguments;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** The options that a user has given in JMH's own syntax. They override the benchmark's. */
record JmhArguments(Options given) {
    static JmhArguments parse(final List<String> arguments) {
        final CommandLineOptions given;
        try {
            given = new CommandLineOptions(arguments.toArray(String[]::new));
        } catch (final CommandLineOptionException e) {
            throw new BenchException("JMH does not accept these options: " + e.getMessage(), e);
        }
        if (!given.getBenchModes().isEmpty() || given.getTimeUnit().hasValue()) {
            throw new BenchException("the report is in nanoseconds per operation; leave out -bm and -tu");
        }
        if (given.shouldHelp()
                || given.shouldList()
                || given.shouldListWithParams()
                || given.shouldListProfilers()
                || given.shouldListResultFormats()) {
            throw new BenchException(
                    "for JMH's help and lists, run: java -cp 'bench/target/lib/*' org.openjdk.jmh.Main -h");
        }
        return new JmhArguments(given);
    }

    /** Returns the options in effect, so that the report states what was run. */
    MicroOptions over(final MicroOptions defaults) {
        final Collection<String> chunks =
                given.getParameter(MicroBenchmarks.CHUNKS).orElse(List.of());
        final TimeValue time = given.getMeasurementTime().orElse(TimeValue.milliseconds(defaults.iterationMillis()));
        return new MicroOptions(
                chunks.isEmpty()
                        ? defaults.chunks()
                        : chunks.stream().map(Integer::valueOf).toList(),
                given.getIncludes().isEmpty() ? defaults.include() : String.join("|", given.getIncludes()),
                given.getForkCount().orElse(defaults.forks()),
                given.getMeasurementIterations().orElse(defaults.iterations()),
                Math.toIntExact(time.convertTo(TimeUnit.MILLISECONDS)),
                defaults.sharesMachine());
    }

    /** The engine does not start without its own JVM options, so {@code -jvmArgs} adds to them. */
    List<String> jvmArguments() {
        return Stream.concat(ForkArguments.ofThisVm().stream(), given.getJvmArgs().orElse(List.of()).stream())
                .toList();
    }

    /** Returns all options for JMH, with the profilers that the report needs. */
    Options complete(final MicroOptions options) {
        final TimeValue time = TimeValue.milliseconds(options.iterationMillis());
        final String[] chunks = options.chunks().stream().map(String::valueOf).toArray(String[]::new);
        final ChainedOptionsBuilder builder = new OptionsBuilder()
                .parent(given)
                .include(options.include())
                .param(MicroBenchmarks.CHUNKS, chunks)
                .forks(options.forks())
                .warmupIterations(given.getWarmupIterations().orElse(options.iterations()))
                .warmupTime(given.getWarmupTime().orElse(time))
                .measurementIterations(options.iterations())
                .measurementTime(time)
                .jvmArgs(jvmArguments().toArray(String[]::new))
                .addProfiler(CpuShareProfiler.class)
                .shouldFailOnError(true);
        if (given.getProfilers().stream()
                .noneMatch(profiler -> profiler.getKlass().equals("gc"))) {
            builder.addProfiler(GCProfiler.class);
        }
        return builder.build();
    }
}

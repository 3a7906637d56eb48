package io.stowage.bench.harness;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects the options for child JVMs. They inherit the flags that Agrona, the tables and the codecs need, and the
 * register spilling flag. They do not inherit agents, heap sizes or compiler limits.
 */
public final class ForkArguments {
    private static final List<String> INHERITED =
            List.of("--add-", "--enable-native-access", "--sun-misc-unsafe", "-Dagrona.", "-Dio.stowage.");

    /**
     * The prefix of the JIT compiler's register spilling flag. It is tuned for Stowage, so the JVMs of other systems do
     * not get it.
     */
    private static final String COMPILER = "-XX:-UseFPU";

    /**
     * The heap and collector options of a JMH fork. A small fixed heap with the serial collector is enough, because the
     * engine's state is off-heap.
     */
    private static final List<String> OWN = List.of("-Xms512m", "-Xmx512m", "-XX:+UseSerialGC");

    private ForkArguments() {}

    /**
     * Returns the JVM options for a JMH fork: selected flags of this JVM, a fixed heap size and the serial collector.
     */
    public static List<String> ofThisVm() {
        return from(ManagementFactory.getRuntimeMXBean().getInputArguments());
    }

    /**
     * Returns the flags of this JVM that a child JVM needs: module and native access, and Agrona's and Stowage's system
     * properties.
     */
    public static List<String> inherited() {
        return having(ManagementFactory.getRuntimeMXBean().getInputArguments(), INHERITED);
    }

    /**
     * Returns {@code -XX:-UseFPUForSpilling} if this JVM was started with it, for child JVMs that run Stowage's code.
     * Other JIT flags are not passed on.
     */
    public static List<String> compiler() {
        return having(ManagementFactory.getRuntimeMXBean().getInputArguments(), List.of(COMPILER));
    }

    static List<String> from(final List<String> inputArguments) {
        final List<String> arguments = new ArrayList<>(having(inputArguments, INHERITED));
        arguments.addAll(having(inputArguments, List.of(COMPILER)));
        arguments.addAll(OWN);
        return arguments;
    }

    private static List<String> having(final List<String> inputArguments, final List<String> prefixes) {
        return inputArguments.stream()
                .filter(argument -> prefixes.stream().anyMatch(argument::startsWith))
                .toList();
    }
}

package io.stowage.bench.harness;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/**
 * The arguments of the JVMs that measure. What Agrona, the tables and the codecs need is taken from the running JVM, to which the launcher or the build
 * gave it, and where the compiler keeps what no register is left for; agents, heap sizes and compiler limits of the running JVM are not.
 */
public final class ForkArguments {
    private static final List<String> TAKEN =
            List.of("--add-", "--enable-native-access", "--sun-misc-unsafe", "-Dagrona.", "-Dio.stowage.");

    /** Where the compiler keeps what no register is left for: chosen for our code, so it is not for the code of others. */
    private static final String COMPILER = "-XX:-UseFPU";

    /** A small heap of fixed size and no collector threads: all that counts is off the heap. */
    private static final List<String> OWN = List.of("-Xms512m", "-Xmx512m", "-XX:+UseSerialGC");

    private ForkArguments() {}

    /** Returns all arguments for a JMH fork. */
    public static List<String> ofThisVm() {
        return from(ManagementFactory.getRuntimeMXBean().getInputArguments());
    }

    /**
     * What a JVM needs that is not started by JMH: heap and collector are left to it.
     *
     * @return arguments of this JVM that concern Agrona, the tables and the codecs.
     */
    public static List<String> taken() {
        return having(ManagementFactory.getRuntimeMXBean().getInputArguments(), TAKEN);
    }

    /** What a JVM has besides where it runs our code, as servers do: arguments of this JVM that concern the compiler. */
    public static List<String> compiler() {
        return having(ManagementFactory.getRuntimeMXBean().getInputArguments(), List.of(COMPILER));
    }

    static List<String> from(final List<String> inputArguments) {
        final List<String> arguments = new ArrayList<>(having(inputArguments, TAKEN));
        arguments.addAll(having(inputArguments, List.of(COMPILER)));
        arguments.addAll(OWN);
        return arguments;
    }

    private static List<String> having(final List<String> inputArguments, final List<String> beginnings) {
        return inputArguments.stream()
                .filter(argument -> beginnings.stream().anyMatch(argument::startsWith))
                .toList();
    }
}

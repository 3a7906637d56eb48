package io.stowage.system;

import io.stowage.system.fault.FaultKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The command line of the suite. */
record Options(
        Duration duration,
        long seed,
        int members,
        boolean hasLongLog,
        Set<FaultKind> kinds,
        List<String> settings,
        Path launcher,
        Path output) {
    static final String USAGE =
            "usage: .ci/faults cluster SECONDS [SEED] [--members 3|5] [--long-log] [--faults KIND,...] [--without KIND,...] [--set KEY=VALUE]... [--launcher FILE] [--output DIRECTORY]";

    static Options parse(final Path checkout, final List<String> arguments) {
        final Deque<String> rest = new ArrayDeque<>(arguments);
        final Duration duration = Duration.ofSeconds(Long.parseLong(next(rest)));
        final long seed = rest.isEmpty() || rest.getFirst().startsWith("--")
                ? new SplittableRandom().nextInt(1_000_000)
                : Long.parseLong(next(rest));
        final Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
        final List<String> settings = new ArrayList<>();
        int members = 3;
        Path launcher = checkout.resolve("stowage");
        Path output = checkout.resolve("system-tests/target/runs/" + seed + "-" + System.currentTimeMillis());
        while (!rest.isEmpty()) {
            final String option = next(rest);
            switch (option) {
                case "--members" -> members = Integer.parseInt(next(rest));
                case "--faults" -> kinds.retainAll(parseKinds(next(rest)));
                case "--without" -> kinds.removeAll(parseKinds(next(rest)));
                case "--long-log" ->
                    Stream.of("term", "segment", "keep")
                            .forEach(size -> settings.add("cluster.log-" + size + "-bytes=16MiB"));
                case "--set" -> settings.add(next(rest));
                case "--launcher" -> launcher = Path.of(next(rest));
                case "--output" -> output = Path.of(next(rest));
                default -> throw new IllegalArgumentException("unknown option " + option);
            }
        }
        if (members != 3 && members != 5) {
            throw new IllegalArgumentException("--members must be 3 or 5");
        }
        if (kinds.isEmpty()) {
            throw new IllegalArgumentException("no kind of fault is left");
        }
        if (Files.exists(output.resolve("timeline.txt"))) {
            throw new IllegalArgumentException(output + " holds the files of another run");
        }
        return new Options(
                duration,
                seed,
                members,
                arguments.contains("--long-log"),
                kinds,
                settings,
                launcher.toAbsolutePath(),
                output.toAbsolutePath());
    }

    /**
     * Returns whether acknowledged commands must survive a power cut of the majority: true unless {@code journal.sync}
     * is set to {@code process}.
     */
    boolean isDurable() {
        return settings.stream().noneMatch(setting -> setting.matches("journal\\.sync\\W+process\\W*"));
    }

    private static List<FaultKind> parseKinds(final String names) {
        return Stream.of(names.split(",", -1)).map(FaultKind::parse).toList();
    }

    private static String next(final Deque<String> arguments) {
        if (arguments.isEmpty()) {
            throw new IllegalArgumentException("an argument is missing");
        }
        return arguments.removeFirst();
    }
}

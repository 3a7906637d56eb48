package io.stowage.tools;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The command as a build left it, to be run in processes of its own.
 *
 * @param tools     folder of the module that it was packaged in; the options for its machine lie there.
 * @param classPath in the order in which classes are looked for.
 * @param settings  keys of the configuration file with their values, for all that serves.
 */
public record Program(Path tools, List<String> classPath, List<String> settings) {
    /** Of this build, with the class path of the tests and without the tests. */
    public static Program present() {
        return new Program(
                Path.of("").toAbsolutePath(),
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> !entry.endsWith("test-classes"))
                        .toList(),
                List.of());
    }

    /** Of another checkout, which was packaged. */
    public static Program of(final Path checkout) {
        final Path tools = checkout.resolve("tools").toAbsolutePath();
        try (Stream<Path> libraries = Files.list(tools.resolve("target").resolve("lib"))) {
            return new Program(
                    tools,
                    libraries
                            .map(Path::toString)
                            .filter(name -> name.endsWith(".jar"))
                            .sorted()
                            .toList(),
                    List.of());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same with classes that come before all others. */
    public Program behind(final Path classes) {
        final List<String> longer = new ArrayList<>(List.of(classes.toString()));
        longer.addAll(classPath);
        return new Program(tools, List.copyOf(longer), settings);
    }

    /**
     * The same with a setting more.
     *
     * @param setting as in {@code journal.sync=batch}.
     */
    public Program with(final String setting) {
        final List<String> more = new ArrayList<>(settings);
        more.add(setting);
        return new Program(tools, classPath, List.copyOf(more));
    }

    /** What the machine is told before the name of the class that it shall run. */
    List<String> machineOptions() {
        final List<String> options = new ArrayList<>(List.of(
                "@" + tools.resolve(Path.of("src", "main", "launcher", "jvm.options")),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1"));
        if (classPath.stream().allMatch(entry -> entry.endsWith(".jar"))) {
            // Keeps loaded classes over the starts, which halves each; a machine takes directories for that in no other
            // way.
            options.addAll(List.of("-Xlog:cds=off", "-Xlog:aot=off", "-XX:+AutoCreateSharedArchive"));
            options.add("-XX:SharedArchiveFile=" + tools.resolve(Path.of("target", "server-process.jsa")));
        }
        options.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
        return options;
    }
}

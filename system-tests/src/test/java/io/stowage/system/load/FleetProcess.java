package io.stowage.system.load;

import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ReleasedProgram;
import io.stowage.system.fixture.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** {@link FleetProgram} at work, with the SDK of some build. */
public final class FleetProcess implements AutoCloseable {
    private static final Path TESTS = Path.of("src", "test", "java");
    private static final String FORMER_PACKAGE = "io.stowage.tools.faults";

    private final ServerProcess process;

    private FleetProcess(final ServerProcess process) {
        this.process = process;
    }

    /** The fleet of this build. */
    public static Program present() {
        try {
            return Program.present()
                    .behind(Path.of(FleetProgram.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI()));
        } catch (final URISyntaxException e) {
            throw new AssertionError(e);
        }
    }

    /** The fleet as somebody has it who wrote it against a released SDK: compiled against that, with what it uses of its tests. */
    public static Program released(final ReleasedProgram release, final Path classes) {
        final Program released = release.build();
        final Path source = TESTS.resolve(FleetProgram.class.getName().replace('.', '/') + ".java");
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            final List<String> options = List.of(
                    "-proc:none",
                    "-nowarn",
                    "-Xlint:none",
                    "-cp",
                    String.join(File.pathSeparator, released.classPath()),
                    "-sourcepath",
                    sourcePath(released, classes.resolve("sources")),
                    "-d",
                    Files.createDirectories(classes).toString());
            if (!compiler.getTask(null, files, null, options, null, files.getJavaFileObjects(source))
                    .call()) {
                throw new AssertionError(source + " does not compile against the released SDK; see above");
            }
            return released.behind(classes);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The test sources of a release. Up to 0.4 the classes of this package were in another, so they are copied into this one. */
    private static String sourcePath(final Program released, final Path copies) throws IOException {
        final Path tests = released.tools().resolve(TESTS);
        final Path former = tests.resolve(FORMER_PACKAGE.replace('.', '/'));
        if (!Files.isDirectory(former)) {
            return released.tools()
                    .resolveSibling("system-tests")
                    .resolve(TESTS)
                    .toString();
        }
        final String name = FleetProgram.class.getPackageName();
        final Path directory = Files.createDirectories(copies.resolve(name.replace('.', '/')));
        try (Stream<Path> sources = Files.list(former)) {
            for (final Path source : sources.toList()) {
                Files.writeString(
                        directory.resolve(source.getFileName()),
                        Files.readString(source).replace(FORMER_PACKAGE, name));
            }
        }
        return copies + File.pathSeparator + tests;
    }

    /** Comes up at a server, and waits until it is at work. */
    public static FleetProcess start(final Program program, final String... args) {
        final ServerProcess process = ServerProcess.start(program, FleetProgram.class, args);
        process.await(FleetProgram.AT_WORK);
        return new FleetProcess(process);
    }

    /** Waits until more requests were answered than it has told of yet. */
    public void awaitMore() {
        process.said();
        process.await(FleetProgram.ANSWERED);
    }

    /** Has it compare everything with the server and end; gives back its counts. */
    public String end() {
        process.endInput();
        final String counts = process.await(FleetProgram.DONE);
        if (process.awaitExit() != 0) {
            throw new AssertionError("the fleet ended with an error: " + process.output());
        }
        return counts;
    }

    @Override
    public void close() {
        process.close();
    }
}

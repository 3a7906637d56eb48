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

/** Runs {@link FleetProgram} in a separate process, with the current or a released SDK. */
public final class FleetProcess implements AutoCloseable {
    private static final Path TESTS = Path.of("src", "test", "java");
    private static final String FORMER_PACKAGE = "io.stowage.tools.faults";

    private final ServerProcess process;

    private FleetProcess(final ServerProcess process) {
        this.process = process;
    }

    /** Returns the current build with {@link FleetProgram} on its class path. */
    public static Program current() {
        try {
            return Program.current()
                    .withClassesFirst(Path.of(FleetProgram.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI()));
        } catch (final URISyntaxException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Compiles {@link FleetProgram} into the directory {@code classes}, against a released SDK and that release's test
     * fixtures. Returns the release's build with that directory on its class path.
     */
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
            return released.withClassesFirst(classes);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the compiler source path for a release's test fixtures. Releases up to 0.4 have them in another package,
     * so they are first copied into {@code copies} with the package renamed.
     */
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

    /**
     * Starts {@link FleetProgram} in a new process with the build {@code program}, and waits until the server has
     * answered its first requests.
     */
    public static FleetProcess start(final Program program, final String... args) {
        final ServerProcess process = ServerProcess.start(program, FleetProgram.class, args);
        process.await(FleetProgram.READY);
        return new FleetProcess(process);
    }

    /** Waits for the next progress line, which shows that more requests were answered. */
    public void awaitProgress() {
        process.outputSoFar();
        process.await(FleetProgram.ANSWERED);
    }

    /** Makes the clients verify the server's accounting and exit. Returns their summary line. */
    public String finish() {
        process.closeInput();
        final String counts = process.await(FleetProgram.DONE);
        process.awaitSuccess();
        return counts;
    }

    @Override
    public void close() {
        process.close();
    }
}

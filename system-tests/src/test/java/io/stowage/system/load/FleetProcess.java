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
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Runs {@link FleetProgram} in a separate process, with the current or the last release's SDK. */
public final class FleetProcess implements AutoCloseable {
    private static final Path TESTS = Path.of("src", "test", "java");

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
     * Compiles the last release's own {@link FleetProgram} and its fixtures into the directory {@code classes}. Returns
     * the release's build with that directory on its class path.
     */
    public static Program released(final Path classes) {
        final Program released = ReleasedProgram.build();
        final Path sources = released.tools().resolveSibling("system-tests").resolve(TESTS);
        final Path source = sources.resolve(FleetProgram.class.getName().replace('.', '/') + ".java");
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            final List<String> options = List.of(
                    "-proc:none",
                    "-nowarn",
                    "-Xlint:none",
                    "-cp",
                    String.join(File.pathSeparator, released.classPath()),
                    "-sourcepath",
                    sources.toString(),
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
     * Starts {@link FleetProgram} in a new process with the build {@code program}, and waits until the server has
     * answered its first requests.
     */
    public static FleetProcess start(final Program program, final String... args) {
        return start(List.of(), program, args);
    }

    /** The same, with more options for the JVM. */
    public static FleetProcess start(final List<String> jvmOptions, final Program program, final String... args) {
        final ServerProcess process =
                ServerProcess.start(List.of(), jvmOptions, program, FleetProgram.class.getName(), args);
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

package io.stowage.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.testkit.StoreContract;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the store of release 0.7's tutorial, which blocks in each call, with the test that the tutorial gave for it. */
@Tag("slow")
class ReleasedTutorialTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/0.7/tutorial");

    @TempDir
    private Path directory;

    @Tag("sized")
    @Test
    void shouldAcceptItUnchanged() throws IOException, ReflectiveOperationException {
        try (URLClassLoader classes = compile(Files.readString(RELEASED.resolve("Store.java")))) {
            for (long seed = 1; seed <= (Boolean.getBoolean("tests.long") ? 20 : 1); seed++) {
                run(classes, seed);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            areMarked -> areMarked                                       | areMarked -> true       | REFUSED_MARK
            Math.max(extent.generation() + 1, counter.incrementAndGet()) | extent.generation() + 1 | RISING_GENERATION
            """)
    void shouldNameTheRuleThatAnEditBreaks(final String original, final String edited, final String rule)
            throws IOException {
        final String store = Files.readString(RELEASED.resolve("Store.java"));
        assertThat(store).containsOnlyOnce(original);

        try (URLClassLoader classes = compile(store.replace(original, edited))) {
            assertThatThrownBy(() -> run(classes, 1)).cause().hasMessageStartingWith("Rule " + rule + " is broken");
        }
    }

    private URLClassLoader compile(final String store) throws IOException {
        final List<String> arguments = new ArrayList<>(
                List.of("-d", directory.toString(), "-proc:none", "-cp", System.getProperty("java.class.path")));
        arguments.add(Files.writeString(directory.resolve("Store.java"), store).toString());
        for (final String name : List.of("DiskQueues", "Segments", "StoreTest")) {
            arguments.add(RELEASED.resolve(name + ".java").toString());
        }
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        final int status =
                ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}, StoreContract.class.getClassLoader());
    }

    private static void run(final ClassLoader classes, final long seed) throws ReflectiveOperationException {
        final Constructor<?> constructor = classes.loadClass("StoreTest").getDeclaredConstructor();
        constructor.setAccessible(true);
        final Method run = StoreContract.class.getDeclaredMethod("run", long.class);
        run.setAccessible(true);
        run.invoke(constructor.newInstance(), seed);
    }
}

package io.stowage.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the SDK as a modular program does. All other tests run on the class path. */
class ModulePathTest {
    private static final String SDK = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> entry.matches(".*/(codecs|client|sqlite)/target/classes"
                    + "|.*/(stowage-codecs|stowage-client|aeron|agrona|jspecify|sqlite-jdbc)-[^/]*\\.jar"))
            .collect(Collectors.joining(File.pathSeparator));

    @TempDir
    private Path directory;

    @Test
    void shouldRunAModularProgram() throws IOException {
        assertThat(compile("""
                package store;

                import io.stowage.client.SessionContext;
                import io.stowage.client.keeper.ExtentKeeper;
                import io.stowage.client.keeper.Replicas;
                import io.stowage.sqlite.SqliteExtentTable;
                import java.net.InetAddress;
                import java.net.ServerSocket;
                import java.nio.file.Path;

                public class Main {
                    public static void main(String[] arguments) throws Exception {
                        try (var silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                                var table = SqliteExtentTable.open(Path.of(arguments[0]))) {
                            var session = new SessionContext()
                                    .channel("tls:127.0.0.1:" + silent.getLocalPort())
                                    .senderId(1)
                                    .incarnation(1);
                            var replicas = new Replicas.Context((chunk, request) -> null);
                            try (var keeper = ExtentKeeper.asyncConnect(new ExtentKeeper.Context(session, table, replicas))) {
                                keeper.poll();
                                System.out.println(keeper.getClass().getModule() + " " + keeper.status());
                            }
                        }
                    }
                }
                """)).isEmpty();

        final String output = Subprocess.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-opens=java.base/jdk.internal.misc=org.agrona",
                        "--enable-native-access=org.xerial.sqlitejdbc",
                        "--module-path=" + SDK + File.pathSeparator + directory.resolve("classes"),
                        "--module=store/store.Main",
                        directory.resolve("table").toString())
                .runChecked();

        assertThat(output).contains("module stowage.client KeeperStatus[repairs=0");
    }

    @Test
    void shouldHideTheInternalPackages() throws IOException {
        assertThat(compile("""
                package store;

                public class Main {
                    io.stowage.client.keeper.internal.Keeper keeper;
                    io.stowage.client.sql.internal.SqlDatabase database;
                    io.stowage.codecs.wire.Protocol protocol;
                }
                """))
                .contains(
                        "package io.stowage.client.keeper.internal is not visible",
                        "package io.stowage.client.sql.internal is not visible",
                        "package io.stowage.codecs.wire is not visible");
    }

    /** Returns the compiler's messages. */
    private String compile(final String main) throws IOException {
        final Path module = directory.resolve("module-info.java");
        final Path source = directory.resolve("Main.java");
        Files.writeString(module, "module store { requires stowage.sqlite; }");
        Files.writeString(source, main);
        final StringWriter messages = new StringWriter();
        final PrintWriter out = new PrintWriter(messages);
        ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(
                        out,
                        out,
                        "--module-path",
                        SDK,
                        "-d",
                        directory + "/classes",
                        module.toString(),
                        source.toString());
        return messages.toString();
    }
}

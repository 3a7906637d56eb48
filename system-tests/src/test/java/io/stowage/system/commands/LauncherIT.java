package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.faults.Subprocess.Result;
import io.stowage.tools.Cli;
import io.stowage.tools.TestServer;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code stowage} launcher script, including its search for a JDK and its class cache. */
@Timeout(240)
class LauncherIT {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final String FIND = ROOT.resolve(".mvn/find-jdk.sh").toString();
    private static final String LOAD_MACHINE_CODE =
            "-XX:+UnlockDiagnosticVMOptions -XX:+AOTAdapterCaching -Xlog:aot+codecache+init=info";

    @TempDir
    private Path scratch;

    @Test
    void shouldRunFromAnyDirectory() throws Exception {
        assumeTrue(Files.isDirectory(ROOT.resolve("tools/target/lib")), "the libraries are copied by 'package'");

        final Result result = run(scratch, Map.of(), ROOT.resolve("stowage").toString(), "--version");

        assertThat(result.err()).isEmpty();
        assertThat(result.status()).isZero();
        assertThat(result.out()).startsWith("stowage ");
    }

    @Test
    void shouldLetTheUserChooseTheCollectorOfAnyCommand() throws Exception {
        assumeTrue(Files.isDirectory(ROOT.resolve("tools/target/lib")), "the libraries are copied by 'package'");

        final Result result =
                run(scratch, Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Xlog:gc"), ROOT + "/stowage", "--version");

        assertThat(result.status()).isZero();
        assertThat(result.out()).contains("Using G1");
    }

    @Test
    void shouldShipPicocliInAFormThatTheClassCacheAccepts() throws Exception {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(ROOT.resolve("tools/target/lib"), "picocli-4*.jar");
                FileSystem jar = FileSystems.newFileSystem(jars.iterator().next())) {
            assertThat(ClassFile.of()
                            .parse(jar.getPath("picocli/CommandLine.class"))
                            .majorVersion())
                    .isGreaterThanOrEqualTo(ClassFile.JAVA_6_VERSION);
        }
    }

    @Test
    void shouldRunThroughASymlinkAndReturnTheExitStatus() throws Exception {
        assumeTrue(Files.isDirectory(ROOT.resolve("tools/target/lib")), "the libraries are copied by 'package'");
        final Path link = Files.createSymbolicLink(scratch.resolve("stw"), ROOT.resolve("stowage"));

        final Result result = run(scratch, Map.of(), link.toString(), "nonsense");

        assertThat(result.status()).isEqualTo(ExitCode.USAGE);
        assertThat(result.err()).isEqualTo("stowage: 'nonsense' is not known here (try 'stowage --help')\n");
    }

    @Test
    void shouldCheckEachMemoryAccessInTheSimulator() throws Exception {
        assumeTrue(Files.isDirectory(ROOT.resolve("tools/target/lib")), "the libraries are copied by 'package'");

        final Result result =
                run(scratch, Map.of("STOWAGE_OPTS", "-XshowSettings:properties"), ROOT + "/stowage", "sim", "--help");

        assertThat(result.err()).contains("io.stowage.bounds.unchecked = false");
    }

    @Test
    void shouldReadNamesAsUtf8WithoutALocale() throws Exception {
        assumeTrue(Files.isDirectory(ROOT.resolve("tools/target/lib")), "the libraries are copied by 'package'");

        // The shell produces the non-ASCII name, because this JVM's locale may be unable to encode it.
        final Result result = run(
                scratch,
                Map.of("LC_ALL", "C", "STOWAGE", ROOT.resolve("stowage").toString()),
                "sh",
                "-c",
                "\"$STOWAGE\" config show --effective --dir . -D \"agent.zone=$(printf 'Z\\303\\274rich')\"");

        assertThat(result.out()).contains(" Z\u00FCrich ");
    }

    /** Lays out the launcher and its libraries as an installation does, and returns the launcher's path. */
    private Path install() throws IOException {
        final Path lib = Files.createDirectories(scratch.resolve("installed/lib"));
        try (Stream<Path> jars = Files.list(ROOT.resolve("tools/target/lib"))) {
            for (final Path jar : jars.toList()) {
                Files.createSymbolicLink(lib.resolve(jar.getFileName()), jar);
            }
        }
        Files.copy(ROOT.resolve(".mvn/find-jdk.sh"), lib.resolve("find-jdk.sh"));
        for (final String options : List.of("jvm.options", "server.options")) {
            Files.copy(ROOT.resolve("tools/src/main/launcher").resolve(options), lib.resolve(options));
        }
        final Path bin = Files.createDirectory(scratch.resolve("installed/bin"));
        return Files.copy(ROOT.resolve("stowage"), bin.resolve("stowage"), StandardCopyOption.COPY_ATTRIBUTES);
    }

    @Test
    @Tag("long")
    void shouldUseAClassCacheAfterTheFirstClientCommand() throws Exception {
        assumeTrue(Files.isDirectory(ROOT.resolve("tools/target/lib")), "the libraries are copied by 'package'");
        final String installed = install().toString();
        final Path lib = scratch.resolve("installed/lib");
        final Path server = Files.createDirectory(scratch.resolve("server"));
        final Path caches = Files.createDirectories(scratch.resolve("caches/stowage"));
        final Map<String, String> plain =
                Map.of("XDG_CACHE_HOME", scratch.resolve("caches").toString());
        final Map<String, String> logged = with(plain, "STOWAGE_OPTS", "-Xlog:aot=info:stderr");
        final SoftAssertions softly = new SoftAssertions();
        try (TestServer running = TestServer.launch(server)) {
            assertThat(running.clusterId()).isNotEmpty();
            final String[] status = {installed, "status", "--json", "--timeout", "60", "--dir", server.toString()};

            // If the loaded classes cannot be recorded, the command runs without a cache.
            final List<String> onAFullDisk = new ArrayList<>(List.of("sh", "-c", "ulimit -f 8000; exec \"$@\"", "sh"));
            onAFullDisk.addAll(List.of(status));
            assertRuns(softly, "a full disk", plain, onAFullDisk.toArray(String[]::new));
            assertRuns(softly, "recording without sharing", with(plain, "STOWAGE_OPTS", "-Xshare:off"), status);

            // The classes are recorded by another process, after the first command has ended.
            final String[] pools = {installed, "pool", "list", "--timeout", "60", "--dir", server.toString()};
            final Result first = run(scratch, with(plain, "STOWAGE_OPTS", "-Xlog:arguments:stderr"), pools);
            assertThat(first.err()).contains("TieredStopAtLevel").doesNotContain("AOTMode");
            assertThat(first.status()).isZero();
            final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
            while (caches(caches).isEmpty()) {
                assertThat(System.nanoTime()).as("a cache is made").isLessThan(deadlineNs);
                TimeUnit.MILLISECONDS.sleep(100);
            }

            final Result second = run(scratch, logged, status);
            assertThat(second.err())
                    .contains("Opened AOT cache " + caches(caches).getFirst());
            assertThat(Cli.parse(second.out()).get("cluster").stringValue()).isEqualTo(running.clusterId());

            // The JVM loads all classes of its cache at startup. No command of this test has used TLS.
            assertThat(run(scratch, with(plain, "STOWAGE_OPTS", "-Xlog:class+load:stdout"), installed, "--version")
                            .out()
                            .lines()
                            .filter(line -> line.contains(" source: shared objects file"))
                            .map(line -> line.replaceFirst(".* (\\S+) source: .*", "$1")))
                    .contains(
                            "sun.security.provider.certpath.PKIXCertPathValidator",
                            "sun.net.www.protocol.https.HttpsURLConnectionImpl",
                            "io.stowage.client.internal.tls.TlsTransport")
                    .doesNotContain("io.stowage.server.standalone.ServerAgent");

            assertStartsWhateverTheCacheHolds(softly, installed, caches(caches).getFirst(), plain);
            softly.assertAll();

            // A different set of libraries counts as a different build, which must not use this cache.
            Files.createSymbolicLink(lib.resolve("more.jar"), anyJar(lib));
            final Result third = run(scratch, logged, installed, "--version");
            assertThat(third.status()).isZero();
            assertThat(third.err()).doesNotContain("startup-");
        }
    }

    private void assertStartsWhateverTheCacheHolds(
            final SoftAssertions softly, final String launcher, final Path cache, final Map<String, String> plain)
            throws Exception {
        final String[] version = {launcher, "--version"};
        softly.assertThat(run(scratch, with(plain, "STOWAGE_OPTS", LOAD_MACHINE_CODE), version)
                        .out())
                .as("machine code, which another processor may not run")
                .doesNotContain("AOT code entries");
        assertRuns(softly, "no sharing", with(plain, "STOWAGE_OPTS", "-Xshare:off"), version);
        assertRuns(softly, "another archive", with(plain, "JAVA_TOOL_OPTIONS", "-XX:SharedArchiveFile=x"), version);

        final byte[] whole = Files.readAllBytes(cache);
        final byte[] zeroed = whole.clone();
        Arrays.fill(zeroed, 1 << 20, whole.length / 2, (byte) 0);
        final byte[] foreign = new String(whole, StandardCharsets.ISO_8859_1)
                .replaceFirst("Server VM", "Client VM")
                .getBytes(StandardCharsets.ISO_8859_1);
        for (final Map.Entry<String, byte[]> damaged : Map.of(
                        "empty",
                        new byte[0],
                        "truncated",
                        Arrays.copyOf(whole, whole.length / 2),
                        "partly zeroed",
                        zeroed,
                        "of another JVM",
                        foreign)
                .entrySet()) {
            Files.delete(cache);
            Files.write(cache, damaged.getValue());
            assertRuns(softly, damaged.getKey(), plain, version);
        }

        // A failing rm makes the cache undeletable even for root, unlike a read-only directory.
        final Path bin = Files.createDirectory(scratch.resolve("read-only"));
        assertThat(Files.writeString(bin.resolve("rm"), "#!/bin/sh\nexit 1\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        Files.setLastModifiedTime(cache, FileTime.fromMillis(0));
        assertRuns(softly, "outdated and undeletable", with(plain, "PATH", bin + ":" + System.getenv("PATH")), version);
        Files.write(cache, whole);
    }

    private void assertRuns(
            final SoftAssertions softly,
            final String when,
            final Map<String, String> variables,
            final String... command)
            throws Exception {
        final Result result = run(scratch, variables, command);
        softly.assertThat(result.status()).as(when).isZero();
    }

    private static Map<String, String> with(
            final Map<String, String> variables, final String name, final String value) {
        final Map<String, String> more = new HashMap<>(variables);
        more.put(name, value);
        return more;
    }

    @Test
    @Tag("long")
    void shouldStartAServerFromACacheOnceOneHasRun() throws Exception {
        assumeTrue(Files.isDirectory(ROOT.resolve("tools/target/lib")), "the libraries are copied by 'package'");
        final String installed = install().toString();
        final Path caches = Files.createDirectories(scratch.resolve("caches/stowage"));
        final String home = scratch.resolve("caches").toString();
        final String data = scratch.resolve("server").toString();
        final Process server = Subprocess.of(installed, "serve", "--dir", data, "--port", "0")
                .environment("XDG_CACHE_HOME", home)
                .withoutEnvironment("STOWAGE_CACHE")
                .discardOutput()
                .start();
        try {
            final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
            while (caches(caches).isEmpty()) {
                assertThat(System.nanoTime()).as("a cache is made").isLessThan(deadlineNs);
                assertThat(server.waitFor(100, TimeUnit.MILLISECONDS))
                        .as("the server has ended")
                        .isFalse();
            }
        } finally {
            server.destroy();
            server.waitFor();
        }

        final Result second = run(
                scratch,
                Map.of("XDG_CACHE_HOME", home, "STOWAGE_OPTS", "-Xlog:class+load:stdout " + LOAD_MACHINE_CODE),
                installed,
                "serve",
                "--dir",
                data,
                "--port",
                "0",
                "--seconds",
                "0.1");

        assertThat(second.status()).isZero();
        assertThat(second.out())
                .contains("io.stowage.server.standalone.ServerAssembly source: shared objects file")
                .as("classes that only a scrape or a recording needs")
                .doesNotContain("JvmMetrics source", "BatchEvent source: file")
                .as("machine code")
                .doesNotContain("AOT code entries");

        final String members = "0=127.0.0.1:" + (FreePorts.inARow(8) + 2);
        assertThat(run(scratch, Map.of(), installed, "init", "--dir", "files", "--tls", "--members", members)
                        .status())
                .isZero();
        final Result member = run(
                scratch,
                Map.of("XDG_CACHE_HOME", home, "STOWAGE_OPTS", "-Xlog:class+load:stdout"),
                installed,
                "serve",
                "--dir",
                "files/member-0",
                "--seconds",
                "0.1");

        assertThat(member.status()).isZero();
        assertThat(member.out())
                .contains(
                        "io.aeron.cluster.ConsensusModuleAgent source: shared objects file",
                        "sun.security.ssl.SSLContextImpl source: shared objects file");
    }

    private static List<Path> caches(final Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches("(startup|server)-.*\\.aot"))
                    .toList();
        }
    }

    private static Path anyJar(final Path lib) throws IOException {
        try (Stream<Path> files = Files.list(lib)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .findFirst()
                    .orElseThrow()
                    .toRealPath();
        }
    }

    @Test
    void shouldListTheJdksFoundWhenNoneIsSuitable() throws Exception {
        final Path old = fakeJdk("old", "17.0.2");

        final Result result = run(
                scratch,
                Map.of("JAVA_HOME", old.toString()),
                "sh",
                "-c",
                ". '" + FIND + "'; stowage_find_java 99 javac; echo \"$?$stowage_java_seen\"");

        assertThat(result.out()).startsWith("1 " + old + " (release 17)");
    }

    @Test
    void shouldPreferJavaHome() throws Exception {
        final Path javaHome = fakeJdk("told", "99.0.1");

        final Result result = run(
                scratch,
                Map.of("JAVA_HOME", javaHome.toString()),
                "sh",
                "-c",
                ". '" + FIND + "'; stowage_find_java 99 javac && echo \"$stowage_java_home\"");

        assertThat(result.out()).isEqualTo(javaHome + "\n");
    }

    /** Simulates a machine without a suitable JDK by replacing the launcher's {@code find-jdk.sh} with a stub. */
    @Test
    void shouldSayInOneLineThatItNeedsAJdk() throws Exception {
        final Path copy = Files.copy(ROOT.resolve("stowage"), scratch.resolve("stowage"));
        Files.createDirectory(scratch.resolve(".mvn"));
        Files.writeString(scratch.resolve(".mvn/find-jdk.sh"), """
                stowage_find_java() {
                  stowage_java_seen=" /opt/java-17 (release 17)"
                  return 1
                }
                """);

        final Result result = run(scratch, Map.of(), "sh", copy.toString(), "up");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .isEqualTo("stowage: needs a JDK of release 25 or newer; seen: /opt/java-17 (release 17). Install one"
                        + " (for example Eclipse Temurin 25) or set JAVA_HOME to it.\n");
    }

    private Path fakeJdk(final String name, final String release) throws IOException {
        final Path home = scratch.resolve(name);
        Files.createDirectories(home.resolve("bin"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + release + "\"\n");
        for (final String program : List.of("java", "javac")) {
            final Path file = Files.writeString(home.resolve("bin").resolve(program), "#!/bin/sh\n");
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
        return home;
    }

    private Result run(final Path directory, final Map<String, String> environment, final String... command)
            throws Exception {
        return Subprocess.of(command)
                .in(directory)
                .environment("STOWAGE_BUILD", "off")
                .environment(environment)
                .separateErrors()
                .timeoutSeconds(60)
                .run();
    }
}

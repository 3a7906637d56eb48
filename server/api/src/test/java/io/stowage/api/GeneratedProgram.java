package io.stowage.api;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generates a client with OpenAPI Generator, and compiles its unchanged sources with a driver against Debian's libraries.
 * For each line of input, the driver calls one operation, and prints the status and the typed response, encoded again.
 */
final class GeneratedProgram {
    private static final Path GENERATOR =
            Path.of("target/openapi-generator-cli.jar").toAbsolutePath();
    private static final Path DRIVERS = Path.of("src/test/resources/io/stowage/api/drivers");
    private static final Path GO_LIBRARIES = Path.of("/usr/share/gocode");
    private static final Path CRATES = Path.of("/usr/share/cargo/registry");
    private static final Pattern RUST_FUNCTION =
            Pattern.compile("pub async fn (\\w+)\\(configuration: (.*)\\) -> (.*)");
    private static final Pattern RUST_PARAMETER = Pattern.compile(", (?:r#)?(\\w+): ");

    private GeneratedProgram() {}

    /** Builds the Go program, and returns its path. */
    static Path go(final Path description, final String options, final Path project) throws IOException {
        Subprocess.assumeInstalled("go");
        assumeTrue(Files.isDirectory(GO_LIBRARIES), "Debian's Go libraries are not installed");
        generate("go", description, options, project.resolve("src/stowage"));
        Files.copy(DRIVERS.resolve("driver.go"), project.resolve("driver.go"));
        Subprocess.of("go", "build", "-gcflags=stowage=-N -l", "driver.go")
                .environment("GO111MODULE", "off")
                .environment("GOPATH", project + ":" + GO_LIBRARIES)
                .in(project)
                .runChecked();
        return project.resolve("driver");
    }

    /** Builds the Rust program, and returns its path. */
    static Path rust(final Path description, final Path project) throws IOException {
        Subprocess.assumeInstalled("cargo");
        assumeTrue(Files.isDirectory(CRATES), "Debian's Rust libraries are not installed");
        generate("rust", description, "", project.resolve("generated"));
        Files.copy(DRIVERS.resolve("Cargo.toml"), project.resolve("Cargo.toml"));
        Files.copy(DRIVERS.resolve("driver.rs"), project.resolve("driver.rs"));
        final StringBuilder calls = new StringBuilder("match operation {\n");
        for (final String module : List.of("commands_api", "queries_api", "server_api")) {
            RUST_FUNCTION
                    .matcher(Files.readString(project.resolve("generated/src/apis/" + module + ".rs")))
                    .results()
                    .forEach(function -> calls.append(rustCall(module, function)));
        }
        Files.writeString(project.resolve("calls.rs"), calls + "other => panic!(\"no operation {other}\") }");
        final Path target = Path.of("target/cargo").toAbsolutePath();
        Subprocess.of("cargo", "build", "--quiet", "--offline", "--target-dir", target.toString())
                .arguments("--config", "source.crates-io.replace-with='debian'")
                .arguments("--config", "source.debian.directory='" + CRATES + "'")
                .in(project)
                .runChecked();
        return target.resolve("debug/driver");
    }

    /** Returns the match arm that calls a generated function, because Rust has no reflection. */
    private static String rustCall(final String module, final MatchResult function) {
        final String arguments = RUST_PARAMETER
                .matcher(function.group(2))
                .results()
                .map(parameter -> ", argument(fields, \"" + parameter.group(1) + "\")")
                .collect(Collectors.joining());
        final String call = "apis::%s::%s(configuration%s).await".formatted(module, function.group(1), arguments);
        return "\"%s\" => outcome(%s),%n"
                .formatted(
                        function.group(1).replace("_", ""),
                        function.group(3).contains("reqwest::Response") ? "length(" + call + ").await" : call);
    }

    private static void generate(final String language, final Path description, final String options, final Path output)
            throws IOException {
        Subprocess.of(Subprocess.JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", GENERATOR.toString())
                .arguments("generate", "-g", language, "-i", description.toString(), "-o", output.toString())
                .arguments("--global-property", "apiDocs=false,modelDocs=false,apiTests=false")
                .arguments("-p", "packageName=stowage," + options)
                .runChecked();
    }
}

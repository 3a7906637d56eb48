package io.stowage.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.TlsFiles;
import io.stowage.codecs.Role;
import io.stowage.faults.Authority;
import io.stowage.faults.Subprocess;
import io.stowage.server.session.Secrets;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds and runs the TypeScript example with the types that openapi-typescript generates from a running server's
 * OpenAPI description.
 */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GeneratedClientTest {
    private static final Path EXAMPLE = Path.of("../../examples/src/main/typescript");

    /**
     * TypeScript that is appended to the example. It compiles only if the generated types reject each of its
     * statements.
     */
    private static final String MISTAKES = """
            export async function mistakes() {
              // @ts-expect-error
              await stowage.POST("/v1/connectEm", { body: { em: "9" } });
              // @ts-expect-error
              await stowage.POST("/v1/reportSpace", { body: { em, version, rows: [{ ...thick, segments: 1 }] } });
              // @ts-expect-error
              await stowage.GET("/v1/chunks", { params: { query: { health: ["GONE"] } } });
              // @ts-expect-error
              return reserved.data?.items[0].chunks;
            }
            """;

    private final Secrets secrets = Secrets.generate(new SecureRandom());
    private final String operator = HttpsTestServer.bearer(secrets, Role.OPERATOR);
    private final String agent = HttpsTestServer.bearer(secrets, Role.CHUNK);

    @TempDir
    private Path project;

    @Test
    void shouldReserveReportAndSeeALostChunk(@TempDir final Path data) throws IOException, InterruptedException {
        for (final String file : List.of(".npmrc", "package.json", "package-lock.json", "tsconfig.json", "client.ts")) {
            Files.copy(EXAMPLE.resolve(file), project.resolve(file));
        }
        Files.writeString(project.resolve("client.ts"), MISTAKES, StandardOpenOption.APPEND);
        npm("ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline");
        final Authority authority = new Authority(project.resolve("ca"));
        HttpsTestServer.write(data.resolve("secrets"), secrets);
        try (HttpsTestServer server = new HttpsTestServer(data, authority, authority.server())) {
            try (RawHttpsClient https = connect(authority, server)) {
                HttpsTestServer.registerThreeNodes(https, operator, agent);
                Files.writeString(
                        project.resolve("openapi.json"),
                        https.get("/v1/openapi.json", operator).body());
            }
            npm("run", "build");

            final Process client = start(authority, server);
            try (BufferedReader output = client.inputReader(StandardCharsets.UTF_8)) {
                assertThat(output.readLine()).startsWith("reported an extent on chunks ");
                try (RawHttpsClient https = connect(authority, server)) {
                    assertThat(https.get("/v1/ems", operator)
                                    .json()
                                    .at("/rows/0/reportedBytes")
                                    .longValue())
                            .isEqualTo(3 * (256L << 20));
                    https.postTo("/v1/diskGone", "{\"ip\":\"10.0.0.2\",\"port\":10201}", agent);
                }

                assertThat(output.lines()).containsExactly("chunk 2 is lost", "lost chunks: 2");
                assertThat(client.waitFor()).isZero();
            } finally {
                client.destroyForcibly();
            }
        }
    }

    private static RawHttpsClient connect(final Authority authority, final HttpsTestServer server) {
        return new RawHttpsClient(new TlsFiles(authority.ca(), null, null).read(), server.port());
    }

    private Process start(final Authority authority, final HttpsTestServer server) throws IOException {
        return Subprocess.of("node", "client.ts")
                .in(project)
                .environment("SERVER", "https://localhost:" + server.port())
                .environment("NODE_EXTRA_CA_CERTS", authority.ca().toString())
                .environment(
                        "SECRET", HexFormat.of().formatHex(Objects.requireNonNull(secrets.of(Role.EXTENT_MANAGER))))
                .start();
    }

    private void npm(final String... arguments) throws IOException, InterruptedException {
        Subprocess.assumeInstalled("npm");
        Subprocess.of("npm").arguments(arguments).in(project).runChecked();
    }
}

package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests how a server starts from a journal that was corrupted on disk after a kill. */
@Timeout(300)
@Tag("slow")
class DamagedJournalIT {
    private static final int HEAD_BYTES = 1 << 20;

    @TempDir
    private Path directory;

    /** Creates the journal: starts a server, registers three nodes one by one, and kills it. */
    @BeforeEach
    void killServer() {
        try (ServerProcess server = serve()) {
            server.awaitServing();
            for (final String name : List.of("node-1", "node-2", "node-3")) {
                final String ip = "10.0.0." + name.substring("node-".length());
                Cli.run(
                                "node",
                                "register",
                                ip,
                                "--name",
                                name,
                                "--zone",
                                "z1",
                                "--rack",
                                "r1",
                                "--dir",
                                directory.toString(),
                                "--timeout",
                                "60")
                        .text();
            }
            server.kill();
        }
    }

    @Test
    void shouldRefuseToStartFromACorruptJournal() throws IOException {
        // given
        final Path cycle = cycle();
        final byte[] before = head(cycle);
        final int at = indexOf(before, "node-1");
        flip(cycle, at);

        // when
        final List<String> output;
        try (ServerProcess server = serve()) {
            assertThat(server.awaitExit()).isEqualTo(ExitCode.FAILED);
            output = server.output();
        }

        // then: one error line, and the journal is unchanged
        assertThat(output.stream().filter(line -> line.startsWith("stowage: ")))
                .singleElement()
                .asString()
                .matches("stowage: journal is damaged at position \\d+ in \\Q" + cycle + "\\E: .*"
                        + "; restore the directory from a snapshot, a replica or a backup");
        flip(cycle, at);
        assertThat(head(cycle)).isEqualTo(before);

        // and: journal verify passes with the byte restored, and reports the same damage with it flipped
        assertThat(verifyJournal(0).get("ok").booleanValue()).isTrue();
        flip(cycle, at);
        final JsonNode damaged = verifyJournal(ExitCode.FAILED);
        assertThat(damaged.get("ok").booleanValue()).isFalse();
        assertThat(damaged.get("message").stringValue()).startsWith("journal is damaged at position ");
    }

    @Test
    void shouldTruncateAndReportATornTail() throws IOException {
        // given: the last batch is damaged, as by a torn write
        final long position = verifyJournal(0).get("lastPosition").longValue();
        final Path cycle = cycle();
        final byte[] bytes = head(cycle);
        int last = bytes.length - 1;
        while (bytes[last] == 0) {
            last--;
        }
        flip(cycle, last);

        // when
        try (ServerProcess server = serve()) {
            final String output = server.await("journal had a torn tail (");
            server.awaitServing();

            // then
            assertThat(output)
                    .matches(".*journal had a torn tail \\(.+\\): cut \\d+ bytes after position \\d+, kept in \\S+;"
                            + " everything up to that position is intact.*");
            final JsonNode nodes = Cli.run("node", "list", "--json", "--dir", directory.toString(), "--timeout", "60")
                    .json();
            assertThat(nodes.get(0).get("name").stringValue()).isEqualTo("node-1");
            server.kill();
        }
        final JsonNode after = verifyJournal(0);
        assertThat(after.get("ok").booleanValue()).isTrue();
        assertThat(position).isPositive();
    }

    private ServerProcess serve() {
        return ServerProcess.serve(Program.current(), directory, 0);
    }

    private JsonNode verifyJournal(final int status) {
        final Cli.Result result = Cli.run("journal", "verify", directory.toString(), "--json");
        assertThat(result.status()).as(result.err()).isEqualTo(status);
        return Cli.parse(result.out());
    }

    private Path cycle() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".cq4"))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Returns the first MiB of a journal file, which holds the entries. The rest is preallocated space. */
    private static byte[] head(final Path file) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(HEAD_BYTES);
        try (FileChannel channel = FileChannel.open(file)) {
            while (bytes.hasRemaining() && channel.read(bytes) >= 0) {
                assertThat(bytes.position()).isPositive();
            }
        }
        return bytes.array();
    }

    private static void flip(final Path file, final int at) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            final ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, at);
            channel.write(ByteBuffer.wrap(new byte[] {(byte) ~one.get(0)}), at);
        }
    }

    private static int indexOf(final byte[] bytes, final String text) {
        final int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
        assertThat(at).isPositive();
        return at;
    }
}

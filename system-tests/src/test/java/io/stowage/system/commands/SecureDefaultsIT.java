package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.ClusterSpec;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a server's defaults are secure: the addresses that it listens on, and the permissions of its files. */
@Timeout(600)
@Tag("slow")
class SecureDefaultsIT {
    /** The column indexes of the local address, the remote address and the inode in {@code /proc/net/udp}. */
    private static final int LOCAL = 1;

    private static final int REMOTE = 2;
    private static final int INODE = 9;

    @TempDir
    private Path scratch;

    @Test
    void shouldListenOnLoopbackWithoutSecretsAndKeepItsDirectoryPrivate() throws IOException {
        final Path home = scratch.resolve("server");
        final String port = Integer.toString(FreePorts.inARow(2));
        for (final String host : List.of("localhost", "0.0.0.0", "[::]")) {
            final Program program = Program.current().with("server.endpoint=" + host + ":" + port);
            try (ServerProcess server =
                    ServerProcess.start(program, program.arguments("serve", "--insecure", "--dir", home.toString()))) {
                server.awaitServing();

                assertThat(addresses(server.pid())).as(host).isNotEmpty().allMatch(InetAddress::isLoopbackAddress);
                assertThat(permissions(home)).isEqualTo("rwx------");
            }
        }
    }

    @Test
    void shouldBindAMemberOnlyToItsConfiguredAddress() throws IOException {
        new ClusterSpec(1).init(scratch, 1);
        final Path home = scratch.resolve("member-0");
        try (ServerProcess member = ServerProcess.serve(Program.current(), home)) {
            member.await("member 0 leads");

            assertThat(addresses(member.pid())).hasSizeGreaterThan(3).allMatch(InetAddress::isLoopbackAddress);
            assertThat(permissions(home)).isEqualTo("rwx------");
            assertThat(permissions(home.resolve("secrets"))).isEqualTo("rw-------");
        }
    }

    @Test
    void shouldRefuseNonLoopbackMembersWithoutSecrets() throws IOException {
        final Path home = scratch.resolve("member-0");
        Cli.run("init", "--dir", scratch.toString(), "--members", "0=192.0.2.1:5710,1=192.0.2.2:5710,2=192.0.2.3:5710")
                .text();
        Files.delete(home.resolve("secrets"));

        final Cli.Result refused = Cli.run("serve", "--dir", home.toString());

        assertThat(refused.status()).isEqualTo(ExitCode.FAILED);
        assertThat(refused.err()).contains("without secrets a member serves only this machine");
    }

    @Test
    void shouldWriteOnlyTheChunkSecretForAgents() throws IOException {
        Cli.run("init", "--dir", scratch.toString()).text();

        final Path agentSecrets = scratch.resolve("secrets.agent");
        assertThat(permissions(agentSecrets)).isEqualTo("rw-------");
        assertThat(Files.readAllLines(agentSecrets).stream().filter(line -> !line.startsWith("#")))
                .singleElement()
                .asString()
                .startsWith("CHUNK=")
                .isIn(Files.readAllLines(scratch.resolve("secrets")));
    }

    /** Returns the local addresses of a process's listening UDP and TCP sockets. */
    private static List<InetAddress> addresses(final long pid) throws IOException {
        final Set<String> own;
        try (Stream<Path> files = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            own = files.map(SecureDefaultsIT::target).collect(Collectors.toSet());
        }
        final List<InetAddress> found = new ArrayList<>();
        for (final String protocol : List.of("udp", "udp6", "tcp", "tcp6")) {
            final List<String> lines = Files.readAllLines(Path.of("/proc/" + pid + "/net/" + protocol));
            for (final String line : lines.subList(1, lines.size())) {
                final String[] fields = line.strip().split("\\s+", -1);
                final boolean isConnected = !fields[REMOTE].endsWith(":0000");
                if (!isConnected && own.contains("socket:[" + fields[INODE] + ']')) {
                    found.add(address(fields[LOCAL].substring(0, fields[LOCAL].indexOf(':'))));
                }
            }
        }
        return found;
    }

    private static String target(final Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (final IOException closedSince) {
            return "";
        }
    }

    /** Parses a hexadecimal address from {@code /proc/net}, which consists of little-endian 32-bit words. */
    private static InetAddress address(final String words) throws IOException {
        final byte[] bytes = HexFormat.of().parseHex(words);
        for (int word = 0; word < bytes.length; word += Integer.BYTES) {
            final byte[] reversed = Arrays.copyOfRange(bytes, word, word + Integer.BYTES);
            for (int i = 0; i < Integer.BYTES; i++) {
                bytes[word + i] = reversed[Integer.BYTES - 1 - i];
            }
        }
        return InetAddress.getByAddress(bytes);
    }

    private static String permissions(final Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}

package io.stowage.examples.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HexFormat;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the baseline of the NBD protocol, with real NBD clients and with raw bytes. */
@Timeout(120)
class NbdServerTest {
    private static final int VOLUME_BYTES = 16 << 20;
    private static final int EXPORT_NAME = 1;
    private static final int ABORT = 2;
    private static final int LIST = 3;
    private static final int GO = 7;
    private static final int ACK = 1;
    private static final int ERR_UNSUP = 0x80000001;
    private static final int ERR_INVALID = 0x80000003;
    private static final int ERR_UNKNOWN = 0x80000006;
    private static final int READ = 0;
    private static final int WRITE = 1;
    private static final int TRIM = 4;
    private static final int EINVAL = 22;
    private static final int ENOSPC = 28;

    private static LocalStore store;
    private static ServerSocket listener;

    @BeforeAll
    static void start(@TempDir final Path directory) throws IOException, InterruptedException {
        store = new LocalStore(directory, 4, "2G");
        store.volumes().create("disk", VOLUME_BYTES, VolumeType.THIN);
        store.volumes().create("other", 1 << 20, VolumeType.THIN);
        listener = NbdServer.start(0, store.volumes());
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(listener, store);
    }

    @Test
    void shouldListItsVolumesToNbdinfoAndQemu() throws IOException {
        final String port = String.valueOf(listener.getLocalPort());

        assertThat(run("nbdinfo", "--list", "nbd://127.0.0.1:" + port))
                .containsSubsequence("export=\"disk\"", "16777216", "export=\"other\"", "1048576");
        assertThat(run("qemu-nbd", "--list", "--bind", "127.0.0.1", "--port", port))
                .containsSubsequence("exports available: 2", "'disk'", "16777216", "'other'", "1048576");
    }

    /** The request that needs an extent polls the keeper itself, and does not wait for the next background poll. */
    @Test
    void shouldServeAFirstWriteWithoutBackgroundPolling() throws IOException {
        final String uri = "nbd://127.0.0.1:" + listener.getLocalPort() + "/disk";

        assertThat(run("qemu-io", "-f", "raw", "-c", "write -q -P 7 4095k 4k", "-c", "read -q -P 7 4095k 4k", uri))
                .isEmpty();
    }

    /** The trim covers a part of one extent, all of the next, and one that is not allocated. */
    @Test
    void shouldZeroAndFreeATrimmedRange() throws IOException {
        final String uri = "nbd://127.0.0.1:" + listener.getLocalPort() + "/disk";
        assertThat(run("qemu-io", "-f", "raw", "-c", "write -q -P 9 0 8m", uri)).isEmpty();
        final long writtenBytes = store.thinBytes();

        assertThat(run("qemu-io", "-f", "raw", "-c", "discard -q 1m 11m", uri)).isEmpty();

        assertThat(run("qemu-io", "-f", "raw", "-c", "read -q -P 9 0 1m", "-c", "read -q -P 0 1m 11m", uri))
                .isEmpty();
        assertThat(writtenBytes - store.thinBytes()).as("three replicas").isEqualTo(3 * (7 << 20));
    }

    @Test
    void shouldAcknowledgeAbortAndClose() throws IOException {
        try (Client client = new Client(1)) {
            assertThat(client.requestOption(ABORT, "")).isEqualTo(ACK);
            assertThat(client.in.read()).isNegative();
        }
    }

    @Test
    void shouldRefuseBadOptionsAndContinue() throws IOException {
        try (Client client = new Client(1)) {
            assertThat(client.requestOption(99, "0102")).isEqualTo(ERR_UNSUP);
            assertThat(client.requestOption(LIST, "00")).isEqualTo(ERR_INVALID);
            assertThat(client.requestOption(GO, "00")).isEqualTo(ERR_INVALID);
            assertThat(client.requestOption(GO, "7fffffff" + hex("disk") + "0000"))
                    .isEqualTo(ERR_INVALID);
            assertThat(client.requestOption(GO, "00000004" + hex("disk") + "0001"))
                    .isEqualTo(ERR_INVALID);
            assertThat(client.requestOption(GO, "00000004" + hex("none") + "0000"))
                    .isEqualTo(ERR_UNKNOWN);
            assertThat(client.requestOption(ABORT, "")).isEqualTo(ACK);
        }
    }

    @Test
    void shouldCloseOnAnUnknownExportNameOrFlag() throws IOException {
        try (Client client = new Client(1)) {
            client.send(EXPORT_NAME, hex("none"));
            assertThat(client.in.read()).isNegative();
        }
        try (Client client = new Client(1 << 9)) {
            assertThat(client.in.read()).isNegative();
        }
    }

    @Test
    void shouldOpenByExportNameAndRefuseRequestsPastTheEnd() throws IOException {
        try (Client client = new Client(1)) {
            client.send(EXPORT_NAME, hex("disk"));
            assertThat(client.in.readLong()).isEqualTo(VOLUME_BYTES);
            assertThat(client.in.readShort() & 1).isOne();
            assertThat(client.in.readNBytes(124)).isEqualTo(new byte[124]);

            assertThat(client.request(WRITE, VOLUME_BYTES - 511, 512)).isEqualTo(ENOSPC);
            assertThat(client.request(WRITE, -512, 512)).isEqualTo(ENOSPC);
            assertThat(client.request(READ, VOLUME_BYTES - 511, 512)).isEqualTo(EINVAL);
            assertThat(client.request(READ, 0, -1)).isEqualTo(EINVAL);
            assertThat(client.request(TRIM, 0, 1 << 30)).isEqualTo(EINVAL);
            assertThat(client.request(READ, VOLUME_BYTES - 512, 512)).isZero();
            assertThat(client.in.readNBytes(512)).isEqualTo(new byte[512]);
        }
    }

    private static String hex(final String text) {
        return HexFormat.of().formatHex(Http.text(text));
    }

    private static String run(final String... command) throws IOException {
        Subprocess.assumeInstalled(command[0]);
        return Subprocess.of(command).runChecked();
    }

    private static final class Client implements AutoCloseable {
        private final Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.getLocalPort());
        private final DataInputStream in = new DataInputStream(socket.getInputStream());
        private final DataOutputStream out = new DataOutputStream(socket.getOutputStream());

        Client(final int flags) throws IOException {
            socket.setSoTimeout(100_000);
            in.skipNBytes(18);
            out.writeInt(flags);
        }

        void send(final int option, final String hex) throws IOException {
            out.writeBytes("IHAVEOPT");
            out.writeInt(option);
            out.writeInt(hex.length() / 2);
            out.write(HexFormat.of().parseHex(hex));
        }

        /** Sends a handshake option with hex-encoded data, and returns the reply type. */
        int requestOption(final int option, final String hex) throws IOException {
            send(option, hex);
            assertThat(in.readLong()).isEqualTo(0x3e889045565a9L);
            assertThat(in.readInt()).isEqualTo(option);
            final int type = in.readInt();
            in.skipNBytes(in.readInt());
            return type;
        }

        /** Sends a command, and returns the reply's error code (0 on success). */
        int request(final int command, final long offset, final int length) throws IOException {
            out.writeInt(0x25609513);
            out.writeInt(command);
            out.writeLong(offset + 1);
            out.writeLong(offset);
            out.writeInt(length);
            out.write(new byte[command == WRITE ? length : 0]);
            assertThat(in.readInt()).isEqualTo(0x67446698);
            final int error = in.readInt();
            assertThat(in.readLong()).as("cookie").isEqualTo(offset + 1);
            return error;
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}

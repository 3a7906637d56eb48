package io.stowage.system.aarch64;

import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Debian 13 in QEMU, which the script {@code system-tests/emulator} boots, with Stowage's tarball. Not thread-safe. */
final class EmulatedMachine implements AutoCloseable {
    private static final String SCRIPT = Path.of("emulator").toAbsolutePath().toString();
    private static final Path TARBALL = Path.of("../tools/target/stowage-" + Version.text() + ".tar.gz");
    private static final String EXIT_STATUS = "exit status ";

    private final Path share;
    private final int tlsPort;
    private final ServerProcess qemu;

    private EmulatedMachine(final Path share, final int tlsPort, final ServerProcess qemu) {
        this.share = share;
        this.tlsPort = tlsPort;
        this.qemu = qemu;
    }

    /** Boots an {@code amd64} or {@code arm64} machine, whose files go into a new directory below {@code scratch}. */
    static EmulatedMachine boot(final String architecture, final Path scratch) throws IOException {
        Subprocess.of(SCRIPT, "build", architecture).runChecked();
        final Path directory = scratch.resolve(architecture);
        final Path share = Files.createDirectories(directory.resolve("share"));
        Files.copy(TARBALL, share.resolve("stowage.tar.gz"));
        // The first TCP port is the lock of the block.
        final int port = FreePorts.inARow(2) + 1;
        final Subprocess command =
                Subprocess.of(SCRIPT, "boot", architecture, directory.toString(), Integer.toString(port));
        final EmulatedMachine machine = new EmulatedMachine(share, port, ServerProcess.start(command));
        try {
            machine.run("""
                    mkdir -p /opt/stowage
                    tar -xzf /share/stowage.tar.gz -C /opt/stowage --strip-components=1
                    ln -s /opt/stowage/bin/stowage /usr/bin/stowage""");
            return machine;
        } catch (final AssertionError | RuntimeException failure) {
            machine.close();
            throw failure;
        }
    }

    /** Returns the directory that the machine sees as {@code /share}. */
    Path share() {
        return share;
    }

    /** Returns the channel that leads to the machine's default TLS port. */
    String tlsChannel() {
        return "tls:127.0.0.1:" + tlsPort;
    }

    /** Runs a script as root, and returns its standard output. It must succeed. */
    String run(final String script) {
        try {
            // The machine must not see half a script.
            final Path complete = Files.writeString(share.resolve("command.new"), script);
            Files.move(complete, share.resolve("command"), StandardCopyOption.ATOMIC_MOVE);
            final String status = qemu.await(EXIT_STATUS);
            final String out = Files.readString(share.resolve("out"));
            if (!status.endsWith(EXIT_STATUS + 0)) {
                throw new AssertionError(
                        "'" + script + "' ended with " + status + ":\n" + out + Files.readString(share.resolve("err")));
            }
            return out.strip();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        qemu.close();
    }
}

package io.stowage.system.aarch64;

import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.codecs.Role;
import io.stowage.system.load.FaultClients;
import java.nio.file.Path;

/** A standalone server with TLS on an {@link EmulatedMachine}. Its clients run on the host. */
final class EmulatedServer {
    /** The data directory, on the machine. */
    static final String DIRECTORY = "/nvme/server";

    private final EmulatedMachine machine;

    /** Creates the data directory and the certificates on the machine. */
    EmulatedServer(final EmulatedMachine machine) {
        this.machine = machine;
        machine.run("stowage init --tls --tls-name 127.0.0.1 --dir " + DIRECTORY);
        machine.run("cp -R " + DIRECTORY + "/clients /share");
    }

    /** Starts the server, and waits until it is ready. */
    void start() {
        // To make its class cache, the launcher would run a second server meanwhile.
        machine.run("""
                : >/tmp/server.log
                STOWAGE_CACHE=off stowage serve --dir %s -D tls.endpoint=10.0.2.15 -D session.timeout=5min \\
                    -D session.handshake-timeout=5min -D media.liveness-timeout=5min >>/tmp/server.log 2>&1 &
                echo $! >/tmp/server.pid
                until grep -q '^serving cluster' /tmp/server.log; do
                    kill -0 $! || { cat /tmp/server.log; exit 1; }
                    sleep 0.5
                done""".formatted(DIRECTORY));
    }

    /** Sends a signal, such as {@code KILL}, and waits until the server has exited. */
    void end(final String signal) {
        machine.run("""
                pid=$(cat /tmp/server.pid)
                kill -%s $pid
                while kill -0 $pid; do sleep 0.1; done""".formatted(signal));
    }

    /** Returns the output since the last start. */
    String log() {
        return machine.run("cat /tmp/server.log");
    }

    /** Returns the context for a session with one of the certificates that {@code init} made. */
    SessionContext session(final String client, final Role role) {
        final Path files = machine.share().resolve("clients").resolve(client);
        return new SessionContext()
                .channel(machine.tlsChannel())
                .tls(new TlsConnector(new TlsFiles(
                        files.resolve("ca.crt"), files.resolve("client.crt"), files.resolve("client.key"))))
                .role(role)
                .errorHandler(error -> System.out.println(client + ": " + error))
                .connectTimeoutNs(FaultClients.TIMEOUT_NS);
    }
}

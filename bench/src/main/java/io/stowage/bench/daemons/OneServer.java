package io.stowage.bench.daemons;

import io.stowage.bench.harness.Ports;
import io.stowage.bench.harness.ServerProcess;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.standalone.StandaloneServer;
import java.nio.file.Path;

/** A standalone server, which is restarted on the same directory after a kill. */
final class OneServer implements FleetServer {
    private final Path directory;
    private final Path secrets;
    private final int port = Ports.consecutive(2);
    private ServerProcess process;

    OneServer(final Path directory, final Path secrets) {
        this.secrets = secrets;
        this.directory = directory;
        process = start();
    }

    /**
     * Runs a standalone server in the child JVM. The arguments are the data directory, the session port and the secrets
     * file.
     */
    public static void main(final String[] args) {
        final StandaloneServer.Context context = new StandaloneServer.Context()
                .directory(Path.of(args[0]))
                .endpoint("localhost:" + args[1])
                .datagramPort(Integer.parseInt(args[1]) + 1)
                .secrets(SecretsFile.read(Path.of(args[2])));
        context.journal().syncLevel(SyncLevel.PROCESS);
        ServerProcess.serve(() -> StandaloneServer.launch(context), StandaloneServer::journalPosition);
    }

    private ServerProcess start() {
        return FleetServer.start(
                directory, OneServer.class, directory.toString(), Integer.toString(port), secrets.toString());
    }

    @Override
    public String chunkChannel() {
        return "datagram:localhost:" + (port + 1);
    }

    @Override
    public String sessionChannel() {
        return "aeron:udp?endpoint=localhost:" + port;
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public ServerProcess process() {
        return process;
    }

    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public void restoreService() {
        process = start();
    }

    @Override
    public void close() {
        process.close();
    }
}

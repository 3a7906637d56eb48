package io.stowage.bench.daemons;

import io.stowage.bench.harness.Ports;
import java.nio.file.Path;
import java.util.List;

/** A server that stands alone: after a failure it is started again on its directory. */
final class OneServer implements FleetServer {
    private final Path directory;
    private final Path secrets;
    private ServerProcess process;

    OneServer(final Path directory, final Path secrets) {
        this.secrets = secrets;
        this.directory = directory;
        final int port = Ports.inARow(2);
        process = start(port, port + 1);
    }

    private ServerProcess start(final int port, final int datagramPort) {
        return new ServerProcess(
                directory,
                ServerProgram.class,
                List.of("localhost:" + port, Integer.toString(datagramPort), secrets.toString()));
    }

    @Override
    public String chunkChannel() {
        return "datagram:localhost:" + process.datagramPort();
    }

    @Override
    public String sessionChannel() {
        return "aeron:udp?endpoint=localhost:" + process.port();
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
    public void takeOver() {
        process = start(process.port(), process.datagramPort());
    }

    @Override
    public void close() {
        process.close();
    }
}

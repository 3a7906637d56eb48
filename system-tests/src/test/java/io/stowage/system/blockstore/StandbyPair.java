package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.faults.PostgresServer;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;

/** The example's volume service on PostgreSQL, and its standby. Between calls, the owner has the store's own ports. */
final class StandbyPair implements AutoCloseable {
    private static final int STANDBY_PORT_OFFSET = 200;
    private static final String SERVING = "serves nbd";
    private static final String WAITING = "standby: the table is owned by";

    private final BlockStore store;
    private final Path ca;
    private final String javaOption;
    private final int standbyPort = FreePorts.inARow(10) + 1;
    private ServerProcess standby;

    /** Stops the store's volume service, moves its table to PostgreSQL, and starts both services. */
    StandbyPair(final BlockStore store, final Path ca, final PostgresServer postgres, final String javaOption)
            throws IOException {
        this.store = store;
        this.ca = ca;
        this.javaOption = javaOption;
        store.volumeService().stop();
        command("postgres '" + postgres.url() + "'").runChecked();
        store.adopt(ServerProcess.start(command("volumes")));
        store.volumeService().await(SERVING);
        standby = startStandby();
    }

    ServerProcess standby() {
        return standby;
    }

    void killAndRestartStandby() throws IOException {
        standby.kill();
        standby = startStandby();
    }

    /** Kills the owner, and then freezes its successor until the restarted owner has taken the table back. */
    void takeOverTwice(final List<FailoverWriter> writers) throws IOException, InterruptedException {
        store.killVolumeService();
        moveWriters(writers, standby, standbyPort);
        store.adopt(ServerProcess.start(command("volumes")));
        store.volumeService().await(WAITING);

        standby.suspend();
        moveWriters(writers, store.volumeService(), store.nbdPort());
        standby.resume();
        assertThat(standby.awaitExit()).as("the status of the replaced service").isEqualTo(1);
        standby = startStandby();
    }

    private static void moveWriters(final List<FailoverWriter> writers, final ServerProcess owner, final int port)
            throws IOException, InterruptedException {
        owner.await(SERVING);
        for (final FailoverWriter writer : writers) {
            writer.reconnect(port);
        }
        for (final FailoverWriter writer : writers) {
            writer.awaitWrites(10);
        }
    }

    private ServerProcess startStandby() throws IOException {
        standby = ServerProcess.start(
                command("standby").environment("BLOCKSTORE_PORT", String.valueOf(standbyPort - STANDBY_PORT_OFFSET)));
        standby.await(WAITING);
        return standby;
    }

    private Subprocess command(final String part) throws IOException {
        return store.shell("examples/blockstore DIRECTORY " + part, ca).environment("JDK_JAVA_OPTIONS", javaOption);
    }

    @Override
    public void close() {
        CloseHelper.close(standby);
    }
}

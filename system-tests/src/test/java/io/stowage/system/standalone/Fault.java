package io.stowage.system.standalone;

import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.ReservationLoad;
import java.nio.file.Path;

/** A way to crash a standalone server under load, which can be injected repeatedly. */
public interface Fault extends AutoCloseable {
    /** Returns the server's data directory. */
    Path directory();

    /** Crashes the server, and leaves the data directory ready for a restart. */
    void inject(ServerProcess server, ReservationLoad load);

    @Override
    void close();

    /** Returns a fault that kills the server with SIGKILL. */
    static Fault kill(final Path directory) {
        return new Fault() {
            @Override
            public Path directory() {
                return directory;
            }

            @Override
            public void inject(final ServerProcess server, final ReservationLoad load) {
                server.kill();
                load.drain();
            }

            @Override
            public void close() {}
        };
    }
}

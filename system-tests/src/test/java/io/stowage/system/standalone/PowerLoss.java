package io.stowage.system.standalone;

import io.stowage.faults.LoopFileSystem;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.ReservationLoad;
import java.nio.file.Path;

/**
 * Simulates a power loss by shutting down the data directory's file system, which discards unflushed writes. Replies
 * that arrive after the shutdown are ignored: a flush in progress may report success for discarded data, and after a
 * real power loss no client would receive that reply.
 */
public final class PowerLoss implements Fault {
    private static final long DISK_BYTES = 1L << 30;

    private final LoopFileSystem disk;

    private PowerLoss(final LoopFileSystem disk) {
        this.disk = disk;
    }

    /**
     * Creates the fault, with a new loop file system of the given type. Throws an {@code IOException} if this user or
     * machine cannot mount one.
     */
    public static PowerLoss on(final Path scratch, final String type) throws Exception {
        return new PowerLoss(LoopFileSystem.create(scratch, type, DISK_BYTES));
    }

    @Override
    public Path directory() {
        return disk.root().resolve("server");
    }

    @Override
    public void inject(final ServerProcess server, final ReservationLoad load) {
        try {
            disk.cutPower();
            server.kill();
            disk.unmount();
            disk.mount();
        } catch (final Throwable e) {
            throw new AssertionError("the power could not be cut", e);
        }
    }

    @Override
    public void close() {
        try {
            disk.close();
        } catch (final java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}

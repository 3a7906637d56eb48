package io.stowage.client.chunk.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Reads the number by which a rolling reboot distinguishes a reboot of the machine from a restart of its daemon. */
public final class BootId {
    private static final Path FILE = Path.of("/proc/sys/kernel/random/boot_id");

    private BootId() {}

    /** {@return the first 48 bits of the kernel's boot ID, which a JSON number holds exactly; 0 if it has none} */
    public static long ofKernel() {
        try {
            return UUID.fromString(Files.readString(FILE).strip()).getMostSignificantBits() >>> Short.SIZE;
        } catch (final IOException | IllegalArgumentException unavailable) {
            return 0;
        }
    }
}

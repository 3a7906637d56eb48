package io.stowage.server.driver;

import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import java.io.File;
import java.nio.MappedByteBuffer;
import org.agrona.IoUtil;

/** Checks whether the process of a media driver on this machine is running. */
public final class MediaDriverProcess {
    private static final long UNKNOWN = 0;

    private MediaDriverProcess() {}

    /**
     * Returns whether the process that owns the Aeron directory is running. Unlike the driver's heartbeat, this detects
     * a killed driver immediately.
     */
    public static boolean isAlive(final String aeronDirectory) {
        final long pid = pid(aeronDirectory);
        return pid != UNKNOWN && ProcessHandle.of(pid).isPresent();
    }

    /** Returns whether the Aeron directory was left behind by a process that has ended. */
    public static boolean isGone(final String aeronDirectory) {
        final long pid = pid(aeronDirectory);
        return pid != UNKNOWN && ProcessHandle.of(pid).isEmpty();
    }

    private static long pid(final String aeronDirectory) {
        final File file = CommonContext.newCncFile(aeronDirectory);
        if (!file.exists() || file.length() <= CncFileDescriptor.META_DATA_LENGTH) {
            return UNKNOWN;
        }
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file, CncFileDescriptor.CNC_FILE);
        try {
            return Math.max(UNKNOWN, CncFileDescriptor.pid(CncFileDescriptor.createMetaDataBuffer(mapped)));
        } finally {
            IoUtil.unmap(mapped);
        }
    }
}

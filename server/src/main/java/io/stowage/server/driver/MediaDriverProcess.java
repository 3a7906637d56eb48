package io.stowage.server.driver;

import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import java.io.File;
import java.nio.MappedByteBuffer;
import org.agrona.IoUtil;

/** The process of a media driver on this machine. */
public final class MediaDriverProcess {
    private static final long UNKNOWN = 0;

    private MediaDriverProcess() {}

    /**
     * Whether it runs. A killed driver leaves its directory behind and looks alive by its heartbeat for a while; its process tells at
     * once.
     *
     * @return true if it does.
     */
    public static boolean isAlive(final String aeronDirectory) {
        final long pid = pid(aeronDirectory);
        return pid != UNKNOWN && ProcessHandle.of(pid).isPresent();
    }

    /** Whether a driver has left a directory behind, and its process has ended. */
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

package io.stowage.tools.load;

import io.stowage.client.blocking.IoLoad;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats an I/O load as text or JSON. An unknown load is never shown as zero. */
public final class LoadText {
    private LoadText() {}

    /** Returns the load as JSON. The IOPS and bandwidth fields are null if no chunk's load is known. */
    public static Map<String, @Nullable Object> json(final IoLoad load) {
        final boolean isKnown = load.isKnown();
        return Json.object(
                "readIops", isKnown ? load.readIops() : null,
                "writeIops", isKnown ? load.writeIops() : null,
                "readBytesPerSecond", isKnown ? load.readBytesPerSecond() : null,
                "writeBytesPerSecond", isKnown ? load.writeBytesPerSecond() : null,
                "chunks", load.chunks(),
                "unknownChunks", load.unknownChunks());
    }

    /** Formats a load, as in {@code read 900 IOPS, 3.5 MiB/s; write 100 IOPS, 1 MiB/s}. */
    public static String line(final IoLoad load) {
        if (!load.isKnown()) {
            return "not known";
        }
        return "read " + Text.count(load.readIops()) + " IOPS, " + rate(load.readBytesPerSecond()) + "; write "
                + Text.count(load.writeIops()) + " IOPS, " + rate(load.writeBytesPerSecond())
                + (load.unknownChunks() == 0 ? "" : "; not known for " + Text.count(load.unknownChunks(), "chunk"));
    }

    static String rate(final long bytesPerSecond) {
        return Text.bytes(bytesPerSecond) + "/s";
    }
}

package io.stowage.tools.cluster;

import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.server.cluster.log.LogCopy;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints what a copy of a cluster holds. */
record MemberHoldings(LogCopy.Contents copy) {

    /** For programs. */
    Map<String, @Nullable Object> json() {
        return Json.object(
                "member", copy.member(),
                "logStart", copy.logStart(),
                "logPosition", copy.logPosition(),
                "snapshotPosition",
                        copy.snapshotPosition() == LogCopy.Contents.NO_SNAPSHOT ? null : copy.snapshotPosition(),
                "bytes", copy.bytes());
    }

    /** For people. */
    String words() {
        return "log " + Text.count(copy.logStart()) + " to " + Text.count(copy.logPosition()) + ", "
                + (copy.snapshotPosition() == LogCopy.Contents.NO_SNAPSHOT
                        ? "no snapshot, "
                        : "snapshot at " + Text.count(copy.snapshotPosition()) + ", ")
                + Text.bytes(copy.bytes()) + ", from member " + copy.member();
    }
}

package io.stowage.tools.cluster;

import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.server.cluster.log.LogCopy;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats the log range, snapshot and size of a copy of a cluster's log. */
record LogCopySummary(LogCopy.Contents copy) {

    Map<String, @Nullable Object> json() {
        return Json.object(
                "member", copy.member(),
                "logStart", copy.logStart(),
                "logPosition", copy.logPosition(),
                "snapshotPosition",
                        copy.snapshotPosition() == LogCopy.Contents.NO_SNAPSHOT ? null : copy.snapshotPosition(),
                "bytes", copy.bytes());
    }

    String text() {
        return "log " + Text.count(copy.logStart()) + " to " + Text.count(copy.logPosition()) + ", "
                + (copy.snapshotPosition() == LogCopy.Contents.NO_SNAPSHOT
                        ? "no snapshot, "
                        : "snapshot at " + Text.count(copy.snapshotPosition()) + ", ")
                + Text.bytes(copy.bytes()) + ", from member " + copy.member();
    }
}

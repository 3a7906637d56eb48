package io.stowage.client.space;

import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.space.internal.KeeperChannel.Finding;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ReportFindingsEncoder;
import io.stowage.codecs.ResultCode;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sends a keeper's findings when they change, in each new session, and periodically. */
final class FindingsPublisher {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_ROWS = 64;

    private final AwaitedCommand command;
    private final ReportFindingsEncoder message = new ReportFindingsEncoder();

    /** Null while the disks are listed for the first time. */
    private @Nullable NavigableMap<Integer, Long> unexplained;

    private List<Finding> findings = List.of();
    private boolean isChanged = true;

    /** The first chunk id of the page that the server has not acknowledged, or 0; and that of the following page. */
    private int from;

    private int next;

    FindingsPublisher(final AwaitedCommand command) {
        this.command = command;
    }

    void set(final NavigableMap<Integer, Long> newUnexplained, final List<Finding> newFindings) {
        isChanged |= !newUnexplained.equals(unexplained) || !newFindings.equals(findings);
        unexplained = newUnexplained;
        findings = newFindings;
    }

    void restart() {
        command.end();
        isChanged = true;
        from = 0;
    }

    int poll(final FrameSink out, final long nowNs) {
        if (from == 0 && (isChanged || nowNs - command.sentNs() >= INTERVAL_NS)) {
            isChanged = false;
            from = 1;
        }
        if (from == 0 || command.isOutstanding(nowNs)) {
            return 0;
        }
        final List<Map.Entry<Integer, Long>> rows = unexplained == null
                ? List.of()
                : unexplained.tailMap(from).entrySet().stream().limit(MAX_ROWS).toList();
        next = rows.size() < MAX_ROWS ? 0 : rows.getLast().getKey() + 1;
        command.begin(message);
        message.listingDisks(unexplained == null ? BooleanType.TRUE : BooleanType.FALSE)
                .unexplainedFrom(from)
                .unexplainedTo(unexplained == null ? 0 : next == 0 ? Integer.MAX_VALUE : next - 1);
        final ReportFindingsEncoder.UnexplainedEncoder chunks = message.unexplainedCount(rows.size());
        rows.forEach(row -> chunks.next().chunk(row.getKey()).segments(row.getValue()));
        final List<Finding> counted =
                findings.stream().filter(each -> each.affected() > 0).toList();
        final ReportFindingsEncoder.FindingsEncoder counts = message.findingsCount(counted.size());
        counted.forEach(each ->
                counts.next().kind(each.kind()).affected(each.affected()).chunk(each.chunk()));
        final ReportFindingsEncoder.ExamplesEncoder examples = message.examplesCount(
                findings.stream().mapToInt(each -> each.examples().size()).sum());
        findings.forEach(each -> each.examples()
                .forEach(extent -> examples.next().kind(each.kind()).extent(extent)));
        return command.send(out, message.header(), message.encodedLength(), nowNs);
    }

    boolean awaits(final long correlationId) {
        return command.awaits(correlationId);
    }

    /** Handles a reply. A refused page is sent again after the timeout. */
    void onReply(final ResultCode result) {
        if (result == ResultCode.OK) {
            command.end();
            from = next;
        }
    }
}

package io.stowage.tools.drain;

import io.stowage.client.ResultText;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.ExtentTableRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** A picocli mixin for the commands that count unexplained segments as data: drains, removals and stop checks. */
public final class UnexplainedOption {
    @Option(
            names = "--ignore-unexplained",
            description = "Disregard segments that no extent table accounts for, although they may be the only copies.")
    private boolean isIgnored;

    public boolean isIgnored() {
        return isIgnored;
    }

    /** Describes, with remedies, why these chunks may hold more than the extent tables show. Empty if they do not. */
    public static List<String> obstacles(final BlockingQueries state, final Collection<Integer> chunks) {
        // In this order, because a listing that ends between the two queries may mark a chunk.
        final Stream<String> listing = new ManagerQueries(state)
                .extentTables().stream()
                        .filter(ExtentTableRow::listingDisks)
                        .map(row -> text(Reason.LISTING_DISKS, row.em(), 0));
        return Stream.concat(marks(state, chunks).stream(), listing).toList();
    }

    /** Describes, with remedies, those of the chunks that are known to hold unexplained segments. */
    public static List<String> marks(final BlockingQueries state, final Collection<Integer> chunks) {
        return new FleetQueries(state)
                .unexplained().entrySet().stream()
                        .filter(mark -> chunks.contains(mark.getKey()))
                        .map(mark -> text(Reason.UNEXPLAINED_SEGMENTS, mark.getValue(), mark.getKey()))
                        .toList();
    }

    private static String text(final Reason reason, final int em, final int chunk) {
        return ResultText.of(ResultCode.CONFLICT, reason, Integer.toUnsignedLong(em), chunk);
    }
}

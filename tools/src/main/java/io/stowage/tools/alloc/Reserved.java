package io.stowage.tools.alloc;

import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.blocking.Funnel;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import io.stowage.common.text.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The extents that {@code alloc} has reserved so far.
 *
 * @param sender the extent manager that they are reserved for.
 * @param segmentBytes the nominal size of each segment; 0 until the server has reported it.
 * @param extents the chunk IDs of each extent.
 */
record Reserved(
        EmOptions.Sender sender,
        Tier tier,
        Provision provision,
        Priority priority,
        long segmentBytes,
        List<List<Integer>> extents) {
    static Reserved nothing(final EmOptions.Sender sender, final SpaceClassOptions spaceClass) {
        return new Reserved(
                sender,
                spaceClass.tier(),
                spaceClass.provision(),
                spaceClass.priority(),
                spaceClass.segmentBytes(),
                new ArrayList<>());
    }

    /** Appends the extents of another reply to the shared list, and returns a record with the reply's segment size. */
    Reserved append(final AllocatedItem item) {
        extents.addAll(item.locations());
        return new Reserved(sender, tier, provision, priority, item.segmentBytes(), extents);
    }

    /**
     * Returns a copy without the first {@code segments} segments. An extent that loses only some of its segments keeps
     * the rest.
     */
    Reserved without(final int segments) {
        final List<List<Integer>> left = new ArrayList<>();
        int gone = segments;
        for (final List<Integer> extent : extents) {
            if (gone < extent.size()) {
                left.add(extent.subList(gone, extent.size()));
            }
            gone = Math.max(0, gone - extent.size());
        }
        return new Reserved(sender, tier, provision, priority, segmentBytes, left);
    }

    Locations locations() {
        return new Locations(
                sender.em(),
                sender.version(),
                tier,
                provision,
                priority,
                segmentBytes,
                extents.stream().flatMap(List::stream).toList());
    }

    long bytes() {
        return segmentBytes * extents.stream().mapToLong(List::size).sum();
    }

    /**
     * Returns the JSON output of {@code alloc}, which {@code free --from} can read.
     *
     * @param requested the number of extents requested.
     * @param funnel for a refusal, how many chunks passed each placement filter; otherwise null.
     */
    Map<String, @Nullable Object> asJson(final ResultCode result, final int requested, final @Nullable Funnel funnel) {
        final Map<String, @Nullable Object> json = Json.object(
                "result", result,
                "em", sender.em(),
                "version", sender.version(),
                "tier", tier,
                "provision", provision,
                "priority", priority,
                "segmentBytes", segmentBytes,
                "reservedBytes", bytes(),
                "asked", requested,
                "granted", extents.size(),
                "extents", extents);
        if (funnel != null) {
            json.put("funnel", funnel);
        }
        return json;
    }
}

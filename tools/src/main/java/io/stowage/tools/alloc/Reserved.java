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
 * What {@code alloc} has reserved so far.
 *
 * @param sender       on whose behalf.
 * @param tier         of the segments.
 * @param provision    of the segments.
 * @param priority     of the segments.
 * @param segmentBytes nominal bytes of each; 0: the server has not told yet.
 * @param extents      the chunks of each.
 */
record Reserved(
        EmOptions.Sender sender,
        Tier tier,
        Provision provision,
        Priority priority,
        long segmentBytes,
        List<List<Integer>> extents) {
    static Reserved nothing(final EmOptions.Sender sender, final ClassOptions spaceClass) {
        return new Reserved(
                sender,
                spaceClass.tier(),
                spaceClass.provision(),
                spaceClass.priority(),
                spaceClass.segmentBytes(),
                new ArrayList<>());
    }

    /** With the extents of one more request. */
    Reserved and(final AllocatedItem item) {
        extents.addAll(item.locations());
        return new Reserved(sender, tier, provision, priority, item.segmentBytes(), extents);
    }

    /** Less the first segments; an extent that has lost some of its own stands there with the others. */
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

    /** For programs: {@code free --from} reads it. */
    Map<String, @Nullable Object> asJson(final ResultCode result, final int asked, final @Nullable Funnel funnel) {
        final Map<String, @Nullable Object> json = Json.object(
                "result", result,
                "em", sender.em(),
                "version", sender.version(),
                "tier", tier,
                "provision", provision,
                "priority", priority,
                "segmentBytes", segmentBytes,
                "reservedBytes", bytes(),
                "asked", asked,
                "granted", extents.size(),
                "extents", extents);
        if (funnel != null) {
            json.put("funnel", funnel);
        }
        return json;
    }
}

package io.stowage.system.cpp;

import static io.stowage.system.cpp.Numbers.flag;

import io.stowage.client.space.SpaceClass;
import io.stowage.system.cpp.Numbers.Segment;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * The part of a {@link Table} that feeds spread reports: it updates the client's extent index, and at random attaches
 * extents and marks chunks as unverified.
 */
final class IndexFeed {
    private record Attachment(long node, long zone) {}

    private static final int WIDE = 24;
    private static final int WIDE_EXTENTS = 400;
    private static final int REMOVED_ZONE = 9_999;
    private static final Attachment NONE = new Attachment(0, 0);

    private final Random random;
    private final Puppet manager;
    private final Map<Long, List<Segment>> indexed = new TreeMap<>();
    private final Map<Long, Attachment> attachments = new HashMap<>();

    /** The node and zone of each chunk, from the client's chunk listing. */
    private final Map<Long, Attachment> locations = new HashMap<>();

    private final Set<Long> unverified = new HashSet<>();

    IndexFeed(final Random random, final Puppet manager) {
        this.random = random;
        this.manager = manager;
    }

    void onStart() {
        indexed.clear();
        attachments.clear();
        // Sometimes add wide extents that cannot be moved, so that a scan takes several slices.
        for (long id = random.nextInt(5) == 0 ? -WIDE_EXTENTS : 0; id < 0; id++) {
            final long[] chunks =
                    random.longs(WIDE, 1, ExtentManagerHistory.CHUNKS + 1).toArray();
            manager.call("index", Numbers.join(Numbers.of(id, 0, 1 + random.nextInt(WIDE), 0), chunks));
        }
    }

    /**
     * Brings the client's extent index in line with {@code extents}, the complete table by extent ID. Now and then
     * marks a random segment of a new or changed extent as stale.
     */
    void update(final Map<Long, List<Segment>> extents) {
        for (final long id : List.copyOf(indexed.keySet())) {
            if (!extents.containsKey(id)) {
                indexed.remove(id);
                manager.call("unindex", id);
            }
        }
        extents.forEach((id, segments) -> {
            if (!segments.equals(indexed.put(id, List.copyOf(segments)))) {
                put(id, segments, random.nextInt(12) == 0 ? 1 << random.nextInt(segments.size()) : 0);
            }
        });
    }

    void act(final int chunks) {
        final int dice = random.nextInt(100);
        final long chunk = 1L + random.nextInt(chunks);
        if (dice < 25 && !indexed.isEmpty()) {
            final long id = List.copyOf(indexed.keySet()).get(random.nextInt(indexed.size()));
            final Attachment location = locations.getOrDefault(chunk, NONE);
            final Attachment attachment = new Attachment(dice < 22 ? location.node : 0, dice >= 18 ? location.zone : 0);
            attachments.put(id, attachment);
            manager.call("attach", id, attachment.node, attachment.zone, flag(random.nextInt(5) != 0));
        } else if (dice < 28) {
            unverified.clear();
            unverified.addAll(List.of(chunk, chunk + random.nextInt(3)));
        } else if (dice < 30) {
            manager.call(
                    "backlog", 1, random.nextInt(2) * ExtentManagerHistory.MIB, random.nextInt(2), random.nextInt(2));
        } else if (dice < 32) {
            manager.call("takeMoves", flag(random.nextInt(4) != 0));
        } else if (dice < 45) {
            manager.call("inMaintenance", chunk);
        }
    }

    /** Returns an extent's local node and preferred zone, each 0 if there is none. Some zones do not exist. */
    long[] attachmentOf(final long extent) {
        final Attachment attachment = attachments.getOrDefault(extent, NONE);
        return Numbers.of(attachment.node, extent % 7 == 0 ? REMOVED_ZONE : attachment.zone);
    }

    void onLocated(final Numbers arguments) {
        locations.put(arguments.next(), new Attachment(arguments.next(), arguments.next()));
    }

    boolean isVerified(final long chunk) {
        return !unverified.contains(chunk);
    }

    private void put(final long id, final List<Segment> segments, final long stale) {
        final int tier = SpaceClass.tier(segments.getFirst().spaceClass()).value();
        final int needed = segments.size() == Table.CODED_WIDTH ? 2 : 1;
        final long[] chunks = segments.stream().mapToLong(Segment::chunk).toArray();
        manager.call("index", Numbers.join(Numbers.of(id, tier, needed, stale), chunks));
    }
}

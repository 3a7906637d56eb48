package io.stowage.model.space;

import static io.stowage.codecs.ConfigKey.HEADROOM_NEW_PPM;
import static io.stowage.codecs.ConfigKey.HEADROOM_PROTECT_PPM;
import static io.stowage.codecs.ConfigKey.OVERSUBSCRIPTION_PPM;
import static io.stowage.codecs.ConfigKey.PRIORITIZED_SHARE_PPM;
import static io.stowage.codecs.ConfigKey.THIN_WATERMARK_PPM;

/**
 * The limits of a chunk at decision time, for segments of one kind.
 *
 * @param protects for a rebuilt segment or a temporary replica, which may use more of the chunk than new data.
 */
public record LimitRules(Settings settings, SegmentKind kind, boolean protects, boolean isReposition) {
    /** Whether a segment stays within every limit. */
    public boolean fits(final Space space, final long bytes) {
        return bytes <= room(space);
    }

    /** The largest segment that fits; negative where a limit is passed already. */
    public long room(final Space space) {
        final long capacity = space.capacity();
        long room = settings.without(capacity, protects ? HEADROOM_PROTECT_PPM : HEADROOM_NEW_PPM) - space.allocated();
        if (kind.isThin() && !protects && !isReposition) {
            room = Math.min(room, settings.share(capacity, THIN_WATERMARK_PPM) - space.allocated());
            room = Math.min(room, settings.share(capacity, OVERSUBSCRIPTION_PPM) - space.nominal());
        }
        if (kind.hasPrioritizedLimit()) {
            room = Math.min(room, settings.share(capacity, PRIORITIZED_SHARE_PPM) - space.prioritized());
        }
        return room;
    }
}

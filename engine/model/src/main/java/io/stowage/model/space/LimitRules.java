package io.stowage.model.space;

import static io.stowage.codecs.ConfigKey.HEADROOM_NEW_PPM;
import static io.stowage.codecs.ConfigKey.HEADROOM_PROTECT_PPM;
import static io.stowage.codecs.ConfigKey.OVERSUBSCRIPTION_PPM;
import static io.stowage.codecs.ConfigKey.PRIORITIZED_SHARE_PPM;
import static io.stowage.codecs.ConfigKey.THIN_WATERMARK_PPM;

/**
 * The space limits that a chunk must meet to receive a segment of one space class.
 *
 * @param protects true for a rebuilt segment or a temporary replica, which may use more of the chunk than new data.
 */
public record LimitRules(Settings settings, SegmentKind kind, boolean protects, boolean isReposition) {
    /** Returns whether a segment of this size stays within every limit. */
    public boolean fits(final Space space, final long bytes) {
        return bytes <= room(space);
    }

    /** Returns the size in bytes of the largest segment that fits; negative if a limit is already exceeded. */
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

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
 * @param isReposition true for a rebuilt or moved segment. Either flag waives the thin watermark and the
 *     oversubscription limit.
 */
public record LimitRules(Settings settings, SegmentKind kind, boolean protects, boolean isReposition) {
    /** Returns whether a segment of this size stays within every limit. */
    public boolean fits(final Space space, final long bytes) {
        return bytes <= freeBytes(space);
    }

    /** Returns the size in bytes of the largest segment that fits; negative if a limit is already exceeded. */
    public long freeBytes(final Space space) {
        final long capacity = space.capacity();
        long freeBytes =
                settings.without(capacity, protects ? HEADROOM_PROTECT_PPM : HEADROOM_NEW_PPM) - space.allocated();
        if (kind.isThin() && !protects && !isReposition) {
            freeBytes = Math.min(freeBytes, settings.share(capacity, THIN_WATERMARK_PPM) - space.allocated());
            freeBytes = Math.min(freeBytes, settings.share(capacity, OVERSUBSCRIPTION_PPM) - space.nominal());
        }
        if (kind.hasPrioritizedLimit()) {
            freeBytes = Math.min(freeBytes, settings.share(capacity, PRIORITIZED_SHARE_PPM) - space.prioritized());
        }
        return freeBytes;
    }
}

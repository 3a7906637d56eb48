package io.stowage.model.placement;

import io.stowage.codecs.ConfigKey;
import io.stowage.model.space.Settings;
import io.stowage.model.space.Space;
import java.util.List;

/**
 * The rules for moving a replica to the node where its volume is attached, and for keeping it in its preferred zone.
 * They apply from feature level 4.
 *
 * @param request the request, whose existing segments are the replica's siblings.
 * @param node the node where the volume is attached, as in {@link Place#node}.
 */
public record LocalityRules(Cluster cluster, Request request, Chunk source, int node) {
    /**
     * Returns the best destinations for the replica on the node where its volume is attached: the emptiest of the
     * permitted, non-degraded chunks that would stay at or below {@code LOCALITY_LOAD_PPM}. Empty if the node already
     * has a replica.
     */
    public List<Chunk> localChunks() {
        if (isLocal() || hasLocalSibling()) {
            return List.of();
        }
        final HardRules hard = new HardRules(cluster, request);
        final PreferenceRules preference = new PreferenceRules(cluster, request, request.existing());
        final List<Chunk> chunks = cluster.chunks().values().stream()
                .filter(chunk -> chunk.place().node() == node && !chunk.isDegraded())
                .filter(chunk -> hard.allows(chunk, request.existing()) && hard.fits(chunk))
                .filter(chunk -> preference.staysBelow(ConfigKey.LOCALITY_LOAD_PPM, chunk, request.segmentBytes()))
                .toList();
        final double least = chunks.stream().mapToDouble(this::fillAfter).min().orElse(0);
        return chunks.stream().filter(chunk -> fillAfter(chunk) == least).toList();
    }

    /**
     * Returns whether moving the segment to this chunk would keep the extent's spread over failure domains, and would
     * not take it out of the preferred zone while the other segments there are short of a majority (or one of two).
     */
    public boolean keepsSpreadAndZone(final Chunk chunk) {
        return new MoveRules(cluster, request, source).keepsSpread(chunk)
                && (!isZoneShort() || !isInZone(source) || isInZone(chunk));
    }

    /**
     * Returns whether balancing must leave the replica in place. True only if all of these hold: it is the only replica
     * on the node where its volume is attached; its chunk is not degraded; without the replica, that chunk's fill ratio
     * would be below {@code LOCALITY_LOAD_PPM + BALANCE_START_PPM}.
     */
    public boolean isKept() {
        final Settings settings = cluster.settings();
        final Space space = request.space(source);
        final long keptPpm = settings.value(ConfigKey.LOCALITY_LOAD_PPM) + settings.value(ConfigKey.BALANCE_START_PPM);
        return isLocal()
                && !hasLocalSibling()
                && !source.isDegraded()
                && space.allocated() - request.segmentBytes() < Settings.ppm(space.capacity(), keptPpm);
    }

    private boolean isLocal() {
        return source.place().node() == node;
    }

    private boolean hasLocalSibling() {
        return cluster.segmentsIn(request.existing(), Level.NODE, node) > 0;
    }

    private boolean isZoneShort() {
        final int share = request.width() == 2 ? 1 : request.width() / 2 + 1;
        return request.preferredZone() != 0
                && cluster.segmentsIn(request.existing(), Level.ZONE, request.preferredZone()) < share;
    }

    private boolean isInZone(final Chunk chunk) {
        return chunk.place().zone() == request.preferredZone();
    }

    private double fillAfter(final Chunk chunk) {
        return (double) (request.space(chunk).allocated() + request.segmentBytes())
                / request.space(chunk).capacity();
    }
}

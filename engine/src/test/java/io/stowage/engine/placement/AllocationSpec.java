package io.stowage.engine.placement;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Tier;
import io.stowage.engine.state.SpaceClass;
import io.stowage.model.placement.Request;
import io.stowage.model.space.SegmentKind;
import io.stowage.model.space.Settings;
import java.util.List;

/**
 * An immutable allocation item that can be given to both the engine and the reference model. As on the wire, 0 means
 * "not set".
 */
record AllocationSpec(
        Purpose purpose,
        int spaceClass,
        int pool,
        int replicas,
        int data,
        int parity,
        long extents,
        long bytes,
        int preferred,
        int preferredZone,
        boolean partial,
        boolean strict,
        List<Integer> excluded,
        List<Integer> existing) {

    /** The ID of the pool used by a request that names none. */
    static final int DEFAULT_POOL = 1;

    /** Returns a request for new thick replicas in the capacity tier of the default pool, without preferences. */
    static AllocationSpec replicas(final int replicas, final long extents) {
        return new AllocationSpec(
                Purpose.NEW, 0, 0, replicas, 0, 0, extents, 0, 0, 0, false, false, List.of(), List.of());
    }

    /** Returns a copy that requests {@code count} extents and accepts a partial grant. */
    AllocationSpec times(final long count) {
        return new AllocationSpec(
                purpose,
                spaceClass,
                pool,
                replicas,
                data,
                parity,
                count,
                bytes,
                preferred,
                preferredZone,
                true,
                strict,
                excluded,
                existing);
    }

    AllocationSpec coded(final int k, final int m) {
        return new AllocationSpec(
                purpose,
                spaceClass,
                pool,
                0,
                k,
                m,
                extents,
                bytes,
                preferred,
                preferredZone,
                partial,
                strict,
                excluded,
                existing);
    }

    AllocationSpec of(final Purpose newPurpose, final int kind) {
        return new AllocationSpec(
                newPurpose,
                kind,
                pool,
                replicas,
                data,
                parity,
                extents,
                bytes,
                preferred,
                preferredZone,
                partial,
                strict,
                excluded,
                existing);
    }

    AllocationSpec in(final int poolId) {
        return new AllocationSpec(
                purpose,
                spaceClass,
                poolId,
                replicas,
                data,
                parity,
                extents,
                bytes,
                preferred,
                preferredZone,
                partial,
                strict,
                excluded,
                existing);
    }

    AllocationSpec sized(final long segmentBytes) {
        return new AllocationSpec(
                purpose,
                spaceClass,
                pool,
                replicas,
                data,
                parity,
                extents,
                segmentBytes,
                preferred,
                preferredZone,
                partial,
                strict,
                excluded,
                existing);
    }

    AllocationSpec preferring(final int chunk, final int zone) {
        return new AllocationSpec(
                purpose,
                spaceClass,
                pool,
                replicas,
                data,
                parity,
                extents,
                bytes,
                chunk,
                zone,
                partial,
                strict,
                excluded,
                existing);
    }

    AllocationSpec withPartialAndStrict(final boolean isPartial, final boolean isStrict) {
        return new AllocationSpec(
                purpose,
                spaceClass,
                pool,
                replicas,
                data,
                parity,
                extents,
                bytes,
                preferred,
                preferredZone,
                isPartial,
                isStrict,
                excluded,
                existing);
    }

    AllocationSpec withExcludedAndExisting(final List<Integer> excludedChunks, final List<Integer> existingChunks) {
        return new AllocationSpec(
                purpose,
                spaceClass,
                pool,
                replicas,
                data,
                parity,
                extents,
                bytes,
                preferred,
                preferredZone,
                partial,
                strict,
                excludedChunks,
                existingChunks);
    }

    int poolId() {
        return pool == 0 ? DEFAULT_POOL : pool;
    }

    /** Returns the number of requested segments per extent. */
    int segments() {
        return replicas + data + parity;
    }

    /** Returns the extent's width after the grant: existing plus requested segments. */
    int totalSegments() {
        return existing.size() + segments();
    }

    boolean isThin() {
        return SpaceClass.isThin(spaceClass);
    }

    /** Returns a map key that is unique for the request's pool and tier. */
    int poolAndTier() {
        return poolId() * SpaceClass.TIERS + SpaceClass.tier(spaceClass);
    }

    boolean protects() {
        return purpose == Purpose.TEMPORARY;
    }

    long segmentBytes(final Settings settings) {
        final long extent = settings.value(ConfigKey.EXTENT_BYTES);
        if (bytes > 0 || data == 0) {
            return bytes > 0 ? bytes : extent;
        }
        final long block = settings.value(ConfigKey.THIN_BLOCK_BYTES);
        return Math.ceilDiv(Math.ceilDiv(extent, (long) data), block) * block;
    }

    SegmentKind kind() {
        return new SegmentKind(
                Tier.get((short) SpaceClass.tier(spaceClass)),
                isThin() ? Provision.THIN : Provision.THICK,
                Priority.get((short) SpaceClass.priority(spaceClass)));
    }

    /** Returns the reference model's request for one extent. */
    Request model(final Settings settings) {
        return new Request(
                poolId(),
                kind(),
                segments(),
                segmentBytes(settings),
                protects(),
                false,
                strict,
                preferred,
                preferredZone,
                0,
                excluded,
                existing);
    }
}

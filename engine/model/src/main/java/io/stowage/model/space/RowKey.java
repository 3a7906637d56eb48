package io.stowage.model.space;

import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;

/** The key of a row in a space report or reservation: a chunk and a space class. */
public record RowKey(int chunk, Tier tier, Provision provision, Priority priority) {
    /** Hashes the enums by their wire values, so that maps iterate in the same order in every run. */
    @Override
    public int hashCode() {
        return chunk * 8 + tier.value() * 4 + provision.value() * 2 + priority.value();
    }

    public SegmentKind kind() {
        return new SegmentKind(tier, provision, priority);
    }

    /** Returns a copy with a different provisioning type, thick or thin. */
    public RowKey with(final Provision other) {
        return new RowKey(chunk, tier, other, priority);
    }
}

package io.stowage.model.space;

import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;

/** The space class of a segment: its tier, thick or thin provisioning, and priority. */
public record SegmentKind(Tier tier, Provision provision, Priority priority) {
    public boolean isThin() {
        return provision == Provision.THIN;
    }

    /**
     * Returns whether the segment counts against the limit on prioritized data: it is both PRIORITIZED and on the
     * PERFORMANCE tier.
     */
    public boolean hasPrioritizedLimit() {
        return tier == Tier.PERFORMANCE && priority == Priority.PRIORITIZED;
    }
}

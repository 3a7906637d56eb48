package io.stowage.engine.placement;

/** Why a segment is moved, in the order of urgency. Every rebuild comes before all of these. */
public enum MovePurpose {
    /** The plan has asked for it: only towards a chunk that should gain, and that ends no fuller than the source. */
    BALANCE,
    /** The extent manager has reasons of its own: to the chunk that it names, to a better spread, or to one that is hardly fuller. */
    OWN,
    /** Its chunk takes no segments any more: to a chunk that should gain, else wherever a rebuild would go, as far as {@link EvacuationSpread} agrees. */
    EVACUATION
}

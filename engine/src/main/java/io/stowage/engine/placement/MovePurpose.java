package io.stowage.engine.placement;

/** The reason for a move, from least to most urgent. Rebuilds take priority over all of these. */
public enum MovePurpose {
    /**
     * Requested by the balance plan. The destination must be below its target, and end up no fuller than the source.
     */
    BALANCE,
    /**
     * The extent manager's own decision. The destination is its preferred chunk, one with better spread, or one that is
     * at most slightly fuller.
     */
    OWN,
    /**
     * The source is no longer eligible. The destination is a chunk below its target, or else is chosen as for a
     * rebuild, subject to {@link EvacuationSpread}.
     */
    EVACUATION
}

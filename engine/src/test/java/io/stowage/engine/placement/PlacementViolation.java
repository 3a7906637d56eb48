package io.stowage.engine.placement;

/** A violation of the placement rules in an engine's reply. */
record PlacementViolation(Rule rule, String text) {
    /** The kind of violation. */
    enum Rule {
        /** A location breaks a hard rule. */
        HARD,
        /** A chosen chunk is not in the best group according to preference rules 2 to 4. */
        GROUP,
        /** The preferred chunk should have received the first segment. */
        PREFERRED,
        /** No candidate has space for a whole extent, and the emptiest was not chosen. */
        EMPTIEST,
        /** The extent could be spread over more domains. */
        SPREAD,
        /** New data uses the rebuild headroom. */
        HEADROOM,
        /** A feasible request was refused, or the grant does not match the request. */
        REFUSAL,
        /** The result code is wrong. */
        RESULT,
        /** The funnel's counts of chunks after each filter are wrong. */
        FUNNEL,
        /** The new state is not the old state plus the granted segments. */
        STATE
    }

    @Override
    public String toString() {
        return rule + ": " + text;
    }
}

package io.stowage.tools.alloc;

import io.stowage.common.text.Text;

/**
 * Builds the error message for an allocation that did not get all its extents.
 *
 * @param sender the extent manager that the allocation was for.
 * @param fitted the number of extents granted.
 * @param isPartial whether the granted extents are kept.
 * @param release the result of releasing them.
 * @param left the number of extents that remain reserved because the release failed.
 * @param unknown the number of extents in a request that got no reply.
 * @param why the reason for the refusal.
 */
record Shortfall(
        EmOptions.Sender sender,
        int wanted,
        int fitted,
        boolean isPartial,
        ReleaseResult release,
        int left,
        int unknown,
        String why) {
    /**
     * Returns one line without a full stop: what was reserved, why the rest was refused, and how to free any leftover
     * reservations.
     */
    String text() {
        return outcome() + why + leftoverAdvice();
    }

    private String outcome() {
        final String some = Text.count(fitted) + " of " + Text.count(wanted) + " extents ";
        if (isPartial && fitted > 0) {
            return "only " + some + "were reserved, ";
        }
        if (!release.isComplete()) {
            return "the request was only partly reserved (" + some + "fitted and could not be released"
                    + (release.failure().equals(why) ? "" : ": " + release.failure()) + "), ";
        }
        return (unknown == 0 ? "nothing was reserved" : "the request was only partly reserved")
                + (fitted == 0 ? ", " : " (" + some + "fitted and were released), ");
    }

    private String leftoverAdvice() {
        if (left + unknown == 0) {
            return "";
        }
        return "; up to " + Text.count((long) left + unknown, "extent") + " may remain reserved for extent manager "
                + sender.em() + " under space version " + sender.version() + ": check with 'stowage em show "
                + sender.em() + "'; "
                + (sender.em() == EmOptions.EM_DEFAULT
                        ? "'stowage em remove " + sender.em() + "' frees all of it"
                        : "its next report frees them");
    }
}

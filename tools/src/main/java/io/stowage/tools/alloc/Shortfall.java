package io.stowage.tools.alloc;

import io.stowage.common.text.Text;

/**
 * What became of an allocation that did not get all, in words.
 *
 * @param sender    on whose behalf.
 * @param fitted    extents that were granted.
 * @param isPartial whether these are kept.
 * @param givenBack how far they were given back.
 * @param left      extents that stay though they should not.
 * @param unknown   extents of a request that nobody has answered.
 * @param why       the others were refused.
 */
record Shortfall(
        EmOptions.Sender sender,
        int wanted,
        int fitted,
        boolean isPartial,
        GiveBack givenBack,
        int left,
        int unknown,
        String why) {
    /** One line without a full stop: what there is, why not more, and what to do about what may be left. */
    String text() {
        return outcome() + why + stays();
    }

    private String outcome() {
        final String some = Text.count(fitted) + " of " + Text.count(wanted) + " extents ";
        if (isPartial && fitted > 0) {
            return "only " + some + "were reserved, ";
        }
        if (!givenBack.isWhole()) {
            return "the request was only partly reserved (" + some + "fitted and could not be released"
                    + (givenBack.failure().equals(why) ? "" : ": " + givenBack.failure()) + "), ";
        }
        return (unknown == 0 ? "nothing was reserved" : "the request was only partly reserved")
                + (fitted == 0 ? ", " : " (" + some + "fitted and were released), ");
    }

    private String stays() {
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

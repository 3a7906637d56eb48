package io.stowage.tools.released;

/**
 * A difference between the current code and a release that would break programs built on that release.
 *
 * @param what the affected option, method or field, by the name that users know and that {@link Corrections} uses.
 * @param happened how it changed, such as "is gone".
 */
record Breach(String what, String happened) {
    @Override
    public String toString() {
        return what + " " + happened;
    }
}

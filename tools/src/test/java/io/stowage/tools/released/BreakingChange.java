package io.stowage.tools.released;

/**
 * A difference between the current code and a release that would break programs built on that release.
 *
 * @param element the affected option, method or field, by the name that users know and that {@link Corrections} uses.
 * @param description how it changed, such as "is gone".
 */
record BreakingChange(String element, String description) {
    @Override
    public String toString() {
        return element + " " + description;
    }
}

package io.stowage.tools.baseline;

/**
 * A difference between the current code and the baseline that would break stored data.
 *
 * @param element the affected message, field or key.
 * @param description how it changed, such as "is gone".
 */
record BreakingChange(String element, String description) {
    @Override
    public String toString() {
        return element + " " + description;
    }
}

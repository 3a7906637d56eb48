package io.stowage.planner.inventory;

import io.stowage.common.text.ToolException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import tools.jackson.databind.JsonNode;

/**
 * Reads JSON fields whose names differ between versions of a system. Each method takes alternative names and uses the
 * first that is present.
 */
final class Fields {
    private Fields() {}

    /** Returns the text of the first field that is present, or an empty string. */
    static String text(final JsonNode object, final String... names) {
        for (final String name : names) {
            if (object.hasNonNull(name) && object.get(name).isValueNode()) {
                return object.get(name).asString().strip();
            }
        }
        return "";
    }

    /**
     * Returns the first of the named JSON fields that is present, multiplied by {@code unit} and rounded, or
     * {@link Disk#UNKNOWN} if none is. Throws if it is not a number, is negative or is too large.
     */
    static long scaled(final JsonNode object, final long unit, final String... names) {
        final String text = text(object, names);
        if (text.isEmpty()) {
            return Disk.UNKNOWN;
        }
        try {
            final double near = Double.parseDouble(text);
            if (near >= 0 && near * unit <= Inventory.MAX_BYTES) {
                return near * unit < 0.5
                        ? 0
                        : new BigDecimal(text)
                                .multiply(BigDecimal.valueOf(unit))
                                .setScale(0, RoundingMode.HALF_UP)
                                .longValue();
            }
        } catch (final NumberFormatException notANumber) {
            throw notAFigure(object, text, names);
        }
        throw notAFigure(object, text, names);
    }

    private static ToolException notAFigure(final JsonNode object, final String text, final String... names) {
        return new ToolException("'" + text + "' cannot be the " + names[0] + " of "
                + text(object, "name", "hostName", "node_name") + "; save the command's output again, unchanged");
    }
}

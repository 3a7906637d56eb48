package io.stowage.planner.inventory;

import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;

/** Parses an inventory from a string, as {@code plan --of -} does from standard input. */
public final class PastedInventory {
    private PastedInventory() {}

    public static Inventory read(final String text) {
        return read(text, new Hints());
    }

    public static Inventory read(final String text, final Hints hints) {
        return Inventories.read(List.of(Path.of("-")), new StringReader(text), hints);
    }
}

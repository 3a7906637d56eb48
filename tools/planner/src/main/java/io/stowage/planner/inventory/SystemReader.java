package io.stowage.planner.inventory;

import java.util.List;

/** Knows the files of one system. */
interface SystemReader {
    /** As people call the system. */
    String system();

    /** Whether a file is one of this system's, by its content. */
    boolean knows(InventoryFile file);

    /** Joins files that it knows. Fails with a {@code ToolException} that names the cause and what to do. */
    void read(List<InventoryFile> files, Hints hints, Findings findings);
}

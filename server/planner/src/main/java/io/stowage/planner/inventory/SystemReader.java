package io.stowage.planner.inventory;

import java.util.List;

/** Recognises and parses the inventory files of one storage system. */
interface SystemReader {
    /** Returns the system's display name. */
    String system();

    /** Returns whether a file's content is in one of this system's formats. */
    boolean canRead(InventoryFile file);

    /**
     * Parses recognised files and adds their merged disks and notes to {@code builder}. Throws a {@code ToolException}
     * that names the cause and the remedy.
     */
    void read(List<InventoryFile> files, Hints hints, InventoryBuilder builder);
}

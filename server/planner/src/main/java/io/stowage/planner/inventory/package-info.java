/**
 * Reads disk inventories from other storage systems and from spreadsheets.
 * {@link io.stowage.planner.inventory.Inventories} selects the reader for each file. A reader parses one system's
 * fields and units, and passes disks and notes to {@code InventoryBuilder}, which removes duplicates. Text tables are converted
 * to the JSON form of the same command. {@code Estimates} adds the sizes and usage that the files omit. This package
 * runs no engine.
 */
@NullMarked
package io.stowage.planner.inventory;

import org.jspecify.annotations.NullMarked;

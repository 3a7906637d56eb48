/**
 * Reads what other storage systems and spreadsheets say of their disks. {@link io.stowage.planner.inventory.Inventories} finds the reader for each file;
 * a reader knows one system's fields and units, and hands disks and notes to {@code Findings}, which counts each disk once.
 * Text tables are converted to the JSON form of the same command. {@code Estimates} adds the sizes and usage that the files omit. Knows no engine.
 */
@NullMarked
package io.stowage.planner.inventory;

import org.jspecify.annotations.NullMarked;

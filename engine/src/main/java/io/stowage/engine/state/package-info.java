/**
 * The engine's state: the tables of a snapshot, collected in {@code Tables}, and their value types. Tables do not
 * depend on command handlers. {@code PackagesTest} enforces which packages may change each table.
 */
@NullMarked
package io.stowage.engine.state;

import org.jspecify.annotations.NullMarked;

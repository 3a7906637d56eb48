/** Builds the C++ clients, compares them with the Java SDK, and runs them against real servers. */
@NullMarked
package io.stowage.system.cpp;

import org.jspecify.annotations.NullMarked;

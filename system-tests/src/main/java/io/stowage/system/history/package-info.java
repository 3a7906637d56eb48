/** The history of client operations, and its consistency checks. Nothing here depends on a running cluster. */
@NullMarked
package io.stowage.system.history;

import org.jspecify.annotations.NullMarked;

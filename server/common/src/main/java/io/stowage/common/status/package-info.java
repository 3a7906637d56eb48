/** Rows and pages that describe a cluster's state, for the command line, the console and the planner. */
@NullMarked
package io.stowage.common.status;

import org.jspecify.annotations.NullMarked;

/** The replicated log on a member's disk: recovery at startup, copies, the snapshot schedule and retention. */
@NullMarked
package io.stowage.server.cluster.log;

import org.jspecify.annotations.NullMarked;

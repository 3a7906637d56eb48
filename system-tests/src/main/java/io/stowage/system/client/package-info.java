/** The clients that load the cluster and record the history. */
@NullMarked
package io.stowage.system.client;

import org.jspecify.annotations.NullMarked;

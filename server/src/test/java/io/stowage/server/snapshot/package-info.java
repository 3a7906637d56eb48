/** Tests of snapshot creation and scheduling. */
@NullMarked
package io.stowage.server.snapshot;

import org.jspecify.annotations.NullMarked;

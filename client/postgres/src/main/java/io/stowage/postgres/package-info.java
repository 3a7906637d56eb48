/** An extent table with failover to a standby: {@link io.stowage.postgres.PostgresExtentTable}. */
@NullMarked
package io.stowage.postgres;

import org.jspecify.annotations.NullMarked;

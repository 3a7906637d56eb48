/** What the SQLite and PostgreSQL tables share: {@link io.stowage.client.sql.SqlExtentTable}. */
@NullMarked
package io.stowage.client.sql;

import org.jspecify.annotations.NullMarked;

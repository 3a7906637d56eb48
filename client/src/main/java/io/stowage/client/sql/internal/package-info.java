/** The schema and statements that the SQLite and PostgreSQL tables share. */
@NullMarked
package io.stowage.client.sql.internal;

import org.jspecify.annotations.NullMarked;

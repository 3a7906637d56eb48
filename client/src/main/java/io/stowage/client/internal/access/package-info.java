/** What Stowage's own programs need beyond the API. */
@NullMarked
package io.stowage.client.internal.access;

import org.jspecify.annotations.NullMarked;

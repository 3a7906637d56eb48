/** Access from internal packages to the package-private members of the API. */
@NullMarked
package io.stowage.client.internal.bridge;

import org.jspecify.annotations.NullMarked;

/**
 * Compatibility tests against every released version: an interface may be extended, but nothing in it may be removed or
 * renamed. The recorded interfaces are in {@code src/test/resources/released}, with one directory per release. Each
 * release's data directories are kept there too, for the upgrade tests in {@code system-tests}.
 */
@NullMarked
package io.stowage.tools.released;

import org.jspecify.annotations.NullMarked;

/** What the clients observed, and the checks of it. Nothing here depends on a running cluster. */
@NullMarked
package io.stowage.system.history;

import org.jspecify.annotations.NullMarked;

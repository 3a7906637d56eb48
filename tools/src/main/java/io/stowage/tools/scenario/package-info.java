/** {@code stowage scenario}: runs scenario files on an in-process engine or on a running server. */
@NullMarked
package io.stowage.tools.scenario;

import org.jspecify.annotations.NullMarked;

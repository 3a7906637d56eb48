/** The parts of the embedded media driver. */
@NullMarked
package io.stowage.client.internal.driver;

import org.jspecify.annotations.NullMarked;

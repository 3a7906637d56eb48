/** {@code stowage probe}: reports this machine's hardware, and gives tuning advice. */
@NullMarked
package io.stowage.tools.probe;

import org.jspecify.annotations.NullMarked;

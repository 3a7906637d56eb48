/** {@code stowage recover}: shows the progress of rebuilds. */
@NullMarked
package io.stowage.tools.recover;

import org.jspecify.annotations.NullMarked;

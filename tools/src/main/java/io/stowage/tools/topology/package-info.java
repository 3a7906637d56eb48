/** {@code stowage topology}: shows the hierarchy of failure domains. */
@NullMarked
package io.stowage.tools.topology;

import org.jspecify.annotations.NullMarked;

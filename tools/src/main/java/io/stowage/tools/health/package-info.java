/** {@code stowage health}: lists the cluster's problems and their remedies. */
@NullMarked
package io.stowage.tools.health;

import org.jspecify.annotations.NullMarked;

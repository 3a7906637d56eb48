/** Tests of the {@code stowage cluster} commands. */
@NullMarked
package io.stowage.tools.cluster;

import org.jspecify.annotations.NullMarked;

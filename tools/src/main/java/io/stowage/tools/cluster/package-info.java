/** {@code stowage cluster}: the members on this machine, their files and processes, backup and restore. */
@NullMarked
package io.stowage.tools.cluster;

import org.jspecify.annotations.NullMarked;

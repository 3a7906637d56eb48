/** {@code stowage status}: a summary of the cluster's health and space. */
@NullMarked
package io.stowage.tools.status;

import org.jspecify.annotations.NullMarked;

/** The transport to the test kit's server. */
@NullMarked
package io.stowage.client.internal.inprocess;

import org.jspecify.annotations.NullMarked;

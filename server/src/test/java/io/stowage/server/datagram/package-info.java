/** Tests of the datagram listener. */
@NullMarked
package io.stowage.server.datagram;

import org.jspecify.annotations.NullMarked;

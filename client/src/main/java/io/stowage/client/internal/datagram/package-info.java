/** The transport over UDP datagrams, for chunks. */
@NullMarked
package io.stowage.client.internal.datagram;

import org.jspecify.annotations.NullMarked;

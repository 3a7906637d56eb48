/**
 * The standalone server. Its single loop, {@code ServerAgent}, writes the received commands to the journal as one
 * batch, applies them to the engine, and replies. {@code StandaloneServer} launches it, and {@code ServerAssembly}
 * creates its parts.
 */
@NullMarked
package io.stowage.server.standalone;

import org.jspecify.annotations.NullMarked;

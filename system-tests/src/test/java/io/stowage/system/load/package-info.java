/** Clients that load a server during a test, and check that it keeps what it acknowledged. */
@NullMarked
package io.stowage.system.load;

import org.jspecify.annotations.NullMarked;

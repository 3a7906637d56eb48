/** Measures a server's resource use with thousands of chunk daemons, and their reconnect time after a crash. */
@NullMarked
package io.stowage.bench.daemons;

import org.jspecify.annotations.NullMarked;

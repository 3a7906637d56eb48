/** Tests of the standalone server, with a real media driver, journal and engine, and a raw Aeron client. */
@NullMarked
package io.stowage.server;

import org.jspecify.annotations.NullMarked;

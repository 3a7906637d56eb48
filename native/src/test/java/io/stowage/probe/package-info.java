/**
 * Tests of the probes against independent tools on the same machine. A test is skipped, with the reason, if the machine
 * lacks something it needs.
 */
@NullMarked
package io.stowage.probe;

import org.jspecify.annotations.NullMarked;

/**
 * {@code stowage demo}: runs a simulated workload with real clients against an embedded server, and checks the server's
 * accounting.
 */
@NullMarked
package io.stowage.tools.demo;

import org.jspecify.annotations.NullMarked;

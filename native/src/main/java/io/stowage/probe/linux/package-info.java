/**
 * Linux system calls through the Foreign Function and Memory API, with one class for each family of calls and one
 * {@code XLayout} class for each struct. A failed call throws {@link java.io.IOException} with the reason. This package
 * is independent of the probes and intended only for them. Other modules should use {@code io.stowage.probe}, except
 * to classify errors with {@link io.stowage.probe.linux.ErrorNumbers}.
 */
@NullMarked
package io.stowage.probe.linux;

import org.jspecify.annotations.NullMarked;

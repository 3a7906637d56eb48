/** Tests of the Linux system call bindings and struct layouts. */
@NullMarked
package io.stowage.probe.linux;

import org.jspecify.annotations.NullMarked;

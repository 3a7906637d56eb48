/** Background tasks, ordered shutdown, and the detection and reporting of faults that end the process. */
@NullMarked
package io.stowage.server.lifecycle;

import org.jspecify.annotations.NullMarked;

/** Real agents on loop devices that fail. */
@NullMarked
package io.stowage.system.disks;

import org.jspecify.annotations.NullMarked;

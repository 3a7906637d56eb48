/** Three machines with their disks, network, name server and supervisors. */
@NullMarked
package io.stowage.system.machine;

import org.jspecify.annotations.NullMarked;

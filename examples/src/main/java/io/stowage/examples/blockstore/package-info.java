/**
 * The smallest block store: volumes over NBD, in extents of three replicas. {@code examples/blockstore} starts it.
 *
 * <pre>
 *  fio, qemu --NBD--&gt; NbdServer --&gt; Volumes --&gt; Daemons --HTTP--&gt; StorageDaemon --&gt; SegmentFiles
 *                                   |      |                            |
 *                                 Table   ExtentKeeper --&gt; Stowage &lt;-- ChunkClient
 * </pre>
 *
 * {@link io.stowage.examples.blockstore.VolumeService} runs the left side, each {@link io.stowage.examples.blockstore.StorageDaemon} one disk. Begin with
 * {@code Volumes}. No class here repairs or cleans up: the keeper does. Its ports ask for no password, so they listen on loopback only.
 */
@NullMarked
package io.stowage.examples.blockstore;

import org.jspecify.annotations.NullMarked;

/**
 * The smallest block store: volumes over NBD, in extents of three replicas. {@code examples/blockstore} starts it.
 *
 * <pre>
 *  fio, qemu --NBD--&gt; NbdServer --&gt; Volumes --&gt; Segments --&gt; Daemons --HTTP--&gt; StorageDaemon --&gt; SegmentFiles
 *                                   |      |                                         |
 *                                 Table   ExtentKeeper --------&gt; Stowage &lt;------ ChunkClient
 * </pre>
 *
 * {@link io.stowage.examples.blockstore.VolumeService} runs the left side, each {@link io.stowage.examples.blockstore.StorageDaemon} one disk. Begin with
 * {@code Volumes}. No class here repairs or cleans up: the keeper does. Its ports ask for no password, so they listen on loopback only.
 *
 * <p>Tiered volumes add three classes, which you can skip at first: {@code Tiering}, {@code Shards} and {@code ErasureCode}.
 */
@NullMarked
package io.stowage.examples.blockstore;

import org.jspecify.annotations.NullMarked;

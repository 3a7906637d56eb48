/**
 * A minimal block store that serves volumes over NBD, in extents of three replicas. {@code examples/blockstore} starts
 * it.
 *
 * <pre>
 *  fio, qemu --NBD--&gt; NbdServer --&gt; Volumes --&gt; Replicas --&gt; Daemons --HTTP--&gt; StorageDaemon --&gt; SegmentServer --&gt; FileStorage
 *                                   |      |                                         |
 *                        SqlExtentTable   ExtentKeeper --------&gt; Stowage &lt;------ ChunkClient
 * </pre>
 *
 * {@link io.stowage.examples.blockstore.VolumeService} runs the left side, and each
 * {@link io.stowage.examples.blockstore.StorageDaemon} serves one disk. Start reading at {@code Volumes}. The keeper
 * reads and writes the replicas, and does all repair and cleanup. {@code Waiter} lets a request wait for it without
 * holding up the others. The store's ports have no authentication, so the script binds them to loopback only.
 *
 * <p>You can skip the rest at first. Tiered volumes add the classes with {@code Shard} in their names, {@code Copier},
 * {@code ErasureCode} and {@code SegmentVersion}. Recovery of a lost table adds {@code MetadataMirror} and
 * {@code TableTool}. The disks of earlier releases add {@code Migration}, {@code MigratingStorage} and {@code OldSegments}.
 */
@NullMarked
package io.stowage.examples.blockstore;

import org.jspecify.annotations.NullMarked;

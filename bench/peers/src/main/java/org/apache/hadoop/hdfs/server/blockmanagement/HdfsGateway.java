package org.apache.hadoop.hdfs.server.blockmanagement;

import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.StorageType;
import org.apache.hadoop.hdfs.protocol.BlockType;
import org.apache.hadoop.hdfs.server.protocol.DatanodeStorage;
import org.apache.hadoop.hdfs.server.protocol.StorageReport;
import org.apache.hadoop.net.NetworkTopology;
import org.jspecify.annotations.NullMarked;

/**
 * Exposes the package-private NameNode operations that the benchmark needs to register DataNodes and run a placement
 * policy.
 */
@NullMarked
public final class HdfsGateway {
    private final Host2NodesMap nodesOfHost = new Host2NodesMap();
    private final NetworkTopology topology;
    private final BlockPlacementPolicy policy;

    /** Creates the policy that the configuration names. */
    public HdfsGateway(
            final Configuration configuration, final FSClusterStats statistics, final NetworkTopology topology) {
        this.topology = topology;
        policy = new BlockPlacementPolicies(configuration, statistics, topology, nodesOfHost)
                .getPolicy(BlockType.CONTIGUOUS);
    }

    /** Returns the policy for replicated blocks. */
    public BlockPlacementPolicy policy() {
        return policy;
    }

    /** Registers a data node. */
    public void register(final DatanodeDescriptor node, final DatanodeStorage storage) {
        topology.add(node);
        nodesOfHost.add(node);
        node.updateStorage(storage);
        node.setAlive(true);
    }

    /** Applies a DataNode's heartbeat. */
    public void heartbeat(final DatanodeDescriptor node, final StorageReport report, final int xceiverCount) {
        node.updateHeartbeat(new StorageReport[] {report}, 0, 0, xceiverCount, 0, null);
    }

    /** Marks one scheduled block as received. */
    public void received(final DatanodeDescriptor node) {
        node.decrementBlocksScheduled(StorageType.DISK);
    }
}

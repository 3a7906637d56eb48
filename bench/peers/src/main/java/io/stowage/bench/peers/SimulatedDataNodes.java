package io.stowage.bench.peers;

import java.io.IOException;
import java.util.UUID;
import org.apache.hadoop.hdfs.DFSConfigKeys;
import org.apache.hadoop.hdfs.protocol.DatanodeID;
import org.apache.hadoop.hdfs.security.token.block.ExportedBlockKeys;
import org.apache.hadoop.hdfs.server.common.HdfsServerConstants.NodeType;
import org.apache.hadoop.hdfs.server.common.StorageInfo;
import org.apache.hadoop.hdfs.server.datanode.DataNodeLayoutVersion;
import org.apache.hadoop.hdfs.server.protocol.DatanodeProtocol;
import org.apache.hadoop.hdfs.server.protocol.DatanodeRegistration;
import org.apache.hadoop.hdfs.server.protocol.DatanodeStorage;
import org.apache.hadoop.hdfs.server.protocol.NamespaceInfo;
import org.apache.hadoop.hdfs.server.protocol.SlowDiskReports;
import org.apache.hadoop.hdfs.server.protocol.SlowPeerReports;
import org.apache.hadoop.hdfs.server.protocol.StorageReport;

/**
 * Registers a simulated DataNode with one half-full volume for each chunk. One heartbeat is enough, because the
 * NameNode never calls a DataNode.
 */
final class SimulatedDataNodes {
    private SimulatedDataNodes() {}

    static void register(final Cluster cluster, final DatanodeProtocol nameNode) throws IOException {
        final NamespaceInfo namespace = nameNode.versionRequest();
        final StorageInfo version = new StorageInfo(
                DataNodeLayoutVersion.getCurrentLayoutVersion(),
                namespace.getNamespaceID(),
                namespace.getClusterID(),
                namespace.getCTime(),
                NodeType.DATA_NODE);
        for (int i = 0; i < cluster.chunkCount(); i++) {
            final DatanodeID id = id(i, cluster.place(i));
            final DatanodeRegistration node = nameNode.registerDatanode(
                    new DatanodeRegistration(id, version, new ExportedBlockKeys(), namespace.getSoftwareVersion()));
            final long capacityBytes = cluster.chunk(i).capacityBytes();
            final long halfBytes = capacityBytes / 2;
            final StorageReport[] volumes = {
                new StorageReport(
                        new DatanodeStorage("DS-" + id.getDatanodeUuid()),
                        false,
                        capacityBytes,
                        halfBytes,
                        halfBytes,
                        halfBytes,
                        0)
            };
            nameNode.sendHeartbeat(
                    node,
                    volumes,
                    0,
                    0,
                    0,
                    0,
                    0,
                    null,
                    false,
                    SlowPeerReports.EMPTY_REPORT,
                    SlowDiskReports.EMPTY_REPORT);
        }
    }

    private static DatanodeID id(final int index, final Place place) {
        final String address = SimulatedHosts.address(index, place);
        return new DatanodeID(
                address,
                address,
                new UUID(0, index).toString(),
                DFSConfigKeys.DFS_DATANODE_DEFAULT_PORT,
                DFSConfigKeys.DFS_DATANODE_HTTP_DEFAULT_PORT,
                DFSConfigKeys.DFS_DATANODE_HTTPS_DEFAULT_PORT,
                DFSConfigKeys.DFS_DATANODE_IPC_DEFAULT_PORT);
    }
}

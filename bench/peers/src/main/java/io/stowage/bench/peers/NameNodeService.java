package io.stowage.bench.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.DFSConfigKeys;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.hdfs.server.namenode.NameNode;
import org.apache.hadoop.net.DNSToSwitchMapping;

/**
 * An in-process HDFS NameNode on a newly formatted directory. As by default, a separate thread syncs the edit log
 * before each reply.
 */
final class NameNodeService implements Service {
    private static final String LOOPBACK = "127.0.0.1:0";
    private static final String DIRECTORY = "/turn";

    private final NameNode nameNode;
    private int clients;

    NameNodeService(final Cluster cluster, final Path directory) throws IOException {
        final Configuration configuration = configuration(directory);
        NameNode.format(configuration);
        nameNode = new NameNode(configuration);
        SimulatedDataNodes.register(cluster, nameNode.getRpcServer());
        SimulatedHosts.requireRacks(
                cluster,
                nameNode.getNamesystem()
                        .getBlockManager()
                        .getDatanodeManager()
                        .getNetworkTopology()
                        .getNumOfRacks());
    }

    private static Configuration configuration(final Path directory) {
        final Configuration configuration = new HdfsConfiguration();
        configuration.set(DFSConfigKeys.FS_DEFAULT_NAME_KEY, "hdfs://" + LOOPBACK);
        configuration.set(DFSConfigKeys.DFS_NAMENODE_HTTP_ADDRESS_KEY, LOOPBACK);
        configuration.set(
                DFSConfigKeys.DFS_NAMENODE_NAME_DIR_KEY, directory.toUri().toString());
        configuration.setClass(
                DFSConfigKeys.NET_TOPOLOGY_NODE_SWITCH_MAPPING_IMPL_KEY,
                SimulatedHosts.class,
                DNSToSwitchMapping.class);
        // The DataNodes send only one heartbeat. This interval keeps them from becoming stale or dead for ten hours.
        configuration.setTimeDuration(DFSConfigKeys.DFS_HEARTBEAT_INTERVAL_KEY, 4, TimeUnit.HOURS);
        // Skip work that Stowage does not do either: allow further blocks before DataNodes have reported the earlier
        // ones.
        configuration.setInt(DFSConfigKeys.DFS_NAMENODE_FILE_CLOSE_NUM_COMMITTED_ALLOWED_KEY, 1 << 30);
        configuration.setBoolean(DFSConfigKeys.DFS_NAMENODE_REDUNDANCY_CONSIDERLOAD_KEY, false);
        configuration.setBoolean(DFSConfigKeys.DFS_PERMISSIONS_ENABLED_KEY, false);
        return configuration;
    }

    @Override
    public Client client() throws IOException {
        return new NameNodeClient(nameNode.getRpcServer(), DIRECTORY, "client" + clients++);
    }

    @Override
    public void clear() throws IOException {
        nameNode.getRpcServer().delete(DIRECTORY, true);
        // Blocks are deleted in the background. Wait, so that this does not slow the next system's measurement.
        while (blocks() > 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    /** Returns the number of blocks in the namespace. */
    long blocks() {
        return nameNode.getNamesystem().getBlocksTotal();
    }

    @Override
    public long records() {
        return nameNode.getFSImage().getEditLog().getLastWrittenTxId();
    }

    @Override
    public long syncs() {
        return nameNode.getNamesystem().getTotalSyncCount();
    }

    @Override
    public void close() {
        nameNode.stop();
    }
}

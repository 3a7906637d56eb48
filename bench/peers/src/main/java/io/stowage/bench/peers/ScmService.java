package io.stowage.bench.peers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.hadoop.hdds.HddsConfigKeys;
import org.apache.hadoop.hdds.client.RatisReplicationConfig;
import org.apache.hadoop.hdds.client.ReplicationConfig;
import org.apache.hadoop.hdds.conf.OzoneConfiguration;
import org.apache.hadoop.hdds.protocol.DatanodeDetails;
import org.apache.hadoop.hdds.protocol.proto.HddsProtos.ReplicationFactor;
import org.apache.hadoop.hdds.protocol.proto.StorageContainerDatanodeProtocolProtos.PipelineReportsProto;
import org.apache.hadoop.hdds.scm.ScmConfigKeys;
import org.apache.hadoop.hdds.scm.container.common.helpers.AllocatedBlock;
import org.apache.hadoop.hdds.scm.container.common.helpers.ExcludeList;
import org.apache.hadoop.hdds.scm.pipeline.Pipeline;
import org.apache.hadoop.hdds.scm.pipeline.PipelineManager;
import org.apache.hadoop.hdds.scm.server.StorageContainerManager;
import org.apache.hadoop.hdfs.DFSConfigKeys;
import org.apache.hadoop.net.DNSToSwitchMapping;
import org.apache.hadoop.security.authentication.client.AuthenticationException;
import org.apache.ratis.server.metrics.RaftLogMetricsBase;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * An in-process Ozone Storage Container Manager, as the only member of its Ratis group. It does less work per block
 * than the other systems: it picks a prebuilt pipeline instead of nodes, and logs only every thousandth id. Blocks are
 * recorded by the Ozone Manager, which does not run here.
 */
final class ScmService implements Service {
    private static final ReplicationConfig THREE = RatisReplicationConfig.getInstance(ReplicationFactor.THREE);
    private static final String LOOPBACK = "127.0.0.1";
    private static final String OWNER = "bench";
    private static final int RACK_LEVEL = 2;
    private static final long POLL_MS = 10;

    private final StorageContainerManager manager;

    ScmService(final Cluster cluster, final Path directory) throws IOException, InterruptedException {
        if (!NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .allMatch(InetAddress::isLoopbackAddress)) {
            throw new PeerException(
                    "Ozone listens on all addresses, so it runs only in a network of its own; allow 'unshare -rn ip link'");
        }
        final OzoneConfiguration configuration = configuration(directory);
        if (!StorageContainerManager.scmInit(configuration, null)) {
            throw new PeerException("Ozone could not format " + directory);
        }
        try {
            manager = StorageContainerManager.createSCM(configuration);
        } catch (final AuthenticationException e) {
            throw new PeerException("Ozone could not log in: " + e.getMessage(), e);
        }
        // Start only the replicated log. The other servers would have no clients.
        manager.getScmHAManager().getRatisServer().start();
        while (!manager.getScmContext().isLeaderReady()) {
            Thread.sleep(POLL_MS);
        }
        register(cluster);
        SimulatedHosts.requireRacks(cluster, manager.getClusterMap().getNumOfNodes(RACK_LEVEL));
        manager.exitSafeMode();
        openPipelines(cluster.chunkCount() / REPLICAS);
    }

    private static OzoneConfiguration configuration(final Path directory) throws IOException {
        final OzoneConfiguration configuration = new OzoneConfiguration();
        configuration.set(HddsConfigKeys.OZONE_METADATA_DIRS, directory.toString());
        for (final String listener : List.of("client", "block.client", "datanode")) {
            configuration.set("ozone.scm." + listener + ".address", LOOPBACK + ":0");
            configuration.set("ozone.scm." + listener + ".bind.host", LOOPBACK);
        }
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            configuration.setInt(ScmConfigKeys.OZONE_SCM_RATIS_PORT_KEY, free.getLocalPort());
        }
        configuration.setClass(
                DFSConfigKeys.NET_TOPOLOGY_NODE_SWITCH_MAPPING_IMPL_KEY,
                SimulatedHosts.class,
                DNSToSwitchMapping.class);
        // The data nodes send no heartbeats.
        configuration.set(ScmConfigKeys.OZONE_SCM_STALENODE_INTERVAL, "4h");
        configuration.set(ScmConfigKeys.OZONE_SCM_DEADNODE_INTERVAL, "8h");
        configuration.setBoolean(HddsConfigKeys.HDDS_SCM_SAFEMODE_ENABLED, false);
        // Use the fewest pipelines and containers that cover all nodes, because the SCM scans them for each block.
        configuration.setBoolean(ScmConfigKeys.OZONE_SCM_PIPELINE_AUTO_CREATE_FACTOR_ONE, false);
        configuration.setInt(ScmConfigKeys.OZONE_DATANODE_PIPELINE_LIMIT, 1);
        configuration.setInt(ScmConfigKeys.OZONE_SCM_PIPELINE_OWNER_CONTAINER_COUNT, 1);
        return configuration;
    }

    private void register(final Cluster cluster) {
        for (int i = 0; i < cluster.chunkCount(); i++) {
            final String address = SimulatedHosts.address(i, cluster.place(i));
            final DatanodeDetails node = DatanodeDetails.newBuilder()
                    .setUuid(new UUID(0, i))
                    .setHostName(address)
                    .setIpAddress(address)
                    .build();
            final long capacityBytes = cluster.chunk(i).capacityBytes();
            manager.getScmNodeManager()
                    .register(
                            node,
                            OzonePeer.nodeReport(node, capacityBytes, capacityBytes / 2),
                            PipelineReportsProto.getDefaultInstance());
        }
    }

    /**
     * Waits for the SCM to build its pipelines, then opens them and creates their containers, so that this work is not
     * measured.
     */
    private void openPipelines(final int count) throws IOException, InterruptedException {
        final PipelineManager pipelines = manager.getPipelineManager();
        while (pipelines.getPipelines().size() < count) {
            Thread.sleep(POLL_MS);
        }
        for (final Pipeline pipeline : pipelines.getPipelines()) {
            pipelines.openPipeline(pipeline.getId());
            manager.getContainerManager()
                    .getMatchingContainer(BLOCK_BYTES, OWNER, pipelines.getPipeline(pipeline.getId()));
        }
    }

    @Override
    public Client client() {
        final ExcludeList nothing = new ExcludeList();
        return blocks -> {
            final List<AllocatedBlock> placed =
                    manager.getBlockProtocolServer().allocateBlock(BLOCK_BYTES, blocks, THREE, OWNER, nothing, null);
            if (placed.size() != blocks) {
                throw new PeerException("Ozone gave " + placed.size() + " of " + blocks + " blocks");
            }
            placed.forEach(block -> Service.requireDistinct(block.getPipeline().getNodes()));
        };
    }

    @Override
    public void clear() {
        // The SCM stores nothing per block.
    }

    @Override
    public long records() {
        return log().getNextIndex();
    }

    @Override
    public long syncs() {
        return ((RaftLogMetricsBase) log().getRaftLogMetrics())
                .getRegistry()
                .counter(SegmentedRaftLogMetrics.RAFT_LOG_FLUSH_COUNT)
                .getCount();
    }

    private RaftLog log() {
        return manager.getScmHAManager().getRatisServer().getDivision().getRaftLog();
    }

    @Override
    public void close() {
        manager.stop();
    }
}

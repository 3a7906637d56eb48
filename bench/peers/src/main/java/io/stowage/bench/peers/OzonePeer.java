package io.stowage.bench.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.hadoop.hdds.conf.OzoneConfiguration;
import org.apache.hadoop.hdds.protocol.DatanodeDetails;
import org.apache.hadoop.hdds.protocol.DatanodeID;
import org.apache.hadoop.hdds.protocol.proto.HddsProtos.NodeType;
import org.apache.hadoop.hdds.protocol.proto.HddsProtos.StorageTypeProto;
import org.apache.hadoop.hdds.protocol.proto.StorageContainerDatanodeProtocolProtos.MetadataStorageReportProto;
import org.apache.hadoop.hdds.protocol.proto.StorageContainerDatanodeProtocolProtos.NodeReportProto;
import org.apache.hadoop.hdds.protocol.proto.StorageContainerDatanodeProtocolProtos.PipelineReportsProto;
import org.apache.hadoop.hdds.protocol.proto.StorageContainerDatanodeProtocolProtos.StorageReportProto;
import org.apache.hadoop.hdds.scm.SCMCommonPlacementPolicy;
import org.apache.hadoop.hdds.scm.ScmConfigKeys;
import org.apache.hadoop.hdds.scm.container.placement.algorithms.SCMContainerPlacementCapacity;
import org.apache.hadoop.hdds.scm.container.placement.algorithms.SCMContainerPlacementMetrics;
import org.apache.hadoop.hdds.scm.container.placement.algorithms.SCMContainerPlacementRackAware;
import org.apache.hadoop.hdds.scm.container.placement.algorithms.SCMContainerPlacementRackScatter;
import org.apache.hadoop.hdds.scm.exceptions.SCMException;
import org.apache.hadoop.hdds.scm.ha.SCMContext;
import org.apache.hadoop.hdds.scm.net.NetConstants;
import org.apache.hadoop.hdds.scm.net.NetworkTopology;
import org.apache.hadoop.hdds.scm.net.NetworkTopologyImpl;
import org.apache.hadoop.hdds.scm.node.NodeManager;
import org.apache.hadoop.hdds.scm.node.SCMNodeManager;
import org.apache.hadoop.hdds.scm.server.SCMStorageConfig;
import org.apache.hadoop.hdds.server.events.Event;
import org.apache.hadoop.hdds.server.events.EventPublisher;
import org.apache.hadoop.hdds.upgrade.HDDSLayoutVersionManager;

/**
 * Runs the placement policies of Ozone's Storage Container Manager (SCM) on its own node manager and topology, with one
 * node and one volume per chunk.
 *
 * <p>The configuration is {@code ozone-default.xml}, except that nodes become stale or dead only after hours, because
 * they send no heartbeats. As in the SCM, {@code fallback} is on, so a policy relaxes its rules before it fails.
 * Locations are {@code /rack}, the only level of the default schema. Rack names are unique and of equal length, because
 * the topology treats an excluded {@code /rack10} as part of {@code /rack1}. A decision requests the size of a segment
 * instead of a container, and no metadata space. Volumes have no reserved space.
 *
 * <p>Ozone 2.2.1 ignores pending writes, so a node's usage changes only with its reports.
 */
final class OzonePeer implements Peer {
    /** The Ozone placement policies. */
    enum Policy {
        /** The default policy. */
        RACK_AWARE,
        /** The policy for erasure coding. */
        RACK_SCATTER,
        /** Picks the emptier of two nodes with enough free space. */
        CAPACITY;

        SCMCommonPlacementPolicy create(
                final NodeManager nodes,
                final OzoneConfiguration configuration,
                final NetworkTopology topology,
                final SCMContainerPlacementMetrics metrics) {
            return switch (this) {
                case RACK_AWARE -> new SCMContainerPlacementRackAware(nodes, configuration, topology, true, metrics);
                case RACK_SCATTER ->
                    new SCMContainerPlacementRackScatter(nodes, configuration, topology, true, metrics);
                case CAPACITY -> new SCMContainerPlacementCapacity(nodes, configuration, topology, true, metrics);
            };
        }
    }

    private final List<DatanodeDetails> nodes = new ArrayList<>();
    private final List<Long> capacities = new ArrayList<>();
    private final Map<DatanodeID, Integer> indexOfNode = new HashMap<>();
    private final Map<String, String> locationOfAddress = new HashMap<>();
    private final SCMNodeManager nodeManager;
    private final SCMCommonPlacementPolicy policy;
    private List<DatanodeDetails> targets = List.of();

    OzonePeer(final Policy policy) {
        final OzoneConfiguration configuration = new OzoneConfiguration();
        configuration.set(ScmConfigKeys.OZONE_SCM_STALENODE_INTERVAL, "4h");
        configuration.set(ScmConfigKeys.OZONE_SCM_DEADNODE_INTERVAL, "8h");
        final NetworkTopology topology = new NetworkTopologyImpl(configuration);
        try {
            final Path directory = Files.createTempDirectory("stowage-peer");
            final SCMStorageConfig storage = new SCMStorageConfig(NodeType.SCM, directory.toFile(), "scm");
            Files.delete(directory);
            nodeManager = new SCMNodeManager(
                    configuration,
                    storage,
                    new NoEvents(),
                    topology,
                    SCMContext.emptyContext(),
                    new HDDSLayoutVersionManager(HDDSLayoutVersionManager.maxLayoutVersion()),
                    address -> locationOfAddress.getOrDefault(address, NetConstants.DEFAULT_RACK));
        } catch (final IOException e) {
            throw new PeerException("cannot start Ozone's node manager: " + e.getMessage(), e);
        }
        this.policy = policy.create(nodeManager, configuration, topology, SCMContainerPlacementMetrics.create());
    }

    @Override
    public void add(final Place place, final long capacityBytes, final long usedBytes) {
        final int index = nodes.size();
        final String address = "10." + (index >> 16) + '.' + (index >> 8 & 0xff) + '.' + (index & 0xff);
        locationOfAddress.put(address, '/' + place.rackName());
        final DatanodeDetails node = DatanodeDetails.newBuilder()
                .setUuid(new UUID(0, index))
                .setHostName("node" + index)
                .setIpAddress(address)
                .build();
        nodes.add(node);
        capacities.add(capacityBytes);
        indexOfNode.put(node.getID(), index);
        nodeManager.register(node, nodeReport(index, usedBytes), PipelineReportsProto.getDefaultInstance());
    }

    @Override
    public void report(final int chunk, final long usedBytes) {
        nodeManager.processNodeReport(nodes.get(chunk), nodeReport(chunk, usedBytes));
    }

    private NodeReportProto nodeReport(final int chunk, final long usedBytes) {
        return nodeReport(nodes.get(chunk), capacities.get(chunk), usedBytes);
    }

    /** Returns the report of a node with one volume. */
    static NodeReportProto nodeReport(final DatanodeDetails node, final long capacityBytes, final long usedBytes) {
        final long usedInside = Math.min(usedBytes, capacityBytes);
        final String id = node.getID().toString();
        return NodeReportProto.newBuilder()
                .addStorageReport(StorageReportProto.newBuilder()
                        .setStorageUuid(id)
                        .setStorageLocation("/data")
                        .setStorageType(StorageTypeProto.DISK)
                        .setCapacity(capacityBytes)
                        .setScmUsed(usedInside)
                        .setRemaining(capacityBytes - usedInside)
                        .setFailed(false))
                .addMetadataStorageReport(MetadataStorageReportProto.newBuilder()
                        .setStorageLocation("/metadata")
                        .setStorageType(StorageTypeProto.DISK)
                        .setCapacity(capacityBytes)
                        .setScmUsed(0)
                        .setRemaining(capacityBytes)
                        .setFailed(false))
                .build();
    }

    @Override
    @SuppressWarnings("NullAway") // Ozone takes null for no favoured nodes
    public int choose(final int replicas, final long segmentBytes) {
        try {
            targets = policy.chooseDatanodes(new ArrayList<>(), new ArrayList<>(), null, replicas, 0, segmentBytes);
        } catch (final SCMException e) {
            targets = List.of();
        }
        return targets.size();
    }

    @Override
    public int chosen(final int replica) {
        final Integer index = indexOfNode.get(targets.get(replica).getID());
        if (index == null) {
            throw new IllegalStateException("Ozone chose a node that was never added");
        }
        return index;
    }

    @Override
    public void close() {
        try {
            nodeManager.close();
        } catch (final IOException e) {
            throw new PeerException("cannot stop Ozone's node manager: " + e.getMessage(), e);
        }
    }

    /** Discards events, because this benchmark builds no pipelines. */
    private static final class NoEvents implements EventPublisher {
        NoEvents() {}

        @Override
        public <P, E extends Event<P>> void fireEvent(final E event, final P payload) {
            // Only registration events arrive, and they need no action.
        }
    }
}

package io.stowage.server.cluster.members;

import io.aeron.AeronCounters;
import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.cluster.service.ClusteredServiceContainer;
import java.nio.MappedByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.CountersReader;

/**
 * Reads the election state of a local member from its consensus module's counter. It uses a separate memory mapping,
 * because an Aeron client's mapping is removed when the member stops, and reading it then would crash the process. Not
 * thread-safe.
 */
public final class ElectionCounter implements AutoCloseable {
    private final MappedByteBuffer mapping;
    private final CountersReader counters;

    public ElectionCounter(final String aeronDirectory) {
        mapping = map(aeronDirectory);
        counters = countersOf(mapping);
    }

    public static MappedByteBuffer map(final String aeronDirectory) {
        return IoUtil.mapExistingFile(CommonContext.newCncFile(aeronDirectory), CncFileDescriptor.CNC_FILE);
    }

    public static CountersReader countersOf(final MappedByteBuffer mapping) {
        final DirectBuffer description = CncFileDescriptor.createMetaDataBuffer(mapping);
        return new CountersReader(
                CncFileDescriptor.createCountersMetaDataBuffer(mapping, description),
                CncFileDescriptor.createCountersValuesBuffer(mapping, description));
    }

    /** Returns whether an election is in progress; false if there is no consensus module. */
    boolean isElecting() {
        final int counter = ClusterCounters.find(
                counters,
                AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID,
                ClusteredServiceContainer.Configuration.CLUSTER_ID_DEFAULT);
        return counter != CountersReader.NULL_COUNTER_ID
                && counters.getCounterValue(counter) != ElectionState.CLOSED.code();
    }

    /** Returns whether the media driver has the counters of a consensus module, which may have closed. */
    public boolean hasModule() {
        return ClusterCounters.find(
                        counters,
                        AeronCounters.CLUSTER_CONSENSUS_MODULE_STATE_TYPE_ID,
                        ClusteredServiceContainer.Configuration.CLUSTER_ID_DEFAULT)
                != CountersReader.NULL_COUNTER_ID;
    }

    @Override
    public void close() {
        IoUtil.unmap(mapping);
    }
}

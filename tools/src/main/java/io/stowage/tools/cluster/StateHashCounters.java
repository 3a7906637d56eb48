package io.stowage.tools.cluster;

import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.stowage.server.admin.ServerCounter;
import io.stowage.tools.settings.MemberFiles;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.CountersReader;

/**
 * A local member's counters for the comparison of state hashes.
 *
 * @param votes the number of members' hashes that it compared with its own.
 * @param agreed the number of log positions at which its state matched a majority.
 */
record StateHashCounters(long votes, long agreed) {
    /** Reads the counters of the members running in the given directories, keyed by member ID. */
    static Map<Integer, StateHashCounters> ofMembersIn(final List<Path> directories) {
        final Map<Integer, StateHashCounters> found = new HashMap<>();
        for (final Path directory : directories) {
            if (MembersView.isRunning(directory)) {
                MemberFiles.configuredMember(directory).ifPresent(member -> found.put(member, read(directory)));
            }
        }
        return found;
    }

    private static StateHashCounters read(final Path directory) {
        final File file = CommonContext.newCncFile(MemberFiles.aeronDirectory(directory));
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file, CncFileDescriptor.CNC_FILE);
        try {
            final DirectBuffer metaData = CncFileDescriptor.createMetaDataBuffer(mapped);
            final CountersReader counters = new CountersReader(
                    CncFileDescriptor.createCountersMetaDataBuffer(mapped, metaData),
                    CncFileDescriptor.createCountersValuesBuffer(mapped, metaData));
            return new StateHashCounters(
                    value(counters, ServerCounter.STATE_HASH_VOTES),
                    value(counters, ServerCounter.STATE_HASHES_AGREED));
        } finally {
            IoUtil.unmap(mapped);
        }
    }

    private static long value(final CountersReader counters, final ServerCounter counter) {
        final long[] value = {0};
        counters.forEach((counterId, typeId, key, label) -> {
            if (typeId == counter.typeId()) {
                value[0] = counters.getCounterValue(counterId);
            }
        });
        return value[0];
    }
}

package io.stowage.bench.endurance;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SpaceReplyDecoder;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/** Counts the engine's replies and events without allocating. */
final class ReplyCounts implements LocalEngine.Observer {
    private static final int RESULTS = 256;

    private final ReplyHeaderDecoder header = new ReplyHeaderDecoder();
    private final long[] results = new long[RESULTS];
    private long queries;
    private long events;

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        // Space queries are the only queries in this workload.
        if (Engine.templateId(buffer, offset, length) == SpaceReplyDecoder.TEMPLATE_ID) {
            queries++;
        } else {
            results[
                    header.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH)
                            .resultRaw()]++;
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        events++;
    }

    /** Returns the number of replies for each result code that occurred. */
    Map<String, Long> results() {
        final Map<String, Long> byName = new TreeMap<>();
        for (final ResultCode result : ResultCode.values()) {
            if (results[result.value()] != 0) {
                byName.put(result.name(), results[result.value()]);
            }
        }
        return byName;
    }

    long queries() {
        return queries;
    }

    long events() {
        return events;
    }
}

package io.stowage.client.blocking.internal;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.QueryChannel;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.HeadroomQueryEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Asks for the free space of the disks even after the licence has expired. By default, nothing fits then. */
@SuppressWarnings("doclint:missing")
public final class UnlicensedChannel implements QueryChannel {
    private final QueryChannel channel;

    private UnlicensedChannel(final QueryChannel channel) {
        this.channel = channel;
    }

    /** Returns the same queries, except that those of {@link CapacityQueries} ignore the licence. */
    public static BlockingQueries around(final BlockingQueries queries) {
        return BlockingQueries.over(new UnlicensedChannel(queries.channel()));
    }

    @Override
    public DirectBuffer ask(final MutableDirectBuffer frame, final int length) {
        if (new MessageHeaderDecoder().wrap(frame, 0).templateId() == HeadroomQueryEncoder.TEMPLATE_ID) {
            new HeadroomQueryEncoder()
                    .wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH)
                    .ignoreLicence(BooleanType.TRUE);
        }
        return channel.ask(frame, length);
    }
}

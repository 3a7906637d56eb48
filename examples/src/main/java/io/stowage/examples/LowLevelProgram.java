package io.stowage.examples;

import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Tier;

/** Asks where the three replicas of an extent would go, and gives the space back. */
public final class LowLevelProgram {
    public static void main(final String... args) {
        final SessionContext session = new SessionContext()
                .channel(args[0])
                .embeddedDriver(true)
                .senderId(99)
                .incarnation(System.currentTimeMillis());
        final ExtentManagerClient.Context context = new ExtentManagerClient.Context()
                .withoutTableIdentity()
                .session(session)
                .listener((correlationId, version, reply) -> {
                    AllocatedItem.listOf(reply)
                            .forEach(item -> System.out.println(item.result() + " " + item.locations()));
                    return ReserveAction.ABANDON;
                });
        try (ExtentManagerClient client = ExtentManagerClient.connect(context)) {
            final int thick = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
            client.reserveForAllocation(thick, Purpose.NEW, 3, 1, 0);
            while (client.protocol().requestsInFlight() > 0) {
                client.poll();
            }
        }
    }
}

package io.stowage.client.frame;

import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.Role;

/**
 * The identity of a client that sends commands. It fills in their headers and assigns their correlation ids.
 *
 * <p>Correlation ids are positive, increasing and unique within one identity, even across reconnects, so that a late
 * reply is never matched to the wrong command. Not thread-safe.
 */
public final class CommandIdentity {
    private final Role role;
    private long clusterHigh;
    private long clusterLow;
    private long incarnation;
    private int sender;
    private long lastCorrelationId;

    /**
     * Creates an identity without a cluster UUID.
     *
     * @param role the sender's role.
     * @param sender the id of the extent manager or chunk; 0 for other roles and for a chunk that has no id yet.
     * @param incarnation a number that increases each time the sender restarts or fails over.
     */
    public CommandIdentity(final Role role, final int sender, final long incarnation) {
        this.role = role;
        this.sender = sender;
        this.incarnation = incarnation;
    }

    /**
     * Sets the cluster UUID that is written into every command.
     *
     * @param high the upper 64 bits of the UUID.
     * @param low the lower 64 bits of the UUID.
     * @return this identity.
     */
    public CommandIdentity cluster(final long high, final long low) {
        clusterHigh = high;
        clusterLow = low;
        return this;
    }

    /**
     * Sets the sender id, typically after a chunk has been registered.
     *
     * @param id the sender id.
     * @return this identity.
     */
    public CommandIdentity sender(final int id) {
        sender = id;
        return this;
    }

    /**
     * Sets the incarnation.
     *
     * @param value the new, higher incarnation.
     * @return this identity.
     */
    public CommandIdentity incarnation(final long value) {
        incarnation = value;
        return this;
    }

    /** {@return whether a non-zero cluster UUID has been set} */
    public boolean knowsCluster() {
        return clusterHigh != 0 || clusterLow != 0;
    }

    /** {@return the upper 64 bits of the cluster UUID, or 0 while it is unknown} */
    public long clusterHigh() {
        return clusterHigh;
    }

    /** {@return the lower 64 bits of the cluster UUID, or 0 while it is unknown} */
    public long clusterLow() {
        return clusterLow;
    }

    /** {@return the sender's role} */
    public Role role() {
        return role;
    }

    /** {@return the id of the extent manager or chunk, or 0 if there is none} */
    public int sender() {
        return sender;
    }

    /** {@return the sender's incarnation} */
    public long incarnation() {
        return incarnation;
    }

    /**
     * Allocates the next correlation id.
     *
     * @return a positive id that this identity has not used before.
     */
    public long nextCorrelationId() {
        return ++lastCorrelationId;
    }

    /**
     * Advances the correlation id counter without using the skipped ids.
     *
     * @param count the number of ids to skip; not negative.
     */
    public void skip(final int count) {
        lastCorrelationId += count;
    }

    /**
     * Writes this identity into a command header.
     *
     * @param header the header to fill in.
     * @param correlationId the id that the reply will carry.
     */
    public void writeTo(final CommandHeaderEncoder header, final long correlationId) {
        writeTo(header, correlationId, sender, incarnation);
    }

    /**
     * Writes a command header on behalf of another sender, as an operator may. The role and cluster remain this
     * identity's.
     *
     * @param header the header to fill in.
     * @param correlationId the id that the reply will carry.
     * @param actingFor the id of the extent manager or chunk.
     * @param actingIncarnation its incarnation.
     */
    public void writeTo(
            final CommandHeaderEncoder header,
            final long correlationId,
            final int actingFor,
            final long actingIncarnation) {
        header.clusterHigh(clusterHigh)
                .clusterLow(clusterLow)
                .correlationId(correlationId)
                .incarnation(actingIncarnation)
                .sender(actingFor)
                .role(role)
                .putReserved((short) 0, (short) 0, (short) 0);
    }
}

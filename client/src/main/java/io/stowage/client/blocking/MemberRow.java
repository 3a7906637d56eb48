package io.stowage.client.blocking;

/**
 * The host on which one cluster member should run.
 *
 * @param member the member id.
 * @param host the host to which the member's configured name should resolve; empty to resolve the name normally.
 * @param endpoint the member's name and port in the cluster's configuration.
 */
public record MemberRow(int member, String host, String endpoint) {}

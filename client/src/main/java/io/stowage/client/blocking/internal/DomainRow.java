package io.stowage.client.blocking.internal;

import io.stowage.codecs.DomainLevel;

/**
 * A failure domain: a zone, rack or brick.
 *
 * @param domain the domain id.
 * @param parent the id of the enclosing domain; 0 at the top level.
 * @param level whether it is a zone, rack or brick.
 * @param name its name.
 * @param nodes the number of nodes that it contains.
 */
public record DomainRow(int domain, int parent, DomainLevel level, String name, int nodes) {}

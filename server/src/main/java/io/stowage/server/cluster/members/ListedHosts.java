package io.stowage.server.cluster.members;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A member list, which overrides the configured host names of members that have moved.
 *
 * @param generation the list's version, or 0 if there is no list.
 * @param hosts each member's host name or address, by ID; an empty string means the configured name.
 */
public record ListedHosts(long generation, SortedMap<Integer, String> hosts) {
    /** The value before any list has been set. */
    public static final ListedHosts NONE = new ListedHosts(0, Map.of());

    public ListedHosts {
        hosts = Collections.unmodifiableSortedMap(new TreeMap<>(hosts));
    }

    public ListedHosts(final long generation, final Map<Integer, String> hosts) {
        this(generation, new TreeMap<>(hosts));
    }

    /**
     * Returns a member's listed host name or address, or an empty string if the list does not override its configured
     * name.
     */
    public String host(final int member) {
        return hosts.getOrDefault(member, "");
    }
}

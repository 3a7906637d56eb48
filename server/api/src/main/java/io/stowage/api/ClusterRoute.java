package io.stowage.api;

import io.netty.handler.codec.http.HttpMethod;
import io.stowage.codecs.Role;
import java.util.List;
import java.util.stream.Stream;

/** The requests below {@code /v1/cluster/}. The server answers them itself, without the engine. */
enum ClusterRoute {
    MEMBERS(HttpMethod.GET, "members"),
    SNAPSHOT(HttpMethod.POST, "snapshot"),
    MAKE_BACKUP(HttpMethod.POST, "backup"),
    READ_BACKUP(HttpMethod.GET, "backup");

    static final String PREFIX = "/v1/cluster/";

    private final String method;
    private final String path;

    ClusterRoute(final HttpMethod method, final String name) {
        this.method = method.name();
        this.path = PREFIX + name;
    }

    /** Returns the routes with this path, one for each HTTP method; empty if it is not a cluster route. */
    static List<ClusterRoute> at(final String path) {
        return Stream.of(values()).filter(route -> route.path.equals(path)).toList();
    }

    HttpMethod method() {
        return HttpMethod.valueOf(method);
    }

    /**
     * Returns whether only the leader serves this route. Any member can list the members, even when there is no leader.
     */
    boolean needsLeader() {
        return this != MEMBERS;
    }

    boolean isAllowed(final Role role) {
        return this == MEMBERS ? role != Role.CHUNK : role == Role.OPERATOR;
    }
}

package io.stowage.engine.candidate;

/**
 * Computes how many extents fit if each segment of an extent needs a different host, and a failure domain may hold only
 * some of them. With at most g segments in a domain, this is the largest n for which
 *
 * <pre>
 *  sum over domains of min(g * n, sum over its hosts of min(free segments, n))  &gt;=  width * n
 * </pre>
 *
 * <p>It reads no table. Describe the hosts with {@link #clear}, {@link #addHost} and {@link #endDomain}.
 */
public final class DomainPacking {
    private final long[] freeSegments;
    private final long[] remaining;
    private final int[] domainEnds;
    private int hosts;
    private int domains;

    /** Creates a calculator for up to {@code maxHosts} hosts. */
    public DomainPacking(final int maxHosts) {
        freeSegments = new long[maxHosts];
        remaining = new long[maxHosts];
        domainEnds = new int[maxHosts];
    }

    /** Removes all hosts. */
    public void clear() {
        hosts = 0;
        domains = 0;
    }

    /** Adds a host that can take {@code free} segments to the current domain. */
    public void addHost(final long free) {
        freeSegments[hosts++] = free;
    }

    /** Ends the current domain. One without hosts is not counted. */
    public void endDomain() {
        if (hosts > firstHost(domains)) {
            domainEnds[domains++] = hosts;
        }
    }

    /** Returns the number of hosts added so far. They are numbered from 0, in that order. */
    public int hosts() {
        return hosts;
    }

    /** Returns the number of domains that have a host. */
    public int domains() {
        return domains;
    }

    /** Returns the number of a domain's first host. The next domain's first host ends its range. */
    public int firstHost(final int domain) {
        return domain == 0 ? 0 : domainEnds[domain - 1];
    }

    public long freeSegments(final int host) {
        return freeSegments[host];
    }

    /** Returns whether there are enough hosts and domains for one extent, whatever their free space. */
    public boolean canProtect(final int width, final int tolerance) {
        int places = 0;
        for (int domain = 0; domain < domains; domain++) {
            places += Math.min(tolerance, firstHost(domain + 1) - firstHost(domain));
        }
        return places >= width;
    }

    /** Returns how many extents the best possible packing fits, with at most {@code perDomain} segments in a domain. */
    public long best(final int width, final int perDomain) {
        return fitting(freeSegments, width, perDomain);
    }

    /**
     * Estimates how many extents placement fits. That can be fewer than {@link #best}, because it prefers the best
     * spread: it puts one segment in each domain while that is possible, then two, and so on up to {@code tolerance}.
     * The count of the first such phase is exact. Later ones assume that a domain's hosts all took the same number.
     */
    public long extents(final int width, final int tolerance) {
        System.arraycopy(freeSegments, 0, remaining, 0, hosts);
        long extents = 0;
        for (int perDomain = 1; perDomain <= tolerance; perDomain++) {
            final long fitting = fitting(remaining, width, perDomain);
            for (int domain = 0; domain < domains && fitting > 0 && perDomain < tolerance; domain++) {
                consume(domain, perDomain * fitting, fitting);
            }
            extents += fitting;
        }
        return extents;
    }

    /**
     * The left side of the inequality is concave in n. Its tangent at an upper bound therefore gives a new upper bound,
     * and a few steps reach the result.
     */
    private long fitting(final long[] free, final int width, final int perDomain) {
        long total = 0;
        for (int host = 0; host < hosts; host++) {
            total += free[host];
        }
        long bound = total / width;
        while (bound > 0) {
            long constant = 0;
            long slope = 0;
            for (int domain = 0; domain < domains; domain++) {
                long small = 0;
                int large = 0;
                for (int host = firstHost(domain); host < domainEnds[domain]; host++) {
                    large += free[host] >= bound ? 1 : 0;
                    small += free[host] >= bound ? 0 : free[host];
                }
                final boolean isAtLimit = small + large * bound >= perDomain * bound;
                slope += isAtLimit ? perDomain : large;
                constant += isAtLimit ? 0 : small;
            }
            if (slope >= width || constant / (width - slope) >= bound) {
                return bound;
            }
            bound = constant / (width - slope);
        }
        return 0;
    }

    /**
     * Takes {@code segments} from a domain, or as many as it has with at most {@code perHost} from each host. All hosts
     * give the same number while they have space. Placement draws by capacity and so spares the small ones, which leaves
     * more usable space than this.
     */
    private void consume(final int domain, final long segments, final long perHost) {
        long least = 0;
        long most = perHost;
        while (least < most) {
            final long tried = (least + most) / 2;
            long taken = 0;
            for (int host = firstHost(domain); host < domainEnds[domain]; host++) {
                taken += Math.min(remaining[host], tried);
            }
            if (taken >= segments) {
                most = tried;
            } else {
                least = tried + 1;
            }
        }
        for (int host = firstHost(domain); host < domainEnds[domain]; host++) {
            remaining[host] -= Math.min(remaining[host], least);
        }
    }
}

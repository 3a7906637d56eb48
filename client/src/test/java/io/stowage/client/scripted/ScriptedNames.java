package io.stowage.client.scripted;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * A DNS resolver for tests. Lookups of names that end in {@code .test} fail or hang without using the network; other
 * names go to the system resolver.
 */
public final class ScriptedNames extends InetAddressResolverProvider {
    /** A host name whose lookup fails immediately. */
    public static final String UNKNOWN = "unknown.test";

    /** A host name whose lookup hangs, as if the name server were down. */
    public static final String HANGING = "unanswered.test";

    private static final CountDownLatch NEVER = new CountDownLatch(1);

    @Override
    public InetAddressResolver get(final Configuration configuration) {
        final InetAddressResolver system = configuration.builtinResolver();
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(final String host, final LookupPolicy policy)
                    throws UnknownHostException {
                if (host.equals(HANGING)) {
                    awaitAnswer();
                }
                if (host.endsWith(".test")) {
                    throw new UnknownHostException(host);
                }
                return system.lookupByName(host, policy);
            }

            @Override
            public String lookupByAddress(final byte[] address) throws UnknownHostException {
                return system.lookupByAddress(address);
            }
        };
    }

    private static void awaitAnswer() {
        try {
            NEVER.await();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String name() {
        return "scripted";
    }
}

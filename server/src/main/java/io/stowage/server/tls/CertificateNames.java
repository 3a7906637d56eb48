package io.stowage.server.tls;

import io.stowage.codecs.wire.IpAddresses;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.naming.NamingException;
import javax.naming.ldap.LdapName;

/** The subject alternative names of a server certificate, and its common name, which counts only if there is no DNS name. */
record CertificateNames(List<String> hostNames, List<String> addresses) {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    static CertificateNames of(final X509Certificate certificate) {
        try {
            final List<String> hostNames = alternativeNames(certificate, DNS_NAME);
            return new CertificateNames(
                    hostNames.isEmpty() ? commonName(certificate) : hostNames,
                    alternativeNames(certificate, IP_ADDRESS));
        } catch (final CertificateParsingException | NamingException malformed) {
            return new CertificateNames(List.of(), List.of());
        }
    }

    /**
     * Returns whether the certificate's names match a host name, also by wildcard, or an IP address. Does not use DNS.
     */
    boolean include(final String host) {
        final InetAddress address = IpAddresses.literal(host);
        if (address != null) {
            return addresses.stream().anyMatch(each -> address.equals(IpAddresses.literal(each)));
        }
        final String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        final int dot = name.indexOf('.');
        final String wildcard = dot > 0 ? '*' + name.substring(dot) : name;
        return hostNames.stream().anyMatch(each -> each.equalsIgnoreCase(name) || each.equalsIgnoreCase(wildcard));
    }

    private static List<String> alternativeNames(final X509Certificate certificate, final int type)
            throws CertificateParsingException {
        final Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name -> name.getFirst().equals(type))
                        .map(name -> String.valueOf(name.get(1)))
                        .toList();
    }

    private static List<String> commonName(final X509Certificate certificate) throws NamingException {
        return new LdapName(certificate.getSubjectX500Principal().getName())
                .getRdns().reversed().stream()
                        .filter(part -> part.getType().equalsIgnoreCase("CN"))
                        .map(part -> String.valueOf(part.getValue()))
                        .limit(1)
                        .toList();
    }
}

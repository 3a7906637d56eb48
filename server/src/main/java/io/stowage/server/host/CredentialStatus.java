package io.stowage.server.host;

import io.stowage.codecs.TroubleKind;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.Troubles.Trouble;

/**
 * The problems with one server's certificates and secrets.
 *
 * @param certificateExpiryMs when its certificate expires, in epoch milliseconds; 0 unless that is soon.
 * @param caExpiryMs when the first of its CAs expires, in epoch milliseconds; 0 unless that is soon.
 * @param hasTlsFailed whether its changed TLS files cannot be loaded.
 * @param haveSecretsFailed whether its changed secrets file cannot be loaded.
 */
public record CredentialStatus(
        long certificateExpiryMs, long caExpiryMs, boolean hasTlsFailed, boolean haveSecretsFailed) {
    /** The status when no certificate expires soon and no reload has failed. */
    public static final CredentialStatus OK = new CredentialStatus(0, 0, false, false);

    /** Returns whether reloading the TLS files or the secrets file failed. */
    public boolean hasReloadFailed() {
        return hasTlsFailed || haveSecretsFailed;
    }

    /**
     * Adds these problems to the faults that {@code stowage health} shows. The subject is the member ID plus one, or 0
     * for a standalone server.
     */
    public void addTo(final Troubles faults, final int subject) {
        final long nowMs = System.currentTimeMillis();
        if (certificateExpiryMs != 0) {
            faults.add(TroubleKind.CERTIFICATE_ENDS, subject).found = certificateExpiryMs - nowMs;
        }
        if (caExpiryMs != 0) {
            faults.add(TroubleKind.CA_EXPIRES, subject).found = caExpiryMs - nowMs;
        }
        if (hasReloadFailed()) {
            final Trouble fault = faults.add(TroubleKind.RELOAD_FAILED, subject);
            fault.expected = hasTlsFailed ? 1 : 0;
            fault.found = haveSecretsFailed ? 1 : 0;
        }
    }
}
